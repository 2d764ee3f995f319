package egoist.sim.churn.model;

import egoist.sim.churn.model.TraceRows.Change;
import egoist.sim.churn.model.TraceRows.Entry;
import egoist.sim.data.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Reads a log of when nodes went online and offline, with one row for each event, as in {@code time,node,event}. A node
 * stays in the state that its latest event set, so a repeated event changes nothing. Before its first event, a node is
 * assumed to be in the opposite state. For example, a node that first goes offline was online until then.
 */
final class EventFormat {
    private final TraceRows rows;
    private final TimeColumn time;
    private final int state;
    private long previous = -1;
    private boolean rises;
    private boolean falls;

    EventFormat(TraceRows rows, int time, int state) {
        this.rows = rows;
        this.time = rows.time(time);
        this.state = state;
    }

    SessionTrace read() {
        rows.forEach(this::add);
        return rows.trace("log of events", false, this::changes);
    }

    private void add(Table.Row row) {
        long at = time.of(row);
        rises |= previous >= 0 && at > previous;
        falls |= at < previous;
        previous = at;
        rows.add(row, at, at, state);
    }

    private List<Change> changes(List<Entry> events) {
        // Events with the same time happened in the order of the log, which may list the newest first.
        if (falls && !rises) {
            Collections.reverse(events);
        }
        events.sort(Comparator.comparingLong(Entry::start));
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(0, !events.get(0).online()));
        events.forEach(event -> changes.add(new Change(event.start(), event.online())));
        return changes;
    }
}
