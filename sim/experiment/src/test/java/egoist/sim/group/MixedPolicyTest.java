package egoist.sim.group;

import static egoist.sim.group.GroupRuns.GAME;
import static egoist.sim.group.GroupRuns.PROTOCOL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.group.GroupRuns.Run;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.ScenarioRegistries;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The links that peers of different groups form, in both modes. */
class MixedPolicyTest {
    private static final String HOME = "groups={home: {share: 25%, accepts-links: false}}";

    private static final String LARGE =
            "peers: 204\nk: 4\nseeds: 1\npolicies: [k-random]\ngame: {epochs: 4, exact-up-to: 2, sources: 204}\n";

    private static void assertNoLinkLeadsHome(Run run, String context) {
        for (Wiring wiring : run.result().wirings()) {
            assertTrue(wiring.size() > 0, context + ": a peer has no links");
            assertFalse(Arrays.stream(wiring.toArray()).anyMatch(peer -> run.in("home", peer)), context);
        }
    }

    @Test
    void noPolicyLinksToAPeerThatAcceptsNone() {
        List<String> policies = ScenarioRegistries.standard().policies().names().stream()
                .filter(name -> !name.equals("wirings") && !name.equals("best-changes"))
                .toList();
        for (Run run : GroupRuns.all(GAME, "peers=12", "game.epochs=2", HOME, "policies=" + policies)) {
            assertNoLinkLeadsHome(run, run.result().simulation().label());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"game.start=joins", "game.start=gossipsub", "game.start=sampled", "game.filter=4"})
    void noStartOfAGameLinksToAPeerThatAcceptsNone(String start) {
        assertNoLinkLeadsHome(GroupRuns.one(GAME, HOME, start, "policies=best-response"), start);
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void theRingSkipsThePeersThatAcceptNoLinksAndConnectsTheOthers(String mode) {
        for (Run run : GroupRuns.all(mode, HOME, "k=2", "policies=[k-closest, hybrid-best-response]")) {
            assertNoLinkLeadsHome(run, run.result().simulation().label());
            Wiring[] wirings = run.result().wirings();
            assertTrue(Stream.of(wirings)
                    .anyMatch(wiring -> IntStream.range(0, wiring.size()).anyMatch(wiring::donated)));
            assertEquals(wirings.length / 4 * (wirings.length - 1), run.result().value(ResultColumn.UNREACHABLE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void peersThatCannotBeReachedDoNotCauseARing(String mode) {
        Run run = GroupRuns.one(mode, HOME, "k=6");
        for (Wiring wiring : run.result().wirings()) {
            assertFalse(IntStream.range(0, wiring.size()).anyMatch(wiring::donated));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void aLinkHasTheDirectionsOfThePolicyThatOpenedIt(String mode) {
        Run run = GroupRuns.one(
                mode,
                "policies=best-response",
                "groups={two: {share: 50%, k: 2, accepts-links: true, policy: {policy: best-response, links: both-ways}}}");
        Wiring[] wirings = run.result().wirings();
        int backwards = 0;
        for (int from = 0; from < wirings.length; from++) {
            assertEquals(run.in("two", from) ? 1 : 4, wirings[from].size());
            for (int to = 0; to < wirings.length; to++) {
                boolean back = run.in("two", to) && wirings[to].contains(from);
                boolean carries = run.result().overlay().cost(from, to) != PathAlgebra.NO_LINK;
                assertEquals(wirings[from].contains(to) || back, carries, from + " to " + to);
                backwards += back && run.in("others", from) && !wirings[from].contains(to) ? 1 : 0;
            }
        }
        assertTrue(backwards > 0, "no one-way peer sends over a link that a two-way peer opened");
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void aPeerThatAcceptsNoLinksIsReachedOverItsOwnTwoWayLinks(String mode) {
        Run run = GroupRuns.one(mode, HOME, "policies=gossipsub");
        assertNoLinkLeadsHome(run, mode);
        assertEquals(0, run.result().value(ResultColumn.UNREACHABLE));
    }

    @Test
    void aLinkLimitBelongsToTheFarEnd() {
        Run run = GroupRuns.one(
                GAME,
                "peers=24",
                "policies={policy: best-response, links: both-ways, most-links: 5}",
                "groups.hubs={count: 3, k: 12, policy: {policy: best-response, links: both-ways}}");
        IntStream.range(0, 24)
                .filter(peer -> run.in("others", peer))
                .forEach(peer -> assertTrue(run.result().overlay().degree(peer) <= 5, "peer " + peer));
        // A hub's own six links exceed the others' limit, so they would never link to it if that limit applied.
        assertTrue(IntStream.range(0, 24)
                        .filter(peer -> run.in("others", peer))
                        .flatMap(peer ->
                                Arrays.stream(run.result().wirings()[peer].toArray()))
                        .filter(peer -> run.in("hubs", peer))
                        .count()
                > 10);
    }

    /** Two groups with different names for the same policy force the mixed code path, which must change nothing. */
    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void aMixtureOfEqualPoliciesRunsLikeThePolicyAlone(String mode) {
        for (String policy : List.of("best-response", "perigee-subset")) {
            String same = policy.equals("perigee-subset")
                    ? "{policy: perigee-subset, most-links: 0}"
                    : "{policy: best-response, links: one-way}";
            SimulationResult alone =
                    GroupRuns.one(mode, "k=5", "policies=" + policy).result();
            SimulationResult mixed = GroupRuns.one(
                            mode, "k=5", "policies=" + policy, "groups.a={share: 50%, policy: " + same + "}")
                    .result();
            assertEquals(alone.traceHash(), mixed.traceHash(), policy);
            assertEquals(alone.figures(), mixed.figures(), policy);
        }
    }

    @Test
    void theFastPathGivesTheResultsOfThePlainEngine() {
        String groups = "groups={a: {share: 25%, policy: best-response, k: 2}, b: {share: 25%, accepts-links: false,"
                + " churn: {model: exponential, session: 60s, absence: 20s}}}";
        SimulationResult quick =
                GroupRuns.one(PROTOCOL, "policies=gossipsub", groups).result();
        SimulationResult plain = GroupRuns.one(PROTOCOL, "policies=gossipsub", groups, "engine=plain")
                .result();
        assertEquals(plain.figures(), quick.figures());
        assertEquals(List.of(plain.wirings()), List.of(quick.wirings()));
    }
}
