package egoist.node.topic.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.identity.GlobalId;
import egoist.node.identity.internal.Revocation;
import egoist.node.view.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSurroundingsTest {
    @ParameterizedTest
    @CsvSource({"0.5.0, false", "0.6.0, true"})
    void theRecordOfAnUpgradedMemberIsNoRunOfItsEarlierVersion(String version, boolean hasStore) {
        GlobalId id = new GlobalId(1, 2);
        List<Member> listed = listed(id, version);
        assertEquals(
                Map.of(id, new Surroundings.LegacyRun(7, hasStore)),
                NodeSurroundings.legacyRuns(listed, unused -> 7, unused -> version));
        assertEquals(Map.of(), NodeSurroundings.legacyRuns(listed, unused -> 8, unused -> "0.7.0"));
    }

    /** As text, 0.10 starts like 0.1 and sorts before 0.6. */
    @ParameterizedTest
    @CsvSource({"0.1, true", "0.1 or 0.2, true", "0.9.0, false", "0.10.0, false", "0.60.0, false"})
    void aTwoDigitVersionIsNotTakenForAnEarlyOne(String version, boolean legacy) {
        GlobalId id = new GlobalId(1, 2);
        assertEquals(
                legacy,
                NodeSurroundings.legacyRuns(listed(id, version), unused -> 7, unused -> version)
                        .containsKey(id));
    }

    @ParameterizedTest
    @CsvSource({"0, 63", "300, 363", "-300, 63"})
    void anAuthoritysClockNeverShortensTheTimeSinceAnInvitation(int behindSeconds, int expectedSeconds) {
        Revocation revocation =
                new Revocation("n", Instant.ofEpochSecond(1L << 31), false, Set.of(), Duration.ofMinutes(1));
        long now = revocation.issued().plusSeconds(behindSeconds).toEpochMilli();
        assertEquals(
                1000L * expectedSeconds,
                NodeSurroundings.removalOf(revocation, now).maxAgeMillis());
    }

    private static List<Member> listed(GlobalId id, String version) {
        return List.of(new Member(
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
    }
}
