package egoist.sim.experiment;

import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.preference.ZipfPreference;
import egoist.sim.game.GamePlan;
import egoist.sim.group.Groups;
import egoist.sim.group.Membership;
import egoist.sim.measure.CostTable;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.PeerWeights;
import egoist.sim.network.ReversedCosts;
import egoist.sim.network.TrueCosts;
import egoist.sim.network.VivaldiCosts;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import egoist.sim.sweep.Point;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the simulated physical networks ({@link NetworkInstance}) of an experiment. Simulations that differ only in their
 * policy, metric or number of links per peer share one network, so that policies are compared under identical
 * conditions. A network is generated when the first simulation needs it, and released when the last simulation that
 * uses it has finished. This class is thread-safe.
 */
final class NetworkCache {
    private final Grid grid;
    private final Map<Key, Shared> shared = new HashMap<>();
    private final Map<Key, Integer> users = new HashMap<>();

    private record Key(Point point, int peers, int seed) {
        static Key of(Simulation simulation) {
            return new Key(simulation.point(), simulation.peers(), simulation.seed());
        }
    }

    /** One simulated network and its cached cost tables, shared by all simulations that use that network. */
    static final class Shared {
        final NetworkInstance network;
        /** The network of all peers, including the newcomers that join only after a game has ended. */
        final NetworkInstance everyone;

        final SeedStreams seeds;
        final Membership groups;
        private final boolean pulls;
        private final Map<String, CostTable> tables = new HashMap<>();
        private final Map<String, Long> penalties = new HashMap<>();

        private Shared(NetworkInstance modelled, int members, SeedStreams seeds, Groups groups, boolean pulls) {
            this.pulls = pulls;
            this.seeds = seeds;
            this.groups = groups.assign(modelled.first(members).resolver(), seeds);
            this.everyone = this.groups.withAccess(modelled);
            this.network = everyone.first(members);
        }

        synchronized CostTable costs(Metric metric) {
            return tables.computeIfAbsent(
                    metric.name(),
                    name -> new CostTable(
                            ofLinks(TrueCosts.of(metric, network)),
                            metric.algebra(),
                            !pulls && metric.name().equals("load")));
        }

        /** Returns the costs of the links that peers choose, given those of sending data. */
        LinkCosts ofLinks(LinkCosts sending) {
            return pulls ? new ReversedCosts(sending) : sending;
        }

        /** Returns the delays that network coordinates predict. */
        synchronized CostTable coordinates(Metric metric) {
            if (!metric.name().equals("delay")) {
                throw new RefusalException("coordinates predict delays, not " + metric.name());
            }
            return tables.computeIfAbsent(
                    "coordinates",
                    name -> new CostTable(
                            new VivaldiCosts(network.delays(), seeds.random("coordinates", 0)), metric.algebra()));
        }

        /**
         * Returns the default cost of an unreachable target (the penalty M). It is the number of peers times the cost
         * of the most expensive link, which exceeds the cost of any path.
         *
         * @param sampled whether to take the most expensive link of a sample of the peers, as a large game does
         */
        synchronized long penalty(Metric metric, boolean sampled) {
            if (metric.algebra() == PathAlgebra.BOTTLENECK) {
                return 0;
            }
            return penalties.computeIfAbsent(
                    metric.name(),
                    name -> (long) network.peers()
                            * (sampled
                                    ? costs(metric).largestOfSample()
                                    : costs(metric).largest(0)));
        }
    }

    /**
     * Counts how many simulations use each simulated network, so that a network can be released after the last of them.
     *
     * @param simulations all simulations that will be run, once each
     */
    NetworkCache(Grid grid, List<Simulation> simulations) {
        this.grid = grid;
        for (Simulation simulation : simulations) {
            users.merge(Key.of(simulation), 1, Integer::sum);
        }
    }

    /** Returns the network of a simulation, generating it if no other simulation has needed it yet. */
    Shared of(Simulation simulation) {
        Key key = Key.of(simulation);
        synchronized (shared) {
            return shared.computeIfAbsent(key, k -> make(k, grid.scenario(simulation)));
        }
    }

    /**
     * Records that a simulation has finished, and releases its network if no remaining simulation needs that network.
     */
    void release(Simulation simulation) {
        Key key = Key.of(simulation);
        synchronized (shared) {
            if (users.merge(key, -1, Integer::sum) == 0) {
                shared.remove(key);
            }
        }
    }

    private Shared make(Key key, Scenario scenario) {
        SeedStreams seeds = new SeedStreams(scenario.seed()).replication(key.seed());
        int newcomers = scenario.simulated() ? 0 : scenario.game().newcomers();
        return new Shared(
                scenario.network().network(key.peers() + newcomers, seeds),
                key.peers(),
                seeds,
                scenario.groups(),
                scenario.pulls());
    }

    /** Returns each peer's row of preference weights, or null for uniform preferences. */
    static int @Nullable [] @Nullable [] weights(Scenario scenario, int peers) {
        Preference preference = scenario.preference();
        boolean many = peers > GamePlan.MANY_PEERS && (!scenario.simulated() || scenario.partialViews());
        if (many && PeerWeights.pairs(preference) instanceof ZipfPreference) {
            // The peers' rows differ only in scale and rounding, and n of them would not fit into memory.
            int[][] rows = new int[peers][];
            Arrays.fill(rows, preference.weights(-1, IntStream.range(0, peers).toArray(), peers));
            return rows;
        }
        int[][] shared = preference instanceof PeerWeights own ? own.sharedRows() : null;
        if (shared != null) {
            return shared;
        }
        int[] members = IntStream.range(0, peers).toArray();
        if (preference.weights(0, members, peers) == null) {
            return null;
        }
        int[][] weights = new int[peers][];
        for (int peer = 0; peer < peers; peer++) {
            int[] row = preference.weights(peer, members, peers);
            weights[peer] = row == null ? IntStream.range(0, peers).map(i -> 1).toArray() : row;
        }
        return weights;
    }
}
