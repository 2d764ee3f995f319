package egoist.sim.scenario;

import egoist.config.Format;
import egoist.config.Key;
import egoist.config.Shape;
import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnModel;
import egoist.sim.game.GameConfig;
import egoist.sim.group.Misbehaviour;
import egoist.sim.network.LatencyModel;
import egoist.sim.program.OwnPrograms;
import egoist.sim.scenario.network.LinksKey;
import egoist.sim.scenario.network.PeerTableKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Describes all keys of a scenario file. Validation, the JSON Schema, the template and the documentation are derived
 * from this description.
 */
public final class ScenarioFormat {
    static final String SHORTEST_SAMPLE = "1ms";
    static final String LONGEST_TIME = "10000d";

    private static final int MAX_PEERS = 1_000_000;

    private ScenarioFormat() {}

    /** Returns the format for generating documentation; it never starts a user's program. */
    public static Format of(ScenarioRegistries registries) {
        return of(registries, OwnPrograms.none());
    }

    /**
     * Returns the format for reading scenarios.
     *
     * @param programs loads the user's programs that a scenario names
     */
    static Format of(ScenarioRegistries registries, OwnPrograms programs) {
        return new Format(
                "scenario",
                "Egoist scenario",
                root(registries, programs),
                "'egoist sim init' writes a scenario to start from");
    }

    private static Shape.Block root(ScenarioRegistries registries, OwnPrograms programs) {
        List<Key> keys = new ArrayList<>(compared(registries, programs));
        keys.addAll(circumstances(registries, programs));
        keys.addAll(MeasuresKey.keys(programs));
        return new Shape.Block(keys);
    }

    /** Returns the keys that define what is compared, and with how many seeds. */
    private static List<Key> compared(ScenarioRegistries registries, OwnPrograms programs) {
        Shape.Selected policy = new Shape.Selected(
                registries.policies(),
                "policy",
                List.of(Parameter.text("as", null, "label in tables and result files; the policy's name by default")),
                programs.of(WiringPolicy.class));
        return List.of(
                Key.of(Parameter.text("name", "", "name of the scenario in reports; the file name by default")),
                Key.of(Parameter.text("description", "", "what the scenario shows, in a sentence or two")),
                Key.of(Parameter.text(
                        "assert",
                        "",
                        "conditions that the results must meet, one per line, like cost.best-response < 0.8 *"
                                + " cost.k-random")),
                CompareBlock.key(),
                Modes.key(),
                Key.of(Parameter.choice(
                        "workload",
                        "overlay",
                        List.of("overlay", "flood"),
                        "in mode protocol, overlay: peers choose their links; flood: peers announce fixed links,"
                                + " as a benchmark for simulators")),
                peers(),
                degree(),
                LinksKey.key(),
                new Key(
                        "metric",
                        new Shape.Several(
                                new Shape.Selected(
                                        registries.metrics(), "metric", List.of(), programs.of(Metric.class)),
                                "metrics"),
                        registries.metrics().names().iterator().next(),
                        false,
                        "how the cost of a link is measured; several values make a grid"),
                Key.selected(
                        "preferences",
                        new Shape.Selected(registries.preferences(), "model", List.of()),
                        "the weight that a peer gives to each target"),
                Key.of(PenaltyKey.PARAMETER),
                Key.of(Parameter.integer(
                        "seeds",
                        10,
                        1,
                        10_000,
                        "number of replications; each tests every policy, k and metric on the same random"
                                + " network")),
                Key.of(Parameter.integer(
                        "seed",
                        1,
                        0,
                        Integer.MAX_VALUE,
                        "seed of all random numbers; the same seed gives the same results")),
                new Key(
                        "policies",
                        new Shape.Several(policy, "policies"),
                        null,
                        true,
                        "the wiring policies to compare"),
                StartKey.key(),
                Key.of(TodaysLinks.parameter()),
                Key.of(TodaysLinks.direction()),
                AlternativePolicies.key(),
                Key.of(TodaysLinks.changes()),
                Key.of(AlternativePolicies.newDegree()),
                GroupFormat.key(policy, churn(registries, programs), MAX_PEERS),
                new Key(
                        "sweep",
                        new Shape.Sweeps(),
                        null,
                        false,
                        "other settings to vary; each combination of their values is a separate experiment"),
                Key.of(Parameter.text(
                        "where",
                        "",
                        "condition on axes, policy, metric, n and k that selects the combinations to run, like"
                                + " loss < 0.1 or k = 2")));
    }

    /** Returns the keys that define the simulated environment and the timing. */
    private static List<Key> circumstances(ScenarioRegistries registries, OwnPrograms programs) {
        return List.of(
                Key.block("network", network(registries, programs), "the underlying network"),
                Key.selected("churn", churn(registries, programs), "how peers join and leave"),
                new Key(
                        "faults",
                        new Shape.Several(new Shape.Selected(registries.faults(), "fault", List.of()), "faults"),
                        registries.faults().names().iterator().next(),
                        false,
                        "faults to inject, each with its peers and period, in modes protocol and live"),
                new Key(
                        "applications",
                        new Shape.Several(
                                new Shape.Selected(
                                        registries.applications(),
                                        "application",
                                        List.of(Parameter.text(
                                                "as",
                                                null,
                                                "label that precedes the names of its measures, as in large/propagation-p90-ms;"
                                                        + " needed to list an application twice")),
                                        null,
                                        Map.of(
                                                "propagation",
                                                List.of(ForwardingKey.key(
                                                        null,
                                                        "the rule by which peers forward the message; it replaces 'relay'",
                                                        programs)))),
                                "applications"),
                        registries.applications().names().iterator().next(),
                        false,
                        "applications to evaluate on the final wirings; results go to measures.csv"),
                MessagesBlock.key(programs),
                Key.block(
                        "misbehaviour",
                        Shape.Block.of(Misbehaviour.parameters()),
                        "peers that lie about their links or refuse to forward, and how others audit them"),
                Key.block(
                        "game",
                        Shape.Block.of(GameConfig.parameters()),
                        "settings of mode game, in which peers choose their links in turn and send no messages"),
                Key.block(
                        "protocol",
                        ProtocolBlock.shape(),
                        "timers and options of every peer, in modes protocol and live; a node's configuration takes the"
                                + " same block"),
                duration("duration", "1h", "1s", "length of a run; in mode game, of its messages"),
                duration("warmup", "10m", "0s", "initial part of the duration that is not measured"),
                duration(
                        "sample",
                        "60s",
                        SHORTEST_SAMPLE,
                        "time between measurements of all paths, in modes protocol and live"),
                duration(
                        PathChecks.KEY,
                        PathChecks.DEFAULT,
                        SHORTEST_SAMPLE,
                        "mean time between checks for missing paths, or that of sample if it is shorter"),
                duration(
                        "join-over",
                        "1s",
                        "0s",
                        "period during which the initial peers join, in modes protocol and live"),
                Key.of(SpeedUp.parameter()),
                duration(
                        "decision",
                        "100ms",
                        "0s",
                        "time that a peer takes to choose a wiring, in modes protocol and live"),
                Key.of(Parameter.choice(
                        "engine",
                        "quick",
                        List.of("quick", "plain"),
                        "in mode protocol, quick: skips events that change nothing; plain: simulates every event;"
                                + " the results are the same")));
    }

    private static Shape.Selected churn(ScenarioRegistries registries, OwnPrograms programs) {
        return new Shape.Selected(registries.churns(), "model", List.of(), programs.of(ChurnModel.class));
    }

    private static Shape.Block network(ScenarioRegistries registries, OwnPrograms programs) {
        return new Shape.Block(List.of(
                Key.selected(
                        "latency",
                        new Shape.Selected(registries.latencies(), "model", List.of(), programs.of(LatencyModel.class)),
                        "the delays between peers"),
                model("jitter", registries.jitters(), "how latency changes with time"),
                model("load", registries.loads(), "the processor load of peers"),
                model("bandwidth", registries.bandwidths(), "the available bandwidth between peers"),
                Key.of(Parameter.number("loss", 0.0, 0, 1, "probability that a message is lost")),
                Key.of(Parameter.text(
                        "host-delays",
                        "",
                        "one-way delays in ms between the hosts to which the peers are dealt in turn, like 0 20; 20 0;"
                                + " they add to the latency, and --hosts measures them"))));
    }

    private static Key model(String name, Registry<?> registry, String description) {
        return Key.selected(name, new Shape.Selected(registry, "model", List.of()), description);
    }

    private static Key peers() {
        String description =
                "number of peers n; several values make a grid; all: every node of a measured network; at most"
                        + " 50: every measured node up to 50, or 50 on a generated network; or a table with a row for each peer";
        Parameter number = Parameter.integer("peers", null, 2, MAX_PEERS, description);
        return new Key(
                "peers",
                new Shape.Sweep(number, MeasuredPeers.WORDS, "all", PeerTableKey.shape()),
                MeasuredPeers.ALL,
                false,
                description);
    }

    private static Key degree() {
        String description =
                "number of links per peer; several values make a grid; start: each peer keeps its own number in the file of 'start';"
                        + " without that file, the default is " + FittedDefaults.DEGREE + ", as on nodes;"
                        + " today: as many as in the row 'today' (an even number for two-way links), or "
                        + AlternativePolicies.USUAL_DEGREES + " without its file";
        Parameter number = Parameter.integer("k", null, 1, MAX_PEERS - 1, description);
        return new Key(
                "k",
                new Shape.Sweep(number, StartDegree.WORD + "|" + TodaysLinks.KEY, ""),
                StartDegree.WORD,
                false,
                description);
    }

    private static Key duration(String name, String value, String min, String description) {
        return Key.of(Parameter.duration(name, value, min, LONGEST_TIME, description));
    }
}
