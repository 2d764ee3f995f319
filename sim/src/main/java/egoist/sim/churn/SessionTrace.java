package egoist.sim.churn;

import egoist.sim.data.FileSummary;
import egoist.sim.data.Spread;
import egoist.sim.data.Understood;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * When measured nodes were up.
 *
 * @param form the kind of the file, for messages
 * @param nodes one for each node of the file, in its order
 * @param beginMicros Unix time of the beginning of the trace; 0 if the file has none
 * @param joinsEnds whether the summary counts the last and the first session of a node as one if they touch the ends of the trace
 */
record SessionTrace(Path file, String form, List<Node> nodes, long beginMicros, boolean joinsEnds) {
    /** The time of the trace that a scenario means, who may count from its beginning or in Unix time as the file does. */
    long since(long micros) {
        return beginMicros > 0 && micros >= beginMicros ? micros - beginMicros : micros;
    }

    /** What was understood: how many nodes, how long their sessions are, and how much of the time they are present. */
    FileSummary summary() {
        List<Double> lengths = new ArrayList<>();
        double up = 0;
        double all = 0;
        for (Node node : nodes) {
            node.lengths(joinsEnds).forEach(length -> lengths.add(length / 1e6));
            up += node.lengths(joinsEnds).stream().mapToLong(Long::longValue).sum();
            all += node.spanMicros();
        }
        double[] seconds = lengths.stream().mapToDouble(Double::doubleValue).toArray();
        String present = String.format(Locale.ROOT, "a node is present %.0f %% of the time", 100 * up / all);
        return new FileSummary(
                file,
                Understood.ofNodes(
                        form, nodes.size(), "column of nodes", "sessions", Spread.of(seconds, "s"), List.of(present)));
    }

    /**
     * One node.
     *
     * @param upMicros when each of its sessions began, ascending; none for a node that was never up
     * @param downMicros when each ended, after its beginning and before the next begins
     * @param spanMicros how long it was observed, from 0; at least the end of its last session
     */
    record Node(long[] upMicros, long[] downMicros, long spanMicros) {
        /** Lengths of its sessions. As a trace begins again at its end, a session at the end goes on at the beginning. */
        List<Long> lengths(boolean joinEnds) {
            List<Long> lengths = new ArrayList<>();
            int last = upMicros.length - 1;
            for (int i = 0; i <= last; i++) {
                lengths.add(downMicros[i] - upMicros[i]);
            }
            if (joinEnds && last > 0 && upMicros[0] == 0 && downMicros[last] == spanMicros) {
                lengths.set(0, lengths.get(0) + lengths.remove(last));
            }
            return lengths;
        }

        /** Whether it was seen both up and down. */
        boolean changes() {
            return upMicros.length > 1 || upMicros[0] > 0 || downMicros[0] < spanMicros;
        }
    }
}
