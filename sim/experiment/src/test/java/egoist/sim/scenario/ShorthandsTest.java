package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the cases, a semicolon separates the lines of a scenario. */
class ShorthandsTest {
    private static final ScenarioReader READER = new ScenarioReader();
    private static final String BASE = "peers: 3;k: 1;policies: [{policy: epsilon-best-response, as: mine}];";

    @TempDir
    Path folder;

    @BeforeEach
    void writeMatrix() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "0,10,20\n10,0,30\n20,30,0\n");
    }

    private Checked<Sweep> read(String lines, String... sets) {
        return READER.readSweep(folder.resolve("s.yaml"), lines.replace(';', '\n'), List.of(sets), folder);
    }

    private List<String> settings(String lines, String... sets) {
        return read(BASE + lines, sets).orThrow().scenarios().values().stream()
                .flatMap(scenario -> scenario.settings().stream())
                .map(setting -> setting.path() + "=" + setting.value())
                .toList();
    }

    @Test
    void dottedKeysInAnyOrderMeanTheSameAsSet() {
        List<String> lines = new ArrayList<>(List.of(
                "game: {start: k-random}",
                "game.epochs: 7",
                "network.latency: matrix",
                "network.latency.file: d.csv",
                "policies[0].epsilon: 0.3",
                "groups.few.count: 1",
                "sweep.network.loss: [0, 0.1]",
                "compare.by: path-cost"));
        List<String> expected = settings(
                "", lines.stream().map(line -> line.replaceFirst(": ", "=")).toArray(String[]::new));
        assertTrue(expected.contains("game.epochs=7"));
        for (int seed = 0; seed < 10; seed++) {
            Collections.shuffle(lines, new Random(seed));
            assertEquals(expected, settings(String.join(";", lines)), "seed " + seed);
        }
    }

    @Test
    void aFileWithoutAModelIsAMatrix() {
        List<String> expected = settings("network: {latency: {model: matrix, file: d.csv, choose: first}}");
        assertEquals(expected, settings("network: {latency: {file: d.csv, choose: first}}"));
        assertEquals(expected, settings("network: {latency: d.csv, latency.choose: first}"));
        assertEquals(expected, settings("network.latency: d.csv", "network.latency.choose=first"));
        assertEquals(expected, settings("", "network.latency.choose=first", "network.latency.file=d.csv"));
        assertEquals(
                expected, settings("network: {latency.file: d.csv, latency.choose: first, latency.model: matrix}"));
        assertEquals(settings(""), settings("network.latency: d.csv", "network.latency.model=geographic"));
        assertTrue(settings("network.latency: matrix;sweep.network.latency.file: [d.csv]")
                .contains("network.latency.file=d.csv"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "game.epochs: 5;game: {epochs: 6}|'game.epochs' is given twice; also on line 5",
                "policies.as: other|'policies.as' is given twice",
                "policies[0].epsilon: 0;policies.0.epsilon: 0|'policies[0].epsilon' is given twice",
                "network.latency: euclidean;network.latency.model: geographic|'network.latency.model' is given twice",
                "network: {latency.file: d.csv};network.latency: d.csv|'network.latency.file' is given twice",
                "sweep: {game.epochs: [1]};sweep.game.epochs: [2]|'sweep.game.epochs' is given twice",
                "game.epocs: 5|did you mean 'epoch",
                "k.x: 5|it has no keys",
                "network.latency: e.csv|did you mean 'd.csv'",
                "network.latency: geografic|did you mean 'geographic'",
                "game: {epochs: 1,000}|if 1,000 is one number, write 1000"
            })
    void errorsSayWhatIsWrong(String lines, String expected) {
        String message = InvalidConfigException.text(read(BASE + lines).problems());
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"2,000|2000", "1,500|1500", "1,000,000|1000000", "[50, 2,000]|2000", "100..2,000|2000"})
    void anErrorInANumberWithACommaNamesIt(String peers, String plain) {
        String message = InvalidConfigException.text(
                read("k: 1;policies: k-random;peers: " + peers).problems());
        assertTrue(message.contains("a comma separates values") && message.contains("write " + plain), message);
    }
}
