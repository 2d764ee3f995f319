package egoist.benchmarks;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.DelayMetric;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.model.ChurnModels;
import egoist.sim.engine.Setting;
import egoist.sim.engine.Simulator;
import egoist.sim.engine.SimulatorOptions;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.model.BandwidthModels;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.synthetic.JitterModels;
import egoist.sim.random.SeedStreams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sets up the simulation with which benchmarks measure the full protocol while peers join and leave. It matches
 * {@code scenarios/large/thousand-churn.yaml}. Each peer has five links, the delays come from the geographic model, and the
 * times that a peer spends online and offline are exponentially distributed.
 */
final class LiveOverlay {
    private static final int DEGREE = 5;
    private static final long SECOND = 1_000_000;

    private LiveOverlay() {}

    /**
     * Creates a simulation at time 0.
     *
     * @param seconds the virtual time for which churn events are generated
     * @param changes overrides of the protocol's defaults; the keys {@code epsilon}, {@code swaps} and {@code sample}
     *     (the number of sampled candidates) go to the policy
     */
    static Simulator simulator(int peers, long seconds, int threads, Map<String, String> changes) {
        return new Simulator(setting(peers, seconds, threads, changes));
    }

    /** Returns the simulator's settings for this overlay, without creating the simulation. */
    static Setting setting(int peers, long seconds, int threads, Map<String, String> changes) {
        Map<String, String> protocol = new HashMap<>(changes);
        protocol.keySet().removeAll(List.of("swaps", "epsilon", "sample"));
        WiringPolicy policy = policy(changes);
        PeerConfig config = PeerConfig.from(
                new Parameters(PeerConfig.parameters(), protocol),
                DEGREE,
                policy,
                new DelayMetric(),
                Preference.UNIFORM);
        SeedStreams seeds = new SeedStreams(1);
        List<ChurnEvent> churn = ChurnModels.registry()
                .get("exponential")
                .create(Map.of("session", "1800s", "absence", "200s", "begin", "60s"))
                .events(peers, seconds * SECOND, seeds);
        SimulatorOptions options = SimulatorOptions.DEFAULT
                .withJoinOver(60 * SECOND)
                .withThreads(threads)
                .withChurn(churn);
        return Setting.of(config, network().network(peers, seeds), seeds, options);
    }

    private static WiringPolicy policy(Map<String, String> changes) {
        Map<String, Object> search = new HashMap<>();
        if (changes.containsKey("epsilon")) {
            search.put("epsilon", Double.valueOf(changes.get("epsilon")));
        }
        if (changes.containsKey("sample")) {
            search.put("sample", Integer.valueOf(changes.get("sample")));
            return WiringPolicies.registry().get("sampled-best-response").create(search);
        }
        search.put("swaps", changes.getOrDefault("swaps", "block"));
        String name = changes.containsKey("epsilon") ? "epsilon-best-response" : "best-response";
        return WiringPolicies.registry().get(name).create(search);
    }

    private static NetworkModels network() {
        return new NetworkModels(
                LatencyModels.registry().get("geographic").create(Map.of()),
                JitterModels.registry().get("none").create(Map.of()),
                LoadModels.registry().get("synthetic").create(Map.of()),
                BandwidthModels.registry().get("synthetic").create(Map.of()),
                0);
    }
}
