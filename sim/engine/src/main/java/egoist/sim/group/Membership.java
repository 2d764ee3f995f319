package egoist.sim.group;

import egoist.protocol.policy.preference.Preference;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.NodeChurn;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.PeerWeights;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Tells to which of a scenario's groups each simulated peer belongs, and applies the groups' settings, such as
 * bandwidth and churn, to the peers. All simulations of the same network use the same assignment, whatever their
 * policy, cost metric or number of links. Immutable.
 */
public final class Membership {
    /** The membership in a scenario without groups. */
    public static final Membership NONE = new Membership(List.of(), new int[0]);

    private final List<Group> groups;
    private final int[] groupOf;

    Membership(List<Group> groups, int[] groupOf) {
        this.groups = groups;
        this.groupOf = groupOf;
    }

    /** Returns whether the scenario has no groups. */
    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Returns the groups in the order of the file, with {@link Group#OTHERS} last. Some may have no peers. */
    public List<Group> groups() {
        return groups;
    }

    /** Returns the names of {@link #groups}. */
    public List<String> names() {
        return groups.stream().map(Group::name).toList();
    }

    /** Returns the index of a peer's group. The scenario must have groups. */
    public int of(int peer) {
        return groupOf[peer];
    }

    /** Returns the name of a peer's group; empty if the scenario has no groups. */
    public String name(int peer) {
        return isEmpty() ? "" : group(peer).name();
    }

    /** Returns a peer's group, which has no settings if the scenario has no groups. */
    public Group group(int peer) {
        return isEmpty() ? Group.others() : groups.get(groupOf[peer]);
    }

    /** Returns the ids of a group's peers; empty if there is no such group. */
    public BitSet peers(String name) {
        BitSet peers = new BitSet(groupOf.length);
        IntStream.of(ids(names().indexOf(name))).forEach(peers::set);
        return peers;
    }

    /** Returns the ids of the peers whose group passes a test; all {@code peers} if the scenario has no groups. */
    public BitSet peersWith(Predicate<Group> test, int peers) {
        BitSet found = new BitSet(peers);
        IntStream.range(0, peers)
                .filter(peer -> isEmpty() || test.test(group(peer)))
                .forEach(found::set);
        return found;
    }

    /** Returns the ids of the peers of the group with the given index, ascending. */
    public int[] ids(int group) {
        return IntStream.range(0, groupOf.length)
                .filter(peer -> groupOf[peer] == group)
                .toArray();
    }

    /** Returns the preferences of the network's peers with each target's weight multiplied by that of its group. */
    public Preference weighted(Preference preference) {
        return PeerWeights.times(
                preference,
                IntStream.range(0, groupOf.length)
                        .mapToDouble(peer -> group(peer).weight())
                        .toArray());
    }

    /** Returns a network in which the peers have the access delays that their groups set. */
    public NetworkInstance withAccess(NetworkInstance network) {
        return groups.stream().allMatch(group -> group.accessMicros() == Group.MODELLED_ACCESS)
                ? network
                : network.withAccess(IntStream.range(0, groupOf.length)
                        .map(peer -> group(peer).accessMicros())
                        .toArray());
    }

    /** Returns a peer's uplink rate, or NaN if its group sets none. */
    public double uplinkMbps(int peer) {
        return isEmpty() ? Double.NaN : group(peer).uplinkMbps();
    }

    /** Returns a peer's downlink rate, or NaN if its group sets none. */
    public double downlinkMbps(int peer) {
        return isEmpty() ? Double.NaN : group(peer).downlinkMbps();
    }

    /**
     * Returns the joins and departures of all peers. Each model generates events for all peers and keeps those of its
     * own, so that a peer's sessions do not depend on the size of its group.
     *
     * @param common the model for the peers whose group has none
     */
    public List<ChurnEvent> churn(ChurnModel common, PeerResolver resolver, long untilMicros, SeedStreams seeds) {
        int peers = resolver.count();
        BitSet rest = peersWith(group -> group.churn() == null, peers);
        List<ChurnEvent> events =
                new ArrayList<>(NodeChurn.on(common, resolver, rest).events(peers, untilMicros, seeds));
        for (Group group : groups) {
            ChurnModel own = group.churn();
            if (own != null) {
                BitSet members = peers(group.name());
                events.removeIf(event -> members.get(event.peer()));
                NodeChurn.on(own, resolver, members).events(peers, untilMicros, seeds).stream()
                        .filter(event -> members.get(event.peer()))
                        .forEach(events::add);
                events.sort(Comparator.comparingLong(ChurnEvent::atMicros));
            }
        }
        return events;
    }

    /**
     * Returns which peers misbehave, and how.
     *
     * @param common the scenario's misbehaviour, which applies to the peers whose group specifies none
     */
    public Claims claims(Misbehaviour common, int peers, SeedStreams seeds) {
        return groups.stream().allMatch(group -> group.misbehaviour() == null)
                ? Claims.of(common, peers, seeds)
                : Claims.of(common, peer -> group(peer).misbehaviour(), peers, seeds);
    }
}
