package egoist.node.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerRecipe;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DegreeNotesTest {
    private static List<String> notes(int k, String policy) {
        return DegreeNotes.of(new PeerRecipe(k, policy, Map.of(), "delay", Map.of()));
    }

    private static String advice(String links, int unreachable, int inLinks) {
        return String.join(
                "",
                DegreeNotes.unreached(
                        new PeerRecipe(6, "best-response", Map.of("links", links), "delay", Map.of()),
                        JsonMapper.shared()
                                .readTree(
                                        "{\"outLinks\": 1, \"inLinks\": %d, \"cost\": {\"reachable\": 6, \"unreachable\": %d}}"
                                                .formatted(inLinks, unreachable))));
    }

    @Test
    void membersThatNoLinkLeadsToGetAdvice() {
        assertEquals("", advice("one-way", 0, 1));
        assertTrue(advice("one-way", 2, 1)
                .matches("no links lead to 2 members.*balanced-best-response.* on all members.*"));
        assertTrue(advice("one-way", 0, 0).startsWith("no links lead to this node"));
        assertEquals("", advice("both-ways", 0, 0));
        assertTrue(advice("both-ways", 1, 1).contains("on the other members"));
    }

    @Test
    void aFullNodeIsToldItsLimit() {
        JsonNode status =
                JsonMapper.shared().readTree("{\"inLinks\": 2, \"cost\": {\"reachable\": 3, \"unreachable\": 1}}");
        PeerRecipe soft = new PeerRecipe(2, "bounded-best-response", Map.of(), "delay", Map.of());
        PeerRecipe firm = new PeerRecipe(2, soft.policy(), Map.of("most-links", "3"), "delay", Map.of());
        assertTrue(DegreeNotes.unreached(firm, status).get(0).matches(".*is full under .*most-links: 3.*"));
        assertTrue(DegreeNotes.unreached(soft.with("max-in-links", "2"), status)
                .get(0)
                .contains("'protocol.max-in-links: 2'"));
        assertTrue(DegreeNotes.unreached(soft, status).get(0).contains("on the other members"));
    }

    @Test
    void aLimitThatLeavesNoRoomForNewcomersIsReportedWithTheTrueOne() {
        for (int limit = 0; limit <= 8; limit++) {
            List<String> notes = DegreeNotes.of(
                    new PeerRecipe(4, "balanced-best-response", Map.of("most-links", "" + limit), "delay", Map.of()));
            assertEquals(limit > 0 && limit < 5, notes.toString().contains("can have 5 links"), notes.toString());
        }
    }

    @Test
    void onlyAnOddKWithTwoWayLinksIsReported() {
        assertTrue(notes(5, "bounded-best-response").get(0).contains("opens 2, as with k 4"));
        assertTrue(notes(1, "close-random").get(0).contains("opens 1, as with k 2"));
        assertEquals(List.of(), notes(4, "bounded-best-response"));
        assertEquals(List.of(), notes(5, "best-response"));
    }

    @Test
    void aPolicyThatNeedsTheCostsOfAllPairsIsAcceptedWithANote() {
        assertTrue(notes(4, "short-random-rings").get(0).contains("will not form the rings of a simulation"));
        assertEquals(3, notes(5, "short-random-rings").size(), "also the odd k and the ring");
    }

    @Test
    void blockedTcpGetsNoAdviceOnSettings() {
        for (int links = 0; links <= 1; links++) {
            JsonNode status = JsonMapper.shared().readTree("""
                    {"hidden": false, "inLinks": %d, "outLinks": 0, "cost": {"unreachable": 1},
                     "withoutRelay": [{"id": "01"}], "lost": [{"id": "01", "cause": "no-tcp"}]}""".formatted(links));
            assertEquals(List.of(), DegreeNotes.unreached(PeerRecipe.bestResponse(6), status));
            assertEquals(List.of(), ReachNotes.warnings(status));
            assertEquals(links > 0, ReachNotes.summary(status).contains("other members can connect"));
        }
    }
}
