package egoist.node.stream.tcp;

import static egoist.node.stream.tcp.ModelNetwork.FAR;
import static egoist.node.stream.tcp.ModelNetwork.NEAR;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.ModelApp.Ending;
import egoist.node.stream.tcp.ModelApp.Observed;
import egoist.node.stream.tcp.ModelApp.Plan;
import egoist.node.stream.tcp.ModelNetwork.Pair;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests streams whose applications do not read, hang or have left, in virtual time. */
@Tag("slow")
class StalledStreamsTest {
    private static final int DAY = 86_400;
    private static final Plan REQUEST = Plan.sending(100);
    private static final Plan HUNG = Plan.sending(100).pausingWrites(0, DAY);
    private static final Plan SESSION = Plan.sending(100).pausingWrites(1, DAY);
    private static final Plan BULK = Plan.sending(3_000_000);
    private static final Observed WHOLE = new Observed(3_000_000, Ending.END);

    private ModelNetwork network = new ModelNetwork(ModelNetwork.NO_HEAP);

    private static void abandon(Pair pair) {
        ((EntryStream) pair.atEntry.stream).abandon();
    }

    private static List<Stall> stalls(Pair pair) {
        return Arrays.asList(pair.atEntry.stream.progress.stall(), pair.atExit.stream.progress.stall());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aPipelineCompletesWithoutASecondCircuit(boolean byClient, boolean relayIsFull) {
        Plan deaf = BULK.pausingReads(0, DAY);
        Pair pair = network.forward(byClient ? deaf : BULK, byClient ? BULK : deaf, NEAR);
        network.await("the circuit", 1, () -> network.circuitsOver(NEAR) == 1);
        if (relayIsFull) {
            network.maxRelayed = 1;
        } else {
            network.firewalled.add(NEAR);
        }
        ModelApp reader = byClient ? pair.service : pair.client;
        if (!(byClient && relayIsFull)) { // only the client's node is told of a refusal
            network.run(10);
            assertEquals(Stall.SECOND_CIRCUIT, (byClient ? pair.atEntry : pair.atExit).stream.progress.stall());
            network.run(10);
        }
        network.await("the pipeline", 6, () -> reader.observed().equals(WHOLE));
    }

    /** A sender that stopped waiting too soon would drop bytes that the dead relay has swallowed. */
    @ParameterizedTest
    @CsvSource({"0, 100", "100, 0", "100, 100"})
    void aPipelineStillSurvivesARelayThatDiesInSilence(int clientPause, int servicePause) {
        network.down.addAll(List.of(Route.DIRECT, FAR));
        Pair pair = network.forward(BULK.pausingReads(0, clientPause), BULK.pausingReads(0, servicePause));
        network.await("some data", 10, () -> pair.atEntry.stream.receivedBytes() > 150_000 || network.now > 5e9);
        network.down.remove(FAR);
        network.down.add(NEAR);
        network.run(40);
        network.kill(NEAR);
        network.await("the end", 200, pair::isDone);
        assertEquals(List.of(WHOLE, WHOLE), List.of(pair.client.observed(), pair.service.observed()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachEndNamesTheApplicationThatItWaitsFor(boolean direct) {
        Route route = direct ? Route.DIRECT : NEAR;
        Pair download = network.forward(SESSION.pausingReads(0, DAY), BULK, route);
        Pair upload = network.forward(BULK, SESSION.pausingReads(0, DAY), route);
        Pair quiet = network.forward(SESSION, SESSION, route);
        Pair asking = network.forward(REQUEST, HUNG, route);
        network.run(1);
        network.connectSeconds = 100;
        Pair connecting = network.forward(REQUEST, REQUEST, route);
        network.run(10);
        assertEquals(List.of(Stall.LOCAL_READER, Stall.REMOTE_READER), stalls(download));
        assertEquals(List.of(Stall.REMOTE_READER, Stall.LOCAL_READER), stalls(upload));
        assertEquals(List.of(Stall.CONNECTING, Stall.CONNECTING), stalls(connecting));
        assertEquals(Arrays.asList(null, null), stalls(quiet));
        assertEquals(Arrays.asList(null, null), stalls(asking));
    }

    @Test
    void anAbandonedRequestEndsButAHalfClosedClientWaitsForItsAnswer() {
        Pair abandoned = network.forward(REQUEST, HUNG);
        Pair waiting = network.forward(REQUEST, REQUEST.pausingWrites(0, 2000));
        network.run(60);
        abandon(abandoned);
        network.await("the end", 1, () -> abandoned.atEntry.outcome != null && abandoned.atExit.outcome != null);
        network.await("the answer", 2000, waiting::isDone);
        assertEquals(new Observed(100, Ending.END), waiting.client.observed());
    }

    /** The three sizes end in the service's own buffer, in the exit's, and on the route. */
    @ParameterizedTest
    @ValueSource(ints = {1000, 120_000, 190_000})
    void aSlowServiceGetsAllThatAClientSentBeforeItLeft(int bytes) {
        Pair pair = network.forward(Plan.sending(bytes), HUNG.pausingReads(0, 200));
        network.run(60);
        abandon(pair);
        network.run(5);
        network.await("the request", 150, () -> pair.service.observed().ending() != Ending.NONE);
        assertEquals(new Observed(bytes, Ending.END), pair.service.observed());
        network.await("the end", 400, () -> pair.atEntry.outcome != null && pair.atExit.outcome != null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUploadToAHungServiceFreesItsCircuitAfterItsClientHasLeft(boolean byReset) {
        Pair pair = network.forward(BULK, HUNG.pausingReads(0, DAY), NEAR);
        network.run(10);
        if (byReset) {
            pair.atEntry.stream.abort(Outcome.RESET);
        } else {
            abandon(pair);
        }
        network.await("the end", 400, () -> pair.atEntry.outcome != null);
        network.await("the free circuit", 1, () -> network.entries.circuitsInUse() == 0);
        network.await("the end at the exit", 2, () -> pair.atExit.outcome != null);
    }

    /** Each frame takes 16 s. */
    @Test
    void aDownloadThatWaitsForASlowRouteKeepsItsCircuit() {
        network.downRates.put(NEAR, 1000);
        Pair slow = network.forward(REQUEST, BULK, NEAR);
        network.run(5);
        Attachment first = slow.atEntry.stream.current;
        network.run(15);
        Set<Stall> shown = new HashSet<>();
        for (int tick = 0; tick < 200; tick++) {
            network.run(0.25);
            assertEquals(List.of(first), slow.atEntry.stream.attachments);
            shown.add(slow.atEntry.stream.progress.stall());
        }
        assertEquals(new HashSet<>(Arrays.asList(null, Stall.DELIVERY)), shown);
    }

    /** The client has sent all its data, so only the exit is short of acknowledgements, and the entry cannot hear that. */
    @Test
    void aStreamWhoseApplicationsBothPauseSurvivesItsRelay() {
        network = new ModelNetwork(8 << 20);
        network.circuitBuffer = 2_000_000;
        network.down.addAll(List.of(Route.DIRECT, FAR));
        Pair pair = network.forward(
                Plan.sending(200_000).pausingWrites(0, 5).pausingReads(0, 100), BULK.pausingReads(0, 100));
        network.run(50);
        network.down.remove(FAR);
        network.kill(NEAR);
        network.await("the end", 200, pair::isDone);
        assertEquals(WHOLE, pair.client.observed());
    }
}
