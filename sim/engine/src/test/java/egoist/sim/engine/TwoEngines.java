package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;

import egoist.protocol.PeerStatus;
import egoist.protocol.metric.DelayMetric;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.Metrics;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.OnOffChurn;
import egoist.sim.fault.Fault;
import egoist.sim.group.Claims;
import egoist.sim.group.Misbehaviour;
import egoist.sim.harness.Traffic;
import egoist.sim.harness.Underlay;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A random scenario to run on both simulation engines: the plain engine, which simulates every event, and the fast
 * path, which skips events without effect. The seed determines the whole scenario.
 */
record TwoEngines(
        long seed,
        int peers,
        int seconds,
        Map<String, Object> protocol,
        WiringPolicy policy,
        Metric metric,
        SimulatorOptions options,
        NoisyUnderlay underlay) {
    /** A simulated physical network with jitter and message loss. */
    record NoisyUnderlay(Plane plane, double loss, int jitterMicros) implements Underlay, LinkCosts {
        @Override
        public int peers() {
            return plane.peers();
        }

        @Override
        public int oneWayMicros(int from, int to, long atMicros) {
            int calm = plane.oneWayMicros(from, to, atMicros);
            if (jitterMicros == 0) {
                return calm;
            }
            long noise = new SplittableRandom(atMicros * 65_537 + from * 257L + to).nextLong(1L << 20);
            // About one message in a hundred is very late.
            return calm + (int) (noise % jitterMicros) * (noise % 101 == 0 ? 40 : 1);
        }

        @Override
        public boolean steady() {
            return jitterMicros == 0;
        }

        @Override
        public double lossProbability() {
            return loss;
        }

        @Override
        public int bandwidthKbps(int from, int to, long atMicros) {
            return 1_000_000_000 / plane.oneWayMicros(from, to, atMicros);
        }

        @Override
        public int loadThousandths(int peer, long atMicros) {
            return 100 * (1 + peer % 7);
        }

        @Override
        public int cost(int from, int to, long atMicros) {
            return from == to ? PathAlgebra.NO_LINK : plane.oneWayMicros(from, to, atMicros);
        }

        @Override
        public void row(int from, long atMicros, int[] costs) {
            plane.row(from, atMicros, costs);
        }
    }

    /** Non-default protocol settings. A run picks each with probability 2/7. */
    private static final List<Map.Entry<String, Object>> VARIATIONS = List.of(
            Map.entry("flooding", "out"),
            Map.entry("repair", "immediate"),
            Map.entry("orphans", "all"),
            Map.entry("drain", "3s"),
            Map.entry("link-ping", "3s"),
            Map.entry("ignore-noise", true),
            Map.entry("path-probe", "2s"),
            Map.entry("announce", "periodic"),
            Map.entry("announce-period", "7s"),
            Map.entry("announce-interval", "5s"),
            Map.entry("ping", "12s"),
            Map.entry("ping-timeout", "300ms"),
            Map.entry("ping-limit", 20),
            Map.entry("epoch", "25s"),
            Map.entry("epoch-jitter", 0.2),
            Map.entry("decision-pause", "200ms"),
            Map.entry("retry-links", true),
            Map.entry("flood-pacing", "50ms"),
            Map.entry("sync", false),
            Map.entry("two-way", false),
            Map.entry("keep-alive", "0s"),
            Map.entry("refresh", "9s"),
            Map.entry("filter", 8),
            Map.entry("source", "coordinates"),
            Map.entry("audit", "far-end"));

    private static final Misbehaviour LIES = Misbehaviour.from(new Parameters(
            Misbehaviour.parameters(), Map.of("share", 0.2, "cost-factor", 0.5, "hide", 0.2, "deny", 0.3)));

    private static final List<WiringPolicy> POLICIES = List.of(
            policy("k-random", Map.of()),
            policy("k-closest", Map.of()),
            policy("k-regular", Map.of()),
            policy("hybrid-best-response", Map.of()),
            policy("sampled-best-response", Map.of("sample", 12)),
            policy("best-response", Map.of("links", "both-ways")),
            policy("epsilon-best-response", Map.of()));

    private static WiringPolicy policy(String name, Map<String, Object> values) {
        return WiringPolicies.registry().get(name).create(values);
    }

    static TwoEngines of(long seed, int maxPeers, int seconds) {
        SplittableRandom random = new SplittableRandom(seed);
        int peers = random.nextInt(8, maxPeers + 1);
        Map<String, Object> protocol = new HashMap<>();
        boolean usual = random.nextInt(3) == 0;
        for (Map.Entry<String, Object> habit : VARIATIONS) {
            if (random.nextInt(7) < 2 && !usual) {
                protocol.put(habit.getKey(), habit.getValue());
            }
        }
        protocol.put("expiry", protocol.containsKey("refresh") && !protocol.containsKey("announce") ? "30s" : "60s");
        List<ChurnEvent> churn = random.nextInt(4) == 0
                ? List.of()
                : new OnOffChurn(
                                OnOffChurn.exponential(random.nextInt(20, 200) * SECOND),
                                OnOffChurn.exponential(random.nextInt(1, 30) * SECOND),
                                0.5,
                                10 * SECOND)
                        .events(peers, seconds * SECOND, new SeedStreams(seed));
        List<Fault> faults = new ArrayList<>();
        for (int i = random.nextInt(6) - 3; i > 0; i--) {
            faults.add(Chaos.fault(random, peers));
        }
        SimulatorOptions options = SimulatorOptions.DEFAULT
                .withJoinOver(random.nextInt(6) * SECOND)
                .withDecision(random.nextInt(3) * 100_000L)
                .withFaults(faults)
                .withChurn(churn);
        NoisyUnderlay underlay = new NoisyUnderlay(
                new Plane(peers, seed),
                random.nextBoolean() ? 0 : 0.02,
                random.nextBoolean() ? 0 : random.nextInt(1, 30_000));
        return new TwoEngines(
                seed,
                peers,
                seconds,
                protocol,
                policy("best-response", Map.of()),
                new DelayMetric(),
                options,
                underlay);
    }

    /**
     * Returns the run with the given seed in the long series of comparisons. Runs with an odd seed are {@linkplain
     * #varied varied} in policy and metric, and every ninth run has up to 200 peers.
     */
    static TwoEngines ofSeries(long seed) {
        TwoEngines run = of(seed, seed % 9 == 0 ? 200 : 60, 75);
        return seed % 2 == 0 ? run : run.varied();
    }

    /** Returns this run with another policy, and possibly another metric and lying peers. */
    TwoEngines varied() {
        SplittableRandom random = new SplittableRandom(~seed);
        WiringPolicy other = POLICIES.get(random.nextInt(POLICIES.size()));
        boolean predicted = protocol.containsKey("source") || protocol.containsKey("filter");
        List<String> metrics = List.of("delay", "load", "bandwidth");
        String measured = metrics.get(predicted ? 0 : Math.max(0, random.nextInt(6) - 3));
        Claims claims = random.nextBoolean() ? Claims.HONEST : Claims.of(LIES, peers, new SeedStreams(seed));
        return new TwoEngines(
                seed,
                peers,
                seconds,
                protocol,
                other,
                Metrics.registry().get(measured).create(Map.of()),
                options.withClaims(claims),
                underlay);
    }

    Simulator simulator(boolean quick) {
        return new Simulator(
                Simulations.config(policy, metric, protocol),
                peers,
                underlay,
                underlay,
                new SeedStreams(seed),
                options.withQuick(quick));
    }

    /** Compares the two engines at regular intervals, and returns the first difference or null. */
    @Nullable
    String difference(long intervalMicros) {
        String found = difference(this::simulator, seconds * SECOND, intervalMicros);
        return found == null ? null : this + found;
    }

    /**
     * Compares two simulations built by {@code made}, which receives false for the plain engine and true for the fast
     * path.
     */
    static @Nullable String difference(Function<Boolean, Simulator> made, long untilMicros, long intervalMicros) {
        try (Simulator plain = made.apply(false);
                Simulator quick = made.apply(true)) {
            for (long at = intervalMicros; at <= untilMicros; at += intervalMicros) {
                plain.run(at);
                quick.run(at);
                String expected = state(plain);
                String found = state(quick);
                if (!expected.equals(found)) {
                    return "\nat " + at + " us\n" + firstDifference(expected, found);
                }
            }
            return null;
        }
    }

    private static String firstDifference(String expected, String found) {
        String[] plain = expected.split("\n");
        String[] quick = found.split("\n");
        for (int line = 0; line < Math.min(plain.length, quick.length); line++) {
            if (!plain[line].equals(quick[line])) {
                return "plain " + plain[line] + "\nquick " + quick[line];
            }
        }
        return plain.length + " lines, " + quick.length + " lines";
    }

    /** Describes the observable state of a simulation and its peers, excluding engine-specific counters. */
    static String state(Simulator simulator) {
        StringBuilder text = new StringBuilder();
        text.append("trace ").append(Long.toHexString(simulator.traceHash())).append('\n');
        for (int peer = 0; peer < simulator.peers(); peer++) {
            if (simulator.population.peer(peer) != null) {
                append(text, simulator.population.peer(peer).status());
                text.append(" costs");
                for (int to = 0; to < simulator.peers(); to++) {
                    text.append(' ').append(simulator.life(peer).linkCost(to));
                }
                text.append('\n');
            }
        }
        Traffic traffic = simulator.traffic();
        text.append("bits ").append(traffic.bits()).append(" messages ").append(traffic.messages());
        text.append(" arrived ").append(simulator.messages()).append(" strays ").append(simulator.delivery.strays());
        return text.append('\n').toString();
    }

    private static void append(StringBuilder text, Record values) {
        for (RecordComponent component : values.getClass().getRecordComponents()) {
            Object value;
            try {
                value = component.getAccessor().invoke(values);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
            if (value instanceof PeerStatus.Counts counts) {
                append(text, counts);
            } else if (!List.of("duplicates", "stale").contains(component.getName())) {
                text.append(component.getName()).append(' ');
                text.append(value instanceof int[] ints ? Arrays.toString(ints) : value)
                        .append(' ');
            }
        }
    }
}
