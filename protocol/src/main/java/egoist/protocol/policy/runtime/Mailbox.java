package egoist.protocol.policy.runtime;

import egoist.protocol.message.Letter;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Call;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.TalkingPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the calls of one peer's {@link TalkingPolicy}, a neighbour selection policy that exchanges its own messages
 * (<em>letters</em>) with other peers. This class queues the messages that arrive while the policy is busy, keeps the
 * policy's timers, and limits how many messages the policy may send.
 *
 * <p>This class also limits the calls of {@link TalkingPolicy#decide} to one right after the peer joins, and one at
 * each periodic choice of links. The loss of a link causes no extra call, although it does for other kinds of policy.
 * The reason is that a gossip protocol performs one round of gossip in each call, so extra calls would make it gossip
 * faster than its author specified.
 */
public final class Mailbox {
    private static final int MAX_WAITING = 2 * PolicyMessaging.BURST;

    /** A simulator keeps a replaced wake-up until its time, so distant ones would pile up. */
    private static final long MAX_SLEEP_MICROS = 60_000_000;

    private final ArrayDeque<Envelope> waiting = new ArrayDeque<>(0);

    /** The senders whose letters have made the policy fail in this epoch. Each failure restarts a script, which is costly. */
    private final BitSet muted = new BitSet(0);

    private boolean roundDue = true;
    private int ids;

    /** The time until which the letters sent so far use up the allowed rate. */
    private long spentUntilMicros;

    /** Null until the policy sets a timer. */
    private @Nullable Timers timers;

    /** The time of the pending wake-up. */
    private long wakeMicros = Timers.NEVER;

    /** Whether the latest call was for a timer. */
    private boolean afterTimer;

    /** Must be called when an epoch begins. */
    public void nextEpoch() {
        roundDue = true;
        muted.clear();
    }

    public boolean isRoundDue() {
        return roundDue;
    }

    public void beginRound() {
        roundDue = false;
    }

    /** Returns one more than the greatest id that the policy has seen. */
    public int ids() {
        return ids;
    }

    /** Returns the number of waiting letters. */
    public int size() {
        return waiting.size();
    }

    /** Queues a letter, and returns false if it is dropped. One sender cannot take more than half of the queue. */
    public boolean offer(Envelope envelope) {
        boolean crowds = waiting.size() >= PolicyMessaging.BURST
                && waiting.stream()
                                .filter(other -> other.peer() == envelope.peer())
                                .count()
                        >= PolicyMessaging.BURST;
        return !crowds && waiting.size() < MAX_WAITING && !muted.get(envelope.peer()) && waiting.add(envelope);
    }

    /** Removes a timer that is due or the oldest waiting letter; returns null if there is none. They alternate, so that neither starves. */
    public @Nullable Envelope poll(long nowMicros) {
        Envelope timer = timers == null || (afterTimer && !waiting.isEmpty()) ? null : timers.poll(nowMicros);
        afterTimer = timer != null;
        return afterTimer ? timer : waiting.poll();
    }

    /** Passes the delay until the next timer to {@code wake}, unless an earlier wake-up is pending. Must be called when the policy is idle. */
    public void sleep(long nowMicros, LongConsumer wake) {
        if (timers != null && Math.max(nowMicros, timers.nextMicros()) < wakeMicros) {
            wakeMicros = Math.min(Math.max(nowMicros, timers.nextMicros()), nowMicros + MAX_SLEEP_MICROS);
            wake.accept(wakeMicros - nowMicros);
        }
    }

    /** Must be called at each wake-up. */
    public void woke() {
        wakeMicros = Timers.NEVER;
    }

    /** Handles a wake-up of a peer that runs its policy itself, and so has no waiting letters. */
    public void deliverTimers(long nowMicros, Consumer<Envelope> receiver) {
        for (Envelope timer = poll(nowMicros); timer != null; timer = poll(nowMicros)) {
            receiver.accept(timer);
        }
        woke();
    }

    /** Discards the timers and the waiting letters, and returns the number of those letters. */
    public int clear() {
        int dropped = waiting.size();
        waiting.clear();
        timers = null;
        return dropped;
    }

    /** Drops a sender's letters until the next epoch, and returns the number of those that were waiting. */
    public int mute(int sender) {
        int before = waiting.size();
        muted.set(sender);
        waiting.removeIf(envelope -> envelope.peer() == sender);
        return before - waiting.size();
    }

    /**
     * Completes the problem of a call.
     *
     * @param arrived null for a round
     */
    public WiringProblem pose(WiringProblem problem, @Nullable Envelope arrived, long nowMicros) {
        heardOf(problem.members()[problem.members().length - 1]);
        return problem.with(problem.observations().withCall(call(problem.current(), arrived, nowMicros)));
    }

    /** Takes note of ids that the policy may use from now on. */
    public void heardOf(int... peers) {
        for (int peer : peers) {
            ids = Math.max(ids, peer + 1);
        }
    }

    /**
     * Returns the limits of a call in which the peer has the given links.
     *
     * @param arrived null for a round
     */
    public Call call(Wiring current, @Nullable Envelope arrived, long nowMicros) {
        if (current.size() > 0) {
            heardOf(current.neighbour(current.size() - 1));
        }
        int room = timers == null ? PolicyMessaging.BURST : timers.room(nowMicros);
        return new Call(ids, Call.allowed(spentUntilMicros, nowMicros), room, arrived);
    }

    /** Sends the letters and sets the timers of a call that has succeeded. */
    public void send(Decision decision, long nowMicros, ObjIntConsumer<Letter> network) {
        spentUntilMicros = Call.spend(decision.letters().size(), spentUntilMicros, nowMicros);
        decision.letters().forEach(envelope -> network.accept(envelope.letter(), envelope.peer()));
        if (!decision.timers().isEmpty()) {
            timers = timers == null ? new Timers() : timers;
            timers.set(decision.timers(), nowMicros);
        }
    }

    /** Returns the candidates of a letter's problem: the neighbours, the sender and the named peers. */
    public static int[] candidates(Wiring current, Envelope envelope) {
        int[] named = envelope.letter().peers();
        int[] heard = Arrays.copyOf(named, named.length + 1);
        heard[named.length] = envelope.peer();
        return SortedIds.union(current.toArray(), heard);
    }

    /**
     * Returns the links of a call together with the donated ones that the peer holds. If they do not all fit, new links give way
     * first. A letter's problem has no costs by which to choose.
     */
    public static Wiring keepingDonated(Wiring wanted, Wiring held, int degree) {
        if (!held.hasDonated()) {
            return wanted;
        }
        int[] donated = IntStream.range(0, held.size())
                .filter(held::donated)
                .map(held::neighbour)
                .toArray();
        int[] links = Stream.of(
                        IntStream.of(donated),
                        IntStream.of(wanted.toArray()).filter(held::contains),
                        IntStream.of(wanted.toArray()))
                .flatMapToInt(each -> each)
                .distinct()
                .limit(degree)
                .toArray();
        return Wiring.of(links, donated);
    }
}
