package egoist.sim.network.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.dissemination.UplinkFlow;
import egoist.protocol.forwarding.dissemination.UplinkMeter;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulated peers announce their true uplinks. This checks that a node's estimator finds those in the model of sending. */
class UplinkLearningTest {
    private static final int PARTNERS = 8;
    private static final int CHUNK = 16_600;
    private static final long TICK_MICROS = 500_000;

    private record Sent(int to, boolean marked) {}

    private static final class Sender {
        final UplinkMeter meter = new UplinkMeter(50_000_000);
        final UplinkFlow[] flows = new UplinkFlow[PARTNERS];
        final SendingModel<Sent> model;
        long now;

        Sender(double mbps, boolean shared, boolean slowStart) {
            double[] uplinks = new double[PARTNERS + 1];
            double[] downlinks = new double[PARTNERS + 1];
            Arrays.fill(uplinks, mbps);
            Arrays.fill(downlinks, Double.POSITIVE_INFINITY);
            model = new SendingModel<>(new SendingSettings(uplinks, downlinks, shared, slowStart));
            Arrays.setAll(flows, to -> meter.open(() -> send(to, UplinkMeter.PROBE_BYTES)));
        }

        static long delayMicros(int to) {
            return 10_000 + 12_000L * to;
        }

        void send(int to, int bytes) {
            Sent sent = new Sent(to, flows[to].write(bytes, now));
            model.send(now, PARTNERS, to, bytes, delayMicros(to), delayMicros(to), sent);
        }

        void tick() {
            now += TICK_MICROS;
            for (long at = model.nextMicros(); at <= now; at = model.nextMicros()) {
                Sent sent = model.poll(at);
                if (sent != null && sent.marked) {
                    assertTrue(flows[sent.to].report(at, 0, at + delayMicros(sent.to)));
                }
            }
            meter.update(now);
        }

        void publish(int chunks, int children) {
            for (int to = 0; to < PARTNERS; to++) {
                send(to, 80);
            }
            tick();
            for (int copy = 0; copy < chunks * children; copy++) {
                meter.carried(CHUNK);
                send(copy % children, CHUNK);
            }
            for (int i = 0; i < 20; i++) {
                tick();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void slowUplinksAreFoundAndAFastOneIsNeverCalledSlow(boolean shared, boolean slowStart) {
        for (double mbps : new double[] {2, 10, 200}) {
            for (int chunks : new int[] {4, 30}) {
                Sender sender = new Sender(mbps, shared, slowStart);
                for (int message = 0; message < 6; message++) {
                    sender.publish(chunks, 3);
                }
                double learnt = sender.meter.bitsPerSecond() / 1e6;
                if (mbps < 50) {
                    assertEquals(mbps, learnt, 0.15 * mbps, chunks + " chunks");
                } else {
                    assertTrue(learnt > 75 && learnt <= mbps, learnt + " Mbit/s with " + chunks + " chunks");
                }
            }
        }
    }
}
