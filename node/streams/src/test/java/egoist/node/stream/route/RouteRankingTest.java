package egoist.node.stream.route;

import static egoist.node.stream.route.TrafficClass.DATAGRAMS;
import static egoist.node.stream.route.TrafficClass.DOWNLOAD;
import static egoist.node.stream.route.TrafficClass.INTERACTIVE;
import static egoist.node.stream.route.TrafficClass.UPLOAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RouteRankingTest {
    private static final GlobalId EXIT = new GlobalId(1, 1);
    private static final Route RELAY = Route.via(new GlobalId(2, 2));
    private static final List<Route> BOTH = List.of(Route.DIRECT, RELAY);

    private final RouteRanking ranking = new RouteRanking();

    private void roundTrips(Transport transport, int directMillis, int relayMillis) {
        for (int i = 0; i < 3; i++) {
            ranking.recordRoundTrip(EXIT, Route.DIRECT, transport, TimeUnit.MILLISECONDS.toNanos(directMillis), 0);
            ranking.recordRoundTrip(EXIT, RELAY, transport, TimeUnit.MILLISECONDS.toNanos(relayMillis), 0);
        }
    }

    private Optional<Choice.Reason> leaves(TrafficClass traffic, Route inUse) {
        return ranking.better(EXIT, traffic, inUse, BOTH, 0).map(Choice::reason);
    }

    @Test
    void aRelayMustSaveMoreToBeTakenThanToBeKept() {
        roundTrips(Transport.UDP, 100, 93);
        assertEquals(Optional.empty(), leaves(DATAGRAMS, Route.DIRECT));
        assertEquals(Optional.empty(), leaves(DATAGRAMS, RELAY));
        roundTrips(Transport.UDP, 100, 89);
        assertEquals(Optional.of(Choice.Reason.ROUND_TRIP), leaves(DATAGRAMS, Route.DIRECT));
        roundTrips(Transport.UDP, 100, 97);
        assertEquals(Optional.of(Choice.Reason.ROUND_TRIP), leaves(DATAGRAMS, RELAY));
    }

    @ParameterizedTest
    @EnumSource
    void lossInAnyDirectionMovesFlowsToALongerRelayButNotStreams(Direction direction) {
        roundTrips(Transport.UDP, 100, 110);
        roundTrips(Transport.TCP, 100, 110);
        ranking.recordLoss(EXIT, Route.DIRECT, Transport.UDP, direction, 400, 20, 0);
        assertEquals(Optional.of(Choice.Reason.LOSS), leaves(DATAGRAMS, Route.DIRECT));
        assertEquals(Optional.empty(), leaves(DATAGRAMS, RELAY));
        assertEquals(Optional.empty(), leaves(INTERACTIVE, Route.DIRECT));
    }

    @Test
    void lossThatChanceExplainsMovesNothing() {
        roundTrips(Transport.UDP, 100, 100);
        ranking.recordLoss(EXIT, Route.DIRECT, Transport.UDP, Direction.INBOUND, 10, 2, 0);
        assertEquals(Optional.empty(), leaves(DATAGRAMS, Route.DIRECT));
        ranking.recordLoss(EXIT, Route.DIRECT, Transport.UDP, Direction.INBOUND, 490, 28, 0);
        ranking.recordLoss(EXIT, RELAY, Transport.UDP, Direction.INBOUND, 500, 20, 0);
        assertEquals(Optional.empty(), leaves(DATAGRAMS, Route.DIRECT));
        assertEquals(Optional.empty(), leaves(DATAGRAMS, RELAY));
    }

    @Test
    void retransmissionsCountTowardsTheDelayOfInteractiveStreams() {
        roundTrips(Transport.TCP, 100, 70);
        ranking.recordLoss(EXIT, RELAY, Transport.TCP, Direction.ROUND_TRIP, 400, 8, 0);
        assertEquals(List.of(RELAY, Route.DIRECT), ranking.rank(EXIT, INTERACTIVE, BOTH));
        ranking.recordLoss(EXIT, RELAY, Transport.TCP, Direction.ROUND_TRIP, 400, 100, 0);
        assertEquals(Optional.of(Choice.Reason.LOSS), leaves(INTERACTIVE, RELAY));
    }

    @Test
    void eachBulkClassRanksByItsOwnThroughput() {
        roundTrips(Transport.TCP, 100, 70);
        ranking.recordThroughput(EXIT, Route.DIRECT, DOWNLOAD, 3e6, 0);
        ranking.recordThroughput(EXIT, RELAY, DOWNLOAD, 1e6, 0);
        assertEquals(Optional.of(Choice.Reason.THROUGHPUT), leaves(DOWNLOAD, RELAY));
        assertEquals(List.of(RELAY, Route.DIRECT), ranking.rank(EXIT, UPLOAD, BOTH));
    }

    @Test
    void theReportHoldsMeasurementsAndChoicesForHalfAnHour() {
        roundTrips(Transport.UDP, 100, 110);
        ranking.recordLoss(EXIT, Route.DIRECT, Transport.UDP, Direction.OUTBOUND, 100, 25, 0);
        Choice choice = new Choice(RELAY, Choice.Reason.LOSS, 0);
        ranking.recordChoice(EXIT, DATAGRAMS, choice);
        RouteReport report = ranking.report(0).get(EXIT);
        assertEquals(
                new RouteReport.Quality(100_000_000, 0.25, -1),
                report.routes().get(0).udp());
        assertEquals(choice, report.choices().get(DATAGRAMS));
        assertTrue(ranking.report(TimeUnit.MINUTES.toNanos(31)).isEmpty());
    }
}
