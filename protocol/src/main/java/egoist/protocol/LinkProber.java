package egoist.protocol;

import egoist.protocol.message.Chirp;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.metric.LinkSample;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.metric.SmoothedCosts;
import egoist.protocol.metric.Smoothing;
import egoist.protocol.overlay.IdSet;
import java.util.random.RandomGenerator;

/**
 * Measures this peer's link to each member: pings every member once a period, spread over the period, smooths the samples, and
 * reports silent members to {@link Membership}.
 *
 * <p>Each tick pings the members in one slice of the id space, so no ping times are stored. Some ticks later the same slice is
 * checked by one "unanswered" bit for each id. Pings out of turn, for new members and second tries, wait in a short queue with
 * bits of their own.
 */
final class LinkProber {
    /** In each period one in so many dead members is pinged, in case it returned. */
    private static final int DEAD_SHARE = 8;

    private final PeerConfig.Probing config;
    private final Environment environment;
    private final RandomGenerator random;
    private final Counters counters;
    private final Links links;
    private final Restarts restarts;
    private final Membership membership;
    private final PeerNews news;

    private final Metric metric;
    private final Smoothing smoothing;
    private final OwnLoad load;
    private final long tickMicros;
    private final PingTurns turns;

    private final SmoothedCosts costs = new SmoothedCosts();
    private final IdSet unanswered = new IdSet();
    private final IdSet unansweredAgain = new IdSet();
    private final IdSet lostOnce = new IdSet();
    private final IdSet soon = new IdSet();
    private final TimedIds outOfTurn = new TimedIds(false);
    private final boolean foresees;
    private final ForeseenPings foreseen;

    private final LocalHealth health;
    private final LossWatch losses;
    private final PingNoise noise;

    private int soonCursor;
    private long judged;
    private long ticks;
    private long tickDueMicros;

    LinkProber(PeerContext context, Links links, Restarts restarts, Membership membership, PeerNews news) {
        this.config = context.config().probing();
        this.environment = context.environment();
        this.random = context.random();
        this.counters = context.counters();
        this.links = links;
        this.restarts = restarts;
        this.membership = membership;
        this.news = news;
        this.metric = context.config().metric();
        this.smoothing = new Smoothing(config.smoothing());
        this.turns = new PingTurns(config, random);
        this.tickMicros = turns.tickMicros();
        this.load = new OwnLoad(environment, tickMicros);
        this.health = new LocalHealth(turns.mostPatience(), config.timeoutMicros());
        this.losses = new LossWatch(context, links, restarts, membership, health);
        this.noise = new PingNoise(context.config());
        this.soonCursor = random.nextInt(1 << 16);
        this.foreseen = new ForeseenPings(Math.min(tickMicros, config.timeoutMicros()));
        this.foresees = ForeseenPings.possible(context.config());
    }

    /** Whether this peer itself is late. */
    LocalHealth health() {
        return health;
    }

    /** The noise of pings. */
    PingNoise noise() {
        return noise;
    }

    /** How long this peer waits for an answer now. */
    long patienceMicros() {
        return health.patience() * config.timeoutMicros();
    }

    void start() {
        load.sense();
        long first = random.nextLong(tickMicros);
        tickDueMicros = environment.nowMicros() + first;
        environment.wake(Timer.PROBE, first);
    }

    /** The cost of the link to a member, or {@link PathAlgebra#NO_LINK} if that is not measured or does not answer. */
    int cost(int to) {
        learn(to);
        int state = costs.get(to);
        if (state == Smoothing.NONE) {
            return PathAlgebra.NO_LINK;
        }
        if (metric.costIsOwnLoad()) {
            return load.cost();
        }
        int cost = Smoothing.value(state);
        return (int) Math.min(
                (long) cost + losses.extraMicros(to, cost), metric.algebra().mostOfLink());
    }

    /** This peer's smoothed load, in thousandths. */
    int loadThousandths() {
        return load.thousandths();
    }

    /** Pings a member out of turn, as soon as the burst limit allows. */
    void pingSoon(int id) {
        soon.set(id);
    }

    /** A partner sends no keep-alives: pings it out of turn, as if a first ping was already lost. */
    void verify(int id) {
        if (membership.alive(id) && !restarts.awaited(id)) {
            environment.irregular(id);
            lostOnce.set(id);
            soon.set(id);
        }
    }

    /**
     * No peer links to that member, so it may be dead. If a period is too short to ping all members, it is pinged out of turn.
     */
    void checkOrphan(int id) {
        if (turns.takesLonger(membership.ids())) {
            soon.set(id);
        }
    }

    /** Sends pings out of turn now, within the burst limit. A newcomer calls it when it learns the members. */
    void pingNow() {
        if (config.periodMicros() > 0) {
            sendOutOfTurn(config.burst());
        }
    }

    /** Forgets the measurements of a member that died or left. */
    void forget(int id) {
        learn(id);
        environment.irregular(id);
        costs.clear(id);
        unanswered.clear(id);
        unansweredAgain.clear(id);
        lostOnce.clear(id);
        noise.forget(id);
        soon.clear(id);
    }

    /** The PROBE timer. */
    void tick() {
        long now = environment.nowMicros();
        for (int id = foreseen.first(); foreseen.measures() && id < foreseen.end(); id++) {
            learn(id);
        }
        foreseen.countAnswers(health);
        health.woke(now - tickDueMicros, now);
        noise.woke(now - tickDueMicros);
        if (now - tickDueMicros > config.timeoutMicros()) {
            // This peer was suspended. Answers may have arrived meanwhile, so no ping counts as lost.
            unanswered.clear();
            unansweredAgain.clear();
        }
        load.sense();
        judge(now);
        ticks++;
        if (config.periodMicros() > 0) {
            sendSlice(now);
            sendOutOfTurn(turns.inTick(config.burst()));
        }
        losses.tick();
        tickDueMicros = now + tickMicros;
        environment.wake(Timer.PROBE, tickMicros);
    }

    /** With the EXPIRE timer: frees unused memory. */
    void expire() {
        unanswered.trim();
        unansweredAgain.trim();
        lostOnce.trim();
        noise.trim();
        soon.trim();
        outOfTurn.trim();
        costs.trim(membership.ids());
    }

    /** Finds the pings that were not answered in time. */
    private void judge(long now) {
        int wait = turns.waitTicks(health.patience());
        for (; judged + wait <= ticks + 1; judged++) {
            int to = turns.end(judged);
            for (int id = unanswered.nextSetBit(turns.first(judged));
                    id >= 0 && id < to;
                    id = unanswered.nextSetBit(id + 1)) {
                unanswered.clear(id);
                lost(id);
            }
            if (to == turns.ids(judged)) {
                // The next slice begins with the smallest ids, so the memory for ids in between can be freed.
                unanswered.trim();
            }
        }
        while (outOfTurn.isDue(now - patienceMicros())) {
            int id = outOfTurn.poll();
            if (unansweredAgain.get(id)) {
                unansweredAgain.clear(id);
                lost(id);
            }
        }
    }

    private void lost(int id) {
        if (restarts.awaited(id)) {
            return;
        }
        counters.pingsLost++;
        if (!lostOnce.get(id)) {
            lostOnce.set(id);
            soon.set(id);
            return;
        }
        costs.clear(id);
        membership.silent(id);
    }

    /** Pings the slice of this tick. */
    private void sendSlice(long now) {
        turns.begin(ticks, membership.ids());
        int first = turns.first(ticks);
        int to = turns.end(ticks);
        foreseen.begin(first, to, now);
        if (foresees) {
            counters.pingsSent += environment.foresee(foreseen);
        }
        Message probe = probe(now);
        long rotation = turns.rotation(ticks);
        for (int id = foreseen.nextOther(first); id < to; id = foreseen.nextOther(id + 1)) {
            boolean turn = !membership.dead(id) || deadsTurn(id, rotation);
            if (turn && membership.known(id) && !restarts.awaited(id)) {
                send(id, probe);
                unanswered.set(id);
            }
        }
        if (turns.takesLonger(membership.ids())) {
            probePartners();
        }
    }

    /** Takes the foreseen round trip to that member into its cost, if the answer would be here. */
    private void learn(int id) {
        int roundTrip = foreseen.roundTrip(id);
        if (roundTrip > 0 && environment.nowMicros() - foreseen.sentMicros() >= roundTrip) {
            foreseen.forget(id);
            health.punctual(id);
            store(id, metric.cost(new LinkSample(roundTrip, 0, 0, 0)), false);
        }
    }

    /** A foreseen ping to that member became a message, so its answer counts like any other. */
    void expectAnswer(int id) {
        unanswered.set(id);
    }

    /** Partners reach a member that this peer suspected. */
    void wasWrong(int member) {
        countForeseenAnswers();
        health.wasWrong(member, environment.nowMicros());
    }

    /** Before a late answer is counted, those that have arrived are. If their round trips are not kept, the others become messages. */
    private void countForeseenAnswers() {
        if (foresees) {
            int arrived = metric.cost(new LinkSample(environment.nowMicros() - foreseen.sentMicros(), 0, 0, 0));
            for (int id = foreseen.first(); id < foreseen.end(); id++) {
                learn(id);
                if (foreseen.has(id) && !foreseen.measures() && Smoothing.value(costs.get(id)) >= arrived) {
                    environment.irregular(id);
                }
            }
            foreseen.countAnswers(health);
        }
    }

    private boolean deadsTurn(int id, long rotation) {
        return (rotation + id) % Math.min(DEAD_SHARE, membership.deadCount()) == 0;
    }

    /** If members are pinged only every few periods, link partners are still pinged in each. */
    private void probePartners() {
        int index = 0;
        for (Links.Link link : links.all()) {
            if (link.own != Links.Own.NONE && turns.isInPeriod(ticks, index++)) {
                soon.set(link.partner);
            }
        }
    }

    /**
     * Continues with the id after the last one pinged. The first start is random, so that newcomers do not all begin with the
     * same member.
     */
    private void sendOutOfTurn(int most) {
        if (soon.isEmpty()) {
            return;
        }
        long now = environment.nowMicros();
        Message probe = probe(now);
        int start = soonCursor % membership.ids();
        int sent = sendOutOfTurn(start, membership.ids(), most, probe, now);
        if (sent < most) {
            sendOutOfTurn(0, start, most - sent, probe, now);
        }
    }

    private int sendOutOfTurn(int from, int to, int most, Message probe, long now) {
        int sent = 0;
        for (int id = soon.nextSetBit(from); id >= 0 && id < to && sent < most; id = soon.nextSetBit(id + 1)) {
            soon.clear(id);
            soonCursor = id + 1;
            if (membership.known(id) && !restarts.awaited(id)) {
                send(id, probe);
                unansweredAgain.set(id);
                outOfTurn.add(id, now);
                sent++;
            }
        }
        return sent;
    }

    private Message probe(long now) {
        return metric.probe() == Metric.Probe.PING ? new Ping(now) : new Chirp(now, 0);
    }

    private void send(int id, Message probe) {
        environment.irregular(id);
        counters.pingsSent++;
        environment.send(id, probe);
    }

    /**
     * A pong or chirp report arrived.
     *
     * @param kbps available bandwidth; 0 if the probe was a ping
     * @param anew whether a new average begins with it
     */
    void onAnswer(int from, long sentMicros, int remoteLoad, int kbps, boolean anew) {
        learn(from);
        if (foreseen.has(from)) {
            // This is a late answer to an earlier ping, and counts as the answer to the foreseen one.
            environment.irregular(from);
        }
        boolean watched = losses.answered(from, sentMicros);
        boolean asked = watched || unanswered.get(from) || unansweredAgain.get(from);
        long now = environment.nowMicros();
        long roundTrip = now - sentMicros;
        if (roundTrip >= 0 && membership.known(from)) {
            if (roundTrip > config.timeoutMicros()) {
                countForeseenAnswers();
            }
            health.answered(from, roundTrip, now);
        }
        if (asked && roundTrip >= 0 && roundTrip <= patienceMicros()) {
            unanswered.clear(from);
            unansweredAgain.clear(from);
            lostOnce.clear(from);
            int sample = metric.cost(new LinkSample(roundTrip, loadThousandths(), remoteLoad, kbps));
            int state = anew ? Smoothing.NONE : costs.get(from);
            boolean known = sample != PathAlgebra.NO_LINK && state != Smoothing.NONE;
            if (known && noise.isLateOnce(from, sample, Smoothing.value(state))) {
                soon.set(from);
            } else if (sample != PathAlgebra.NO_LINK) {
                news.measured(from, sample, store(from, sample, anew));
            }
        }
        membership.heardFrom(from);
        boolean open = restarts.noted(from) || unanswered.get(from) || unansweredAgain.get(from) || lostOnce.get(from);
        boolean foreseeable = foresees && !open && foreseen.allows(roundTrip);
        if (foreseeable && costs.get(from) != Smoothing.NONE && membership.regular(from)) {
            environment.regular(from);
        }
    }

    /** Adds a sample to the average. Returns true if no cost was known before. */
    private boolean store(int id, int sample, boolean anew) {
        int before = costs.get(id);
        int state = smoothing.next(
                anew ? Smoothing.NONE : before,
                Math.min(sample, metric.algebra().mostOfLink()));
        costs.set(id, state, membership.ids());
        return before == Smoothing.NONE;
    }
}
