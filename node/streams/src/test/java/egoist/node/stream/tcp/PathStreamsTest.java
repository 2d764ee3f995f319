package egoist.node.stream.tcp;

import static egoist.node.stream.route.LinkGraphs.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.LinkGraph;
import egoist.node.stream.route.LinkGraphs;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.ModelApp.Ending;
import egoist.node.stream.tcp.ModelApp.Observed;
import egoist.node.stream.tcp.ModelApp.Plan;
import egoist.node.stream.tcp.ModelNetwork.Pair;
import egoist.protocol.metric.PathAlgebra;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests streams that follow the links, in virtual time. Two paths of two relays each lead from the entry to the exit. */
@Tag("slow")
class PathStreamsTest {
    static final Route UPPER = Route.through(List.of(id(5), id(6)));
    static final Route LOWER = Route.through(List.of(id(7), id(8)));
    private static final Plan TYPING = Plan.sending(1_000_000).paced(10, 500, 0);

    private ModelNetwork network = apart(ModelNetwork.AMPLE_HEAP);

    private static ModelNetwork apart(long heapBytes) {
        ModelNetwork network = new ModelNetwork(heapBytes);
        network.down.addAll(List.of(Route.DIRECT, ModelNetwork.NEAR, ModelNetwork.FAR));
        link(network, 10);
        return network;
    }

    /** Sets the cost of the upper path's middle link. That of the lower path's is 20. */
    static void link(ModelNetwork network, int cost) {
        network.links = LinkGraphs.of(
                PathAlgebra.ADDITIVE,
                8,
                List.of(
                        new int[] {1, 5, 1},
                        new int[] {5, 6, cost},
                        new int[] {6, 2, 1},
                        new int[] {1, 7, 1},
                        new int[] {7, 8, 20},
                        new int[] {8, 2, 1}));
    }

    private void awaitRoute(Pair pair, Route route, int seconds) {
        network.await(
                route.toString(),
                seconds,
                () -> pair.atEntry.stream.isWorking() && route.equals(pair.atEntry.stream.route()));
    }

    @Test
    void aStreamTakesTheShortestPathIfNothingElseAnswersAndTheNextOneDoesSoAtOnce() {
        awaitRoute(network.forward(TYPING, TYPING), UPPER, 5);
        awaitRoute(network.forward(TYPING, TYPING), UPPER, 1);
    }

    @Test
    void noPathIsDialledWhileAnotherRouteWorks() {
        network.down.remove(ModelNetwork.FAR);
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, ModelNetwork.FAR, 5);
        network.run(120);
        assertEquals(ModelNetwork.FAR, pair.route());
        assertEquals(0, network.circuitsOver(UPPER) + network.circuitsOver(LOWER));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aStreamReturnsToAnyShorterKindOfRoute(int which) {
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, UPPER, 5);
        network.run(600);
        Route route = List.of(Route.DIRECT, ModelNetwork.NEAR, ModelNetwork.FAR).get(which);
        network.down.remove(route);
        awaitRoute(pair, route, route.isDirect() ? 25 : 125);
        awaitRoute(network.forward(TYPING, TYPING), route, 4);
    }

    @Test
    void aPinnedStreamFollowsTheLinksAndTakesNoOtherRoute() {
        network.down.clear();
        Pair pair = network.forward(TYPING, TYPING, Route.SHORTEST);
        awaitRoute(pair, UPPER, 2);
        link(network, 30);
        awaitRoute(pair, LOWER, 3);
        network.down.addAll(List.of(UPPER, LOWER));
        network.run(60);
        assertEquals(LOWER, pair.atEntry.stream.route());
        assertNull(pair.atEntry.outcome);
        network.down.remove(UPPER);
        awaitRoute(pair, UPPER, 20);
    }

    @Test
    void aStreamLeavesASilentPathAndReturnsToIt() {
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, UPPER, 5);
        network.down.add(UPPER);
        awaitRoute(pair, LOWER, 12);
        network.down.remove(UPPER);
        awaitRoute(pair, UPPER, 30);
    }

    @Test
    void aFirewallThatRefusesIsNotTakenForAStoppedNode() {
        network.down.remove(Route.DIRECT);
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, Route.DIRECT, 5);
        network.down.addAll(List.of(UPPER, LOWER));
        network.kill(Route.DIRECT); // resets its connections, and refuses new ones
        network.run(10);
        network.down.remove(UPPER);
        awaitRoute(pair, UPPER, 30);

        network.kill(UPPER); // the gateway restarts, and takes all links to the exit with it
        network.links = LinkGraph.EMPTY;
        network.run(60);
        network.dead.remove(UPPER);
        link(network, 10);
        awaitRoute(pair, UPPER, 15);
    }

    @Test
    void aStreamIsResetOnceTheLinksOfAStoppedExitHaveEnded() {
        network.down.remove(Route.DIRECT);
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, Route.DIRECT, 5);
        network.kill(network.exit);
        network.run(3);
        network.links = LinkGraph.EMPTY;
        network.await("the reset", 11, () -> pair.atEntry.outcome == Outcome.LOST);
    }

    @Test
    void aStreamLeavesAnyRelayThatTheExitExcludes() {
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, UPPER, 5);
        network.exit.excluded.add(id(5));
        awaitRoute(pair, LOWER, 5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noBytePassesAnExcludedRelayEvenIfThereIsNoOtherRoute(boolean byEntry) {
        network.down.add(LOWER);
        Pair pair = network.forward(TYPING, TYPING);
        awaitRoute(pair, UPPER, 5);
        Set<GlobalId> excluded = (byEntry ? network.entry : network.exit).excluded;
        excluded.add(id(6));
        network.run(0.5);
        List<Observed> before = List.of(pair.client.observed(), pair.service.observed());
        network.run(60);
        assertEquals(before, List.of(pair.client.observed(), pair.service.observed()));
        assertEquals(
                List.of(Stall.ROUTE, Stall.ROUTE),
                List.of(pair.atEntry.stream.progress.stall(), pair.atExit.stream.progress.stall()));
        excluded.clear();
        awaitRoute(pair, UPPER, 15);
        network.await("the first acknowledgement", 2, () -> pair.atEntry.stream.progress.stall() == null);
    }

    /** The reset waits behind the client's upload, but the service's writes would fail on plain TCP. */
    @Test
    void aServiceThatOnlyWritesDoesNotSendForEverToAClientThatHasGone() {
        network.circuitBuffer = 4_000_000;
        Pair pair = network.forward(
                Plan.sending(Long.MAX_VALUE), Plan.sending(Long.MAX_VALUE).pausingReads(0, 100_000));
        awaitRoute(pair, UPPER, 5);
        network.run(2);
        pair.client.vanish();
        network.await("the end", 120, () -> pair.atEntry.stream.isFinished());
    }

    /** The first downloads borrow much, and must return it when the later ones need the memory. */
    @Test
    void allStreamsThatFitTheHeapMayBePaused() {
        network = apart(24 << 20);
        network.circuitBuffer = 1_000_000;
        StreamMemory memory = network.exit.memory;
        List<Pair> pairs = new ArrayList<>();
        while (pairs.size() < memory.capacity()) {
            pairs.add(network.forward(Plan.sending(10).pausingReads(20, 120), Plan.sending(2_000_000)));
            network.run(1);
        }
        network.run(10);
        assertTrue(memory.replayBytes <= pairs.size() * 2 * StreamMemory.OWN_WINDOW, memory.replayBytes + " bytes");
        network.await("the end", 300, () -> pairs.stream().allMatch(Pair::isDone));
        pairs.forEach(pair -> assertEquals(new Observed(2_000_000, Ending.END), pair.client.observed()));
    }

    @Test
    void aPausedDownloadLeavesASilentRelayBeforeTheExitGivesUp() {
        Pair pair = network.forward(Plan.sending(10).pausingReads(5, 1200), Plan.sending(3_000_000));
        awaitRoute(pair, UPPER, 5);
        network.run(150);
        assertEquals(UPPER, pair.atEntry.stream.route());
        network.down.add(UPPER);
        network.await("the end", 1200, pair::isDone);
        assertEquals(new Observed(3_000_000, Ending.END), pair.client.observed());
    }

    @Test
    void tinyWritesDoNotWaitForATimer() {
        network = apart(ModelNetwork.NO_HEAP);
        network.await("a route", 10, network.forward(Plan.sending(1), Plan.sending(1))::isDone);
        Pair pair = network.forward(Plan.sending(10_000).paced(1, 0, 0), Plan.sending(0));
        network.await("20 windows of 500 writes", 8, pair::isDone);
    }

    /** The buffers of the circuits hold more than the replay buffers, and the client stalls so that they fill. */
    @Test
    void aDownloadLosesNothingWhenRelaysDieAndLinksChange() {
        long bytes = 12_000_000;
        for (int seed = 0; seed < 6; seed++) {
            Random random = new Random(seed);
            network = apart(4 << 20);
            network.circuitBuffer = 4_000_000;
            Pair pair = network.forward(
                    Plan.sending(10).pausingReads(5, 20), Plan.sending(bytes), seed % 2 == 0 ? Route.SHORTEST : null);
            for (int fault = 0; fault < 8; fault++) {
                network.run(5 + random.nextInt(4));
                link(network, random.nextInt(40));
                Route used = pair.atEntry.stream.route();
                network.kill(used);
                network.after(random.nextInt(6), () -> network.dead.remove(used));
            }
            network.await("the end", 600, pair::isDone);
            assertEquals(new Observed(bytes, Ending.END), pair.client.observed(), "seed " + seed);
        }
    }

    @Test
    void aClientThatDoesNotReadCanStillUploadMoreThanItsReplayBufferHolds() {
        network = apart(4 << 20);
        Pair pair = network.forward(Plan.sending(5_000_000).pausingReads(0, 86_400), Plan.sending(5_000_000));
        network.await("the upload", 60, () -> pair.service.observed().bytes() == 5_000_000);
    }
}
