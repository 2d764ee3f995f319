package egoist.protocol;

import egoist.protocol.message.Ping;
import egoist.protocol.message.ProbeReply;
import egoist.protocol.message.ProbeRequest;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.NearlyAllIds;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Known peers, and which of them this peer considers dead. That verdict is never sent to others, and the first sign of life
 * revokes it.
 */
final class Membership {
    private static final int MAX_REQUESTS = 256;
    /** Number of other dead peers to ping when one returns. */
    private static final int LOOKED_FOR = 8;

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

    private final TimedIds verdicts = new TimedIds(false);
    private final TimedIds requests = new TimedIds(true);
    /** Targets of requests that have not answered since. Their requests may have expired. */
    private final IdSet askedAbout = new IdSet();

    private long nextForgetMicros = Long.MAX_VALUE;

    Membership(PeerContext context, Links links, PeerNews news) {
        this.self = context.id();
        this.config = context.config().probing();
        this.environment = context.environment();
        this.random = context.random();
        this.counters = context.counters();
        this.links = links;
        this.news = news;
        known.set(self);
    }

    /** One more than the greatest id this peer knows of. */
    int ids() {
        return known.length();
    }

    boolean known(int id) {
        return id != self && known.get(id);
    }

    /** The least known id from there on, this peer's own included, or -1. */
    int nextKnown(int from) {
        return known.nextSetBit(from);
    }

    /** Whether any other peer is known. */
    boolean knowsOthers() {
        return known.cardinality() > 1;
    }

    boolean dead(int id) {
        return deadCount > 0 && dead.get(id);
    }

    int deadCount() {
        return deadCount;
    }

    /** Known and not dead. */
    boolean alive(int id) {
        return known.get(id) && !dead(id);
    }

    boolean suspected(int id) {
        return suspected.get(id);
    }

    /** Known, not dead, and not suspected. */
    boolean trusted(int id) {
        return alive(id) && !suspected.get(id);
    }

    /** Whether a sign of life of that peer changes nothing. */
    boolean regular(int id) {
        return known(id) && trusted(id) && !askedAbout.get(id);
    }

    /** Ids of known peers that are not dead, this one included, ascending. */
    int[] alive() {
        int[] alive = new int[known.cardinality()];
        int count = 0;
        for (int id = known.nextSetBit(0); id >= 0; id = known.nextSetBit(id + 1)) {
            alive[count++] = id;
        }
        return withoutDead(alive, count);
    }

    /** Those of the first so many ascending ids that are not dead. It overwrites the array. */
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

    /** Another peer mentioned that id. */
    void learn(int id) {
        if (id < 0) {
            return;
        }
        if (id != self && !known.get(id)) {
            known.set(id);
            news.worthAPing(id);
        } else if (dead(id)) {
            news.worthAPing(id);
        }
    }

    /** A known peer has a new announcement. If it was dead, it may be back. */
    void announced(int origin) {
        if (dead(origin)) {
            news.worthAPing(origin);
        }
    }

    /** A message arrived from that peer itself. */
    void heardFrom(int id) {
        if (id < 0 || id == self) {
            return;
        }
        if (!known.get(id)) {
            learn(id);
        }
        unsuspect(id);
        if (dead(id)) {
            dead.clear(id);
            deadLongAgo.clear(id);
            deadCount--;
            lookForOthers(id);
            news.returned(id);
        }
        if (askedAbout.get(id)) {
            askedAbout.clear(id);
            requests.answer(id, asker -> environment.send(asker, new ProbeReply(id)));
        }
    }

    /**
     * A dead peer returned, perhaps with others, because a network partition ended. So some more dead peers are pinged, and each
     * that answers leads to the next ones.
     */
    private void lookForOthers(int id) {
        int other = id;
        for (int i = Math.min(deadCount, LOOKED_FOR); i > 0; i--) {
            other = dead.nextSetBit(other + 1);
            other = other < 0 ? dead.nextSetBit(0) : other;
            news.worthAPing(other);
        }
    }

    /** That peer announced its departure. */
    void departed(int id) {
        if (id == self) {
            return;
        }
        environment.irregular(id);
        known.clear(id);
        unsuspect(id);
        if (dead(id)) {
            dead.clear(id);
            deadCount--;
        }
        deadLongAgo.clear(id);
        news.departed(id);
    }

    /** That peer did not answer two pings in a row. It is suspected, and some partners are asked to ping it too. */
    void silent(int id) {
        if (dead(id) || suspected.get(id)) {
            return;
        }
        environment.irregular(id);
        suspected.set(id);
        List<Links.Link> partners = links.all();
        int offset = partners.isEmpty() ? 0 : random.nextInt(partners.size());
        int wanted = config.indirect();
        for (int i = 0; i < partners.size() && wanted > 0; i++) {
            int partner = partners.get((i + offset) % partners.size()).partner;
            if (partner != id && trusted(partner)) {
                environment.send(partner, new ProbeRequest(id));
                wanted--;
            }
        }
        news.suspected(id);
        verdicts.add(id, environment.nowMicros());
    }

    /** A partner reaches a suspected peer, so that one is alive. */
    void onProbeReply(int target) {
        if (target >= 0 && suspected.get(target)) {
            news.wronglySuspected(target);
            unsuspect(target);
        }
    }

    private void unsuspect(int id) {
        if (suspected.get(id)) {
            suspected.clear(id);
            verdicts.cancel(id);
        }
    }

    /**
     * With the PROBE timer: suspected peers that did not answer in time are dead now.
     *
     * @param patienceMicros how long this peer waits for an answer now
     */
    void tick(long patienceMicros) {
        long now = environment.nowMicros();
        while (verdicts.isDue(now - 2 * patienceMicros)) {
            int id = verdicts.poll();
            if (id != TimedIds.CANCELLED) {
                suspected.clear(id);
                declareDead(id);
            }
        }
        while (requests.isDue(now)) {
            requests.poll();
        }
    }

    private void declareDead(int id) {
        dead.set(id);
        deadCount++;
        counters.deaths++;
        if (nextForgetMicros == Long.MAX_VALUE) {
            nextForgetMicros = environment.nowMicros() + FORGET_MICROS;
        }
        news.died(id);
    }

    /** With the EXPIRE timer: forgets peers that have been dead for one to two days, and frees unused memory. */
    void expire() {
        known.trim();
        suspected.trim();
        dead.trim();
        askedAbout.trim();
        verdicts.trim();
        requests.trim();
        if (environment.nowMicros() < nextForgetMicros) {
            return;
        }
        nextForgetMicros = environment.nowMicros() + FORGET_MICROS;
        for (int id = deadLongAgo.nextSetBit(0); id >= 0; id = deadLongAgo.nextSetBit(id + 1)) {
            environment.irregular(id);
            known.clear(id);
            dead.clear(id);
            deadCount--;
        }
        deadLongAgo = dead.copy();
    }

    /** Another peer asks whether this one reaches a peer that it suspects. */
    void onProbeRequest(int from, int target) {
        if (target < 0 || target == self || requests.size() >= MAX_REQUESTS) {
            return;
        }
        long now = environment.nowMicros();
        requests.add(target, from, now + config.timeoutMicros());
        environment.irregular(target);
        askedAbout.set(target);
        environment.send(target, new Ping(now));
    }
}
