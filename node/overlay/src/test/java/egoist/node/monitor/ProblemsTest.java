package egoist.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.view.Member;
import egoist.node.view.NodeProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProblemsTest {
    private final List<String> log = new ArrayList<>();
    private final Problems problems =
            new Problems(event -> log.add(event.kind().label() + " " + event.reason() + ": " + event.detail()));

    @Test
    void aMemberWhoseRecordHasNoRoomForItsMetricIsNoProblem() {
        List<Member> members = List.of(new Member(
                "ab",
                "nas",
                "",
                Member.State.ALIVE,
                false,
                1,
                1,
                "udp",
                false,
                List.of(),
                Member.Reach.DIRECT,
                "0.16.0"));
        assertEquals(List.of(), MixedMetrics.problems("load", members, Map.of()));
    }

    @Test
    void aProblemIsLoggedWhenItAppearsChangesAndPasses() {
        for (String text : List.of("full", "full", "read-only")) {
            problems.update("life", List.of(NodeProblem.warning(NodeProblem.Cause.DISK, text)));
        }
        problems.update("life", List.of());
        assertEquals(List.of("warning disk: full", "warning disk: read-only", "resolved disk: read-only"), log);
    }

    @Test
    void onlyBlockingProblemsAffectReadiness() {
        NodeProblem busy = NodeProblem.warning(NodeProblem.Cause.PORT, "busy");
        problems.update("api", List.of(busy));
        problems.update("certificate", List.of(NodeProblem.blocking(NodeProblem.Cause.CERTIFICATE, "expired")));
        assertEquals("expired", problems.notReady());
        problems.update("certificate", List.of());
        assertEquals("", problems.notReady());
        assertEquals(List.of(busy), problems.current());
    }
}
