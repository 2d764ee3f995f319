package egoist.sim.live.socket.internal;

import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.sim.history.internal.HistoryLog;
import egoist.sim.history.internal.RewiringCounter;
import egoist.sim.live.cell.internal.Moment;
import egoist.sim.measure.Measured;
import egoist.sim.messages.internal.DeliveryLog;
import egoist.sim.messages.internal.MessagePlan;
import egoist.sim.realtime.internal.LiveCell;
import egoist.sim.realtime.internal.LiveDriver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replays the events of all hosts in order of time, into the logs that the simulator uses. It takes no part in the peers' decisions. */
final class Collector {
    private final LiveCell cell;
    private final LiveDriver.Watcher watcher;
    private final Moment.PeerState[] states;
    private final HistoryLog history = new HistoryLog();
    private final @Nullable DeliveryLog deliveries;

    /** The latest publication of each source. */
    private final Map<Integer, PeerEvent> published = new HashMap<>();

    /** The deliveries that seem to precede their publications, because the hosts' clocks are not exactly equal. */
    private final List<PeerEvent> early = new ArrayList<>();

    private RewiringCounter rewirings = new RewiringCounter();

    Collector(LiveCell cell, LiveDriver.Watcher watcher) {
        this.cell = cell;
        this.watcher = watcher;
        this.states = new Moment.PeerState[cell.peers()];
        Arrays.fill(states, Moment.PeerState.OFFLINE);
        MessagePlan plan = cell.setting().messages();
        this.deliveries = plan == null ? null : plan.log();
    }

    /** Takes the report of each host on one step. */
    void add(List<HostReport> reports) {
        reports.stream()
                .flatMap(report -> report.events.stream())
                .sorted(Comparator.comparingLong(PeerEvent::micros))
                .forEachOrdered(this::apply);
        history.drain(watcher::happened);
        history.drainBack(watcher::happenedBack);
    }

    private void apply(PeerEvent event) {
        int peer = event.peer();
        long now = event.micros();
        switch (event.kind()) {
            case JOINED -> {
                states[peer] = new Moment.PeerState(true, Wiring.EMPTY, Wiring.EMPTY, null);
                history.joined(now, peer, OverlayEvent.Cause.START);
            }
            case LEFT -> {
                states[peer] = Moment.PeerState.OFFLINE;
                history.left(now, peer, OverlayEvent.Cause.values()[event.integer(0)]);
            }
            case LINK_CHANGED -> {
                OverlayEvent.Kind kind = OverlayEvent.Kind.values()[event.integer(0)];
                rewirings.note(kind, peer);
                history.linkChanged(now, kind, peer, event.integer(1), OverlayEvent.Cause.values()[event.integer(2)]);
            }
            case LINK_JUDGED -> history.linkJudged(now, event.integer(0), peer, event.flag(1));
            case WIRING -> states[peer] = new Moment.PeerState(true, event.links(), states[peer].carrying(), null);
            case CARRYING -> {
                Wiring carrying = event.links();
                states[peer] = new Moment.PeerState(true, states[peer].wiring(), carrying, null);
                int[] twoWay = Arrays.stream(carrying.toArray())
                        .filter(cell.conditions()::opensBothWays)
                        .toArray();
                history.sendsBack(now, peer, Wiring.of(twoWay));
            }
            case RECORDED -> {
                history.drain(watcher::happened);
                watcher.recorded(peer, now, event.name(), Double.longBitsToDouble(event.values()[0]));
            }
            default -> {}
        }
        if (deliveries != null) {
            apply(event, deliveries);
        }
    }

    private void apply(PeerEvent event, DeliveryLog log) {
        int peer = event.peer();
        long now = event.micros();
        long[] values = event.values();
        switch (event.kind()) {
            case JOINED -> log.joined(peer, now);
            case LEFT -> log.left(peer, now);
            case PUBLISHED -> {
                published.put(peer, event);
                log.published(peer, values[0], values[1], now);
                early.removeIf(delivery -> deliver(delivery, log));
            }
            case DELIVERED -> {
                if (!deliver(event, log)) {
                    early.add(event);
                }
            }
            case THROTTLED -> log.throttled(now);
            case MISSED -> log.missed(peer, event.integer(0), values[1], values[2], values[3], now);
            case PACKET_SENT -> log.sent(peer, DeliveryLog.Sent.values()[event.integer(0)], values[1], now);
            case PIECE_RECEIVED -> log.received(peer, values[0], event.flag(1), event.flag(2), now);
            default -> {}
        }
    }

    /** Logs a delivery, or returns false if its publication is still to come. */
    private boolean deliver(PeerEvent delivery, DeliveryLog log) {
        int source = delivery.integer(0);
        long incarnation = delivery.values()[1];
        long number = delivery.values()[2];
        PeerEvent latest = published.get(source);
        if (latest == null || Arrays.compare(latest.values(), new long[] {incarnation, number}) < 0) {
            return false;
        }
        log.delivered(delivery.peer(), source, incarnation, number, delivery.micros());
        return true;
    }

    int online() {
        return (int) Arrays.stream(states).filter(Moment.PeerState::present).count();
    }

    /** Returns the state after the latest step, and begins the next sample's count of rewirings. */
    Moment moment(long nowMicros, HostTotals totals) {
        Moment.Counts counts = new Moment.Counts(totals.traffic(), totals.of(Count.DELIVERED), rewirings);
        rewirings = new RewiringCounter();
        return new Moment(cell, nowMicros, List.of(states), counts, 0, List.of());
    }

    /** Returns the measures of the published messages, at the end of the cell. */
    List<Measured> finish(long endMicros) {
        return deliveries == null ? List.of() : deliveries.finish(endMicros);
    }
}
