package egoist.sim.scenario;

import egoist.config.Format;
import egoist.config.Template;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates two aids for writing scenario files: a JSON Schema for editors, and the commented example scenarios that
 * {@code egoist sim init} writes. The schema and the full example are derived from {@link ScenarioFormat}.
 */
public final class ScenarioSchema {
    private static final String PEERS = "50";
    private static final String DEGREES = "2..8";
    private static final String POLICIES = "[k-random, k-closest, best-response, full-mesh]";

    /** The keys whose default follows other settings, or that change a study by being given at all. */
    private static final Set<String> FITTED = Set.of(
            "mode", "duration", "warmup", "sample", "penalty", "repair", "forwarding", "deadline", "uplink-mbps");

    private static final String SHORT_TEMPLATE = """
        # yaml-language-server: $schema=%s
        # Check this scenario with 'egoist sim validate', and run it with
        # 'egoist sim run'. 'egoist sim init --all' writes a scenario with every key.
        name: %s
        peers: %s
        k: %s    # links per peer; every value from 2 to 8 is simulated
        # 'egoist sim list policies' shows the others.
        policies: %s
        seeds: 10    # repetitions, each on a different network

        # The key 'mode' chooses how realistic a run is:
        # - game, the default: peers choose their links in turn, and send no messages
        # - protocol, the default with churn, faults or loss: every message is simulated
        # - live: real nodes run on this machine

        network:
          latency: geographic    # generated delays between the cities of the world

        # For your own delays, replace 'geographic' with {model: matrix, file: rtt.csv}.
        # To let peers join and leave, enable these lines:
        #churn: {model: exponential, session: 1h, absence: 5m}
        #duration: 30m    # simulated time
        #warmup: 10m    # the first part of the duration, which is not measured
        """;

    private ScenarioSchema() {}

    /** Returns the JSON Schema (draft 2020-12); {@code scenarios/scenario.schema.json} is a copy. */
    public static String json() {
        return standard().schemaText();
    }

    /** Returns a scenario for the same study as {@link #template}, with only the keys that a first study needs. */
    public static String shortTemplate(String name, String schema) {
        return SHORT_TEMPLATE.formatted(schema, quoted(name), PEERS, DEGREES, POLICIES);
    }

    private static String quoted(String name) {
        return "\"" + name.replaceAll("[\"\\\\\\p{Cntrl}]", " ") + "\"";
    }

    /**
     * Returns a commented scenario with every key, which runs without changes.
     *
     * @param name the name of the scenario
     * @param schema the URL of the JSON Schema, or its path relative to the new scenario
     */
    public static String template(String name, String schema) {
        return Template.text(
                standard(),
                List.of(
                        "# yaml-language-server: $schema=" + schema,
                        "# An Egoist scenario. Check it with 'egoist sim validate', run it with 'egoist sim run'.",
                        "# Every value below is a default, except peers, k and policies, which are required."
                                + " Lines that start with '# '",
                        "# are comments. '#' without a space disables a setting: to enable it, remove the '#'"
                                + " from the setting and from",
                        "# its block's name. Any key can be overridden for one run: --set k=5"),
                Map.of(
                        MeasuresKey.NAME,
                        "[]",
                        "name",
                        quoted(name),
                        "peers",
                        PEERS,
                        "k",
                        DEGREES,
                        "policies",
                        POLICIES),
                FITTED);
    }

    private static Format standard() {
        return ScenarioFormat.of(ScenarioRegistries.standard());
    }
}
