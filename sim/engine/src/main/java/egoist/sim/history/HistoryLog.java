package egoist.sim.history;

import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.OverlayEvent.Kind;
import egoist.protocol.overlay.Wiring;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Turns what peers report about their links into events for a simulation's log of joins, departures and changes of
 * links. A peer sees only that a link was refused or lost. This class adds the cause, for example that the other peer
 * has left or has rejected the link. Instances are saved in checkpoints, and are not thread-safe.
 */
public final class HistoryLog {
    /** The events that have not been drained. */
    private final List<OverlayEvent> events = new ArrayList<>();

    /** The events for {@link HistoryWriter#BACK_FILE} that have not been drained. */
    private final List<OverlayEvent> backEvents = new ArrayList<>();

    /** The last report of each peer to {@link #sendsBack}. */
    private final TreeMap<Integer, Wiring> back = new TreeMap<>();

    private final BitSet online = new BitSet();

    /** When each open link was opened, by {@link #link}. */
    private final TreeMap<Long, Long> opened = new TreeMap<>();

    /** When the policy of a far end rejected a link, by {@link #link}, until its opener has noticed that. */
    private final TreeMap<Long, Long> rejected = new TreeMap<>();

    /** The latest event in which each peer left. */
    private final TreeMap<Integer, OverlayEvent> left = new TreeMap<>();

    private static long link(int peer, int other) {
        return (long) peer << Integer.SIZE | other;
    }

    private static SortedMap<Long, Long> linksOf(int peer, SortedMap<Long, Long> links) {
        return links.subMap(link(peer, 0), link(peer + 1, 0));
    }

    public boolean isOnline(int peer) {
        return online.get(peer);
    }

    public void joined(long nowMicros, int peer, Cause cause) {
        online.set(peer);
        events.add(new OverlayEvent(nowMicros, Kind.JOIN, peer, OverlayEvent.NOBODY, cause));
    }

    /** Closes the links that a peer has chosen, and records that it has left. Does nothing if it is offline. */
    public void left(long nowMicros, int peer, Cause cause) {
        if (online.get(peer)) {
            closeAllBut(Wiring.EMPTY, nowMicros, peer, cause);
            sendsBack(nowMicros, peer, Wiring.EMPTY);
            linksOf(peer, rejected).clear();
            online.clear(peer);
            OverlayEvent event = new OverlayEvent(nowMicros, Kind.LEAVE, peer, OverlayEvent.NOBODY, cause);
            left.put(peer, event);
            events.add(event);
        }
    }

    private void closeAllBut(Wiring kept, long nowMicros, int peer, Cause cause) {
        for (long link : List.copyOf(linksOf(peer, opened).keySet())) {
            if (!kept.contains((int) link)) {
                linkChanged(nowMicros, Kind.CLOSE, peer, (int) link, cause);
            }
        }
    }

    /** Notes whether the policy of a link's far end has refused or closed it. */
    public void linkJudged(long nowMicros, int opener, int farEnd, boolean rejects) {
        if (rejects) {
            rejected.put(link(opener, farEnd), nowMicros);
        } else {
            rejected.remove(link(opener, farEnd));
        }
    }

    /** Records what a peer reports about one of its own links. */
    public void linkChanged(long nowMicros, Kind kind, int peer, int other, Cause reported) {
        // A link may be evicted while its acceptance is still on its way.
        boolean byPolicy = kind != Kind.OPEN && rejected.remove(link(peer, other)) != null;
        Long since = kind == Kind.OPEN ? opened.put(link(peer, other), nowMicros) : opened.remove(link(peer, other));
        OverlayEvent departure = left.get(other);
        Cause cause = reported;
        if (reported == Cause.LIMIT || reported == Cause.TIMEOUT) {
            if (byPolicy) {
                cause = kind == Kind.REFUSE ? Cause.CHOICE : Cause.EVICTION;
            } else if (since != null && departure != null && (departure.timeMicros() >= since || !online.get(other))) {
                cause = departure.cause();
            }
        }
        events.add(new OverlayEvent(nowMicros, kind, peer, other, cause));
    }

    /**
     * Records the peers whose two-way links {@code peer} can now use in the reverse direction. This is logged
     * separately, because the two ends of a link may long disagree on whether the link is open.
     */
    public void sendsBack(long nowMicros, int peer, Wiring now) {
        Wiring before = Objects.requireNonNullElse(back.put(peer, now), Wiring.EMPTY);
        addBackEvents(nowMicros, Kind.CLOSE, peer, before, now);
        addBackEvents(nowMicros, Kind.OPEN, peer, now, before);
    }

    private void addBackEvents(long nowMicros, Kind kind, int peer, Wiring others, Wiring except) {
        for (int other : others.toArray()) {
            if (!except.contains(other)) {
                backEvents.add(new OverlayEvent(nowMicros, kind, peer, other, Cause.OBSERVED));
            }
        }
    }

    /** Records how a sample of the overlay differs from the events so far. */
    public void observed(long nowMicros, int peers, IntPredicate present, IntFunction<Wiring> wirings) {
        for (int peer = 0; peer < peers; peer++) {
            if (!present.test(peer)) {
                left(nowMicros, peer, Cause.OBSERVED);
            } else if (!online.get(peer)) {
                joined(nowMicros, peer, Cause.OBSERVED);
            }
        }
        online.stream().forEach(peer -> {
            Wiring wiring = wirings.apply(peer);
            for (int other : wiring.toArray()) {
                if (!opened.containsKey(link(peer, other))) {
                    linkChanged(nowMicros, Kind.OPEN, peer, other, Cause.OBSERVED);
                }
            }
            closeAllBut(wiring, nowMicros, peer, Cause.OBSERVED);
        });
    }

    /** Passes on the events since the last call, and forgets them. */
    public void drain(Consumer<OverlayEvent> sink) {
        events.forEach(sink);
        events.clear();
    }

    /** Like {@link #drain}, for the events of {@link #sendsBack}. */
    public void drainBack(Consumer<OverlayEvent> sink) {
        backEvents.forEach(sink);
        backEvents.clear();
    }
}
