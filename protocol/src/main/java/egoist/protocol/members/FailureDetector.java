package egoist.protocol.members;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.Leaving;
import egoist.protocol.message.ListMessage.Suspicion;
import egoist.protocol.message.ListMessage.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that have failed or returned, much as SWIM does (Das, Gupta, Motivala, DSN 2002). A peer pings each
 * neighbour that it loses, and the members that its {@link RingWatch} names. If no answer comes, it floods a suspicion, which a living
 * member refutes with a new announcement.
 *
 * <p>Unlike in SWIM, no verdict is ever passed on. Each peer waits for the refutation, then pings the member itself, and
 * counts it as failed only if both are missing. In the same way, a failed member returns only by its own answer or
 * announcement. Its other messages prove nothing, because it may be able to send but not to receive.
 */
final class FailureDetector {
    private static final int FIRST_PINGS = 3;
    /** All members send these, so they are fewer. */
    private static final int LAST_PINGS = 2;

    private static final int TICKS_PER_RECONNECTION = 30;

    /** The random checks that follow a failure which this peer has found. They reveal the far side of a partition. */
    private static final int FURTHER_CHECKS = 4;

    /** A member behind a NAT depends on its refutation alone, and so gets this many times as long for it. */
    private static final int UNDIALABLE_PATIENCE = 3;

    /** After this many ticks without any input, the peer itself has been paused, and may have missed answers. */
    private static final int TICKS_OF_PAUSE = 3;

    /** After a pause of this many ticks, it has also lost its links, and with them all news. */
    private static final int TICKS_OUT_OF_TOUCH = 30;

    /** The time that a peer which was out of touch gets to find a neighbour that confirms its list. */
    private static final int TICKS_TO_CONFIRM = 20;

    private static final long RESTART_MICROS = 60_000_000;
    private static final int NOBODY = -1;

    private enum Phase {
        /** This peer has its own doubts, and pings the member. */
        CHECKING,
        /** The suspicion has been flooded, and the refutation is awaited. */
        WAITING,
        /** No refutation has come, and this peer pings the member before its verdict. */
        CONFIRMING
    }

    /** The examination of one member. It ends as soon as that member has another entry. */
    private static final class Case {
        private final Announcement entry;
        private final boolean own;
        private Phase phase = Phase.CHECKING;
        private long dueMicros;
        private int pings;
        private boolean repeated;

        private Case(Announcement entry, boolean own) {
            this.entry = entry;
            this.own = own;
        }
    }

    private final MemberContext self;
    private final MemberList list;
    private final ListExchange exchange;
    private final IntConsumer reconnected;
    private final Rumours suspicions;
    private final RingWatch watch;
    private final Map<Integer, Case> cases = new LinkedHashMap<>();
    /** The failed member that was last pinged to end a partition. */
    private int sought = NOBODY;

    /** The failed members that have been pinged in this tick, because they have sent something. */
    private final Set<Integer> challenged = new HashSet<>();

    private int ticks;
    private long activeMicros;
    private long confirmByMicros = Long.MAX_VALUE;

    /** @param reconnected receives a failed member that has answered, and so may belong to another part of the overlay */
    FailureDetector(MemberContext self, MemberList list, ListExchange exchange, IntConsumer reconnected) {
        this.self = self;
        this.list = list;
        this.exchange = exchange;
        this.reconnected = reconnected;
        this.suspicions = new Rumours(self, list, Suspicion::new);
        this.watch = new RingWatch(self, list, this::isSuspected);
        this.activeMicros = self.now();
        this.ticks = self.random.nextInt(TICKS_PER_RECONNECTION);
    }

    /** Starts to ping a living member that may have failed, or a failed one that may be alive. */
    void check(int member) {
        Announcement entry = list.entry(member);
        if (entry != null && !entry.departed() && member != self.id && !isOpen(cases.get(member))) {
            Case opened = new Case(entry, true);
            opened.dueMicros = notBefore(entry);
            cases.put(member, opened);
        }
    }

    boolean isSuspected(int member) {
        Case examined = cases.get(member);
        return examined != null && isOpen(examined) && examined.phase != Phase.CHECKING;
    }

    private boolean isOpen(@Nullable Case examined) {
        return examined != null && examined.entry.equals(list.entry(examined.entry.origin()));
    }

    /** Returns the time from which a member may be doubted. One that restarts has a minute to return. */
    private long notBefore(Announcement entry) {
        boolean restarts = entry.leaving() == Leaving.RESTARTS && list.isAlive(entry.origin());
        return Math.max(self.now(), restarts ? list.changedMicros(entry.origin()) + RESTART_MICROS : 0);
    }

    /** Must precede the handling of each message and tick. */
    void noticePause() {
        long pause = self.now() - activeMicros;
        activeMicros = self.now();
        if (pause >= TICKS_OF_PAUSE * self.tickMicros) {
            for (Case examined : cases.values()) {
                examined.pings = 0;
                examined.dueMicros += pause;
            }
        }
        if (pause >= TICKS_OUT_OF_TOUCH * self.tickMicros) {
            lostTouch();
        }
    }

    /** Notes that this peer may have missed suspicions. It checks the members that no neighbour soon confirms. */
    void lostTouch() {
        list.doubtAll();
        confirmByMicros = self.now() + TICKS_TO_CONFIRM * self.tickMicros;
    }

    /** Notes a message of a member that does not show whether that member can receive. */
    void heard(int member) {
        if (list.hasFailed(member) && challenged.add(member)) {
            self.ping(member);
        }
    }

    /** Notes that a member has answered this peer. */
    void answered(int member) {
        watch.answered(member);
        list.confirm(member);
        Case examined = cases.get(member);
        // A case that has not begun to ping stays, or the member's last words before its failure would close it.
        if (examined != null && examined.pings > 0) {
            cases.remove(member);
        }
        Announcement entry = list.entry(member);
        if (entry != null && list.hasFailed(member)) {
            cases.remove(member);
            list.setAlive(member, true);
            exchange.spreadReturn(entry);
            repeatSuspicions();
            if (member == sought) {
                reconnected.accept(member);
            }
        }
    }

    void onSuspicion(int from, Suspicion suspicion) {
        List<Announcement> refutations = new ArrayList<>();
        for (Version version : suspicion.versions()) {
            int member = list.find(version.key());
            Announcement entry = list.entry(member);
            int order = MemberList.compare(version, entry);
            if (entry == null) {
                continue; // a stranger cannot be examined
            }
            if (list.hasFailed(member)) {
                continue; // the verdict is in
            }
            // The suspicion of an entry that this peer has missed also concerns the older one that it has.
            if (order < 0) {
                refutations.add(entry);
            } else if (member == self.id) {
                exchange.repeatAnnouncement();
            } else if (isSuspected(member)) {
                suspicions.heard(member, from);
            } else if (!entry.departed()) {
                Case opened = new Case(entry, false);
                cases.put(member, opened);
                suspect(opened, from);
            }
        }
        exchange.correct(from, refutations);
        suspicions.flushIfQuiet();
    }

    /**
     * Floods the open suspicions again, and waits anew, because an outage has ended that may have kept them from their members.
     * Each is repeated only once, so that a member which keeps returning cannot put off all verdicts.
     */
    void repeatSuspicions() {
        for (Case examined : cases.values()) {
            if (!examined.repeated && isSuspected(examined.entry.origin())) {
                examined.repeated = true;
                suspect(examined, self.id);
            }
        }
    }

    /** Tells a new neighbour of the open suspicions, which it has missed if no working link led to it. */
    void greet(int neighbour) {
        List<Version> open = cases.values().stream()
                .filter(examined -> isSuspected(examined.entry.origin()))
                .map(examined -> list.version(examined.entry))
                .toList();
        suspicions.send(neighbour, open);
    }

    private void suspect(Case examined, int source) {
        int member = examined.entry.origin();
        // A member that has just refuted a suspicion must pause before it refutes the next.
        long pause = self.refutationPauseMicros(examined.entry.sequence());
        int hops = Integer.SIZE - Integer.numberOfLeadingZeros(list.living());
        // A member behind a NAT whose neighbours have all failed can refute only once it has replaced them.
        long relinking = self.dialable.test(member) ? 0 : self.silenceMicros();
        long spreading = relinking + hops * self.tickMicros * patience(member);
        examined.phase = Phase.WAITING;
        examined.pings = 0;
        examined.dueMicros = Math.max(notBefore(examined.entry), list.changedMicros(member) + pause) + spreading;
        suspicions.add(examined.entry, source);
    }

    private int patience(int member) {
        return self.dialable.test(member) ? 1 : UNDIALABLE_PATIENCE;
    }

    /** Returns whether a refutation may still be queued behind those of the other suspected members. */
    private boolean mayBeQueued(Case examined) {
        long queuedTicks = (long) patience(examined.entry.origin()) * (cases.size() / Downloads.KEYS_PER_TICK);
        return examined.phase == Phase.WAITING && self.now() < examined.dueMicros + queuedTicks * self.tickMicros;
    }

    void tick() {
        challenged.clear();
        Arrays.stream(watch.tick()).forEach(this::check);
        if (self.now() >= confirmByMicros) {
            confirmByMicros = Long.MAX_VALUE;
            list.unconfirmed().forEach(this::check);
        }
        if (++ticks % TICKS_PER_RECONNECTION == 0) {
            int[] drawn = list.draw(1, member -> list.hasFailed(member) && self.dialable.test(member));
            sought = drawn.length == 0 ? NOBODY : drawn[0];
            Arrays.stream(drawn).forEach(self::ping);
        }
        cases.values().removeIf(examined -> !isOpen(examined));
        int allowance = self.config.probing().burst();
        for (Case examined : List.copyOf(cases.values())) {
            if (self.now() >= examined.dueMicros && !mayBeQueued(examined)) {
                allowance -= advance(examined, allowance > 0) ? 1 : 0;
            }
        }
        suspicions.flush();
    }

    /** Takes the next step of a case, and returns whether that was a ping. */
    private boolean advance(Case examined, boolean mayPing) {
        int member = examined.entry.origin();
        if (examined.phase == Phase.WAITING && !list.isAlive(member)) {
            cases.remove(member);
            return false;
        }
        examined.phase = examined.phase == Phase.WAITING ? Phase.CONFIRMING : examined.phase;
        int pings = examined.phase == Phase.CHECKING ? FIRST_PINGS : LAST_PINGS;
        if (examined.pings < pings) {
            if (mayPing) {
                examined.pings++;
                examined.dueMicros = self.now() + self.pingTimeoutMicros() / pings;
                self.ping(member);
            }
            return mayPing;
        }
        self.counters.pingsLost += pings;
        if (examined.phase == Phase.CHECKING) {
            suspect(examined, self.id);
        } else {
            conclude(examined);
        }
        return false;
    }

    private void conclude(Case examined) {
        int member = examined.entry.origin();
        cases.remove(member);
        // A neighbour's keep-alives still arrive. If they stop, the loss of its link opens a new case.
        if (!self.isNeighbour(member)) {
            list.setAlive(member, false);
            self.counters.deaths++;
            if (examined.own) {
                int[] further = list.draw(FURTHER_CHECKS, other -> list.isAlive(other) && !cases.containsKey(other));
                Arrays.stream(further).forEach(this::check);
            }
        }
    }
}
