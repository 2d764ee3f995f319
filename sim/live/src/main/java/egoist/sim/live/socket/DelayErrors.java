package egoist.sim.live.socket;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import egoist.sim.measure.Measured;
import egoist.sim.realtime.DistortionCause;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * Measures why datagrams arrive earlier or later than planned in a live simulation, which emulates network delays on
 * real sockets. An instance covers the datagrams that one machine receives. It splits their timing error into three
 * causes: rounding to whole milliseconds, the real network, and a busy processor.
 *
 * <p>The error must be corrected for the drift between the sender's and the receiver's clock, which is known only when
 * the simulation ends. This class therefore keeps separate sums for each sending machine. Thread-safe.
 */
final class DelayErrors {
    private static final double MICROS_PER_MILLI = 1000;

    private enum Sum {
        DATAGRAMS,
        /** In microseconds, the times of a long simulation would overflow. */
        ARRIVAL_MILLIS,
        TRANSIT_MICROS,
        ROUNDING_MICROS,
        LATE_MICROS,
        TIMERS,
        TIMER_LATE_MICROS
    }

    private static final int SUMS = Sum.values().length;

    private final int place;
    private final long[] sums;

    DelayErrors(int place, int hosts) {
        this(place, new long[hosts * SUMS]);
    }

    private DelayErrors(int place, long[] sums) {
        this.place = place;
        this.sums = sums;
    }

    /**
     * Counts a datagram that has reached its peer.
     *
     * @param transitMicros its time from socket to socket by the two clocks, less the known delay between the hosts
     * @param dueMicros when it should have reached the peer, given its arrival
     */
    synchronized void delivered(int fromHost, long arrivalMicros, long transitMicros, long dueMicros, long nowMicros) {
        long late = Math.max(0, nowMicros - EventLoop.tick(dueMicros - EventLoop.TICK_MICROS / 2));
        add(fromHost, Sum.DATAGRAMS, 1);
        add(fromHost, Sum.ARRIVAL_MILLIS, Math.round(arrivalMicros / MICROS_PER_MILLI));
        add(fromHost, Sum.TRANSIT_MICROS, transitMicros);
        add(fromHost, Sum.ROUNDING_MICROS, Math.abs(nowMicros - late - dueMicros));
        add(fromHost, Sum.LATE_MICROS, late);
    }

    synchronized void timerFired(long dueMicros, long nowMicros) {
        add(place, Sum.TIMERS, 1);
        add(place, Sum.TIMER_LATE_MICROS, Math.max(0, nowMicros - EventLoop.tick(dueMicros)));
    }

    private void add(int host, Sum sum, long amount) {
        sums[host * SUMS + sum.ordinal()] += amount;
    }

    private double sum(int host, Sum sum) {
        return (double) sums[host * SUMS + sum.ordinal()];
    }

    private double mean(int host, Sum sum, Sum count) {
        return sum(host, sum) / Math.max(1, sum(host, count));
    }

    private double total(Sum sum) {
        return IntStream.range(0, sums.length / SUMS)
                .mapToDouble(host -> sum(host, sum))
                .sum();
    }

    /** Returns the mean error by each cause. {@link HostOutcome#measures} describes the drifts. */
    synchronized List<Measured> parts(List<DoubleUnaryOperator> drifts) {
        // A datagram also waits for the thread of its socket. Local datagrams and timers show how long threads wait
        // here.
        double waiting = Math.max(
                mean(place, Sum.TRANSIT_MICROS, Sum.DATAGRAMS), mean(place, Sum.TIMER_LATE_MICROS, Sum.TIMERS));
        double processor = total(Sum.LATE_MICROS);
        double network = 0;
        for (int host = 0; host < drifts.size(); host++) {
            if (host != place) {
                double arrival = MICROS_PER_MILLI * mean(host, Sum.ARRIVAL_MILLIS, Sum.DATAGRAMS);
                double drift = drifts.get(place).applyAsDouble(arrival)
                        - drifts.get(host).applyAsDouble(arrival);
                double excess = Math.abs(mean(host, Sum.TRANSIT_MICROS, Sum.DATAGRAMS) - drift);
                processor += sum(host, Sum.DATAGRAMS) * Math.min(excess, waiting);
                network += sum(host, Sum.DATAGRAMS) * Math.max(0, excess - waiting);
            }
        }
        double divisor = MICROS_PER_MILLI * Math.max(1, total(Sum.DATAGRAMS));
        return List.of(
                DistortionCause.ROUNDING.measure(total(Sum.ROUNDING_MICROS) / divisor),
                DistortionCause.NETWORK.measure(network / divisor),
                DistortionCause.PROCESSOR.measure(processor / divisor));
    }

    synchronized void write(WireWriter out) {
        out.number(place).numbers(sums);
    }

    static DelayErrors read(WireReader in) {
        return new DelayErrors(in.count(), in.numbers());
    }
}
