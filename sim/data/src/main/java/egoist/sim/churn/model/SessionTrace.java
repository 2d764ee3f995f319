package egoist.sim.churn.model;

import egoist.sim.data.FileSummary;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * The measured periods during which each of a set of real nodes was online, as read from a trace file. The simulator
 * replays these periods (sessions) to make its peers join and leave.
 *
 * @param format the name of the file's format
 * @param nodes in the order of the file
 * @param beginMicros the Unix time at which the trace starts; 0 if its times are relative
 * @param endMicros the time, counted from the start of the trace, up to which the summary for the user covers the
 *     sessions; {@link #FOREVER} to cover all of each node's sessions
 * @param joinsEnds whether the summary counts the last and the first session of a node as one if they touch the ends of
 *     the trace
 * @param choices adds to a summary how the file was read, such as which columns were left out
 */
record SessionTrace(
        Path file,
        String format,
        List<Node> nodes,
        long beginMicros,
        long endMicros,
        boolean joinsEnds,
        UnaryOperator<ReadSummary> choices) {
    /**
     * A time that is later than any in a file. It marks a period that never ends, and is the {@code spanMicros} of a
     * node whose sessions do not repeat.
     */
    static final long FOREVER = 2_000_000_000_000_000_000L;

    SessionTrace(Path file, String format, List<Node> nodes, long beginMicros, boolean joinsEnds) {
        this(file, format, nodes, beginMicros, FOREVER, joinsEnds, UnaryOperator.identity());
    }

    /**
     * Converts a scenario's time, which is either relative or in Unix time, to the time since the start of the trace.
     */
    long since(long micros) {
        return beginMicros > 0 && micros >= beginMicros ? micros - beginMicros : micros;
    }

    /** Returns the number of nodes, the lengths of their sessions, and the share of time that they are present. */
    FileSummary summary() {
        DoubleStream.Builder seconds = DoubleStream.builder();
        double up = 0;
        double all = 0;
        for (Node whole : nodes) {
            Node node = whole.until(endMicros);
            for (long length : node.lengths(joinsEnds)) {
                seconds.add(length / 1e6);
                up += length;
            }
            all += node.spanMicros();
        }
        String present =
                String.format(Locale.ROOT, "a node is present %.0f %% of the time", 100 * up / Math.max(1, all));
        double[] lengths = seconds.build().toArray();
        return new FileSummary(
                file,
                choices.apply(ReadSummary.ofNodes(
                        format,
                        nodes.size(),
                        "column of nodes",
                        "sessions",
                        ValueRange.of(lengths, "s"),
                        List.of(present))),
                2L * Long.BYTES * lengths.length);
    }

    /**
     * The sessions of one node.
     *
     * @param upMicros the start of each session, ascending; empty for a node that was never up
     * @param downMicros the end of each session, no later than the start of the next
     * @param spanMicros the time after which the sessions repeat; at least the end of the last one
     */
    record Node(String name, long[] upMicros, long[] downMicros, long spanMicros) {
        /**
         * Returns the lengths of this node's sessions in microseconds. If {@code joinEnds} is true, a session that
         * lasts until the end of the trace and another that begins at its start count as one session.
         */
        long[] lengths(boolean joinEnds) {
            long[] lengths = new long[upMicros.length];
            Arrays.setAll(lengths, i -> downMicros[i] - upMicros[i]);
            int last = upMicros.length - 1;
            if (joinEnds && last > 0 && upMicros[0] == 0 && downMicros[last] == spanMicros) {
                lengths[0] += lengths[last];
                return Arrays.copyOf(lengths, last);
            }
            return lengths;
        }

        /** Returns this node as it was observed up to a time. */
        Node until(long endMicros) {
            long[] ends = LongStream.of(downMicros)
                    .map(down -> Math.min(down, endMicros))
                    .toArray();
            return new Node(name, upMicros, ends, Math.min(spanMicros, endMicros));
        }

        /** Returns whether the node was online for part of the trace and offline for another part. */
        boolean changes() {
            return upMicros.length > 1 || upMicros[0] > 0 || downMicros[0] < spanMicros;
        }
    }
}
