package egoist.sim.churn.model;

import egoist.sim.churn.model.TraceRows.Change;
import egoist.sim.churn.model.TraceRows.Entry;
import egoist.sim.data.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Reads when nodes were online from a table with one row for each period, as in {@code node,start,end,state}. A table
 * that lists only outages needs no column of states. If an outage overlaps an online period, the outage takes
 * precedence.
 *
 * <p>At times that no row covers, a node is offline. If the table lists only outages, the node is online at those times
 * instead.
 */
final class PeriodFormat {
    /** The start (+1) or the end (-1) of a period. */
    private record Edge(long micros, boolean online, int step) {}

    private final TraceRows rows;
    private final TimeColumn start;
    private final TimeColumn end;
    private final int state;

    /** @param state the column of the states; -1 if every row is an outage */
    PeriodFormat(TraceRows rows, int start, int end, int state) {
        this.rows = rows;
        this.start = rows.time(start);
        this.end = rows.time(end);
        this.state = state;
    }

    SessionTrace read() {
        rows.forEach(this::add);
        return rows.isAnyOnline()
                ? rows.trace("periods with a state", true, periods -> changes(periods, false))
                : rows.trace("list of outages", false, periods -> changes(periods, true));
    }

    private void add(Table.Row row) {
        long from = start.of(row);
        long to = end.isMissing(row) ? SessionTrace.FOREVER : end.of(row);
        if (to < from) {
            throw row.wrong("a period ends before it begins");
        }
        if (state < 0) {
            rows.add(row, new Entry(from, to, false));
        } else {
            rows.add(row, from, to, state);
        }
    }

    private static List<Change> changes(List<Entry> periods, boolean otherwiseOnline) {
        List<Edge> edges = new ArrayList<>();
        for (Entry period : periods) {
            edges.add(new Edge(period.start(), period.online(), 1));
            edges.add(new Edge(period.end(), period.online(), -1));
        }
        edges.sort(Comparator.comparingLong(Edge::micros));
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(0, otherwiseOnline));
        int sessions = otherwiseOnline ? 1 : 0;
        int outages = 0;
        for (Edge edge : edges) {
            sessions += edge.online ? edge.step : 0;
            outages += edge.online ? 0 : edge.step;
            changes.add(new Change(edge.micros, sessions > 0 && outages == 0));
        }
        return changes;
    }
}
