package egoist.sim.live.socket.internal;

import egoist.sim.live.wire.internal.WireReader;
import egoist.sim.live.wire.internal.WireWriter;
import egoist.sim.realtime.internal.Distortion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** What the peers of one host did in one step of a cell. The last report of a cell has the final counts. */
public final class HostReport {
    final List<PeerEvent> events;

    // The totals since the start of the cell.
    final long[] traffic;
    final long[] counts;
    final long[] rejections;

    /** Null in all but the last report. */
    final @Nullable Distortion distortion;

    /** Yields the reports of one host in order. */
    public interface Source {
        /**
         * Returns the next report, or null if none comes within a fraction of a second.
         *
         * @throws RuntimeException if the cell has failed on that host
         */
        @Nullable
        HostReport poll() throws InterruptedException;
    }

    HostReport(
            List<PeerEvent> events, long[] traffic, long[] counts, long[] rejections, @Nullable Distortion distortion) {
        this.events = events;
        this.traffic = traffic;
        this.counts = counts;
        this.rejections = rejections;
        this.distortion = distortion;
    }

    /** Returns whether this is the last report of a cell, and its host has exceeded the bounds on distortion. */
    public boolean isDistorted() {
        return distortion != null && distortion.exceedsBounds();
    }

    public void write(WireWriter out) {
        out.number(events.size());
        events.forEach(event -> PeerEventCodec.write(event, out));
        out.numbers(traffic).numbers(counts).numbers(rejections).flag(distortion != null);
        if (distortion != null) {
            DoubleStream.of(
                            distortion.timerMillis(),
                            distortion.worstTimerMillis(),
                            distortion.delayMillis(),
                            distortion.delayShare())
                    .mapToLong(Double::doubleToLongBits)
                    .forEach(out::number);
        }
    }

    public static HostReport read(WireReader in) {
        List<PeerEvent> events = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            events.add(PeerEventCodec.read(in));
        }
        return new HostReport(
                events,
                in.numbers(),
                in.numbers(),
                in.numbers(),
                in.flag() ? new Distortion(real(in), real(in), real(in), real(in)) : null);
    }

    private static double real(WireReader in) {
        return Double.longBitsToDouble(in.number());
    }
}
