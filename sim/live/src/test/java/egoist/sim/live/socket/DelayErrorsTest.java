package egoist.sim.live.socket;

import static egoist.sim.realtime.DistortionCause.NETWORK;
import static egoist.sim.realtime.DistortionCause.PROCESSOR;
import static egoist.sim.realtime.DistortionCause.ROUNDING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.sim.live.timing.DistortionMeter;
import egoist.sim.measure.Measured;
import egoist.sim.realtime.Distortion;
import egoist.sim.realtime.DistortionCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Draws an hour of datagrams to the first of two hosts with known disturbances, which the measures must find. */
class DelayErrorsTest {
    private static final long HOUR_MICROS = 3_600_000_000L;
    private static final long IDLE_MICROS = 200;

    private final SplittableRandom random = new SplittableRandom(5);

    /** Jitter and the waits of threads are uniform up to the given times. Every second datagram comes from the other host. */
    private List<Measured> measures(long delayMicros, long jitterMicros, long waitMicros, double driftRate) {
        DistortionMeter meter = new DistortionMeter(2, () -> true);
        DelayErrors errors = new DelayErrors(0, 2);
        for (int i = 0; i < 20_000; i++) {
            int from = i % 2;
            long sent = random.nextLong(HOUR_MICROS);
            long stamp = sent + from * Math.round(driftRate * sent);
            long arrival = sent + from * random.nextLong(jitterMicros + 1) + random.nextLong(waitMicros);
            long due = (from == 0 ? sent : arrival) + delayMicros;
            long now = Math.max(arrival, 1000 * Math.round(due / 1000.0)) + random.nextLong(waitMicros);
            meter.arrived(delayMicros, Math.abs(now - stamp - delayMicros));
            errors.delivered(from, arrival, arrival - stamp, due, now);
        }
        WireWriter out = new WireWriter();
        new HostOutcome(meter.result(), errors, "").write(out);
        return HostOutcome.read(new WireReader(out.toArray())).measures(List.of(time -> 0, time -> driftRate * time));
    }

    private static void assertCauses(List<Measured> measures, DistortionCause... expected) {
        assertEquals(Set.of(expected), DistortionCause.of(measures, true), measures::toString);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 30e-6, -30e-6})
    void eachCauseIsNamedWhateverTheClocksDo(double drift) {
        assertCauses(measures(50_000, 0, IDLE_MICROS, drift));
        // This is the shortest delay in the example of the guide to several machines.
        assertCauses(measures(20_000, 0, IDLE_MICROS, drift));
        assertCauses(measures(3_000, 0, IDLE_MICROS, drift), ROUNDING);
        assertCauses(measures(50_000, 40_000, IDLE_MICROS, drift), NETWORK);
        assertCauses(measures(50_000, 0, 20_000, drift), PROCESSOR);
        assertCauses(measures(50_000, 50_000, 20_000, drift), NETWORK, PROCESSOR);
        assertCauses(measures(3_000, 0, 20_000, drift), ROUNDING, PROCESSOR);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 30e-6, -30e-6})
    void thePartsAreTheMeansOfTheDisturbances(double drift) {
        List<Measured> measures = measures(50_000, 40_000, 4_000, drift);
        assertEquals(0.25, ROUNDING.millisIn(measures), 0.01);
        assertEquals(10, NETWORK.millisIn(measures), 0.2);
        assertEquals(3, PROCESSOR.millisIn(measures), 0.1);
        assertEquals(13, Distortion.in(measures).delayMillis(), 0.5);
    }

    /** The first figures are those of two hosts on the loopback device of an overloaded machine. */
    @Test
    void aBusyHostBlamesTheNetworkOnlyBeyondItsOwnWaits() {
        assertCauses(withLateTimers(5.1, 7.8), PROCESSOR);
        assertCauses(withLateTimers(25, 15), NETWORK, PROCESSOR);
        assertCauses(withLateTimers(5.1, 0.4), NETWORK);
    }

    private static List<Measured> withLateTimers(double networkMillis, double processorMillis) {
        double error = networkMillis + processorMillis;
        List<Measured> measures = new ArrayList<>(new Distortion(21.9, 34.9, error, error / 69).measures());
        measures.addAll(
                List.of(ROUNDING.measure(0.27), NETWORK.measure(networkMillis), PROCESSOR.measure(processorMillis)));
        return measures;
    }

    /** A stalled host sends nothing to itself, so only its timers show why the others' datagrams waited. */
    @ParameterizedTest
    @ValueSource(longs = {5_000, 900_000})
    void aStallIsNotBlamedOnTheNetwork(long stallMicros) {
        DelayErrors errors = new DelayErrors(0, 2);
        errors.timerFired(0, stallMicros);
        errors.delivered(1, stallMicros, stallMicros, stallMicros, stallMicros);
        List<Measured> parts = errors.parts(List.of(time -> 0, time -> 0));
        assertEquals(0, NETWORK.millisIn(parts));
        assertEquals(stallMicros / 1e3, PROCESSOR.millisIn(parts));
    }
}
