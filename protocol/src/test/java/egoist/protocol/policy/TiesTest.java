package egoist.protocol.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.runtime.RingDonation;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each peer breaks ties in its own order, so that peers do not all choose the same neighbours. */
class TiesTest {
    private static final int PEERS = 30;
    private static final int LINKS = 4;
    private static final int[] ALL = IntStream.range(0, PEERS).toArray();

    /**
     * Returns a problem with thirty peers in regions of five. Links take 1 ms within a region and 100 ms between
     * regions.
     */
    private static WiringProblem inRegions(int self, long seed) {
        int[] costs = IntStream.of(ALL)
                .map(peer -> peer / 5 == self / 5 ? 1_000 : 100_000)
                .toArray();
        costs[self] = PathAlgebra.NO_LINK;
        return new WiringProblem(
                new Chooser(self, 2 * LINKS, PathAlgebra.ADDITIVE),
                Surroundings.of(new Overlay(PEERS, 2 * LINKS), costs, ALL),
                Wiring.EMPTY,
                seed,
                Memory.NONE);
    }

    private static int mostPopular(List<Wiring> wirings) {
        return IntStream.of(ALL)
                .map(peer -> (int)
                        wirings.stream().filter(each -> each.contains(peer)).count())
                .max()
                .orElseThrow();
    }

    @Test
    void noPeerIsTheCommonChoiceAmongEquals() {
        for (String name : List.of("k-closest", "t-man", "x-bot", "scramble", "close-random")) {
            WiringPolicy policy = WiringPolicies.registry().get(name).create(Map.of());
            List<Wiring> wirings = IntStream.of(ALL)
                    .mapToObj(self -> policy.choose(inRegions(self, self)))
                    .toList();
            // Each peer chooses the four others in its region and four of the 25 peers outside it, so a peer has 8
            // in-links on average.
            assertTrue(mostPopular(wirings) <= 16, name + " " + wirings);
        }
    }

    @Test
    void theOrderAmongEqualsStaysTheSame() {
        for (int self : ALL) {
            assertEquals(
                    new KClosest().choose(inRegions(self, 1)),
                    new KClosest().choose(inRegions(self, 2)),
                    "re-wired though nothing changed");
        }
    }

    @Test
    void peersDonateDifferentLinksOnTies() {
        List<Wiring> kept = IntStream.of(ALL)
                .mapToObj(self -> {
                    WiringProblem problem = inRegions(self, 1).withDegree(3);
                    int[] others = IntStream.of(ALL)
                            .filter(peer -> peer / 5 != self / 5)
                            .toArray();
                    Wiring chosen = Wiring.of(others[0], others[1], others[2]);
                    return RingDonation.donate(problem, chosen);
                })
                .toList();
        long firstGivenUp = kept.stream().filter(wiring -> !wiring.contains(0)).count();
        assertTrue(firstGivenUp > PEERS / 6 && firstGivenUp < PEERS / 2, firstGivenUp + " gave up the link to 0");
    }

    @Test
    void version1JournalsBreakTiesById() {
        WiringProblem problem = inRegions(7, 1).withTies(WiringProblem.TIES_BY_ID);
        assertEquals(Wiring.of(0, 1, 2, 3, 5, 6, 8, 9), new KClosest().choose(problem));
    }
}
