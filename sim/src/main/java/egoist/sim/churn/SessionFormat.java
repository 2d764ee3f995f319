package egoist.sim.churn;

import egoist.sim.data.DataException;
import egoist.sim.data.Table;
import egoist.sim.data.internal.HeapLimit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A table with one row for each session: {@code node,up_s,down_s}, in seconds from the start of the trace, in Unix
 * time, or as dates. Sessions of zero length are ignored. A session without an end lasts until the latest time in the
 * file.
 */
final class SessionFormat {
    private static final String[] NODE = {"node", "node_id", "host", "peer", "user", "id", "name"};
    private static final String[] UP = {
        "up_s", "up", "up_ms", "start_s", "start", "start_ms", "begin", "from", "join", "login"
    };
    private static final String[] DOWN = {
        "down_s", "down", "down_ms", "end_s", "end", "end_ms", "stop", "to", "leave", "logout"
    };

    private record Session(long up, long down, int line) {}

    private SessionFormat() {}

    static boolean isHeader(Table.Row row) {
        return row.column(NODE) >= 0 && row.column(UP) >= 0 && row.column(DOWN) >= 0;
    }

    static SessionTrace read(Path file, Table table, Table.Row header) {
        int name = header.column(NODE);
        int start = header.column(UP);
        int end = header.column(DOWN);
        TimeColumn up = new TimeColumn(header, start);
        TimeColumn down = new TimeColumn(header, end);
        Map<String, List<Session>> nodes = new LinkedHashMap<>();
        long earliest = Long.MAX_VALUE;
        long latest = 0;
        long count = 0;
        for (Table.Row row = table.next(); row != null; row = table.next()) {
            if (row.isRemark(name)) {
                continue;
            }
            if (row.size() <= Math.max(name, start)) {
                throw row.wrong("a row must have node,up_s,down_s, not '" + String.join(",", row.cells()) + "'");
            }
            long from = up.of(row);
            boolean open = row.text(end).isEmpty() || row.text(end).equalsIgnoreCase("null");
            long to = open ? Long.MAX_VALUE : down.of(row);
            if (to < from) {
                throw row.wrong("a session ends before it begins");
            }
            nodes.computeIfAbsent(row.text(name), ignored -> new ArrayList<>()).add(new Session(from, to, row.line()));
            HeapLimit.require(file, TraceFile.BYTES_PER_SESSION * ++count + TraceFile.BYTES_PER_NODE * nodes.size());
            earliest = Math.min(earliest, from);
            latest = Math.max(latest, open ? from : to);
        }
        if (nodes.isEmpty()) {
            throw DataException.in(file, "holds no session");
        }
        long begin = TimeColumn.beginning(earliest);
        List<SessionTrace.Node> read = new ArrayList<>();
        for (List<Session> sessions : nodes.values()) {
            sessions.sort(Comparator.comparingLong(Session::up).thenComparingLong(Session::down));
            node(file, sessions, begin, latest, read);
        }
        return new SessionTrace(file, "trace of sessions", read, begin, false);
    }

    private static void node(Path file, List<Session> sessions, long begin, long latest, List<SessionTrace.Node> into) {
        long[] up = new long[sessions.size()];
        long[] down = new long[sessions.size()];
        int count = 0;
        long before = 0;
        for (Session session : sessions) {
            if (session.up < before) {
                throw new DataException(
                        file + ":" + session.line + ": a session begins before the node's previous session has ended");
            }
            before = Math.min(session.down, latest);
            if (before > session.up) {
                up[count] = session.up - begin;
                down[count++] = before - begin;
            }
        }
        if (count > 0) {
            into.add(new SessionTrace.Node(Arrays.copyOf(up, count), Arrays.copyOf(down, count), latest - begin));
        }
    }
}
