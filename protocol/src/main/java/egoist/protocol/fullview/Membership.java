package egoist.protocol.fullview;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.RingOrder;
import egoist.protocol.message.Ping;
import egoist.protocol.message.ProbeReply;
import egoist.protocol.message.ProbeRequest;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.NearlyAllIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Reads.Input;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A peer's list of the other members of the overlay, and its failure detector. The peer pings the members, and marks
 * those that do not answer in one of three ways:
 *
 * <ul>
 *   <li>A member is <em>suspected</em> once it has missed two pings in a row. The peer then asks some neighbours to
 *       ping that member.
 *   <li>A suspected member is <em>dead</em> if the neighbours get no reply either. The peer does not tell others that
 *       it considers a member dead.
 *   <li>A member is <em>distant</em> if it has been suspected twice, and the neighbours got a reply both times. For
 *       example, the peer and the member may both be behind NAT. A distant member is alive, but the peer cannot link to
 *       it and pings it only rarely.
 * </ul>
 *
 * <p>The mark is removed when a ping, reply or keep-alive arrives directly from the member. {@link DistantWatch} can
 * also change the mark from dead to distant, if the links that other members announce show that the member is alive.
 */
final class Membership {
    /** The requests of others that a peer holds are bounded by the greater of these two. */
    private static final int MIN_REQUESTS = 256;

    /**
     * Members behind a NAT may have only one neighbour, through which they all check on each other. They send those
     * requests all at once if another member that accepts connections has failed.
     */
    private static final int REQUESTS_PER_NEIGHBOUR = 64;

    /** Number of other dead (or distant) peers to ping when a dead (or distant) peer answers again. */
    private static final int OTHERS_TO_PING = 8;

    private static final long FORGET_MICROS = 24L * 3600 * 1_000_000;

    private final int self;
    private final PeerConfig.Probing config;
    private final Environment environment;
    private final RandomGenerator random;
    private final Counters counters;
    private final Links links;
    private final PeerNews news;

    private final NearlyAllIds known = new NearlyAllIds();
    private final IdSet suspected = new IdSet();
    private final IdSet dead = new IdSet();
    private IdSet deadLongAgo = new IdSet();
    private int deadCount;

    /** The members that neighbours have reached since their last direct message, but that are not distant yet. */
    private final IdSet reachedOnce = new IdSet();

    private final IdSet distant = new IdSet();
    private int distantCount;

    /** The distant members that are alive only because links lead to them. Their silence raises no suspicion. */
    private final IdSet vouched = new IdSet();

    /**
     * The dead members that were distant, or that have announced links since their death. They may return without ever
     * answering this peer, so neighbours are asked about them too.
     */
    private final IdSet mayReturnDistant = new IdSet();

    /** The members that have returned without answering anybody. They may be able to send, but not to receive. */
    private final IdSet unproven = new IdSet();

    private final TimedIds verdicts = new TimedIds(false);
    private final TimedIds requests = new TimedIds(true);
    /**
     * The members that other peers asked this one to ping, and that have not answered since. The requests themselves
     * may have expired.
     */
    private final IdSet askedAbout = new IdSet();

    private long nextForgetMicros = Long.MAX_VALUE;

    /** By id, when each peer became known or returned; null unless the policy reads that, or may be replaced as on a node. */
    private long @Nullable [] knownSince;

    Membership(PeerContext context, Links links, PeerNews news) {
        this.self = context.id();
        this.config = context.config().probing();
        this.environment = context.environment();
        this.random = context.random();
        this.counters = context.counters();
        this.links = links;
        this.news = news;
        known.set(self);
        boolean read = context.ownPolicy().reads(context.config().degree()).has(Input.KNOWN_FOR);
        this.knownSince = read || context.config().ring() != RingOrder.BY_ID ? new long[0] : null;
    }

    /** Returns when a peer became known or returned, or the present time if that was not recorded. */
    long knownSince(int id) {
        return knownSince != null && id < knownSince.length && known(id) ? knownSince[id] : environment.nowMicros();
    }

    /** Notes that a peer is new, has returned or has restarted. */
    void becameKnown(int id) {
        if (knownSince != null) {
            knownSince = id < knownSince.length ? knownSince : Arrays.copyOf(knownSince, 2 * id + 1);
            knownSince[id] = environment.nowMicros();
        }
    }

    /** Returns one more than the greatest id this peer knows of. */
    int ids() {
        return known.length();
    }

    boolean known(int id) {
        return id != self && known.get(id);
    }

    /** Returns the smallest known id from {@code from} on, including this peer's own, or -1. */
    int nextKnown(int from) {
        return known.nextSetBit(from);
    }

    /** Returns whether any other peer is known. */
    boolean knowsOthers() {
        return known.cardinality() > 1;
    }

    boolean dead(int id) {
        return deadCount > 0 && dead.get(id);
    }

    Wiring withoutTheDead(Wiring wiring) {
        Wiring rest = wiring;
        for (int i = 0; i < wiring.size(); i++) {
            if (dead(wiring.neighbour(i))) {
                rest = rest.without(wiring.neighbour(i));
            }
        }
        return rest;
    }

    int deadCount() {
        return deadCount;
    }

    /** Returns whether the peer is known and not dead. */
    boolean alive(int id) {
        return known.get(id) && !dead(id);
    }

    boolean suspected(int id) {
        return suspected.get(id);
    }

    /** Returns whether the peer is alive, but only neighbours reach it. */
    boolean distant(int id) {
        return distantCount > 0 && distant.get(id);
    }

    int distantCount() {
        return distantCount;
    }

    /** Returns the smallest id of a distant member from {@code from} on, or -1. */
    int nextDistant(int from) {
        return distant.nextSetBit(from);
    }

    /** Returns whether the peer is known, and not dead, suspected or distant. */
    boolean trusted(int id) {
        return alive(id) && !suspected.get(id) && !distant(id);
    }

    /**
     * Returns whether a message from the given peer would change nothing: that peer is known, neither dead nor
     * suspected, and no other peer is waiting for this one to ping it.
     */
    boolean regular(int id) {
        return known(id) && trusted(id) && !askedAbout.get(id);
    }

    /** Returns the ids of the known peers that are not dead, including this one, in ascending order. */
    int[] alive() {
        int[] alive = new int[known.cardinality()];
        int count = 0;
        for (int id = known.nextSetBit(0); id >= 0; id = known.nextSetBit(id + 1)) {
            alive[count++] = id;
        }
        return withoutDead(alive, count);
    }

    /** Returns the first {@code count} of the ascending {@code ids} without the dead ones. Overwrites {@code ids}. */
    int[] withoutDead(int[] ids, int count) {
        int kept = 0;
        int nextDead = dead.nextSetBit(0);
        for (int i = 0; i < count; i++) {
            if (nextDead >= 0 && nextDead < ids[i]) {
                nextDead = dead.nextSetBit(ids[i]);
            }
            if (ids[i] != nextDead) {
                ids[kept++] = ids[i];
            }
        }
        return Arrays.copyOf(ids, kept);
    }

    /**
     * Registers a peer that another peer's message mentions. Schedules a ping to the mentioned peer if it was unknown
     * or is considered dead.
     */
    void learn(int id) {
        if (id < 0) {
            return;
        }
        if (id != self && !known.get(id)) {
            known.set(id);
            becameKnown(id);
            news.pingNeeded(id);
        } else if (dead(id)) {
            news.pingNeeded(id);
        }
    }

    /** Handles a new announcement of a known peer. Schedules a ping if it is dead, because it may have returned. */
    void announced(int origin) {
        if (dead(origin)) {
            if (config.distantMembers()) {
                mayReturnDistant.set(origin);
            }
            news.pingNeeded(origin);
        }
    }

    /** Returns whether a member was dead, and has answered nobody since. */
    boolean unproven(int id) {
        return unproven.get(id);
    }

    /** Handles a message that is no answer, such as a ping. A dead peer is then treated like a living one, but stays {@link #unproven}. */
    void heardUnasked(int id) {
        if (id >= 0 && (dead(id) || unproven(id))) {
            unproven.set(id);
            noteLife(id);
        } else {
            heardFrom(id);
        }
    }

    /** Handles a message that came directly from a peer, which proves that it is alive. */
    void heardFrom(int id) {
        if (id < 0 || id == self) {
            return;
        }
        unproven.clear(id);
        noteLife(id);
        if (askedAbout.get(id)) {
            askedAbout.clear(id);
            requests.answer(id, asker -> environment.send(asker, new ProbeReply(id)));
        }
    }

    private void noteLife(int id) {
        if (!known.get(id)) {
            learn(id);
        }
        unsuspect(id);
        reachedOnce.clear(id);
        if (dead(id)) {
            revive(id);
        } else if (distant(id)) {
            endDistance(id);
            news.pingNeeded(id);
            pingOthers(distant, distantCount, id);
        }
    }

    private void revive(int id) {
        becameKnown(id);
        dead.clear(id);
        deadLongAgo.clear(id);
        mayReturnDistant.clear(id);
        deadCount--;
        pingOthers(dead, deadCount, id);
        news.returned(id);
    }

    private void becomeDistant(int id) {
        reachedOnce.clear(id);
        distant.set(id);
        distantCount++;
        news.becameDistant(id);
    }

    /** Makes a silent or dead member distant, because links lead to it. */
    void vouchFor(int id) {
        unproven.clear(id);
        vouched.set(id);
        if (!distant(id)) {
            becomeDistant(id);
        }
        if (dead(id)) {
            revive(id);
        }
    }

    boolean vouchesForAny() {
        return !vouched.isEmpty();
    }

    /** Lets a member be suspected again, and returns whether it was exempt from that. */
    boolean endVouching(int id) {
        boolean was = vouched.get(id);
        vouched.clear(id);
        return was;
    }

    /** Asks a neighbour of a dead member to ping it, unless that neighbour is silent too. */
    void askAbout(int id, int neighbour) {
        if (neighbour != self && trusted(neighbour)) {
            mayReturnDistant.set(id);
            environment.send(neighbour, new ProbeRequest(id));
        }
    }

    private void endDistance(int id) {
        reachedOnce.clear(id);
        vouched.clear(id);
        if (distant(id)) {
            distant.clear(id);
            distantCount--;
        }
    }

    /**
     * Pings a few more of the {@code count} silent peers after one has answered, because a network partition may have
     * ended. Each one that answers triggers further pings.
     */
    private void pingOthers(IdSet silent, int count, int id) {
        int other = id;
        for (int i = Math.min(count, OTHERS_TO_PING); i > 0; i--) {
            other = silent.nextSetBit(other + 1);
            other = other < 0 ? silent.nextSetBit(0) : other;
            news.pingNeeded(other);
        }
    }

    /** Removes a peer that announced its departure. */
    void departed(int id) {
        if (id == self) {
            return;
        }
        environment.pings().irregular(id);
        known.clear(id);
        unproven.clear(id);
        unsuspect(id);
        if (dead(id)) {
            dead.clear(id);
            deadCount--;
        }
        deadLongAgo.clear(id);
        mayReturnDistant.clear(id);
        endDistance(id);
        news.departed(id);
    }

    /** Suspects a peer that missed two pings in a row, and asks some neighbours to ping it too. */
    void silent(int id) {
        if (mayReturnDistant.get(id)) {
            askNeighbours(id);
        }
        if (dead(id) || suspected.get(id) || vouched.get(id)) {
            return;
        }
        environment.pings().irregular(id);
        suspected.set(id);
        askNeighbours(id);
        news.suspected(id);
        verdicts.add(id, environment.nowMicros());
    }

    private void askNeighbours(int id) {
        List<Links.Link> neighbours = links.all();
        int offset = neighbours.isEmpty() ? 0 : random.nextInt(neighbours.size());
        int wanted = config.indirect();
        for (int i = 0; i < neighbours.size() && wanted > 0; i++) {
            int neighbour = neighbours.get((i + offset) % neighbours.size()).neighbour;
            if (neighbour != id && trusted(neighbour)) {
                environment.send(neighbour, new ProbeRequest(id));
                wanted--;
            }
        }
    }

    /** Stops suspecting a member of having failed, because a linked peer reports that the member answered its ping. */
    void onProbeReply(int target) {
        if (target < 0) {
            return;
        }
        unproven.clear(target);
        if (mayReturnDistant.get(target)) {
            becomeDistant(target);
            revive(target);
        } else if (suspected.get(target)) {
            unsuspect(target);
            if (reachedOnce.get(target)) {
                becomeDistant(target);
            } else if (!distant(target)) {
                if (config.distantMembers()) {
                    reachedOnce.set(target);
                }
                news.wronglySuspected(target);
            }
        }
    }

    private void unsuspect(int id) {
        if (suspected.get(id)) {
            suspected.clear(id);
            verdicts.cancel(id);
        }
    }

    /**
     * Declares suspected peers dead after twice the timeout. Called when the PROBE timer fires.
     *
     * @param currentTimeoutMicros the current ping timeout
     * @param isAlive tests whether a suspected peer is alive after all
     */
    void tick(long currentTimeoutMicros, IntPredicate isAlive) {
        long now = environment.nowMicros();
        while (verdicts.isDue(now - 2 * currentTimeoutMicros)) {
            int id = verdicts.poll();
            if (id != TimedIds.CANCELLED) {
                suspected.clear(id);
                if (isAlive.test(id)) {
                    vouchFor(id);
                } else {
                    declareDead(id);
                }
            }
        }
        while (requests.isDue(now)) {
            requests.poll();
        }
    }

    /**
     * Repeats the unanswered requests to ping distant members. Only neighbours can reach those, and the only neighbour
     * may have been restarting. Called when the PROBE timer fires, before new suspicions arise.
     */
    void askAgainAboutDistant() {
        if (distantCount == 0) {
            return;
        }
        for (int id = suspected.nextSetBit(0); id >= 0; id = suspected.nextSetBit(id + 1)) {
            if (distant(id)) {
                askNeighbours(id);
            }
        }
    }

    private void declareDead(int id) {
        if (distant(id)) {
            mayReturnDistant.set(id);
        }
        endDistance(id);
        dead.set(id);
        deadCount++;
        counters.deaths++;
        if (nextForgetMicros == Long.MAX_VALUE) {
            nextForgetMicros = environment.nowMicros() + FORGET_MICROS;
        }
        news.died(id);
    }

    /**
     * Forgets peers that have been dead for one to two days, and frees unused memory. Called when the EXPIRE timer
     * fires.
     */
    void expire() {
        known.trim();
        suspected.trim();
        dead.trim();
        reachedOnce.trim();
        distant.trim();
        vouched.trim();
        mayReturnDistant.trim();
        askedAbout.trim();
        unproven.trim();
        verdicts.trim();
        requests.trim();
        if (environment.nowMicros() < nextForgetMicros) {
            return;
        }
        nextForgetMicros = environment.nowMicros() + FORGET_MICROS;
        for (int id = deadLongAgo.nextSetBit(0); id >= 0; id = deadLongAgo.nextSetBit(id + 1)) {
            environment.pings().irregular(id);
            known.clear(id);
            unproven.clear(id);
            dead.clear(id);
            mayReturnDistant.clear(id);
            deadCount--;
        }
        deadLongAgo = dead.copy();
    }

    /** Pings {@code target} on behalf of a peer that suspects it. */
    void onProbeRequest(int from, int target) {
        int limit = Math.max(MIN_REQUESTS, REQUESTS_PER_NEIGHBOUR * links.all().size());
        if (target < 0 || target == self || requests.size() >= limit) {
            return;
        }
        long now = environment.nowMicros();
        requests.add(target, from, now + config.timeoutMicros());
        environment.pings().irregular(target);
        askedAbout.set(target);
        environment.send(target, new Ping(now));
    }
}
