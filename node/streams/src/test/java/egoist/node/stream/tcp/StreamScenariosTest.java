package egoist.node.stream.tcp;

import static egoist.node.stream.tcp.ModelNetwork.FAR;
import static egoist.node.stream.tcp.ModelNetwork.NEAR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.ModelApp.Ending;
import egoist.node.stream.tcp.ModelApp.Observed;
import egoist.node.stream.tcp.ModelApp.Plan;
import egoist.node.stream.tcp.ModelNetwork.Pair;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the timers, limits and routes of streams, in virtual time. */
@Tag("slow")
class StreamScenariosTest {
    /** An application that sends a few bytes and then stays silent for a day. */
    private static final Plan IDLE = Plan.sending(100).pausingWrites(1, 86_400);

    private ModelNetwork network = new ModelNetwork(ModelNetwork.AMPLE_HEAP);

    private Pair idle() {
        Pair pair = network.forward(IDLE, IDLE);
        network.await("an answer", 5, () -> pair.client.observed().bytes() > 0);
        return pair;
    }

    private void awaitRelay() {
        network.forward(Plan.sending(1), Plan.sending(1));
        network.await(
                "the choice of a relay",
                30,
                () -> NEAR.equals(
                        network.entries.choices().get(ModelNetwork.EXIT).current()));
    }

    private void assertComplete(Pair pair, int seconds, long bytesToClient) {
        network.await("the end", seconds, pair::isDone);
        assertEquals(new Observed(bytesToClient, Ending.END), pair.client.observed());
        assertEquals(Ending.END, pair.service.observed().ending());
    }

    private List<Pair> requests(int count) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            pairs.add(network.forward(Plan.sending(10), Plan.sending(10), true));
        }
        return pairs;
    }

    @Test
    void theFirstStreamBetweenHiddenMembersMovesToTheRelayWithTheBestSum() {
        network.hidden = true;
        Pair pair = idle();
        network.await("the move", 5, () -> ModelNetwork.FAR.equals(pair.route()));
        assertTrue(network.circuitsOver(NEAR) > 0, "it did not wait for the relays' round trips");
    }

    @Test
    void aStreamBetweenHiddenMembersSurvivesItsRelay() {
        network.hidden = true;
        Pair pair = network.forward(
                Plan.sending(100).pausingWrites(1, 20), Plan.sending(100).pausingWrites(1, 20));
        network.run(10);
        network.kill(pair.route());
        assertComplete(pair, 60, 100);
    }

    @Test
    void withoutARelayAStreamBetweenHiddenMembersFailsAtOnce() {
        network.hidden = true;
        network.relays.clear();
        Pair pair = network.forward(IDLE, IDLE);
        network.await("the failure", 1, () -> pair.atEntry.outcome == Outcome.UNREACHABLE);
    }

    @Test
    void requestsAfterAPauseUseTheKeptCircuits() {
        for (int round = 0; round < 4; round++) {
            requests(6).forEach(pair -> assertComplete(pair, 5, 10));
            network.run(18);
        }
        assertTrue(network.circuitsOver(Route.DIRECT) <= 7, "the six circuits are reused");
    }

    @Test
    void deadKeptCircuitsDelayOnlyOneStreamAndOnlyBriefly() {
        requests(30).forEach(pair -> assertComplete(pair, 10, 10));
        network.run(3);
        network.changeAddress();
        assertComplete(requests(1).get(0), 3, 10);
        requests(5).forEach(pair -> assertComplete(pair, 2, 10));
    }

    @Test
    void aBurstIsServedWithFewHandshakesAtATime() {
        List<Pair> burst = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            burst.add(network.forward(IDLE, IDLE, true));
        }
        network.await("all answers", 100, () -> burst.get(599).client.observed().bytes() > 0);
        network.run(2);
        assertTrue(burst.stream().allMatch(pair -> pair.client.observed().equals(new Observed(100, Ending.NONE))));
        assertTrue(network.maxDials < 16, network.maxDials + " handshakes at a time");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 100})
    void aStreamOpensWhenAnOutageEnds(int seconds) {
        network.outage = true;
        Pair pair = network.forward(Plan.sending(10), Plan.sending(10));
        network.run(seconds);
        network.outage = false;
        assertComplete(pair, 15, 10);
    }

    @Test
    void aNewStreamTakesARelayAtOnceWhenTheDirectRouteDies() {
        assertComplete(network.forward(Plan.sending(10), Plan.sending(10)), 5, 10);
        network.down.add(Route.DIRECT);
        assertComplete(network.forward(Plan.sending(10), Plan.sending(10)), 3, 10);
    }

    @Test
    void aStalledReaderStopsItsSenderAndNoOtherStream() {
        Pair stalled = network.forward(Plan.sending(50_000_000), IDLE.pausingReads(0, 86_400));
        network.run(2000);
        assertTrue(stalled.atEntry.stream.sentBytes() < 1_000_000);
        assertNull(stalled.atEntry.outcome);
        assertComplete(network.forward(Plan.sending(10), Plan.sending(10)), 3, 10);
    }

    @Test
    void aSlowServiceIsConnectedOnce() {
        network.connectSeconds = 40;
        assertComplete(network.forward(Plan.sending(10), Plan.sending(10)), 45, 10);
    }

    @Test
    void aStreamWaitsForARouteAsLongAsConfigured() {
        network.routeWaitSeconds = 120;
        Pair pair = idle();
        network.outage = true;
        network.run(115);
        network.outage = false;
        network.changeAddress();
        network.run(200);
        assertNull(pair.atEntry.outcome);
        network.outage = true;
        network.await("the reset", 135, () -> pair.atEntry.outcome != null && pair.atExit.outcome != null);
        network.run(1);
        assertEquals(Ending.RESET, pair.client.observed().ending());
        assertEquals(Ending.RESET, pair.service.observed().ending());
    }

    @Test
    void aHealthyStreamOutlivesAWaitOfZero() {
        network.routeWaitSeconds = 0;
        assertComplete(network.forward(Plan.sending(0), Plan.sending(900_000).pausingWrites(1, 60)), 70, 900_000);
    }

    @Test
    void aStreamSurvivesRelaysThatDieInTurn() {
        network.down.add(Route.DIRECT);
        Pair pair = idle();
        for (int round = 0; round < 10; round++) {
            Route relay = pair.route();
            network.kill(relay);
            network.await("the other relay", 5, () -> !pair.route().equals(relay));
            network.run(10);
            network.dead.clear();
        }
        assertEquals(Ending.NONE, pair.client.observed().ending());
    }

    @Test
    void theOneLiveRelayIsFoundAmongManyThatHaveFailed() {
        for (int i = 5; i < 10; i++) {
            network.relays.add(Route.via(new GlobalId(i, i)));
        }
        network.down.add(Route.DIRECT);
        Pair pair = idle();
        network.relays.forEach(network::kill);
        network.run(100);
        Route last = network.relays.get(6);
        network.dead.remove(last);
        network.await("the live relay", 45, () -> pair.route().equals(last));
        assertNull(pair.atEntry.outcome);
    }

    @Test
    void aPlannedMoveNeedsNoBuffer() {
        network = new ModelNetwork(ModelNetwork.NO_HEAP);
        awaitRelay();
        Pair pair = network.forward(Plan.sending(6_000_000), Plan.sending(6_000_000));
        network.run(0.5);
        assertEquals(NEAR, pair.route());
        network.leaving.add(NEAR);
        network.run(3);
        assertFalse(pair.isDone());
        network.kill(NEAR);
        assertComplete(pair, 60, 6_000_000);
    }

    @Test
    void aGapThatNoBufferCoversResetsBothApplications() {
        network = new ModelNetwork(ModelNetwork.NO_HEAP);
        Pair pair = network.forward(IDLE, Plan.sending(9_000_000), true);
        network.run(3);
        network.kill(Route.DIRECT);
        network.dead.clear();
        network.await("the reset", 5, () -> pair.atEntry.outcome != null && pair.atExit.outcome != null);
        assertEquals(List.of(Outcome.LOST, Outcome.LOST), List.of(pair.atEntry.outcome, pair.atExit.outcome));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void streamsLeaveAndAvoidARelayThatEitherEndExcludes(boolean byEntry) {
        awaitRelay();
        Pair pair = idle();
        assertEquals(NEAR, pair.route());
        (byEntry ? network.entry : network.exit).excluded.add(NEAR.relay());
        network.await("the move", 3, () -> !pair.route().equals(NEAR));
        network.run(120);
        assertFalse(idle().route().equals(NEAR));
        assertEquals(0, network.circuitsOver(NEAR));
        assertNull(pair.atEntry.outcome);
    }

    @Test
    void aDirectForwardNeverUsesARelay() {
        awaitRelay();
        Pair pair = network.forward(IDLE, IDLE, true);
        network.run(2);
        network.down.add(Route.DIRECT);
        network.run(60);
        assertEquals(Route.DIRECT, pair.route());
        assertNull(pair.atEntry.outcome);
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 1_000_000})
    void aBulkStreamTakesTheFasterOfALimitedRelayAndTheDirectRoute(int directRate) {
        network.rates.put(NEAR, 320_000);
        network.rates.put(Route.DIRECT, directRate);
        awaitRelay();
        Pair interactive = idle();
        Pair bulk = network.forward(IDLE, Plan.sending(100_000_000));
        network.await(
                "a trial of the direct route",
                3,
                () -> bulk.atEntry.stream.receivedBytes() > 0 && bulk.route().isDirect());
        network.run(9);
        assertEquals(directRate > 320_000 ? Route.DIRECT : NEAR, bulk.route());
        assertEquals(NEAR, interactive.route());
    }

    @Test
    void aStreamEndsSoonAfterItsExitDies() {
        awaitRelay();
        Pair pair = idle();
        network.kill(network.exit);
        network.await("the reset", 3, () -> pair.client.observed().ending() == Ending.RESET);
    }

    @Test
    void aServiceIsReleasedSoonAfterTheEntryDies() {
        Pair pair = idle();
        network.kill(network.entry);
        network.await("the reset", 3, () -> pair.service.observed().ending() == Ending.RESET);
    }

    @Test
    void aServiceIsReleasedWhenTheEntryRestarts() {
        awaitRelay();
        Pair pair = idle();
        network.kill(network.entry);
        network.entry.incarnation++;
        network.await("the reset", 1, () -> pair.service.observed().ending() == Ending.RESET);
    }

    @Test
    void anotherMemberCannotResumeAStream() throws ModelTcp.Reset {
        Pair pair = idle();
        ModelTcp.End other = network.connect(new GlobalId(9, 9), FAR).left;
        // names service 0 and stream number 0, like the existing stream
        other.write(new ModelTcp.Packet(FrameType.RESUME, new byte[10]));
        other.write(new ModelTcp.Packet(
                FrameType.START, ByteBuffer.allocate(24).putLong(5).array()));
        network.run(1);
        assertEquals(FrameType.RESET, other.read().type());
        assertNull(other.read());
        assertEquals(Route.DIRECT, pair.atExit.stream.route());
    }

    @Test
    void idleCircuitsAreLimitedForEachMember() {
        network.maxStreams = 4;
        ModelTcp innocent = network.connect(ModelNetwork.ENTRY, Route.DIRECT);
        network.run(1);
        for (int i = 0; i < 60; i++) {
            network.connect(new GlobalId(9, 9), Route.DIRECT);
        }
        network.run(1);
        assertEquals(8 + 1, network.exits.circuits());
        assertFalse(innocent.isClosed());
    }

    @Test
    void aMalformedFrameClosesItsCircuit() throws ModelTcp.Reset {
        network.connect(ModelNetwork.ENTRY, Route.DIRECT).left.write(new ModelTcp.Packet(FrameType.OPEN, new byte[3]));
        network.run(1);
        assertEquals(0, network.exits.circuits());
    }

    @Test
    void thePackagedHeapHoldsTheDefaultLimitOfStreams() {
        assertTrue(new StreamMemory(191L << 20).capacity() >= 1024);
    }
}
