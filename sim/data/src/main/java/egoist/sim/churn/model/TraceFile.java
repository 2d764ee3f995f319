package egoist.sim.churn.model;

import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import egoist.sim.data.format.Records;
import egoist.sim.input.DataException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for reading a file that records when real nodes were online. It detects which of these formats the
 * file has:
 *
 * <ul>
 *   <li>One row for each online period, as in {@code node,up_s,down_s}; see {@link SessionFormat}.
 *   <li>One row for each join or departure, as in {@code time,node,event}; see {@link EventFormat}.
 *   <li>One row for each outage, or for each period that is marked as online or offline; see {@link PeriodFormat}.
 *   <li>The format of the simulator PeerSim, with one row for each node; see {@link PeerSimFormat}.
 *   <li>The file {@code event_trace.tab} of the Failure Trace Archive; see {@link FailureArchiveFormat}.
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

    /** @throws DataException if the file is not a valid trace */
    static SessionTrace read(Path file, TraceSettings settings) {
        DataFile data = Records.open(file, settings.selection());
        SessionTrace archive = settings.describeTable() || Records.isJson(data) ? null : archive(file, data, settings);
        return archive != null
                ? archive
                : Records.read(
                        data,
                        settings.selection(),
                        cells -> TraceColumns.isHeader(cells, settings),
                        table -> TraceColumns.read(file, table, settings));
    }

    /** Reads the formats whose columns are fixed; returns null for any other. */
    private static @Nullable SessionTrace archive(Path file, DataFile data, TraceSettings settings) {
        try (Table table = Table.ofUnevenLines(data)) {
            Table.Row row = table.next();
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
                row = TraceColumns.isHeader(row.cells(), settings) ? null : table.next();
            }
            return null;
        }
    }

    private static SessionTrace trace(Path file, List<SessionTrace.Node> nodes) {
        return new SessionTrace(file, "trace of PeerSim", nodes, 0, true);
    }
}
