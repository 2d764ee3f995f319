package egoist.node.stream.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import egoist.node.rig.Effort;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.RouteReport;
import egoist.node.stream.route.TrafficClass;
import egoist.node.view.NodeEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes of UDP flows under loss, in virtual time. */
@Tag("slow")
class FlowLossTest {
    enum Talk {
        BOTH,
        CLIENT,
        SERVICE
    }

    /** A call of 50 datagrams a second. The relay's round trip is a tenth longer than the direct one. */
    private static final class Call extends ModelFlows {
        private static final int HEADERS = 28;
        private final ModelNode vps;
        private byte[] voice = new byte[160];
        private Talk talk = Talk.BOTH;
        private int intervalMillis = 20;

        Call(int seed, int roundTripMillis) {
            world.random = new SplittableRandom(seed);
            world.delay(laptop, nas, roundTripMillis / 2);
            vps = relay("r1", roundTripMillis * 3 / 10, roundTripMillis / 4);
        }

        /** Talks for that many seconds, and returns the events of that time. */
        List<String> talk(int seconds) {
            int before = laptop.events.size();
            nas.serviceEchoes = talk == Talk.BOTH;
            world.wire.clear();
            forward.answers(CLIENT).clear();
            for (int i = 0; i < 1000 * seconds / intervalMillis; i++) {
                if (talk == Talk.SERVICE && !nas.sockets.isEmpty()) {
                    nas.sockets.get(0).listener.received(ByteBuffer.wrap(voice));
                } else {
                    forward.send(CLIENT, voice);
                }
                world.run(intervalMillis);
            }
            return laptop.events.stream().skip(before).map(NodeEvent::detail).toList();
        }

        /** Returns the bytes of the latest talk's pings and probes, as a share of its data's. */
        double overhead() {
            double[] bytes = new double[2];
            world.wire.stream()
                    .filter(datagram -> datagram.sender() == laptop || datagram.sender() == nas)
                    .mapToInt(datagram -> datagram.bytes().length)
                    .forEach(length -> bytes[length == voice.length + 72 ? 0 : 1] += length + HEADERS);
            return bytes[1] / bytes[0];
        }

        void assertMovesOnceTo(String route, int seconds) {
            List<String> moves = talk(seconds);
            assertEquals(route, laptop.route(), moves.toString());
            assertEquals(1, moves.size(), moves.toString());
        }
    }

    /** Runs a test with several seeds, and names those that fail. */
    private static void seeds(int roundTripMillis, Consumer<Call> test) {
        List<String> failures = new ArrayList<>();
        for (int seed = 1; seed <= Effort.cases(1, 20); seed++) {
            try {
                test.accept(new Call(seed, roundTripMillis));
            } catch (AssertionError e) {
                failures.add("seed " + seed + ": " + e.getMessage());
            }
        }
        assertEquals(List.of(), failures, failures.size() + " seeds fail");
    }

    /** The round trip, the loss there and back, who talks, and the seconds in which the call must have moved. */
    static Stream<Arguments> onsets() {
        return Stream.of(
                        arguments(100, 0.05, 0.05, Talk.BOTH, 15),
                        arguments(100, 0.05, 0, Talk.CLIENT, 15),
                        arguments(100, 0, 0.10, Talk.SERVICE, 15),
                        arguments(300, 0.05, 0.05, Talk.BOTH, 15),
                        arguments(20, 0.05, 0.05, Talk.BOTH, 15),
                        arguments(100, 0.10, 0.10, Talk.BOTH, 15),
                        arguments(100, 0.30, 0.30, Talk.BOTH, 15),
                        arguments(100, 0.10, 0, Talk.BOTH, 15),
                        arguments(100, 0, 0.10, Talk.BOTH, 15),
                        arguments(100, 0.03, 0.03, Talk.BOTH, 15),
                        arguments(100, 0.02, 0.02, Talk.BOTH, 20),
                        arguments(100, 0.01, 0.01, Talk.BOTH, 60))
                .limit(Effort.cases(4, Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("onsets")
    void aCallLeavesARouteThatBeginsToLose(int roundTripMillis, double there, double back, Talk talk, int seconds) {
        seeds(roundTripMillis, call -> {
            call.talk = talk;
            call.talk(3);
            call.world.lose(call.laptop, call.nas, there, back);
            call.assertMovesOnceTo("r1", seconds);
            assertEquals(List.of(), call.talk(2));
            assertEquals("r1", call.nas.route());
        });
    }

    @Test
    void theOperatorLearnsWhyACallHasMoved() {
        Call call = new Call(1, 100);
        call.talk(3);
        call.world.lose(call.laptop, call.nas, 0, 0.2);
        String event = call.talk(15).get(0);
        assertTrue(
                event.matches(
                        "UDP flows take the route over r1, 110.0 ms there and back; the direct route loses .* % of the datagrams"),
                event);
        RouteReport report = call.laptop.ranking.report(call.world.nanos()).get(call.nas.id);
        assertEquals(
                Choice.Reason.LOSS, report.choices().get(TrafficClass.DATAGRAMS).reason());
        assertEquals(0, report.routes().get(0).udp().outboundLoss());
        assertEquals(0.2, report.routes().get(0).udp().inboundLoss(), 0.1);
        assertEquals(2 * 50 * 160, report.routes().get(1).throughput().get(TrafficClass.DATAGRAMS), 500);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.03})
    void aShorterRelayThatLosesIsLeftAndNotTakenAgain(double loss) {
        seeds(100, call -> {
            call.voice = new byte[4];
            call.world.delay(call.laptop, call.vps, 18);
            call.world.delay(call.vps, call.nas, 17);
            call.world.lose(call.vps, call.nas, loss, loss);
            call.talk(20);
            assertEquals("direct", call.laptop.route());
            assertEquals(List.of(), call.talk(Effort.cases(30, 120)));
        });
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.02, 0.2})
    void equallyLossyRoutesCauseNoMovesAndFewProbes(double loss) {
        seeds(100, call -> {
            call.talk(5);
            call.world.jitterMillis = 3;
            call.world.lose(call.laptop, call.nas, loss, loss);
            call.world.lose(call.laptop, call.vps, loss, loss);
            assertEquals(List.of(), call.talk(Effort.cases(30, 120)));
            // The pings that detect a dead route take 1.1 %, and more when they are repeated.
            assertTrue(call.overhead() < (loss == 0 ? 0.012 : 0.032 + loss / 10), call.overhead() + " overhead");
        });
    }

    @Test
    void neitherReorderingNorShortOutagesOfASharedLinkCauseAMove() {
        seeds(100, call -> {
            call.talk(5);
            call.world.jitterMillis = 25;
            call.world.passes = datagram -> datagram.sender() != call.laptop || call.world.millis() % 4100 > 300;
            assertEquals(List.of(), call.talk(Effort.cases(20, 60)));
        });
    }

    @Test
    void lossyRelaysArePassedOver() {
        seeds(100, call -> {
            call.relay("r2", 35, 35);
            call.talk(5);
            call.world.lose(call.laptop, call.nas, 0.1, 0.1);
            call.world.lose(call.vps, call.nas, 0.1, 0.1);
            call.talk(20);
            assertEquals("r2", call.laptop.route());
        });
    }

    @Test
    void aCallReturnsWhenTheShorterRouteHasRecovered() {
        seeds(100, call -> {
            call.talk(5);
            call.world.lose(call.laptop, call.nas, 0.1, 0.1);
            call.assertMovesOnceTo("r1", 15);
            call.world.lose(call.laptop, call.nas, 0, 0);
            call.assertMovesOnceTo("direct", 35);
        });
    }

    @Test
    void aCallMovesBackWhenTheLossChangesSides() {
        seeds(100, call -> {
            call.talk(5);
            call.world.lose(call.laptop, call.nas, 0.1, 0.1);
            call.assertMovesOnceTo("r1", 20);
            call.world.lose(call.laptop, call.nas, 0, 0);
            call.world.lose(call.vps, call.nas, 0.1, 0.1);
            call.assertMovesOnceTo("direct", 15);
        });
    }

    @Test
    void aFlowThatOverloadsEveryRouteMovesEverMoreRarely() {
        Call call = new Call(1, 100);
        call.intervalMillis = 100;
        call.talk(5);
        SplittableRandom random = new SplittableRandom(1);
        call.world.passes =
                datagram -> datagram.sender() != call.laptop || datagram.bytes().length != 232 || random.nextInt(5) > 0;
        int early = call.talk(120).size();
        int late = call.talk(120).size();
        assertTrue(early <= 6 && late <= 2, early + " moves, then " + late);
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "excluded", "narrow"})
    void aRelayThatIsRuledOutIsNotProbed(String rule) {
        Call call = new Call(1, 100);
        switch (rule) {
            case "direct" -> call.forward = call.laptop.new Forward(true, "nas:53");
            case "excluded" -> call.laptop.excluded.add(call.vps.id);
            default -> call.vps.relayBytesPerSecond = 12_500;
        }
        call.talk(5);
        call.world.lose(call.laptop, call.nas, 0.1, 0.1);
        assertEquals(List.of(), call.talk(20));
        long sent = call.world.wire.stream()
                .filter(datagram ->
                        datagram.sender() == call.laptop && datagram.to().equals(call.vps.outer))
                .count();
        assertTrue(sent <= (rule.equals("narrow") ? 20 : 0), sent + " datagrams to the relay");
    }

    @Test
    void anIdleFlowIsNotProbedWhateverItsRouteLoses() {
        Call call = new Call(1, 100);
        call.talk(3);
        call.world.lose(call.laptop, call.nas, 0.1, 0.1);
        call.world.run(2000);
        call.world.wire.clear();
        call.world.run(60_000);
        long toRelay = call.world.wire.stream()
                .filter(datagram ->
                        datagram.sender() == call.laptop && datagram.to().equals(call.vps.outer))
                .count();
        assertTrue(toRelay < 40, toRelay + " pings of the relay");
    }

    @Test
    void aPinnedFlowKeepsItsRelayThoughItIsLongerLossyOrDown() {
        Call call = new Call(1, 100);
        call.forward = call.laptop.new Forward(false, "r1", List.of("nas:53"));
        call.world.lose(call.vps, call.nas, 0.1, 0.1);
        call.talk(15);
        assertEquals("r1", call.laptop.route());
        assertFalse(call.world.wire.stream()
                .anyMatch(datagram ->
                        datagram.sender() == call.laptop && datagram.to().equals(call.nas.outer)));
        call.world.cut(call.laptop, call.vps);
        call.talk(1);
        call.talk(7);
        assertEquals(List.of(), call.forward.answers(ModelFlows.CLIENT));
        assertEquals(List.of("nas:53 unreachable"), call.laptop.failures);
        call.world.repair();
        call.talk(15);
        assertEquals("r1", call.laptop.route());
        assertEquals(1, call.nas.sockets.size());
    }
}
