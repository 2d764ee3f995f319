package egoist.sim.live.socket;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.sim.measure.Measured;
import egoist.sim.realtime.Distortion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/**
 * One machine's timing errors during a simulation that runs in real time on real sockets. They show how late the
 * machine's timers fired, and how far the actual delays of its datagrams differed from the delays that it was to
 * emulate. They tell the user whether the machine was too busy for the results to be trusted.
 */
public final class HostOutcome {
    /** Why the kernel refused to send a datagram; empty if it never did. */
    final String sendError;

    private final Distortion distortion;
    private final DelayErrors errors;

    HostOutcome(Distortion distortion, DelayErrors errors, String sendError) {
        this.distortion = distortion;
        this.errors = errors;
        this.sendError = sendError;
    }

    /**
     * Returns the host's timing errors and their causes. Clock drift is subtracted, because it changes a datagram's
     * timestamps but not its delay.
     *
     * @param drifts for each host, a linear function from the simulation's time to what its clock has gained, both in
     *     microseconds
     */
    public List<Measured> measures(List<DoubleUnaryOperator> drifts) {
        List<Measured> parts = errors.parts(drifts);
        boolean drifted = drifts.stream().anyMatch(drift -> drift.applyAsDouble(0) != drift.applyAsDouble(1));
        // Drift cannot be subtracted from a sum of absolute errors, so the sum of the parts then stands in for it.
        double sum = parts.stream().mapToDouble(Measured::value).sum();
        Distortion corrected = drifted && sum < distortion.delayMillis() ? distortion.withDelayMillis(sum) : distortion;
        List<Measured> measures = new ArrayList<>(corrected.measures());
        measures.addAll(parts);
        return measures;
    }

    void write(WireWriter out) {
        DoubleStream.of(
                        distortion.timerMillis(),
                        distortion.worstTimerMillis(),
                        distortion.delayMillis(),
                        distortion.delayShare())
                .mapToLong(Double::doubleToLongBits)
                .forEach(out::number);
        errors.write(out);
        out.text(sendError);
    }

    static HostOutcome read(WireReader in) {
        return new HostOutcome(new Distortion(real(in), real(in), real(in), real(in)), DelayErrors.read(in), in.text());
    }

    private static double real(WireReader in) {
        return Double.longBitsToDouble(in.number());
    }
}
