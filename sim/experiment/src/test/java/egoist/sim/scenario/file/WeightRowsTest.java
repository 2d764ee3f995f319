package egoist.sim.scenario.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table of preference weights is read correctly in every supported layout. */
class WeightRowsTest {
    @TempDir
    private Path folder;

    private List<String> rows(String text) throws IOException {
        Path file = Files.write(folder.resolve("preferences.csv"), text.getBytes(StandardCharsets.UTF_8));
        return WeightRows.of(file.toString()).stream()
                .filter(row -> !row.isEmpty())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,1.5,2\n1,0,3\n2,3,0\n",
                "\ufeff0;1,5;2\r\n1;0;3\r\n2;3;0\r\n",
                ",Oslo,Rome,Lima\nOslo,,1.5,2\nRome,1,,3\nLima,2,3,\n",
                "# what each cares for\n0 1.5 2\n1 0 3\n\n2 3 0"
            })
    void everySpellingGivesTheSameRows(String text) throws IOException {
        assertEquals(List.of("0.0,1.5,2.0", "1.0,0.0,3.0", "2.0,3.0,0.0"), rows(text));
    }

    @Test
    void wordsBetweenNumbersAreRefused() {
        assertThrows(DataException.class, () -> rows("0,1\n1,much\n"));
    }
}
