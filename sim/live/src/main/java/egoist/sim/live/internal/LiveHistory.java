package egoist.sim.live.internal;

import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.history.internal.HistoryLog;
import egoist.sim.live.cell.internal.CellClock;
import egoist.sim.live.cell.internal.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** The log to which the peers of a cell report from their threads. It ignores what happens after the cell's end. Thread-safe. */
final class LiveHistory {
    private final HistoryLog log = new HistoryLog();
    private final CellClock clock;
    private final long endMicros;

    LiveHistory(CellClock clock, long endMicros) {
        this.clock = clock;
        this.endMicros = endMicros;
    }

    /** Runs a report with the present time. The clock is read under the lock, so that the times of events never decrease. */
    synchronized void report(ObjLongConsumer<HistoryLog> report) {
        long now = clock.nowMicros();
        if (now < endMicros) {
            report.accept(log, now);
        }
    }

    /** Adds what changed in the moment that it took to read the final links. */
    synchronized void finish(Moment end) {
        log.observed(endMicros, end.peers(), end::present, end::wiring);
    }

    /** Returns the events since the last call. */
    synchronized List<OverlayEvent> take() {
        List<OverlayEvent> events = new ArrayList<>();
        log.drain(events::add);
        return events;
    }
}
