package egoist.node.monitor;

import egoist.node.monitor.OverlaySnapshot.Arc;
import egoist.node.monitor.OverlaySnapshot.Path;
import java.util.Optional;

/**
 * An estimate of the round-trip time between two members of the overlay. It is this node's own measurement if there is
 * one. Otherwise it is twice the announced delay of a link between the two members or, failing that, the sum of the
 * delays of the best paths in both directions.
 *
 * @param how where the estimate comes from: {@code measured} by this node, {@code announced} by one of the two members,
 *     or {@code path} for the sum of the overlay paths in both directions
 */
public record RoundTrip(long micros, String how) {

    /**
     * Returns the best available estimate, if there is one. Estimates between two other nodes exist only for the
     * metric delay.
     */
    public static Optional<RoundTrip> between(OverlaySnapshot snapshot, int from, int to, String metric) {
        if (from == to) {
            return Optional.of(new RoundTrip(0, "measured"));
        }
        boolean outward = snapshot.vertices().get(from).self();
        if (outward || snapshot.vertices().get(to).self()) {
            long rtt = snapshot.vertices().get(outward ? to : from).rttMicros();
            if (rtt >= 0) {
                return Optional.of(new RoundTrip(rtt, "measured"));
            }
        }
        if (!metric.equals("delay")) {
            return Optional.empty();
        }
        return announced(snapshot, from, to)
                .or(() -> announced(snapshot, to, from))
                .or(() -> overPaths(snapshot, from, to));
    }

    private static Optional<RoundTrip> announced(OverlaySnapshot snapshot, int from, int to) {
        return snapshot.links(from).stream()
                .filter(arc -> arc.to() == to && arc.cost() >= 0)
                .mapToLong(Arc::cost)
                .mapToObj(cost -> new RoundTrip(2 * cost, "announced"))
                .findFirst();
    }

    private static Optional<RoundTrip> overPaths(OverlaySnapshot snapshot, int from, int to) {
        Path there = snapshot.paths(from)[to];
        Path back = snapshot.paths(to)[from];
        return snapshot.unreachable(there.cost()) || snapshot.unreachable(back.cost())
                ? Optional.empty()
                : Optional.of(new RoundTrip(there.cost() + back.cost(), "path"));
    }
}
