package egoist.node.stream.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs trials for hours on a fluid model of TCP with slow start, additive increase and random loss. */
@Tag("slow")
class ThroughputTrialsTest {
    private static final double TICK = 0.25;
    private static final double SEGMENT = 1460;
    private static final double CAPACITY = 4e6;
    private static final int HOUR = 3600;

    private static Route relay(int number) {
        return Route.via(new GlobalId(number, number));
    }

    /** One transfer. Each move starts a new connection. */
    private static final class Transfer implements ThroughputTrials.Routes {
        private final Map<Route, Double> losses = new LinkedHashMap<>();
        private final List<Double> trialTimes = new ArrayList<>();
        private final Random random = new Random(1);
        private final double roundTrip;
        private final ThroughputTrials trials = new ThroughputTrials(
                new RouteRanking(),
                new GlobalId(0, 0),
                TrafficClass.DOWNLOAD,
                this,
                new Choice(Route.DIRECT, Choice.Reason.DEFAULT, 0));
        private Route route = Route.DIRECT;
        private double window = 10;
        private boolean slowStart = true;
        private double roundTripsDue;
        private double time;
        private int changes;

        /** The first loss rate is that of the direct route. */
        private Transfer(double roundTrip, double... lossRates) {
            this.roundTrip = roundTrip;
            for (int i = 0; i < lossRates.length; i++) {
                losses.put(i == 0 ? Route.DIRECT : relay(i), lossRates[i]);
            }
        }

        /** Returns the throughput as a share of the capacity. */
        private double run(int seconds) {
            double total = 0;
            for (double end = time + seconds; time < end; time += TICK) {
                double bytes = 0;
                for (roundTripsDue += TICK / roundTrip; roundTripsDue >= 1; roundTripsDue--) {
                    bytes += sendWindow();
                }
                boolean wasOnTrial = trials.isOnTrial();
                trials.add(new ThroughputTrials.Sample(route, (long) bytes, TICK, true), (long) (time * 1e9));
                if (trials.isOnTrial() && !wasOnTrial) {
                    trialTimes.add(time);
                }
                if (!trials.route().orElse(route).equals(route)) {
                    route = trials.route().orElseThrow();
                    window = 10;
                    slowStart = true;
                    roundTripsDue = -1; // the first window repeats what was in flight
                }
                total += bytes;
            }
            return total / seconds / CAPACITY;
        }

        private double sendWindow() {
            double sent = window;
            boolean lost = random.nextDouble() > Math.pow(1 - losses.get(route), sent);
            slowStart &= !lost;
            window = lost ? Math.max(2, 0.7 * window) : slowStart ? 2 * window : window + 1;
            window = Math.min(window, CAPACITY * roundTrip / SEGMENT);
            return sent * SEGMENT;
        }

        @Override
        public ThroughputTrials.Candidate describe(Route route) {
            return new ThroughputTrials.Candidate(
                    route, roundTrip, route.isDirect() ? Double.POSITIVE_INFINITY : 12.5e6);
        }

        @Override
        public List<ThroughputTrials.Candidate> alternatives(Route inUse) {
            return losses.keySet().stream()
                    .filter(route -> !route.equals(inUse))
                    .map(this::describe)
                    .toList();
        }

        @Override
        public void changed(Route route, double rate, double previousRate) {
            changes++;
        }
    }

    private static void assertAtLeast(double expected, double actual) {
        assertTrue(actual >= expected, actual + " is less than " + expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0.03, 0.002",
        "0.03, 0.05",
        "0.1, 0.001",
        "0.1, 0.01",
        "0.1, 0.05",
        "0.25, 0.001",
        "0.25, 0.01",
        "0.25, 0.05"
    })
    void aTransferFindsTheCleanRouteAndKeepsIt(double roundTrip, double loss) {
        Transfer away = new Transfer(roundTrip, loss, 0);
        assertAtLeast(0.7, away.run(60));
        assertAtLeast(0.85, away.run(60));
        Transfer staying = new Transfer(roundTrip, 0, loss);
        assertAtLeast(0.85, staying.run(60));
        assertAtLeast(0.85, staying.run(60));
        assertEquals(List.of(1, 0), List.of(away.changes, staying.changes));
    }

    @Test
    void theOneCleanRelayOfThreeIsFound() {
        Transfer transfer = new Transfer(0.1, 0.02, 0.05, 0.01, 0);
        transfer.run(60);
        assertEquals(relay(3), transfer.route);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.001, 0.05})
    void trialsOfRoutesThatAreNoBetterBecomeRareAndCostLessThanTwoPercent(double loss) {
        Transfer transfer = new Transfer(0.1, 0, loss, loss, loss);
        assertAtLeast(0.85, transfer.run(60));
        assertAtLeast(0.98, transfer.run(600));
        assertAtLeast(0.99, transfer.run(HOUR));
        assertEquals(0, transfer.changes);
        List<Double> times = transfer.trialTimes;
        assertAtLeast(900, times.get(times.size() - 1) - times.get(times.size() - 2));
    }

    /** The throughput of each route varies so much by chance that single trials often favour the other. */
    @ParameterizedTest
    @ValueSource(doubles = {0.001, 0.01, 0.05})
    void equallyLossyRoutesSettle(double loss) {
        Transfer transfer = new Transfer(0.1, loss, loss);
        transfer.run(HOUR);
        int early = transfer.changes;
        transfer.run(HOUR);
        assertTrue(early <= 8 && transfer.changes - early <= 3, early + ", then " + transfer.changes);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.002, 0.01, 0.05})
    void lossThatKeepsChangingSidesIsLeftWithin15SecondsEachTime(double loss) {
        Transfer transfer = new Transfer(0.1, 0, loss);
        for (int round = 0; round < 12; round++) {
            transfer.run(round % 3 == 0 ? 600 : 20);
            Route lossy = transfer.route;
            transfer.losses.replaceAll((route, before) -> route.equals(lossy) ? loss : 0);
            transfer.run(15);
            assertTrue(!transfer.route.equals(lossy), "round " + round);
        }
    }

    @Test
    void aRouteThatWasLeftDuringAPassingDisturbanceIsTakenAgain() {
        Transfer transfer = new Transfer(0.1, 0, 0.002);
        transfer.run(40);
        transfer.losses.put(Route.DIRECT, 0.1);
        transfer.run(12);
        assertEquals(relay(1), transfer.route);
        transfer.losses.put(Route.DIRECT, 0.0);
        transfer.run(20);
        assertEquals(Route.DIRECT, transfer.route);
    }

    @Test
    void aConnectionThatIsStillSpeedingUpIsLeftAlone() {
        Transfer transfer = new Transfer(0.1, 0, 0);
        transfer.slowStart = false;
        transfer.run(25);
        assertEquals(List.of(), transfer.trialTimes);
    }

    @Test
    void aRouteThatHasRecoveredIsFoundAgain() {
        Transfer transfer = new Transfer(0.1, 0.01, 0.05);
        transfer.run(60);
        transfer.losses.put(relay(1), 0.0);
        transfer.run(180);
        assertEquals(relay(1), transfer.route);
    }
}
