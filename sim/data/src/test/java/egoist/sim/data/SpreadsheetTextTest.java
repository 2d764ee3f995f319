package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadsheetTextTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "=1+1,'=1+1",
                "+49 30,'+49 30",
                "-x,'-x",
                "@SUM(A1),'@SUM(A1)",
                "'=1,''=1",
                "''-x,'''-x",
                "-5 ms,'-5 ms"
            })
    void aFormulaIsWrittenAsTextAndReadsBack(String text, String cell) {
        assertEquals(cell, SpreadsheetText.of(text));
        assertEquals(text, SpreadsheetText.read(cell));
        assertEquals(text, SpreadsheetText.read(text.startsWith("'") ? cell : text), "as older files have it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "-3", "+2.5e-3", "-.5", "best-response", "a=b", "'tis", "3:12.5 17*:40"})
    void otherTextIsUnchanged(String text) {
        assertEquals(text, SpreadsheetText.of(text));
        assertEquals(text, SpreadsheetText.read(text));
    }
}
