package egoist.sim.application.propagation;

import egoist.protocol.forwarding.Pieces;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pieces of a broadcast message each peer requests, after other peers have announced that they hold them.
 * A peer requests a piece from only one holder at a time, and requests no more pieces than it needs. The number of
 * unanswered requests to each holder is limited, so a holder that replies faster is asked for more pieces.
 */
final class PieceRequests {
    /** After this many losses of one piece, a peer does not ask its holder for it again. */
    private static final int MAX_LOSSES = 5;

    private final Pieces pieces;
    private final PieceStore store;
    private final PieceLimits limits;
    private final Outlet outlet;
    private final SplitMix64 random;
    private final @Nullable Requester[] requesters;
    /** The times at which peers act on their earliest notices. Most peers are complete before that. */
    private final TaskHeap wakes = new TaskHeap();

    private final ArrayDeque<Request> timeouts = new ArrayDeque<>();

    interface Outlet {
        /** Sends a request, and returns false if it is lost. */
        boolean request(int peer, int holder, int index);
    }

    /** A peer that has had a notice and is not complete. */
    private static final class Requester {
        /** Pairs of holder and index, by the end of their wait. */
        final TaskHeap notices = new TaskHeap();

        final List<Holder> holders = new ArrayList<>();
        final List<Request> open = new ArrayList<>();
        final BitSet requested = new BitSet();

        Holder holder(int id) {
            for (Holder holder : holders) {
                if (holder.id == id) {
                    return holder;
                }
            }
            holders.add(new Holder(id));
            return holders.get(holders.size() - 1);
        }
    }

    private static final class Holder {
        final int id;
        /** The pieces that may be requested from it. */
        final BitSet offered = new BitSet();

        final Map<Integer, Integer> losses = new HashMap<>();

        int open;

        Holder(int id) {
            this.id = id;
        }

        /** Counts the loss of a piece, and returns whether it may be requested again. */
        boolean mayRepeat(int index) {
            return losses.merge(index, 1, Integer::sum) < MAX_LOSSES;
        }
    }

    private static final class Request {
        final int peer;
        final Holder holder;
        final int index;
        final long timeoutMicros;
        boolean lost;

        Request(int peer, Holder holder, int index, long timeoutMicros) {
            this.peer = peer;
            this.holder = holder;
            this.index = index;
            this.timeoutMicros = timeoutMicros;
        }

        boolean isAnsweredBy(Transfer copy) {
            return index == copy.index() && copy.requested() && holder.id == copy.from();
        }
    }

    PieceRequests(Pieces pieces, PieceStore store, PieceLimits limits, int peers, long seed, Outlet outlet) {
        this.pieces = pieces;
        this.store = store;
        this.limits = limits;
        this.outlet = outlet;
        this.random = new SplitMix64(seed);
        this.requesters = new Requester[peers];
    }

    /** Records a notice of a piece that a peer wants, on which it may act from the given time. */
    void notice(long dueMicros, int peer, int holder, int index) {
        Requester requester = requesters[peer];
        if (requester == null) {
            requester = new Requester();
            requesters[peer] = requester;
        }
        if (dueMicros < requester.notices.firstMicros()) {
            wakes.add(dueMicros, peer);
        }
        limits.count(1);
        requester.notices.add(dueMicros, (long) holder << Integer.SIZE | index);
    }

    long nextMicros() {
        return Math.min(
                wakes.firstMicros(), timeouts.isEmpty() ? PropagationResult.NEVER : timeouts.element().timeoutMicros);
    }

    /** Handles what is due at {@link #nextMicros}. */
    void advance(long now) {
        if (wakes.firstMicros() > now) {
            expire(now, timeouts.remove());
            return;
        }
        int peer = (int) wakes.remove();
        Requester requester = requesters[peer];
        if (requester == null || requester.notices.firstMicros() > now) {
            return;
        }
        TaskHeap notices = requester.notices;
        boolean more = false;
        while (!notices.isEmpty() && (notices.firstMicros() <= now || !store.wants(peer, (int) notices.first()))) {
            limits.count(-1);
            long notice = notices.remove();
            int index = (int) notice;
            if (store.wants(peer, index)) {
                // Under network coding, a holder that can decode the message can make as many independent pieces as are
                // needed.
                boolean all = store.recodes() && index == store.needed - 1;
                requester.holder((int) (notice >>> Integer.SIZE)).offered.set(all ? 0 : index, index + 1);
                more |= !requester.requested.get(index);
            }
        }
        if (!notices.isEmpty()) {
            wakes.add(notices.firstMicros(), peer);
        }
        if (more) {
            request(now, peer, requester);
        }
    }

    private void expire(long now, Request request) {
        Requester requester = requesters[request.peer];
        if (requester != null && close(requester, request)) {
            if (request.lost && request.holder.mayRepeat(request.index)) {
                request.holder.offered.set(request.index);
            }
            requester.holders.remove(request.holder);
            requester.holders.add(request.holder);
            request(now, request.peer, requester);
        }
    }

    private static boolean close(Requester requester, Request request) {
        boolean open = requester.open.remove(request);
        if (open) {
            request.holder.open--;
            requester.requested.clear(request.index);
        }
        return open;
    }

    /** Records the loss of a copy. Its receiver reacts only after the timeout. */
    void lost(long now, Transfer copy) {
        Requester requester = requesters[copy.to()];
        if (requester == null || !copy.requested()) {
            return;
        }
        for (Request request : requester.open) {
            if (request.isAnsweredBy(copy)) {
                request.lost = true;
                return;
            }
        }
        // The reply had waited for longer than the timeout.
        if (requester.holder(copy.from()).mayRepeat(copy.index())) {
            notice(now + pieces.timeoutMicros(), copy.to(), copy.from(), copy.index());
        }
    }

    /** Reacts to a copy that has been offered to the store. */
    void arrived(long now, Transfer copy) {
        Requester requester = requesters[copy.to()];
        if (requester == null) {
            return;
        }
        if (store.missing(copy.to()) <= 0) {
            limits.count(-requester.notices.size());
            requesters[copy.to()] = null;
            return;
        }
        if (store.recodes() ? !copy.requested() : !requester.requested.get(copy.index())) {
            return;
        }
        for (Request request : requester.open) {
            if (store.recodes() ? request.isAnsweredBy(copy) : request.index == copy.index()) {
                close(requester, request);
                request(now, copy.to(), requester);
                return;
            }
        }
    }

    /** Asks the holders in turn until no further request is allowed. */
    private void request(long now, int peer, Requester requester) {
        for (int before = -1; before < requester.open.size(); ) {
            before = requester.open.size();
            for (Holder holder : requester.holders) {
                boolean room = holder.open < pieces.window() && requester.open.size() < store.missing(peer);
                int index = room && !holder.offered.isEmpty() ? choose(peer, requester, holder.offered) : -1;
                if (index >= 0) {
                    Request request = new Request(peer, holder, index, now + pieces.timeoutMicros());
                    holder.offered.clear(index);
                    holder.open++;
                    requester.requested.set(index, !store.recodes());
                    requester.open.add(request);
                    timeouts.add(request);
                    request.lost = !outlet.request(peer, holder.id, index);
                }
            }
        }
    }

    /** Returns a piece to request, or -1. It starts at random, so that a holder's neighbours get different pieces. */
    private int choose(int peer, Requester requester, BitSet offered) {
        for (int start : new int[] {random.nextInt(store.total), 0}) {
            for (int index = offered.nextSetBit(start); index >= 0; index = offered.nextSetBit(index + 1)) {
                if (!store.wants(peer, index)) {
                    offered.clear(index);
                } else if (!requester.requested.get(index)) {
                    return index;
                }
            }
        }
        return -1;
    }
}
