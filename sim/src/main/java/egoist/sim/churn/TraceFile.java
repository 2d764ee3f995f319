package egoist.sim.churn;

import egoist.sim.data.DataException;
import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads measured sessions from a table in any usual spelling, in one of these forms:
 *
 * <ul>
 *   <li>{@code node,up_s,down_s,...}: one line a session; see {@link SessionFormat}.
 *   <li>{@code user,start_s,first_online,tz_hours,...}, and the same without a header as PeerSim has it: one line a node; see
 *       {@link PeerSimFormat}.
 *   <li>{@code event_trace.tab} of the Failure Trace Archive: one line for each time a node was available or not; see {@link
 *       FailureArchiveFormat}.
 * </ul>
 */
final class TraceFile {
    /** Titles there may be above the header. */
    private static final int MOST_TITLES = 20;

    /** Estimates of the heap that a trace needs while it is read and summarized. */
    static final long BYTES_PER_SESSION = 100;

    static final long BYTES_PER_NODE = 300;

    private TraceFile() {}

    /** @throws DataException naming the file, the line and the mistake, if it is no trace */
    static SessionTrace read(Path file) {
        DataFile data = DataFile.of(file);
        if (data.isFolder()) {
            throw DataException.in(file, "is a directory, not a file");
        }
        try (Table table = Table.ofUnevenLines(data)) {
            Table.Row first = table.next();
            Table.Row row = first;
            for (int title = 0; row != null && title < MOST_TITLES; title++) {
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
