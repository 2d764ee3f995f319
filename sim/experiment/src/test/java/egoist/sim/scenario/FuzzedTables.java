package egoist.sim.scenario;

import egoist.protocol.policy.preference.Preference;
import egoist.sim.churn.ChurnModel;
import egoist.sim.network.LoadModel;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/**
 * A fuzz target for the tables of loads, labels, preferences and sessions. A file may be rejected with an
 * {@link IllegalArgumentException}; any other exception is a bug.
 */
public final class FuzzedTables {
    private static final ScenarioRegistries REGISTRIES = ScenarioRegistries.standard();
    private static final SeedStreams SEEDS = new SeedStreams(1);
    private static final int PEERS = 3;
    private static final long UNTIL = 100_000_000;

    /** The roles in which a scenario can use a table. */
    enum Use {
        LOADS,
        LOADS_OF_PAIRS,
        TRACE_OF_LOADS,
        LABELS,
        PREFERENCES,
        SESSIONS
    }

    private FuzzedTables() {}

    /**
     * Warms up before fuzzing, because instrumenting all classes takes longer than Jazzer's time limit for an input.
     */
    public static void fuzzerInitialize() throws IOException {
        fuzzerTestOneInput("index,name\n0,Oslo\n".getBytes(StandardCharsets.US_ASCII));
    }

    /** Jazzer's entry point for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        Path folder = Files.createTempDirectory("tables");
        for (Use use : Use.values()) {
            isRead(use, folder, input);
        }
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    /** Returns whether a table is accepted. */
    static boolean isRead(Use use, Path folder, byte[] table) {
        try {
            return !meaning(use, folder, table).isEmpty();
        } catch (IllegalArgumentException e) {
            if (String.valueOf(e.getMessage()).length() > 2_000) {
                throw new IllegalStateException("a message that nobody reads", e);
            }
            return false;
        }
    }

    /** Returns all values that the simulator derives from a table, as text. */
    static String meaning(Use use, Path folder, byte[] table) {
        Map<String, Object> file =
                Map.of("file", write(folder, "m.nodes.csv", table).toString());
        return switch (use) {
            case LOADS -> loads("file", file);
            case LOADS_OF_PAIRS -> loads("matrix-mean", file);
            case TRACE_OF_LOADS -> loads("trace", file);
            case LABELS -> labels(folder);
            case PREFERENCES -> {
                Preference preference = REGISTRIES.preferences().get("file").create(file);
                yield Arrays.toString(preference.weights(0, new int[] {0, 1, 2}, PEERS))
                        + Arrays.toString(preference.weights(2, new int[] {0, 1, 2}, PEERS));
            }
            case SESSIONS -> {
                ChurnModel churn = REGISTRIES.churns().get("trace").create(file);
                yield churn.data() + churn.events(PEERS, UNTIL, SEEDS).toString();
            }
        };
    }

    private static Path write(Path folder, String name, byte[] bytes) {
        try {
            return Files.write(folder.resolve(name), bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Placement placement() {
        return REGISTRIES.latencies().get("euclidean").create(Map.of()).place(PEERS, SEEDS);
    }

    private static String loads(String model, Map<String, Object> file) {
        LoadModel.Loads loads = REGISTRIES.loads().get(model).create(file).start(placement(), SEEDS);
        StringBuilder text = new StringBuilder();
        for (int peer = 0; peer < PEERS; peer++) {
            text.append(loads.thousandths(peer, 0))
                    .append(' ')
                    .append(loads.thousandths(peer, 300_000_000))
                    .append(' ');
        }
        return text.toString();
    }

    private static String labels(Path folder) {
        Path matrix = write(folder, "m.csv", "0,20,30\n20,0,40\n30,40,0\n".getBytes(StandardCharsets.US_ASCII));
        Placement placement = REGISTRIES
                .latencies()
                .get("matrix")
                .create(Map.of("file", matrix.toString(), "choose", "first"))
                .place(PEERS, SEEDS);
        return placement.place(0) + " " + placement.place(1) + " " + placement.place(2);
    }
}
