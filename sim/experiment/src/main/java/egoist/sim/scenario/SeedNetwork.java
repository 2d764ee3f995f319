package egoist.sim.scenario;

import egoist.sim.churn.ChurnEvent;
import egoist.sim.group.Group;
import egoist.sim.group.Membership;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import egoist.sim.policy.LinkRequest;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.random.SeedStreams;
import egoist.sim.sweep.Point;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts, for one random seed of an experiment, where the peers will be placed in the network and to which groups
 * they will belong. This allows a scenario to be validated without running a simulation. The placement and the groups
 * are computed when they are first needed.
 */
final class SeedNetwork {
    final int peers;
    final int replication;
    final SeedStreams seeds;
    private final Scenario scenario;
    private @Nullable PeerResolver resolver;
    private @Nullable Membership membership;

    SeedNetwork(Scenario scenario, int peers, int replication) {
        this.scenario = scenario;
        this.peers = peers;
        this.replication = replication;
        this.seeds = new SeedStreams(scenario.seed()).replication(replication);
    }

    /** Returns the networks of all seeds with the given number of peers. */
    static Stream<SeedNetwork> of(Scenario scenario, int peers) {
        return IntStream.range(0, scenario.seeds()).mapToObj(seed -> new SeedNetwork(scenario, peers, seed));
    }

    /** Returns the networks of all numbers of peers and all seeds. */
    static Stream<SeedNetwork> all(Scenario scenario) {
        return scenario.peers().stream().flatMap(peers -> of(scenario, peers));
    }

    PeerResolver resolver() {
        PeerResolver known = resolver;
        if (known == null) {
            int newcomers = scenario.simulated() ? 0 : scenario.game().newcomers();
            known = PeerResolver.of(scenario.network().latency().place(peers + newcomers, seeds), peers);
            resolver = known;
        }
        return known;
    }

    /** Returns the resolver for the lists of faults, which may name groups. */
    PeerResolver resolverWithGroups() {
        return resolver()
                .withGroups(scenario.groups().names(), name -> membership().peers(name));
    }

    /** @throws IllegalArgumentException if the groups need more peers than there are */
    Membership membership() {
        Membership known = membership;
        if (known == null) {
            boolean listed = scenario.groups().all().stream()
                    .anyMatch(group -> group.members().listed());
            known = scenario.groups()
                    .assign(listed ? resolver() : PeerResolver.of(peers, peer -> Place.UNKNOWN), seeds);
            membership = known;
        }
        return known;
    }

    PeerResolver resolverForChurn() {
        return UntouchedLinks.forChurn(scenario.start(), resolver(), seeds);
    }

    List<ChurnEvent> churn(long untilMicros) {
        return membership().churn(scenario.churn(), resolverForChurn(), untilMicros, seeds);
    }

    BitSet peersWith(Predicate<Group> test) {
        return membership().peersWith(test, peers);
    }

    LinkRequest links(String metric, int degree, Point point, BitSet members) {
        // The scenario without its axes applied is checked too, and stands for the first point.
        Point at = point.values().isEmpty() ? Sweep.first(scenario.axes()) : point;
        return new LinkRequest(
                metric, degree, replication, at.values(), resolver(), members, peersWith(Group::acceptsLinks), seeds);
    }
}
