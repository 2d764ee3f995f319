package egoist.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.experiment.Grid;
import egoist.sim.sweep.Condition;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when and how the progress display gives the advice for a long run. */
class ProgressAdviceTest {
    private static String printed(double seconds) {
        StringWriter err = new StringWriter();
        TimeLeft unknown = new TimeLeft(new Grid(Map.of(), Condition.ALL), List.of(), 1);
        try (Progress progress = new Progress(new PrintWriter(err), 1, unknown, false, 0)) {
            progress.adviseIfLong(seconds, () -> Optional.of("use fewer seeds"));
        }
        return err.toString().strip();
    }

    @Test
    void theAdviceFollowsAnEstimateOfOverTenMinutes() {
        assertEquals("", printed(600));
        assertEquals("estimated time: 1 h 14 min; use fewer seeds", printed(74 * 60));
    }
}
