package egoist.node.stream;

import egoist.node.view.Carried;
import egoist.node.view.CarriedFlows;

/**
 * Adapts a node's report on the TCP and UDP traffic that it forwards ({@link Carried}) for callers of
 * {@code Node.carried()}, which expect at most one relay per route. If a route passes through several relays, this
 * class keeps only the relay that is the fewest hops from this node. In the report's list of measured routes, it omits
 * such a route altogether.
 */
final class NearestRelays {
    private NearestRelays() {}

    static Carried of(Carried all) {
        CarriedFlows flows = all.flows();
        return new Carried(
                all.streams().stream().map(NearestRelays::of).toList(),
                all.failures(),
                all.ways().stream().map(NearestRelays::of).toList(),
                all.sums(),
                new CarriedFlows(
                        flows.open().stream().map(NearestRelays::of).toList(), flows.totals(), flows.dropped()),
                all.measured().stream()
                        .filter(route -> !route.relay().contains(" "))
                        .toList());
    }

    private static String nearest(String relays, String role) {
        String[] ids = relays.split(" ", -1);
        return ids[role.equals(StreamRegistry.Role.EXIT.label()) ? ids.length - 1 : 0];
    }

    private static Carried.Stream of(Carried.Stream one) {
        return new Carried.Stream(
                one.number(),
                one.role(),
                one.from(),
                one.to(),
                one.service(),
                nearest(one.relay(), one.role()),
                one.sinceMillis(),
                one.sentBytes(),
                one.receivedBytes(),
                one.pinned());
    }

    private static Carried.Way of(Carried.Way one) {
        String relay = nearest(one.relay(), StreamRegistry.Role.ENTRY.label());
        return new Carried.Way(one.to(), relay, one.rttMicros(), one.directMicros(), one.sinceMillis(), one.beside());
    }

    private static CarriedFlows.Flow of(CarriedFlows.Flow one) {
        return new CarriedFlows.Flow(
                one.number(),
                one.role(),
                one.from(),
                one.to(),
                one.service(),
                nearest(one.relay(), one.role()),
                one.inStream(),
                one.sinceMillis(),
                one.counts(),
                one.rttMicros(),
                one.directMicros(),
                one.pinned());
    }
}
