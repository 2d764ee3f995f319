package egoist.sim.churn.model;

import egoist.sim.data.HeapLimit;
import egoist.sim.data.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads when nodes were online from a trace in the format of the simulator PeerSim. Each row describes one node. It
 * gives the node's name, the time at which it was first seen, whether it was online then (1 or 0), and its time zone.
 * The rest of the row lists the lengths in ms of its alternating online and offline periods. This class ignores the
 * time at which a node was first seen, so the first period of every node starts at time 0.
 *
 * <p>In a file with a header, the first columns are {@code user,start_s,first_online}. In a file without a header, they
 * are {@code user first_online start_ms}.
 */
final class PeerSimFormat {
    private static final int LENGTHS_FROM = 4;

    private PeerSimFormat() {}

    static boolean isHeader(Table.Row row) {
        return row.text(0).equalsIgnoreCase("user") && row.column("first_online") == 2;
    }

    /** Returns whether a row has the layout of a node in the variant without a header. */
    static boolean isNode(Table.Row row) {
        return row.size() > LENGTHS_FROM
                && row.text(1).matches("[01]")
                && row.text(2).matches("\\d{9,14}")
                && row.text(3).matches("[+-]?\\d{1,2}(\\.\\d+)?")
                && row.text(LENGTHS_FROM).matches("\\d+");
    }

    static List<SessionTrace.Node> read(Path file, Table table, Table.@Nullable Row first) {
        int state = first != null && isNode(first) && !first.text(2).matches("[01]") ? 1 : 2;
        List<SessionTrace.Node> nodes = new ArrayList<>();
        long bytes = 0;
        for (Table.Row row = first; row != null; row = table.next()) {
            if (row.size() <= LENGTHS_FROM || !row.text(state).matches("[01]")) {
                throw row.wrong(
                        "a row must have user,start_s,first_online,tz_hours and then lengths in ms; first_online is 0 or 1");
            }
            bytes += TraceFile.BYTES_PER_NODE + TraceFile.BYTES_PER_SESSION * row.size() / 2;
            HeapLimit.require(file, bytes);
            boolean up = row.text(state).equals("1");
            long[] ups = new long[row.size()];
            long[] downs = new long[row.size()];
            int count = 0;
            long at = 0;
            for (int column = LENGTHS_FROM; column < row.size(); column++) {
                if (row.text(column).isEmpty()) {
                    continue;
                }
                long end =
                        at + TimeColumn.micros(row, column, row.amount(column).number(), 1_000);
                if (up && end > at) {
                    ups[count] = at;
                    downs[count++] = end;
                }
                at = end;
                up = !up;
            }
            if (at > 0) {
                nodes.add(
                        new SessionTrace.Node(row.text(0), Arrays.copyOf(ups, count), Arrays.copyOf(downs, count), at));
            }
        }
        return nodes;
    }
}
