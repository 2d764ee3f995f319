package egoist.sim.network.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import egoist.sim.checkpoint.GraphCodec;
import egoist.sim.checkpoint.GraphTypes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At 8 Mbit/s a byte takes a microsecond. */
class SendingModelTest {
    private static final double UNLIMITED = Double.POSITIVE_INFINITY;
    private static final int PEERS = 50;
    private static final int WINDOW = CongestionWindow.INITIAL_BYTES;

    private record Saved(SendingModel<String> model) {}

    private static SendingModel<String> model(double uplink, double downlink, boolean shared, boolean slowStart) {
        double[] up = new double[PEERS];
        double[] down = new double[PEERS];
        Arrays.fill(up, uplink);
        Arrays.fill(down, downlink);
        return new SendingModel<>(new SendingSettings(up, down, shared, slowStart));
    }

    private static Map<String, Long> arrivals(SendingModel<String> model, long untilMicros) {
        Map<String, Long> arrivals = new LinkedHashMap<>();
        for (long now = model.nextMicros(); now < untilMicros; now = model.nextMicros()) {
            for (String packet = model.poll(now); packet != null; packet = model.poll(now)) {
                arrivals.put(packet, now);
            }
        }
        return arrivals;
    }

    private static Map<String, Long> arrivals(SendingModel<String> model) {
        return arrivals(model, SendingModel.IDLE);
    }

    @Test
    void aSerialUplinkSendsOnePacketAfterAnother() {
        SendingModel<String> model = model(8, UNLIMITED, false, false);
        model.send(0, 0, 1, 1_000, 50, 50, "a");
        model.send(0, 0, 2, 3_000, 70, 70, "b");
        assertEquals(Map.of("a", 1_050L, "b", 4_070L), arrivals(model));
    }

    @Test
    void aSharedUplinkServesEachActiveConnectionEqually() {
        SendingModel<String> model = model(8, UNLIMITED, true, false);
        model.send(0, 0, 1, 1_000, 0, 0, "a");
        model.send(0, 0, 1, 1_000, 0, 0, "b");
        model.send(500, 0, 2, 3_000, 0, 0, "c");
        assertEquals(Map.of("a", 1_500L, "b", 3_500L, "c", 5_000L), arrivals(model));
    }

    @Test
    void aDownlinkDelaysOnlyWhatExceedsItsRate() {
        SendingModel<String> fast = model(8, 16, false, false);
        SendingModel<String> slow = model(8, 4, false, false);
        for (SendingModel<String> model : List.of(fast, slow)) {
            model.send(0, 1, 0, 100_000, 50, 50, "a");
            model.send(0, 2, 0, 100_000, 50, 50, "b");
        }
        assertEquals(Map.of("a", 100_050L, "b", 100_050L), arrivals(fast));
        Map<String, Long> late = arrivals(slow);
        assertEquals(400_050L, late.get("b"));
        assertTrue(late.get("a") > 370_000, "the two packets share the downlink: " + late);
    }

    /** The windows of 10, 20 and 40 segments carry 70 segments in three flights. */
    @ParameterizedTest
    @CsvSource({"1, 10000", "3, 30000", "4, 50000", "7, 50000", "8, 70000"})
    void theWindowDoublesInEachRoundTrip(int windows, long micros) {
        SendingModel<String> model = model(UNLIMITED, UNLIMITED, false, true);
        model.send(0, 0, 1, (long) windows * WINDOW, 10_000, 10_000, "a");
        assertEquals(Map.of("a", micros), arrivals(model));
    }

    /** The first packet leaves a window of 80 segments at 40 ms, which halves every 220 ms. */
    @ParameterizedTest
    @CsvSource({"100000, 10000", "300000, 30000", "500000, 50000", "60000000, 50000"})
    void aConnectionStaysWarmForAWhile(long startMicros, long micros) {
        SendingModel<String> model = model(UNLIMITED, UNLIMITED, false, true);
        model.send(0, 0, 1, 7 * WINDOW, 10_000, 10_000, "a");
        arrivals(model);
        model.send(startMicros, 0, 1, 7 * WINDOW, 10_000, 10_000, "b");
        assertEquals(Map.of("b", startMicros + micros), arrivals(model));
    }

    @Test
    void smallPacketsDoNotOpenTheWindow() {
        SendingModel<String> model = model(UNLIMITED, UNLIMITED, false, true);
        for (int i = 0; i < 100; i++) {
            model.send(30_000L * i, 0, 1, 1_000, 10_000, 10_000, "small");
            arrivals(model);
        }
        model.send(3_000_000, 0, 1, 2 * WINDOW, 10_000, 10_000, "a");
        assertEquals(Map.of("a", 3_030_000L), arrivals(model));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aCrashDropsWhatHasNotLeft(boolean shared, boolean slowStart) {
        SendingModel<String> model = model(8, UNLIMITED, shared, slowStart);
        model.send(0, 0, 1, 1_000, 5_000, 5_000, "left");
        model.send(0, 0, 1, 100_000, 5_000, 5_000, "dropped");
        arrivals(model, 2_000);
        model.disconnect(2_000, 0);
        model.send(3_000, 0, 1, 1_000, 5_000, 5_000, "restarted");
        assertEquals(Map.of("left", 6_000L, "restarted", 9_000L), arrivals(model));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void randomTrafficArrivesInOrderAndSurvivesACheckpoint(boolean shared, boolean slowStart) throws IOException {
        SendingModel<String> model = model(8, 12, shared, slowStart);
        SplitMix64 random = new SplitMix64(1);
        List<String> arrived = new ArrayList<>();
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            arrived.addAll(arrivals(model, 5_000L * i).keySet());
            int from = random.nextInt(3);
            int to = 3 + random.nextInt(i % 2 == 0 ? 2 : PEERS - 3);
            sent.add(from + ">" + to + " " + i);
            model.send(5_000L * i, from, to, random.nextInt(40_000), random.nextInt(30_000), 9_000, sent.get(i));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new GraphCodec(new GraphTypes().from(Saved.class), List.of()).write(new Saved(model), bytes);
        Saved restored = new GraphCodec(new GraphTypes().from(Saved.class), List.of())
                .read(Saved.class, new ByteArrayInputStream(bytes.toByteArray()));
        Map<String, Long> rest = arrivals(model);
        assertTrue(rest.size() > 10);
        assertEquals(
                List.copyOf(rest.entrySet()),
                List.copyOf(arrivals(restored.model()).entrySet()));
        arrived.addAll(rest.keySet());
        assertEquals(byConnection(sent), byConnection(arrived));
    }

    private static List<String> byConnection(List<String> packets) {
        return packets.stream()
                .sorted(Comparator.comparing(packet -> packet.substring(0, packet.indexOf(' '))))
                .toList();
    }
}
