package egoist.sim.churn.model;

import egoist.sim.data.HeapLimit;
import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a file {@code event_trace.tab} of the Failure Trace Archive, a public collection of measurements of when nodes
 * were online. Each row is an interval in Unix time during which a node was available (type 1) or unavailable (any
 * other type).
 *
 * <p>Different nodes may have been observed during different periods. To cover the whole simulation, each node's
 * observations are repeated before and after its own period. The original observations keep their recorded times, so
 * failures that happened together are also replayed together.
 */
final class FailureArchiveFormat {
    private static final String[] NODE = {"node_id", "node_name", "resource_id"};
    private static final String[] TYPE = {"event_type"};
    private static final String[] START = {"event_start_time", "event_start"};
    private static final String[] STOP = {"event_stop_time", "event_end_time", "event_stop"};

    private record Event(long start, long stop, boolean up) {}

    private FailureArchiveFormat() {}

    static boolean isHeader(Table.Row row) {
        return row.column(NODE) >= 0 && row.column(TYPE) >= 0 && row.column(START) >= 0 && row.column(STOP) >= 0;
    }

    static SessionTrace read(Path file, Table table, Table.Row header) {
        int node = header.column(NODE);
        int component = header.column("component_id");
        int type = header.column(TYPE);
        TimeColumn start = new TimeColumn(header.cells(), header.column(START));
        TimeColumn stop = new TimeColumn(header.cells(), header.column(STOP));
        Map<List<String>, List<Event>> nodes = new LinkedHashMap<>();
        long earliest = Long.MAX_VALUE;
        long count = 0;
        for (Table.Row row = table.next(); row != null; row = table.next()) {
            Event event =
                    new Event(start.of(row), stop.of(row), row.amount(type).number() == 1);
            if (event.stop < event.start) {
                throw row.wrong("an event ends before it begins");
            }
            String part = component < 0 ? "" : row.text(component);
            nodes.computeIfAbsent(List.of(row.text(node), part), ignored -> new ArrayList<>())
                    .add(event);
            HeapLimit.require(file, TraceFile.BYTES_PER_SESSION * ++count + TraceFile.BYTES_PER_NODE * nodes.size());
            earliest = Math.min(earliest, event.start);
        }
        if (nodes.isEmpty()) {
            throw DataException.in(file, "holds no event");
        }
        long begin = TimeColumn.beginning(earliest);
        List<SessionTrace.Node> read = new ArrayList<>();
        nodes.forEach((key, events) -> {
            events.sort(Comparator.comparingLong(Event::start).thenComparingLong(Event::stop));
            node(key.get(0), events, begin, read);
        });
        return new SessionTrace(file, "Failure Trace Archive", read, begin, true);
    }

    /**
     * Adds a node whose observation period repeats throughout the trace. The sessions are shifted cyclically within
     * the period, so that each still occurs at the time at which it was recorded.
     */
    private static void node(String name, List<Event> events, long begin, List<SessionTrace.Node> into) {
        long first = events.get(0).start;
        long span = events.stream().mapToLong(Event::stop).max().orElse(first) - first;
        long offset = span == 0 ? 0 : (first - begin) % span;
        List<long[]> sessions = new ArrayList<>();
        long before = 0;
        for (Event event : events) {
            long up = Math.max(before, event.start - first);
            long down = event.stop - first;
            before = Math.max(before, down);
            if (!event.up || down <= up) {
                continue;
            }
            long moved = (up + offset) % span;
            long end = moved + down - up;
            sessions.add(new long[] {moved, Math.min(end, span)});
            if (end > span) {
                sessions.add(new long[] {0, end - span});
            }
        }
        sessions.sort(Comparator.comparingLong(session -> session[0]));
        into.add(new SessionTrace.Node(
                name,
                sessions.stream().mapToLong(session -> session[0]).toArray(),
                sessions.stream().mapToLong(session -> session[1]).toArray(),
                span));
    }
}
