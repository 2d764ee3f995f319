package egoist.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepeatedWarningsTest {
    private long minutes;
    private final RepeatedWarnings warnings = new RepeatedWarnings(() -> TimeUnit.MINUTES.toNanos(minutes));

    private List<NodeProblem.Cause> after(int pause, String reason) {
        minutes += pause;
        warnings.happened(new NodeEvent(NodeEvent.Kind.WARNING, "", reason, "text"));
        return warnings.current().stream().map(NodeProblem::cause).toList();
    }

    @Test
    void aWarningIsAProblemWhileItRepeats() {
        assertEquals(List.of(), after(0, "duplicate-id"));
        assertEquals(List.of(), after(10, "duplicate-id"));
        assertEquals(List.of(NodeProblem.Cause.IDENTITY), after(5, "duplicate-id"));
        assertEquals(List.of(NodeProblem.Cause.IDENTITY), after(9, "stream-refused"));
        assertEquals(List.of(), after(1, "stream-refused"));
    }
}
