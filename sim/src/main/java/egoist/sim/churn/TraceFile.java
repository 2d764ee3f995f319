package egoist.sim.churn;

import egoist.sim.data.DataException;
import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads measured sessions from a table in one of these formats:
 *
 * <ul>
 *   <li>{@code node,up_s,down_s}, with one row for each session; see {@link SessionFormat}.
 *   <li>PeerSim's trace, with one row for each node; see {@link PeerSimFormat}.
 *   <li>The Failure Trace Archive's {@code event_trace.tab}; see {@link FailureArchiveFormat}.
 * </ul>
 */
final class TraceFile {
    /** The maximum number of rows that may precede the table's header. */
    private static final int MAX_TITLE_ROWS = 20;

    /**
     * The estimated bytes of heap that each session, and each node, of a trace needs while the trace is read and
     * summarized.
     */
    static final long BYTES_PER_SESSION = 100;

    static final long BYTES_PER_NODE = 300;

    private TraceFile() {}

    /**
     * @throws DataException if the file is not a valid trace
     */
    static SessionTrace read(Path file) {
        DataFile data = DataFile.of(file);
        if (data.isFolder()) {
            throw DataException.in(file, "is a directory, not a file");
        }
        try (Table table = Table.ofUnevenLines(data)) {
            Table.Row first = table.next();
            Table.Row row = first;
            for (int title = 0; row != null && title < MAX_TITLE_ROWS; title++) {
                if (FailureArchiveFormat.isHeader(row)) {
                    return FailureArchiveFormat.read(file, table, row);
                }
                if (PeerSimFormat.isHeader(row)) {
                    return trace(file, PeerSimFormat.read(file, table, table.next()));
                }
                if (PeerSimFormat.isNode(row)) {
                    return trace(file, PeerSimFormat.read(file, table, row));
                }
                if (SessionFormat.isHeader(row)) {
                    return SessionFormat.read(file, table, row);
                }
                row = table.next();
            }
            String what = "a trace of sessions begins with the header node,up_s,down_s or"
                    + " user,start_s,first_online,tz_hours, or is one of the Failure Trace Archive or of PeerSim";
            throw new DataException(file + ":" + (first == null ? 1 : first.line()) + ": " + what);
        }
    }

    private static SessionTrace trace(Path file, List<SessionTrace.Node> nodes) {
        return new SessionTrace(file, "trace of PeerSim", nodes, 0, true);
    }
}
