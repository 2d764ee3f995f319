package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.config.NodeFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the hint after a wrong guess leads to something that exists. */
class HintsTest {
    @Test
    void noPartOfAKeyIsAnsweredWithASettingThatDoesNotExist() {
        List<String> keys =
                NodeFormat.settings().stream().map(NodeFormat.Setting::path).toList();
        for (String key : keys) {
            assertEquals(Optional.of(key), NodeFormat.format().keyFor(key));
            for (String part : key.split("\\.", -1)) {
                NodeFormat.format().keyFor(part).ifPresent(hint -> assertTrue(keys.contains(hint), hint));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "what-if, egoist sim what-if",
        "crash n3, egoist node dev crash",
        "dev restart n3, egoist node dev revive",
        "dev crsh n3, crash"
    })
    void aGuessedCommandNamesTheRightOne(String guess, String right) {
        CommandRun run = CommandRun.of(guess.split(" "));
        assertEquals(2, run.code());
        assertTrue(run.err().contains("did you mean '" + right + "'?"), run.err());
    }
}
