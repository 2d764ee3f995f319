package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import org.junit.jupiter.api.Test;

/** Tests {@code data list} and {@code data get} without downloading anything. */
class DataSetCommandsTest {
    @Test
    void theListHasSizesLicencesAndCitations() {
        String list = Run.egoist("data", "list").expect(ExitCodes.OK).out();
        assertTrue(list.matches("(?s)planetlab .*29\\.6 MB.*licence MIT.*R\\. Zhu.*clouds-bandwidth .*"), list);
        String csv = Run.egoist("data", "list", "--format", "csv")
                .expect(ExitCodes.OK)
                .out();
        assertTrue(csv.contains("\naws,latency,"), csv);
    }

    @Test
    void anUnknownNameGetsTheNearestOne() {
        String error =
                Run.egoist("data", "get", "planetlap").expect(ExitCodes.USAGE).err();
        assertTrue(error.contains("did you mean 'planetlab'?"), error);
    }

    @Test
    void withoutAFileTheCommandsAreNamed() {
        assertTrue(Run.egoist("data").expect(ExitCodes.USAGE).err().contains("'list' or 'get'"));
    }
}
