package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.monitor.SnapshotCache;
import egoist.node.view.FakeNode;
import egoist.node.view.Member;
import egoist.node.wire.DeploymentState.Stage;
import egoist.protocol.PeerRecipe;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class CostHistoryTest {
    private static final long START = 1_800_000_000_000L;

    private static final Duration IMPROVING = Duration.ofMinutes(2);

    private FakeNode node = FakeNode.ring(6);
    private CostHistory history = new CostHistory(node, IMPROVING);
    private long now = START;

    private void pass(int seconds) {
        SnapshotCache overlay = new SnapshotCache(node);
        for (int i = 0; i < seconds; i++) {
            now += 1000;
            history.look(overlay.now(), now);
        }
    }

    private JsonNode samples() {
        return history.document(now).path("samples");
    }

    private List<String> marks() {
        return history.document(now)
                .path("marks")
                .valueStream()
                .map(mark ->
                        mark.path("kind").asString() + " " + mark.path("text").asString())
                .toList();
    }

    @Test
    void samplesAreTheFiguresOfDeploy() {
        for (List<Integer> links : List.of(List.of(3, 4), List.of(5), List.<Integer>of())) {
            node.wire(2, links, 3_000);
            pass(10);
            JsonNode last = samples().path(samples().size() - 1);
            JsonNode deployment = DeploymentPage.of(node);
            assertEquals(deployment.required("meanCost"), last.path("meanCost"));
            assertEquals(deployment.required("missingPaths"), last.path("missingPaths"));
        }
    }

    @Test
    void marksNewDeploymentsAndCrashesOnce() {
        node.deploy(1, PeerRecipe.bestResponse(2), 5);
        history = new CostHistory(node, IMPROVING); // a restart with a stored deployment
        pass(2);
        node.deploy(2, PeerRecipe.bestResponse(4), 5);
        node.state(3, Member.State.FAILED);
        node.state(4, Member.State.LEFT);
        pass(5);
        history.clearUnlessMarked();
        assertEquals(List.of("deployment best-response with k = 4", "crash n3"), marks());
        assertEquals(1, samples().size());
    }

    private String progress(int seconds) {
        samples(); // as an open map does, which makes samples frequent
        pass(seconds);
        JsonNode last = samples().path(samples().size() - 1).path("deployment");
        return last.path("switched") + " of " + last.path("running") + " " + last.path("settled");
    }

    @Test
    void aDeploymentSettlesOnlyAfterTheLastRunningMemberHasAnswered() {
        node.deploy(2, PeerRecipe.bestResponse(4), 5);
        IntStream.range(0, 3).forEach(member -> node.report(member, 2, Stage.SWITCHED));
        node.report(3, 1, Stage.SWITCHED);
        node.report(4, 2, Stage.WAITING);
        node.state(5, Member.State.FAILED);
        assertEquals("3 of 5 false", progress(20));
        node.report(3, 2, Stage.OWN_SETTINGS);
        assertEquals("3 of 5 false", progress(20));
        node.report(4, 2, Stage.SWITCHED);
        assertEquals("4 of 5 false", progress(118));
        assertEquals("4 of 5 true", progress(4));

        node.deploy(3, PeerRecipe.bestResponse(2), 5);
        IntStream.range(0, 5).forEach(member -> node.report(member, 3, Stage.SWITCHED));
        assertEquals("5 of 5 false", progress(2), "each deployment needs its own time");
    }

    private void deployToAll(long number) {
        node.deploy(number, PeerRecipe.bestResponse(4), 5);
        IntStream.range(0, 6).forEach(member -> node.report(member, number, Stage.SWITCHED));
    }

    private JsonNode latestAfter(int seconds) {
        samples();
        pass(seconds);
        return samples().path(samples().size() - 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void nothingThatHappensLaterChangesTheVerdict(long seed) {
        deployToAll(1);
        assertFalse(latestAfter(2).path("deployment").has("costAfter"), "it has not settled");
        JsonNode early = latestAfter(60);
        assertEquals(early.required("meanCost"), early.path("deployment").path("costAfter"));
        assertFalse(early.path("deployment").required("final").asBoolean());
        node.wire(0, List.of(1, 2, 3), 1_000);
        JsonNode cost = latestAfter(110).required("meanCost");
        assertNotEquals(early.path("meanCost"), cost);
        assertEquals(cost, history.withVerdict(DeploymentPage.of(node)).required("settledCost"));
        assertEquals(
                IMPROVING.toSeconds(),
                history.withVerdict(DeploymentPage.of(node))
                        .required("settlingSeconds")
                        .asLong());
        Random random = new Random(seed);
        for (int step = 0; step < 20; step++) {
            int member = 1 + random.nextInt(5);
            node.state(member, Member.State.values()[random.nextInt(Member.State.values().length)]);
            node.wire(member, List.of((member + 1) % 6), 1_000 + random.nextInt(50_000));
            assertEquals(cost, latestAfter(3).path("deployment").path("costAfter"));
        }
    }

    /** The crash changes the cost some time before it is detected, whether or not the links had settled by then. */
    @ParameterizedTest
    @ValueSource(ints = {60, 110})
    void aCrashLeavesTheVerdictAtTheLastCostThatItCannotHaveAffected(int second) {
        latestAfter(10);
        deployToAll(1);
        JsonNode cost = latestAfter(second).required("meanCost");
        node.wire(2, List.of(4, 3), 900_000);
        assertNotEquals(cost, latestAfter(25).path("deployment").required("costAfter"));
        node.state(3, Member.State.FAILED);
        JsonNode verdict = latestAfter(80).path("deployment");
        assertEquals(cost, verdict.path("costAfter"));
        assertFalse(verdict.required("final").asBoolean()
                || verdict.required("sameMembers").asBoolean());
    }

    @Test
    void theFirstSampleAfterATimeWithoutAnyIsMarked() {
        node = FakeNode.ring(60);
        history = new CostHistory(node, IMPROVING);
        assertFalse(latestAfter(10).has("afterGap"));
        pass(120);
        assertTrue(latestAfter(1).has("afterGap"));
    }

    /** The member goes that many seconds after the deployment has arrived. */
    @ParameterizedTest
    @ValueSource(ints = {-2, 0, 2})
    void aDeploymentAmongChangingMembersIsNotJudged(int second) {
        latestAfter(10);
        for (int at = -2; at <= 2; at++) {
            if (at == 0) {
                deployToAll(1);
            }
            if (at == second) {
                node.state(3, Member.State.FAILED);
            }
            pass(1);
        }
        JsonNode latest = latestAfter(20);
        assertEquals(0, latest.required("missingPaths").asInt());
        assertFalse(latest.path("deployment").has("costAfter"));
        assertFalse(latest.path("deployment").required("sameMembers").asBoolean());

        deployToAll(2);
        assertTrue(latestAfter(10).path("deployment").has("costAfter"), "the next one has its own members");
    }

    @Test
    void aLargeOverlayIsSampledOnlyWhileAMapIsOpen() {
        node = FakeNode.ring(60);
        history = new CostHistory(node, IMPROVING);
        pass(30);
        assertEquals(0, samples().size());
        pass(10);
        assertEquals(5, samples().size());
    }

    @Test
    @Tag("slow")
    void theHistoryIsBoundedAndStaysInOrder() {
        pass(6000);
        assertEquals(450, samples().size());
        now = START;
        pass(1);
        assertEquals(1, samples().size());
    }
}
