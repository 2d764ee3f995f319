package egoist.node.topic.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.identity.GlobalId;
import egoist.node.view.Member;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSurroundingsTest {
    @ParameterizedTest
    @CsvSource({"0.5.0, false", "0.6.0, true"})
    void theRecordOfAnUpgradedMemberIsNoRunOfItsEarlierVersion(String version, boolean hasStore) {
        GlobalId id = new GlobalId(1, 2);
        List<Member> listed = List.of(new Member(
                id.toString(),
                "n",
                "",
                Member.State.ALIVE,
                false,
                0,
                0,
                "",
                false,
                List.of(),
                Member.Reach.DIRECT,
                version));
        assertEquals(
                Map.of(id, new Surroundings.LegacyRun(7, hasStore)),
                NodeSurroundings.legacyRuns(listed, unused -> 7, unused -> version));
        assertEquals(Map.of(), NodeSurroundings.legacyRuns(listed, unused -> 8, unused -> "0.7.0"));
    }
}
