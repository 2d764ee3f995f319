package egoist.node.stream.tcp;

import static egoist.node.stream.route.Route.DIRECT;
import static egoist.node.stream.tcp.ModelNetwork.FAR;
import static egoist.node.stream.tcp.ModelNetwork.NEAR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteReport;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.tcp.ModelApp.Plan;
import egoist.node.stream.tcp.ModelNetwork.Pair;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which routes streams take when routes differ in throughput and loss, in virtual time. */
@Tag("slow")
class StreamSteeringTest {
    private static final int FAST = 200_000;
    private static final int SLOW = 30_000;
    private static final Plan SILENT = Plan.sending(100).pausingWrites(1, 86_400);
    private static final Plan ENDLESS = Plan.sending(Long.MAX_VALUE).paced(2 * FrameType.MAX_BODY, 0, 0);
    private static final Plan TYPING = Plan.sending(Long.MAX_VALUE).paced(40, 200, 0);

    private final ModelNetwork network = new ModelNetwork(ModelNetwork.AMPLE_HEAP);

    /** The direct route takes 100 ms, and the one relay 200 ms. */
    @BeforeEach
    void makeTheDirectRouteShortest() {
        network.relays.remove(NEAR);
        network.delays.put(DIRECT, 1);
        network.downRates.putAll(Map.of(DIRECT, SLOW, FAR, FAST));
    }

    private Pair download() {
        return network.forward(SILENT, ENDLESS);
    }

    private double rate(ModelApp reader, int seconds) {
        long before = reader.observed().bytes();
        network.run(seconds);
        return (reader.observed().bytes() - before) / (double) seconds;
    }

    private static void assertAtLeast(double expected, double actual) {
        assertTrue(actual >= expected, actual + " is less than " + expected);
    }

    private Set<Route> routesWithin(Pair pair, int seconds) {
        Set<Route> routes = new HashSet<>();
        for (int tick = 0; tick < 4 * seconds; tick++) {
            network.run(0.25);
            routes.add(pair.route());
        }
        return routes;
    }

    private RouteReport report() {
        return network.entries.ranking().report(network.now).get(ModelNetwork.EXIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransferTakesALongerRelayThatCarriesMore(boolean down) {
        network.upRates.putAll(network.downRates);
        Pair pair = down ? download() : network.forward(ENDLESS, SILENT);
        ModelApp reader = down ? pair.client : pair.service;
        assertAtLeast(0.7 * FAST, rate(reader, 60));
        assertAtLeast(0.85 * FAST, rate(reader, 20));
        assertEquals(List.of(FAR), network.changes);
        TrafficClass traffic = down ? TrafficClass.DOWNLOAD : TrafficClass.UPLOAD;
        assertEquals(Choice.Reason.THROUGHPUT, report().choices().get(traffic).reason());
        assertEquals(SLOW, report().routes().get(0).throughput().get(traffic), 0.5 * SLOW);
    }

    /** Draining the buffers would take 100 s. */
    @Test
    void aCancelledDownloadStopsUsingItsRouteAtOnce() {
        network.relays.clear();
        network.circuitBuffer = 3_000_000;
        Plan cancelling = new Plan(ModelApp.Start.AT_ONCE, 100, ModelApp.Ending.RESET, Map.of(1, 10), Map.of());
        Pair pair = network.forward(cancelling, ENDLESS);
        network.run(12);
        assertEquals(new ModelApp.Observed(100, ModelApp.Ending.RESET), pair.service.observed());
        assertEquals(0, network.entries.circuitsInUse());
    }

    @Test
    void aShorterRelayThatCarriesLessKeepsOnlyTheInteractiveStreams() {
        network.relays.add(NEAR);
        network.delays.put(DIRECT, 3);
        network.downRates.putAll(Map.of(DIRECT, FAST, NEAR, SLOW, FAR, SLOW));
        Pair typing = network.forward(TYPING, TYPING);
        network.await("the move to the shorter route", 30, () -> typing.route().equals(NEAR));
        assertAtLeast(0.85 * FAST, rate(download().client, 60));
        assertEquals(NEAR, typing.route());
    }

    @Test
    void eachDirectionFindsItsOwnRouteForAllOfItsStreams() {
        network.upRates.putAll(Map.of(DIRECT, FAST, FAR, SLOW));
        List<Pair> downloads = Stream.generate(this::download).limit(3).toList();
        Pair upload = network.forward(ENDLESS, SILENT);
        network.run(20);
        downloads.forEach(pair -> assertEquals(FAR, pair.route()));
        assertEquals(DIRECT, upload.route());
    }

    @Test
    void aTwoWayTransferTakesTheRouteWithTheBestSum() {
        network.upRates.putAll(Map.of(DIRECT, 2 * SLOW, FAR, SLOW));
        Pair pair = network.forward(ENDLESS, ENDLESS);
        network.await("the choice of the relay", 30, () -> network.changes.contains(FAR));
        assertEquals(Set.of(FAR), routesWithin(pair, 10));
        assertEquals(FAR, report().choices().get(TrafficClass.DUPLEX).route());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transfersThatFitIntoTheBuffersStillStartATrial(boolean down) {
        network.servicePort = 0;
        network.circuitBuffer = 3_000_000;
        network.downRates.putAll(Map.of(DIRECT, 100_000, FAR, 500_000));
        network.upRates.putAll(network.downRates);
        Plan large = Plan.sending(300_000);
        Plan small = Plan.sending(10);
        for (int i = 0; i < 20 && network.changes.isEmpty(); i++) {
            network.await("the end", 30, network.forward(down ? small : large, down ? large : small)::isDone);
        }
        assertEquals(List.of(FAR), network.changes);
    }

    @Test
    void aSeriesOfShortDownloadsLearnsTheRouteAndOpensOnIt() {
        network.servicePort = 0;
        for (int i = 0; i < 12; i++) {
            Pair pair = network.forward(Plan.sending(10), Plan.sending(150_000 + 30_000L * i));
            network.await("the first data", 5, () -> pair.client.observed().bytes() > 0);
            assertTrue(i < 4 || pair.route().equals(FAR), "download " + i);
            network.await("the end", 30, pair::isDone);
            network.run(2);
        }
        assertEquals(List.of(FAR), network.changes);
        Pair typing = network.forward(TYPING, TYPING);
        network.run(6);
        assertEquals(DIRECT, typing.route());
    }

    /** The buffers hold so much that the sender's writes never block, and that they would take minutes to drain. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransferMovesWithin15SecondsWhenLossStarts(boolean paced) {
        network.circuitBuffer = 3_000_000;
        network.downRates.putAll(Map.of(DIRECT, FAST, FAR, SLOW));
        Pair pair = network.forward(SILENT, paced ? ENDLESS.paced(9000, 50, 0) : ENDLESS);
        network.run(30);
        for (Route next : List.of(FAR, DIRECT)) {
            network.downRates.putAll(Map.of(pair.route(), SLOW / 2, next, FAST));
            network.run(12);
            assertEquals(next, pair.route());
            assertAtLeast(0.85 * FAST, rate(pair.client, 3));
            network.run(10);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 400, 0", "false, 400, 0", "true, 0, 200", "false, 0, 200"})
    void aStreamThatItsWriterOrReaderLimitsStartsNoTrial(boolean down, int writeMillis, int readMillis) {
        network.downRates.put(DIRECT, FAST);
        network.upRates.putAll(network.downRates);
        Plan writer = ENDLESS.paced(40_000, writeMillis, 0);
        Plan reader = SILENT.paced(100, 0, readMillis);
        Pair pair = down ? network.forward(reader, writer) : network.forward(writer, reader);
        assertEquals(Set.of(DIRECT), routesWithin(pair, 30));
        assertEquals(0, network.circuitsOver(FAR));
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "excluded", "relay-rate"})
    void trialsRespectTheSettings(String setting) {
        if (setting.equals("excluded")) {
            network.entry.excluded.add(FAR.relay());
        } else if (setting.equals("relay-rate")) {
            network.rates.put(FAR, SLOW / 2);
        }
        Pair pair = network.forward(SILENT, ENDLESS, setting.equals("direct"));
        assertEquals(Set.of(DIRECT), routesWithin(pair, 40));
        assertEquals(0, network.circuitsOver(FAR));
    }

    @Test
    void aPinnedStreamStaysOnItsRelayAndDoesNotOpenWithoutIt() {
        network.downRates.putAll(Map.of(DIRECT, FAST, FAR, SLOW));
        Pair pair = network.forward(SILENT, ENDLESS, FAR);
        network.run(2);
        assertEquals(Set.of(FAR), routesWithin(pair, 20));
        network.entry.excluded.add(FAR.relay());
        assertEquals(Outcome.UNREACHABLE, network.forward(SILENT, SILENT, FAR).atEntry.outcome);
    }

    @Test
    void aTransferLeavesItsRelayWhenThatDies() {
        Pair pair = download();
        network.await("the choice of the relay", 30, () -> network.changes.contains(FAR));
        network.kill(FAR);
        network.run(10);
        assertEquals(DIRECT, report().choices().get(TrafficClass.DOWNLOAD).route());
        network.dead.clear();
        network.await("the return to the relay", 90, () -> pair.route().equals(FAR));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lossDoesNotMakeAnIdleOrDirectStreamMeasureALongerRelay(boolean direct) {
        network.forward(direct ? TYPING : SILENT, direct ? TYPING : SILENT, direct);
        network.run(5);
        network.downLoss.put(DIRECT, 0.3);
        network.run(400);
        assertEquals(0, network.circuitsOver(FAR));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInteractiveStreamLeavesARouteWhoseRetransmissionsOutweighItsLead(boolean down) {
        network.relays.add(NEAR); // as short as the direct route
        (down ? network.downLoss : network.upLoss).put(DIRECT, 0.1);
        Pair pair = network.forward(TYPING, TYPING);
        network.await("the move", 180, () -> pair.route().equals(NEAR));
        assertEquals(
                Choice.Reason.LOSS,
                report().choices().get(TrafficClass.INTERACTIVE).reason());
        assertEquals(Set.of(NEAR), routesWithin(pair, 600));
    }

    @Test
    void anInteractiveStreamKeepsAMuchShorterRouteDespiteSomeLoss() {
        network.downLoss.put(DIRECT, 0.03);
        assertEquals(Set.of(DIRECT), routesWithin(network.forward(TYPING, TYPING), 300));
    }
}
