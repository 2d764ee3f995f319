package egoist.sim.application.propagation;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.network.LinkCosts;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Computes when each peer first has a message, on links and delays that stand still, without an event for every copy. It is
 * exact also where copies leave one after another: what a peer sends when depends on nothing but its own first arrival and first
 * sender, and both are known when its turn comes. So it needs a run for each source, and no path lengths would do.
 *
 * <p>Copies that arrive at the same time count as that of the lower sender. One instance serves one thread at a time.
 */
public final class FirstArrivals {
    private static final int NOBODY = -1;
    private static final Comparator<Event> ORDER =
            Comparator.comparingLong(Event::atMicros).thenComparingInt(Event::peer);

    private final Overlay links;
    private final LinkCosts delays;
    private final long atMicros;
    private final Relaying relaying;
    private final SendingOrder order;

    private final PriorityQueue<Event> events = new PriorityQueue<>(ORDER);
    private final int[] partners;
    /** Delay to each of the {@link #partners}, by id. */
    private final int[] delayTo;
    /** When the message, or first the announcement of it, reaches a peer at the earliest, and from whom. */
    private final long[] promised;

    private final int[] promisedBy;
    /** Until when the uplink of a peer is in use by those who asked. */
    private final long[] busyUntil;

    private Spread spread = new Spread(0, new long[0], 0);
    private long copies;

    /** What happens next to a peer. */
    private record Event(long atMicros, Kind kind, int peer) {}

    private enum Kind {
        /** Hears of the message. */
        HEARS,
        /** Its request reaches the peer that it heard from. */
        ASKS,
        /** Has the message. */
        HAS
    }

    /**
     * @param links at their delays
     * @param delays of all pairs, for requests against the direction of a link
     * @param atMicros moment at which delays are taken
     */
    public FirstArrivals(Overlay links, LinkCosts delays, long atMicros, Relaying relaying, SendingOrder order) {
        this.links = links;
        this.delays = delays;
        this.atMicros = atMicros;
        this.relaying = relaying;
        this.order = order;
        int peers = links.peers();
        this.partners = new int[peers];
        this.delayTo = new int[peers];
        this.promised = new long[peers];
        this.promisedBy = new int[peers];
        this.busyUntil = new long[peers];
    }

    /** The spread of a message that starts at a peer. */
    public Spread from(int source) {
        int peers = links.peers();
        long[] arrival = new long[peers];
        Arrays.fill(arrival, Spread.NEVER);
        Arrays.fill(promised, Spread.NEVER);
        Arrays.fill(busyUntil, 0);
        spread = new Spread(source, arrival, 0);
        copies = 0;
        promised[source] = 0;
        promisedBy[source] = NOBODY;
        events.add(new Event(0, Kind.HAS, source));
        for (Event next = events.poll(); next != null; next = events.poll()) {
            if (arrival[next.peer] == Spread.NEVER) {
                happen(next);
            }
        }
        return new Spread(source, arrival, copies);
    }

    private void happen(Event event) {
        int peer = event.peer;
        int sender = promisedBy[peer];
        switch (event.kind) {
            case HEARS -> {
                // Later announcements change nothing: a peer asks whoever tells it first.
                if (event.atMicros == promised[peer]) {
                    promised[peer] = 0;
                    int there = delays.cost(peer, sender, atMicros);
                    events.add(new Event(event.atMicros + there, Kind.ASKS, peer));
                }
            }
            case ASKS -> {
                copies++;
                long sent = sendingTo(sender, event.atMicros);
                events.add(new Event(sent + links.cost(sender, peer), Kind.HAS, peer));
            }
            case HAS -> {
                spread.arrivalMicros()[peer] = event.atMicros;
                if (relaying.sends(peer, spread.source())) {
                    passOn(peer, sender, event.atMicros);
                }
            }
        }
    }

    /** When the copy has left for a peer whose request has just arrived. */
    private long sendingTo(int sender, long nowMicros) {
        if (relaying.shared()) {
            return nowMicros + relaying.copyMicros(sender) * partnersOf(sender, promisedBy[sender]);
        }
        busyUntil[sender] = Math.max(nowMicros, busyUntil[sender]) + relaying.copyMicros(sender);
        return busyUntil[sender];
    }

    private void passOn(int peer, int sender, long nowMicros) {
        long ready = nowMicros + (sender == NOBODY ? 0 : relaying.validationMicros());
        int count = partnersOf(peer, sender);
        if (relaying.announced()) {
            for (int i = 0; i < count; i++) {
                if (delays.cost(partners[i], peer, atMicros) != PathAlgebra.NO_LINK) {
                    offer(partners[i], peer, ready + delayTo[partners[i]], Kind.HEARS);
                }
            }
            return;
        }
        if (relaying.inOrder(peer)) {
            order.sort(spread.source(), peer, partners, count);
        }
        copies += count;
        for (int i = 0; i < count; i++) {
            long sent = ready + relaying.copyMicros(peer) * (relaying.shared() ? count : i + 1);
            offer(partners[i], peer, sent + delayTo[partners[i]], Kind.HAS);
        }
    }

    private void offer(int to, int from, long arrivalMicros, Kind kind) {
        if (arrivalMicros < promised[to]) {
            promised[to] = arrivalMicros;
            promisedBy[to] = from;
            events.add(new Event(arrivalMicros, kind, to));
        } else if (arrivalMicros == promised[to]) {
            promisedBy[to] = Math.min(promisedBy[to], from);
        }
    }

    /** Puts the peers that a peer's links lead to, all but one, into {@link #partners}; returns their number. */
    private int partnersOf(int peer, int except) {
        int count = 0;
        int first = peer * links.stride();
        for (int link = first; link < first + links.degree(peer); link++) {
            int partner = links.targets()[link];
            if (partner != except) {
                partners[count++] = partner;
                delayTo[partner] = links.costs()[link];
            }
        }
        return count;
    }
}
