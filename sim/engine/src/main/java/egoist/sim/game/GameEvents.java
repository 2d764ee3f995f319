package egoist.sim.game;

import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.OverlayEvent.Kind;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Recorded;
import egoist.sim.history.RewiringCounter;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the changes of links in mode {@code game} ({@link WiringGame}), in which peers choose their links in turn. It
 * counts the links that peers open and the link requests that peers refuse. If the simulation keeps an event log, this
 * class also reports each change as an {@link OverlayEvent}.
 *
 * <p>Each event needs a timestamp, but a turn takes no simulated time. Only a round (<em>epoch</em>), in which every
 * peer has one turn, has a duration. This class therefore gives the turns evenly spaced times between the start and the
 * end of their round. The initial links have the time 0.
 */
final class GameEvents {
    private final @Nullable Consumer<OverlayEvent> sink;
    private final GameRecords records;
    private final int peers;
    private final long epochMicros;
    private final RewiringCounter counter = new RewiringCounter();

    /** A flag for each peer, for counting new links. All are 0 between calls. */
    private final byte[] marks;

    private long nowMicros;

    /** @param sink null if no history is recorded */
    GameEvents(@Nullable Consumer<OverlayEvent> sink, GameRecords records, int peers, long epochMicros) {
        this.sink = sink;
        this.records = records;
        this.peers = peers;
        this.marks = new byte[peers];
        this.epochMicros = epochMicros;
    }

    /** Sets the time to that of a turn. Both numbers count from 0. */
    void turn(int epoch, int turn) {
        nowMicros = timeOf(epoch, turn);
        records.turn(epoch * epochMicros, nowMicros);
    }

    /** Begins a timer that is delivered before a turn. Links change only then, because the earlier samples have been taken. */
    void timer(int epoch, int turn, long dueMicros) {
        nowMicros = timeOf(epoch, turn);
        records.timer(dueMicros);
    }

    private long timeOf(int epoch, int turn) {
        return epoch * epochMicros + Math.max(1, (long) (epochMicros * (turn + 1.0) / (peers + 1)));
    }

    RewiringCounter counter() {
        return counter;
    }

    void joined(int peer) {
        report(Kind.JOIN, peer, OverlayEvent.NOBODY, Cause.START);
    }

    void recorded(int peer, List<Recorded> values) {
        records.add(peer, values);
    }

    void refused(int peer, int farEnd, Cause cause) {
        report(Kind.REFUSE, peer, farEnd, cause);
    }

    /**
     * Reports the links that a peer has opened and closed. As in the protocol, the new ones come first.
     *
     * @param chosen the links that the peer would have without the ring
     */
    void rewired(int peer, Wiring before, Wiring after, Wiring chosen, Cause cause) {
        if (sink == null) {
            counter.opened(peer, newLinks(before, after));
            return;
        }
        for (int link = 0; link < after.size(); link++) {
            if (!before.contains(after.neighbour(link))) {
                report(Kind.OPEN, peer, after.neighbour(link), after.donated(link) ? Cause.RING : cause);
            }
        }
        for (int link = 0; link < before.size(); link++) {
            int other = before.neighbour(link);
            if (!after.contains(other)) {
                boolean byRing = cause == Cause.CHOICE && (before.donated(link) || chosen.contains(other));
                report(Kind.CLOSE, peer, other, byRing ? Cause.RING : cause);
            }
        }
    }

    /** Unlike a merge of the two wirings, no step has to wait for the previous one. */
    private int newLinks(Wiring before, Wiring after) {
        mark(before, 1);
        int count = after.size();
        for (int link = 0; link < after.size(); link++) {
            count -= marks[after.neighbour(link)];
        }
        mark(before, 0);
        return count;
    }

    private void mark(Wiring wiring, int value) {
        for (int link = 0; link < wiring.size(); link++) {
            marks[wiring.neighbour(link)] = (byte) value;
        }
    }

    private void report(Kind kind, int peer, int other, Cause cause) {
        counter.note(kind, peer);
        if (sink != null) {
            sink.accept(new OverlayEvent(nowMicros, kind, peer, other, cause));
        }
    }
}
