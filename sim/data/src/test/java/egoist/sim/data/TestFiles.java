package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.network.model.DataSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads test resources and inline texts with settings written as on the command line. */
public final class TestFiles {
    static final Path TABLES = Path.of("src/test/resources/tables");

    private TestFiles() {}

    public static ReadOptions settings(String... settings) {
        Map<String, String> given = new HashMap<>();
        for (String setting : settings) {
            given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        return DataSettings.parse(Quantity.LATENCY, given);
    }

    public static Measurements resource(String name, String... settings) {
        return FileFormats.read(DataFile.of(TABLES.resolve(name)), settings(settings));
    }

    /** Reads a text in which {@code /} followed by a space starts a new line. */
    public static Measurements text(String text, String... settings) {
        byte[] bytes = text.replace("/ ", "\n").getBytes(StandardCharsets.UTF_8);
        return FileFormats.read(DataFile.inMemory(Path.of("test.csv"), bytes), settings(settings));
    }

    /** Asserts that a text is rejected with a message that contains the expected part. */
    public static void assertRejected(String expected, String text, String... settings) {
        String message =
                assertThrows(DataException.class, () -> text(text, settings)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    public static List<String> names(Measurements network) {
        return network.nodes().stream().map(Node::name).toList();
    }

    /** Returns the measured round trips in ms, keyed like {@code "a>b"}, which makes networks comparable in any node order. */
    public static Map<String, Double> roundTrips(Measurements network) {
        Map<String, Double> roundTrips = new TreeMap<>();
        List<String> names = names(network);
        for (int from = 0; from < names.size(); from++) {
            for (int to = 0; to < names.size(); to++) {
                if (network.values()[from][to] >= 0) {
                    roundTrips.put(names.get(from) + ">" + names.get(to), network.values()[from][to] / 500.0);
                }
            }
        }
        return roundTrips;
    }
}
