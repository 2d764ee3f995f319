package egoist.node.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.view.NodeProblem;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageStallsTest {
    private static final GlobalId NEIGHBOUR = new GlobalId(1, 1);

    private long seconds;
    private final MessageStalls stalls = new MessageStalls(() -> seconds * 1_000_000_000L);

    private List<NodeProblem> afterStallsAt(int... times) {
        for (int time : times) {
            seconds = time;
            stalls.stalled(NEIGHBOUR, Instant.ofEpochSecond(time));
        }
        return stalls.poll(id -> true, id -> "nas");
    }

    @Test
    void repeatedStallsAreAWarningUntilTheyEnd() {
        assertEquals(List.of(), afterStallsAt(5, 40));
        NodeProblem problem = afterStallsAt(50).get(0);
        assertTrue(problem.text().matches(".* nas .* since 1970-01-01T00:00:05Z.*MTU"), problem.text());
        assertFalse(problem.blocking());
        assertEquals(List.of(problem), afterStallsAt(70));
        seconds += 151;
        assertEquals(List.of(), afterStallsAt());
    }

    @Test
    void anOutageASlowLineAndALostNeighbourAreNoWarning() {
        assertEquals(List.of(), afterStallsAt(1, 2, 12, 22));
        stalls.works(NEIGHBOUR);
        assertEquals(List.of(), afterStallsAt(40, 60));
        assertEquals(List.of(), stalls.poll(id -> false, id -> "nas"));
        assertEquals(List.of(), afterStallsAt(80));
    }
}
