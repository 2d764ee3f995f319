package egoist.node.transport.member;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Remembers, for each other member, whether this node can dial it or must ask it to connect back. Thread-safe.
 *
 * <p>Each member announces whether it accepts incoming connections, and that decides which direction is tried first. A
 * firewall may still block this direction between any two members. If one direction fails, the opposite direction is
 * therefore tested in the background, and is used if it works. The results hold until either node restarts or changes
 * its addresses.
 *
 * <p>Two members that are both behind a NAT or firewall may still share a LAN or a VPN. Their addresses do not show
 * that reliably, so each tries to dial the other. A failed dial is repeated after a pause that doubles each time.
 */
public final class DiallablePairs {
    private static final Backoff PAUSE_NANOS = new Backoff(TimeUnit.MINUTES.toNanos(10), TimeUnit.DAYS.toNanos(1));
    /** The first pause for a member that was reached before, whose failure is probably an outage. */
    private static final long FIRST_OUTAGE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long MAX_OUTAGE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The shortest time between two failures that each cause a test of the other approach. */
    private static final long TRIAL_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<GlobalId, Pair> pairs = new HashMap<>();

    /** How this node gets a connection to a member. */
    public enum Approach {
        DIAL,
        CALL_BACK,
        /** Neither node can dial the other. */
        NONE
    }

    /** Thrown when two members behind a NAT or firewall cannot connect to each other. */
    public static final class NoDirectRoute extends IOException {
        public NoDirectRoute() {
            super("both nodes are behind a NAT or firewall, and neither can connect to the other");
        }
    }

    private static final class Pair {
        private final List<Endpoint> ownEndpoints;
        private final KnownNode other;
        /** Whether this node has ever dialled the other with success. */
        private boolean dialWorked;
        /** Whether the other node has dialled this one, and has not failed to call back since. */
        private boolean dialsIn;
        /** The pause after the latest dial; 0 unless that dial failed. */
        private long pauseNanos;

        private long failedNanos;

        /** Whether the two nodes have ever been connected. */
        private boolean met;

        /** Whether the latest request to call back was not answered. */
        private boolean callFailed;

        /** Whether an attempt has failed since the latest call of {@link DiallablePairs#takeFailure}. */
        private boolean failed;

        private final Set<Approach> trials = EnumSet.noneOf(Approach.class);
        private long plannedNanos;

        private Pair(KnownNode self, KnownNode other, long nowNanos) {
            this.ownEndpoints = self.endpoints();
            this.other = other;
            this.plannedNanos = nowNanos - TRIAL_PAUSE_NANOS;
        }

        private boolean dialWorks() {
            return dialWorked && pauseNanos == 0;
        }

        private boolean isPaused(long nowNanos) {
            return pauseNanos > 0 && nowNanos - failedNanos < pauseNanos;
        }

        private boolean describes(KnownNode self, KnownNode node) {
            return ownEndpoints.equals(self.endpoints())
                    && other.endpoints().equals(node.endpoints())
                    && Arrays.equals(other.probeKey(), node.probeKey());
        }
    }

    public DiallablePairs(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns whether these are two different nodes that are both behind a NAT or firewall. */
    public static boolean areHidden(KnownNode self, KnownNode node) {
        return self.isHidden() && node.isHidden() && !self.id().equals(node.id());
    }

    @GuardedBy("this")
    private Pair pair(KnownNode self, KnownNode node) {
        Pair old = pairs.get(node.id());
        if (old != null && old.describes(self, node)) {
            return old;
        }
        Pair fresh = new Pair(self, node, nanoClock.getAsLong());
        // A slow attempt may end after the record with which it began has been replaced.
        if (old == null || node.issuedMicros() >= old.other.issuedMicros()) {
            pairs.put(node.id(), fresh);
        }
        return fresh;
    }

    /** Returns the approach that is most likely to work. */
    public synchronized Approach approach(KnownNode self, KnownNode node) {
        Pair pair = pair(self, node);
        if (pair.pauseNanos > 0 && pair.dialsIn) {
            return Approach.CALL_BACK;
        }
        if (areHidden(self, node)) {
            return pair.isPaused(nanoClock.getAsLong()) ? Approach.NONE : Approach.DIAL;
        }
        return node.isHidden() && !(pair.callFailed && pair.dialWorks()) ? Approach.CALL_BACK : Approach.DIAL;
    }

    /** Returns whether one of the two nodes is known to be able to dial the other. */
    public synchronized boolean canConnect(KnownNode self, KnownNode node) {
        Pair pair = pair(self, node);
        return pair.dialsIn || pair.dialWorks();
    }

    /**
     * Records that a dial was accepted, without proof of who accepted it. That ends an outage. For a member behind a
     * NAT or firewall that was never reached, it does not show that the member can be dialled.
     */
    public synchronized void accepted(KnownNode self, KnownNode node) {
        Pair pair = pair(self, node);
        if (pair.dialWorked || !node.isHidden()) {
            tried(self, node, Approach.DIAL, true);
        }
    }

    /** Returns whether neither node can dial the other, judging by the latest attempts. */
    public synchronized boolean neitherCanDial(KnownNode self, KnownNode node) {
        Pair pair = pair(self, node);
        return pair.pauseNanos > 0 && !pair.dialsIn && (pair.callFailed || areHidden(self, node));
    }

    /** Returns whether this node has dialled the member with success since the member's start. */
    public synchronized boolean wasDialled(KnownNode self, KnownNode node) {
        return pair(self, node).dialWorked;
    }

    /**
     * Records the result of an attempt to connect.
     *
     * @param approach {@link Approach#CALL_BACK} also for a connection that the other node dialled unasked
     */
    public synchronized void tried(KnownNode self, KnownNode node, Approach approach, boolean connected) {
        Pair pair = pair(self, node);
        long now = nanoClock.getAsLong();
        pair.met |= connected;
        pair.failed |= !connected;
        pair.trials.remove(approach);
        if (approach == Approach.CALL_BACK) {
            pair.dialsIn = connected;
            pair.callFailed = !connected;
            if (!connected && pair.met) {
                pair.pauseNanos = Math.min(pair.pauseNanos, MAX_OUTAGE_PAUSE_NANOS);
            }
        } else if (connected) {
            pair.dialWorked = true;
            pair.pauseNanos = 0;
            pair.trials.clear();
            pair.callFailed &= node.isHidden();
        } else if (!pair.isPaused(now)) {
            // Dials that fail together count once, so that a burst of streams does not multiply the pause.
            if (pair.pauseNanos == 0 && !node.isHidden()) {
                pair.dialsIn = false; // the member may have stopped since
            }
            pair.pauseNanos = nextPauseNanos(pair, areHidden(self, node));
            pair.failedNanos = now;
        }
    }

    private static long nextPauseNanos(Pair pair, boolean bothHidden) {
        if (bothHidden && !pair.met) {
            return PAUSE_NANOS.after(pair.pauseNanos);
        }
        // While the member calls back, a dial that works again would only save a round trip.
        long max = pair.dialsIn ? PAUSE_NANOS.first() : MAX_OUTAGE_PAUSE_NANOS;
        return Math.min(max, Math.max(FIRST_OUTAGE_PAUSE_NANOS, 2 * pair.pauseNanos));
    }

    /**
     * Plans tests of the other approaches, because a connection was needed and this approach did not give one.
     *
     * @param failed {@link Approach#NONE} if nothing was attempted
     */
    public synchronized void planTrials(KnownNode self, KnownNode node, Approach failed) {
        Pair pair = pair(self, node);
        long now = nanoClock.getAsLong();
        boolean otherTriesUnasked = failed == Approach.DIAL && areHidden(self, node) && !pair.met;
        if (!otherTriesUnasked && now - pair.plannedNanos >= TRIAL_PAUSE_NANOS) {
            pair.plannedNanos = now;
            pair.trials.addAll(EnumSet.complementOf(EnumSet.of(failed, Approach.NONE)));
        }
    }

    /** Returns the members for which a test of an approach may be due. */
    public synchronized List<GlobalId> failing() {
        return pairs.values().stream()
                .filter(pair -> pair.pauseNanos > 0 || !pair.trials.isEmpty())
                .map(pair -> pair.other.id())
                .toList();
    }

    /**
     * Returns the approach whose test is due, or {@link Approach#NONE}. It stays due until its result is recorded.
     *
     * @param running whether the member is known to run, so that failed approaches are worth repeating
     */
    public synchronized Approach dueTrial(KnownNode self, KnownNode node, boolean running) {
        Pair pair = pair(self, node);
        boolean asStated = node.isHidden() && (pair.dialsIn || self.isHidden());
        if (running
                && pair.trials.isEmpty()
                && !asStated
                && pair.pauseNanos > 0
                && !pair.isPaused(nanoClock.getAsLong())) {
            pair.trials.add(Approach.DIAL);
            if (!pair.dialsIn) {
                pair.trials.add(Approach.CALL_BACK);
            }
        }
        return pair.trials.stream().findFirst().orElse(Approach.NONE);
    }

    /** Returns whether an attempt to connect has failed since the previous call. */
    public synchronized boolean takeFailure(KnownNode self, KnownNode node) {
        Pair pair = pair(self, node);
        boolean failed = pair.failed;
        pair.failed = false;
        return failed;
    }

    public synchronized void forget(GlobalId id) {
        pairs.remove(id);
    }
}
