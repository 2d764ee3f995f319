package egoist.protocol.members;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.metric.LinkSample;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/** Bundles what all components of one {@link PartialNodePeer} have in common. */
final class MemberContext {
    private static final long MIN_TICK_MICROS = 20_000;
    private static final long MAX_TICK_MICROS = 1_000_000;
    private static final int TICKS_PER_KEEP_ALIVE = 5;

    /** More would further delay the verdict on a member that fails just after a refutation. */
    private static final int MAX_DOUBLINGS = 4;

    final int id;
    /** The settings at the start. Only their policy and degree can change later. */
    final PeerConfig config;

    final Environment driver;
    final RandomGenerator random;
    final IntPredicate dialable;
    final Counters counters = new Counters();

    /** The period of all components' work: a second, unless keep-alives are more frequent than by default. */
    final long tickMicros;

    /** The peers at the other end of any open link, ascending. The array is replaced, never modified. */
    int[] neighbours = {};

    MemberContext(int id, PeerConfig config, Environment driver, RandomGenerator random, IntPredicate dialable) {
        this.id = id;
        this.config = config;
        this.driver = driver;
        this.random = random;
        this.dialable = dialable;
        long share = config.partnership().keepAliveMicros() / TICKS_PER_KEEP_ALIVE;
        this.tickMicros = Math.max(MIN_TICK_MICROS, Math.min(MAX_TICK_MICROS, share));
    }

    long now() {
        return driver.nowMicros();
    }

    boolean isNeighbour(int member) {
        return Arrays.binarySearch(neighbours, member) >= 0;
    }

    void send(int to, Message message) {
        driver.send(to, message);
    }

    void ping(int member) {
        counters.pingsSent++;
        send(member, new Ping(now()));
    }

    /**
     * Returns how long a member waits after an entry before it refutes a suspicion. Anybody can raise suspicions and all
     * receive each refutation, so the pause doubles with each entry of a run, up to a limit.
     */
    long refutationPauseMicros(long sequence) {
        return sequence <= 0 ? 0 : config.announcing().intervalMicros() << Math.min(sequence - 1, MAX_DOUBLINGS);
    }

    /** Returns the longest time until a peer drops a silent neighbour. */
    long silenceMicros() {
        return (config.partnership().misses() + 2L) * config.partnership().keepAliveMicros();
    }

    long pingTimeoutMicros() {
        return config.probing().timeoutMicros();
    }

    /** Returns the link cost that the reply to a request measures. */
    int costSince(long sentMicros) {
        return config.metric().cost(new LinkSample(Math.max(0, now() - sentMicros), 0, 0, 0));
    }
}
