package egoist.sim.live.socket;

import egoist.protocol.message.WireReader;
import egoist.protocol.message.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report that each machine periodically sends to the first machine, in a simulation that runs over real sockets
 * (mode {@code live}). It holds the events of the machine's peers since the previous report, such as joins and new
 * links, and their traffic counts since the start. The last report also says how far the machine's timers and datagram
 * delays deviated from the scenario.
 */
public final class HostReport {
    final List<PeerEvent> events;

    // The totals since the start of the simulation.
    final long[] traffic;
    final long[] counts;
    final long[] rejections;

    /** Null in all but the last report. */
    final @Nullable HostOutcome outcome;

    /** Yields the reports of one host in order. */
    public interface Source {
        /**
         * Returns the next report, or null if none comes within a fraction of a second.
         *
         * @throws RuntimeException if the simulation has failed on that host
         */
        @Nullable
        HostReport poll() throws InterruptedException;
    }

    HostReport(
            List<PeerEvent> events, long[] traffic, long[] counts, long[] rejections, @Nullable HostOutcome outcome) {
        this.events = events;
        this.traffic = traffic;
        this.counts = counts;
        this.rejections = rejections;
        this.outcome = outcome;
    }

    public void write(WireWriter out) {
        out.number(events.size());
        events.forEach(event -> PeerEventCodec.write(event, out));
        out.numbers(traffic).numbers(counts).numbers(rejections).flag(outcome != null);
        if (outcome != null) {
            outcome.write(out);
        }
    }

    public static HostReport read(WireReader in) {
        List<PeerEvent> events = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            events.add(PeerEventCodec.read(in));
        }
        return new HostReport(
                events, in.numbers(), in.numbers(), in.numbers(), in.flag() ? HostOutcome.read(in) : null);
    }
}
