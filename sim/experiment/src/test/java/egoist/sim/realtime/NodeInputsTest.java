package egoist.sim.realtime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metrics;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Renumbering;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.engine.Setting;
import egoist.sim.engine.Simulator;
import egoist.sim.engine.SimulatorOptions;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.harness.LocalIds;
import egoist.sim.harness.RunConditions;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node gets the simulator's schedule and faults, and its policy decides as it would there. */
class NodeInputsTest {
    private static final int PEERS = 9;

    private static int cost(int from, int to) {
        return 1000 + (from * 7919 + to * 104_729) % 50_000;
    }

    private record Costs() implements LinkCosts {
        @Override
        public int peers() {
            return PEERS;
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            return NodeInputsTest.cost(from, to);
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            Arrays.setAll(costs, to -> cost(from, to, atMicros));
        }
    }

    private static Setting setting(SimulatorOptions options) {
        PeerConfig config = PeerConfig.from(
                Parameters.defaults(PeerConfig.parameters()),
                2,
                policy("k-random"),
                Metrics.registry().get("delay").create(Map.of()),
                Preference.UNIFORM);
        return new Setting(config, PEERS, (from, to, at) -> cost(from, to), new Costs(), new SeedStreams(3), options);
    }

    private static WiringPolicy policy(String name) {
        return WiringPolicies.registry().get(name).create(Map.of());
    }

    private static Fault fault(String name, Map<String, String> values) {
        return FaultModels.registry().get(name).create(values);
    }

    @Test
    void peersJoinAndLeaveWhenTheyDoInTheSimulator() {
        Setting setting = setting(SimulatorOptions.DEFAULT.withChurn(List.of(
                new ChurnEvent(400_000, 4, ChurnEvent.Kind.JOIN),
                new ChurnEvent(2_000_000, 1, ChurnEvent.Kind.CRASH))));
        List<ChurnEvent> events = setting.conditions().events();
        assertEquals(PEERS + 1, events.size());
        try (Simulator simulator = new Simulator(setting)) {
            for (ChurnEvent event : events) {
                boolean joins = event.kind() == ChurnEvent.Kind.JOIN;
                simulator.run(event.atMicros());
                assertEquals(!joins, simulator.present(event.peer()), event.toString());
                simulator.run(event.atMicros() + 1);
                assertEquals(joins, simulator.present(event.peer()), event.toString());
            }
        }
    }

    @Test
    void aCutOrATotalLossBlocksAPathButRandomLossDoesNot() {
        RunConditions conditions = setting(SimulatorOptions.DEFAULT.withFaults(List.of(
                        fault("cut", Map.of("peers", "1", "to", "2", "until", "1s")),
                        fault("hidden", Map.of("peers", "3-4")),
                        fault("loss", Map.of("peers", "0", "probability", "1")),
                        fault("loss", Map.of("peers", "5", "probability", "0.999")))))
                .conditions();
        assertTrue(conditions.isBlocked(1, 2, 0));
        assertFalse(conditions.isBlocked(2, 1, 0));
        assertEquals(cost(1, 2), conditions.delayMicros(1, 2, 1_000_000));
        assertTrue(conditions.isBlocked(3, 4, 0) && conditions.isHidden(3, 0));
        assertFalse(conditions.isBlocked(2, 4, 0) || conditions.isHidden(2, 0));
        assertTrue(conditions.isBlocked(0, 6, 0));
        assertFalse(conditions.isBlocked(5, 6, 0));
        assertEquals(RunConditions.LOST, conditions.delayMicros(5, 6, 0));
    }

    @Test
    void aPolicyChoosesTheSameLinksUnderANodesIds() {
        for (String name : List.of("best-response", "k-regular", "k-random", "hybrid-best-response")) {
            for (int self = 0; self < PEERS; self++) {
                LocalIds ids = new LocalIds(self);
                Wiring expected = policy(name).choose(problem(self, id -> id));
                Wiring local = new RenumberedPolicy(policy(name), ids).choose(problem(self, ids::toLocal));
                assertEquals(expected, ids.toScenario(local), name + " at " + self);
            }
        }
    }

    @Test
    void theOtherPeersKeepTheirOrder() {
        LocalIds ids = new LocalIds(2);
        assertArrayEquals(
                new int[] {-1, 2, 0, 1, 3},
                IntStream.range(-1, 4).map(ids::toScenario).toArray());
        // A node that has heard only of peer 0 has fewer ids than its own id in the scenario.
        assertArrayEquals(
                new int[] {7, -1, 5}, new Renumbering(ids::toScenario, ids.scenarioSize(2)).byId(new int[] {5, 7}, -1));
    }

    /** Returns one problem with uneven weights, with every id converted by {@code ids}. */
    private static WiringProblem problem(int self, IntUnaryOperator ids) {
        Overlay overlay = new Overlay(PEERS, 2);
        int[] costs = new int[PEERS];
        int[] weights = new int[PEERS];
        for (int peer = 0; peer < PEERS; peer++) {
            for (int to : new int[] {(peer + 1) % PEERS, (peer + 4) % PEERS}) {
                overlay.add(ids.applyAsInt(peer), ids.applyAsInt(to), cost(peer, to));
            }
            costs[ids.applyAsInt(peer)] = peer == self ? PathAlgebra.NO_LINK : cost(self, peer);
            weights[ids.applyAsInt(peer)] = 1 + peer * peer;
        }
        int[] ring = IntStream.range(0, PEERS).map(ids).toArray();
        return new WiringProblem(
                        new Chooser(ids.applyAsInt(self), 3, PathAlgebra.ADDITIVE, weights),
                        Surroundings.of(
                                overlay, costs, Arrays.stream(ring).sorted().toArray()),
                        Wiring.of(ids.applyAsInt((self + 1) % PEERS)),
                        11,
                        Memory.NONE)
                .onRing(ring)
                .withTies(self);
    }
}
