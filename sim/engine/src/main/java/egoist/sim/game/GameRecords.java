package egoist.sim.game;

import egoist.protocol.policy.Recorded;
import java.util.ArrayList;
import java.util.List;

/**
 * Assigns timestamps to the custom measurements that a user's neighbour selection policy records in mode {@code game}
 * ({@link WiringGame}). In that mode, peers choose their links in turn. A value normally gets the simulated time of the
 * turn or timer callback that recorded it. However, a turn can run before a timer that was due earlier. If that timer
 * records a value, the turn's values get the timer's earlier time too, so that the timestamps stay in order.
 */
final class GameRecords {

    private final RecordSink sink;
    private final boolean hasTimers;
    private final List<Call> waiting = new ArrayList<>();
    private long epochStartMicros;
    private long nowMicros;
    private boolean inTimer;

    private record Call(int peer, long atMicros, List<Recorded> values) {}

    /** @param hasTimers whether any policy can set a timer */
    GameRecords(RecordSink sink, boolean hasTimers) {
        this.sink = sink;
        this.hasTimers = hasTimers;
    }

    /** Begins a turn of the epoch that starts at {@code startMicros}. */
    void turn(long startMicros, long turnMicros) {
        if (startMicros > epochStartMicros) {
            flush(startMicros);
        }
        epochStartMicros = startMicros;
        nowMicros = turnMicros;
        inTimer = false;
    }

    /** Begins the calls that a timer causes. One without a delay belongs to the turn that has set it. */
    void timer(long dueMicros) {
        if (dueMicros > epochStartMicros) {
            nowMicros = dueMicros;
            inTimer = true;
        }
    }

    /**
     * Adds the values of the current turn or timer.
     *
     * <p>Timestamps must never decrease, but all turns of an epoch run before the timers of that epoch. For example, a
     * turn at 50 s may run before a timer that was due at 20 s. The values from turns therefore wait until a timer
     * records a value or the epoch ends. If the timer in the example records a value, the turn's values get the
     * timestamp 20 s too.
     */
    void add(int peer, List<Recorded> values) {
        if (!values.isEmpty()) {
            waiting.add(new Call(peer, nowMicros, values));
            if (inTimer || !hasTimers) {
                flush(nowMicros);
            }
        }
    }

    /** Reports the waiting records, with times up to the given one. */
    void flush(long latestMicros) {
        for (Call call : waiting) {
            long at = Math.min(call.atMicros, latestMicros);
            call.values.forEach(each -> sink.recorded(call.peer, at, each.name(), each.value()));
        }
        waiting.clear();
    }
}
