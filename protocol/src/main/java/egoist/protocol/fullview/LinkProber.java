package egoist.protocol.fullview;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.ForeseenPings;
import egoist.protocol.LocalHealth;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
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
import org.jspecify.annotations.Nullable;

/**
 * Measures the cost, such as the delay, of a direct link from this peer to every other peer, so that the policy can
 * compare possible neighbours. It pings each peer once per period, and keeps a moving average of the results. If a peer
 * does not reply, it tells {@link Membership}, the failure detector.
 *
 * <p>The pings are spread over the period: each timer tick pings one range of peer ids, as {@link PingSchedule}
 * specifies. A few ticks later, the same range is checked for missing replies. That check needs only one bit per peer.
 * Pings to new peers and retries are sent outside this schedule, and are tracked in a short queue.
 */
final class LinkProber {
    /** Each period, 1/{@code SILENT_SHARE} of the dead and of the distant members are pinged in case they answer. */
    private static final int SILENT_SHARE = 8;

    /** A driver's estimate that differs from the cost by more than this share restarts the moving average. */
    private static final double CHANGED_SHARE = 0.2;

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
    private final PingSchedule schedule;

    private final SmoothedCosts costs = new SmoothedCosts();
    private final IdSet unanswered = new IdSet();
    private final IdSet unansweredAgain = new IdSet();
    private final IdSet lostOnce = new IdSet();
    private final IdSet extraDue = new IdSet();
    private final TimedIds extraPings = new TimedIds(false);
    private final boolean predictsPings;
    private final ForeseenPings foreseen;

    private final LocalHealth health;
    private final LossMonitor losses;
    private final PingNoise noise;
    private final @Nullable SteadyCosts steady;

    private int extraCursor;
    private long checkedTicks;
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
        this.schedule = new PingSchedule(config, random);
        this.tickMicros = schedule.tickMicros();
        this.load = new OwnLoad(environment, tickMicros);
        this.health = new LocalHealth(schedule.maxPatience(), config.timeoutMicros());
        this.losses = new LossMonitor(context, links, restarts, membership, health);
        this.noise = new PingNoise(context.config());
        this.steady = context.config().ignoresNoise() && config.steadyCosts() ? new SteadyCosts(noise) : null;
        this.extraCursor = random.nextInt(1 << 16);
        this.foreseen = new ForeseenPings(Math.min(tickMicros, config.timeoutMicros()));
        this.predictsPings = ForeseenPings.possible(context.config());
    }

    /** Returns the component that detects when this peer itself is slow and then lengthens its timeouts. */
    LocalHealth health() {
        return health;
    }

    /** Returns the estimate of the measurement noise. */
    PingNoise noise() {
        return noise;
    }

    /** Returns the current ping timeout, which is longer while this peer itself is slow. */
    long currentTimeoutMicros() {
        return health.patience() * config.timeoutMicros();
    }

    void start() {
        load.sense();
        long first = random.nextLong(tickMicros);
        tickDueMicros = environment.nowMicros() + first;
        environment.wake(Timer.PROBE, first);
    }

    /**
     * Returns the cost of the link to a member, or {@link PathAlgebra#NO_LINK} if the member is unmeasured or
     * unresponsive.
     */
    int cost(int to) {
        applyPrediction(to);
        return cost(to, costs.get(to));
    }

    /** Returns the {@link #cost} for decisions and announcements, which ignores changes within the noise. */
    int steadyCost(int to) {
        return steady == null || costs.get(to) == Smoothing.NONE ? cost(to) : cost(to, steady.state(to));
    }

    private int cost(int to, int state) {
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

    /** Returns this peer's smoothed load, in thousandths. */
    int loadThousandths() {
        return load.thousandths();
    }

    /**
     * Schedules a ping outside the regular schedule, to be sent as soon as the limit on such extra pings per second
     * allows.
     */
    void pingSoon(int id) {
        extraDue.set(id);
    }

    /**
     * Schedules an extra ping to a member that seems to have failed, such as a neighbour that has stopped responding.
     * If this one ping is lost, the member is suspected.
     */
    void verify(int id) {
        if (membership.alive(id) && !restarts.awaited(id)) {
            environment.pings().irregular(id);
            lostOnce.set(id);
            extraDue.set(id);
        }
    }

    /** Returns whether a member is restarting, or has not answered since a lost ping or a call of {@link #verify}. */
    boolean inDoubt(int id) {
        return restarts.awaited(id) || (membership.distant(id) ? membership.suspected(id) : lostOnce.get(id));
    }

    /**
     * Checks a member that has no in-links and so may be dead. Schedules an extra ping if the regular one could be
     * more than a period away.
     */
    void checkOrphan(int id) {
        if (schedule.takesLonger(membership.ids())) {
            extraDue.set(id);
        }
    }

    /**
     * Sends the pings that are waiting outside the regular schedule now, up to the limit on such pings per second.
     * Called when a joining peer receives the member list.
     */
    void pingNow() {
        if (config.periodMicros() > 0) {
            sendExtraPings(config.burst());
        }
    }

    /** Forgets the measurements of a member that died or left. */
    void forget(int id) {
        applyPrediction(id);
        environment.pings().irregular(id);
        costs.clear(id);
        unanswered.clear(id);
        unansweredAgain.clear(id);
        lostOnce.clear(id);
        noise.forget(id);
        extraDue.clear(id);
    }

    /** Called when the PROBE timer fires. */
    void tick() {
        long now = environment.nowMicros();
        for (int id = foreseen.first(); foreseen.measures() && id < foreseen.end(); id++) {
            applyPrediction(id);
        }
        foreseen.countAnswers(health);
        health.woke(now - tickDueMicros, now);
        noise.woke(now - tickDueMicros);
        if (now - tickDueMicros > config.timeoutMicros()) {
            // This peer's process was suspended. Replies may have arrived in the meantime, so no ping counts as lost.
            unanswered.clear();
            unansweredAgain.clear();
        }
        load.sense();
        detectTimeouts(now);
        ticks++;
        if (config.periodMicros() > 0) {
            sendSlice(now);
            sendExtraPings(schedule.inTick(config.burst()));
        }
        losses.tick();
        tickDueMicros = now + tickMicros;
        environment.wake(Timer.PROBE, tickMicros);
    }

    /** Frees unused memory. Called when the EXPIRE timer fires. */
    void expire() {
        unanswered.trim();
        unansweredAgain.trim();
        lostOnce.trim();
        noise.trim();
        extraDue.trim();
        extraPings.trim();
        costs.trim(membership.ids());
    }

    /** Treats the pings that have timed out as lost. */
    private void detectTimeouts(long now) {
        int wait = schedule.waitTicks(health.patience());
        for (; checkedTicks + wait <= ticks + 1; checkedTicks++) {
            int to = schedule.end(checkedTicks);
            for (int id = unanswered.nextSetBit(schedule.first(checkedTicks));
                    id >= 0 && id < to;
                    id = unanswered.nextSetBit(id + 1)) {
                unanswered.clear(id);
                lost(id);
            }
            if (to == schedule.ids(checkedTicks)) {
                // The next range of ids to ping wraps around to the smallest ids. Trim the set of unanswered pings
                // now, so that its bitmap does not span all ids.
                unanswered.trim();
            }
        }
        while (extraPings.isDue(now - currentTimeoutMicros())) {
            int id = extraPings.poll();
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
            extraDue.set(id);
            return;
        }
        costs.clear(id);
        membership.silent(id);
    }

    /** Pings the members in the range of ids that the schedule assigns to this timer tick. */
    private void sendSlice(long now) {
        schedule.begin(ticks, membership.ids());
        int first = schedule.first(ticks);
        int to = schedule.end(ticks);
        foreseen.begin(first, to, now);
        if (predictsPings) {
            counters.pingsSent += environment.pings().foresee(foreseen);
        }
        Message probe = probe(now);
        long rotation = schedule.rotation(ticks);
        for (int id = foreseen.nextOther(first); id < to; id = foreseen.nextOther(id + 1)) {
            if (hasTurn(id, rotation) && membership.known(id) && !restarts.awaited(id)) {
                send(id, probe);
                unanswered.set(id);
            }
        }
        if (schedule.takesLonger(membership.ids())) {
            probeNeighbours();
        }
    }

    /**
     * Applies a round-trip time that the simulator predicted to the cost of the link to the member, if the pong would
     * have arrived by now.
     */
    private void applyPrediction(int id) {
        int roundTrip = foreseen.roundTrip(id);
        if (roundTrip > 0 && environment.nowMicros() - foreseen.sentMicros() >= roundTrip) {
            foreseen.forget(id);
            health.punctual(id);
            store(id, metric.cost(new LinkSample(roundTrip, 0, 0, 0)), false);
        }
    }

    /**
     * Awaits a real pong from the member, because a ping whose result the simulator had predicted is now delivered as
     * a message.
     */
    void expectAnswer(int id) {
        unanswered.set(id);
    }

    /**
     * Records that this peer wrongly suspected a member of having failed: a linked peer reached that member although
     * this peer could not.
     */
    void wasWrong(int member) {
        countForeseenAnswers();
        health.wasWrong(member, environment.nowMicros());
    }

    /** Stops counting the silence of a distant member as evidence that this peer is slow. */
    void excuse(int member) {
        countForeseenAnswers();
        health.excuse(member);
    }

    /**
     * Reports to {@link LocalHealth} the predicted pongs that have arrived, so that it sees them before a late answer.
     * Predicted pongs that are still in flight and have no stored round-trip time become real messages.
     */
    private void countForeseenAnswers() {
        if (predictsPings) {
            int arrived = metric.cost(new LinkSample(environment.nowMicros() - foreseen.sentMicros(), 0, 0, 0));
            for (int id = foreseen.first(); id < foreseen.end(); id++) {
                applyPrediction(id);
                if (foreseen.has(id) && !foreseen.measures() && Smoothing.value(costs.get(id)) >= arrived) {
                    environment.pings().irregular(id);
                }
            }
            foreseen.countAnswers(health);
        }
    }

    private boolean hasTurn(int id, long rotation) {
        int alike =
                membership.dead(id) ? membership.deadCount() : membership.distant(id) ? membership.distantCount() : 0;
        return alike == 0 || (rotation + id) % Math.min(SILENT_SHARE, alike) == 0;
    }

    /**
     * Pings each out-neighbour once per period. Needed when the regular schedule takes several periods to cover all
     * members.
     */
    private void probeNeighbours() {
        int index = 0;
        for (Links.Link link : links.all()) {
            if (link.own != Links.Own.NONE && schedule.isInPeriod(ticks, index++)) {
                extraDue.set(link.neighbour);
            }
        }
    }

    /**
     * Sends up to {@code limit} extra pings, continuing after the last id pinged. Extra pings are those outside the
     * regular schedule. The initial id is random, so that joining peers do not all start with the same member.
     */
    private void sendExtraPings(int limit) {
        if (extraDue.isEmpty()) {
            return;
        }
        long now = environment.nowMicros();
        Message probe = probe(now);
        int start = extraCursor % membership.ids();
        int sent = sendExtraPings(start, membership.ids(), limit, probe, now);
        if (sent < limit) {
            sendExtraPings(0, start, limit - sent, probe, now);
        }
    }

    private int sendExtraPings(int from, int to, int limit, Message probe, long now) {
        int sent = 0;
        for (int id = extraDue.nextSetBit(from); id >= 0 && id < to && sent < limit; id = extraDue.nextSetBit(id + 1)) {
            extraDue.clear(id);
            extraCursor = id + 1;
            if (membership.known(id) && !restarts.awaited(id)) {
                send(id, probe);
                unansweredAgain.set(id);
                extraPings.add(id, now);
                sent++;
            }
        }
        return sent;
    }

    private Message probe(long now) {
        return metric.probe() == Metric.Probe.PING ? new Ping(now) : new Chirp(now, 0);
    }

    private void send(int id, Message probe) {
        environment.pings().irregular(id);
        counters.pingsSent++;
        environment.send(id, probe);
    }

    /**
     * Handles a pong or a chirp report (the result of a bandwidth probe).
     *
     * @param kbps available bandwidth; 0 if the probe was a ping
     * @param anew whether to restart the moving average with this sample
     */
    void onAnswer(int from, long sentMicros, int remoteLoad, int kbps, boolean anew) {
        applyPrediction(from);
        if (foreseen.has(from)) {
            // This pong is a late reply to an earlier ping. It also counts as the reply to the current ping, whose
            // result the simulator had predicted.
            environment.pings().irregular(from);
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
        if (asked && roundTrip >= 0 && roundTrip <= currentTimeoutMicros()) {
            unanswered.clear(from);
            unansweredAgain.clear(from);
            lostOnce.clear(from);
            int sample = metric.cost(new LinkSample(roundTrip, loadThousandths(), remoteLoad, kbps));
            int state = anew ? Smoothing.NONE : costs.get(from);
            boolean known = sample != PathAlgebra.NO_LINK && state != Smoothing.NONE;
            if (known && noise.isOutlier(from, sample, Smoothing.value(state))) {
                extraDue.set(from);
            } else if (sample != PathAlgebra.NO_LINK) {
                boolean restart = anew || (known && noise.disproves(sample, Smoothing.value(state)));
                news.measured(from, sample, store(from, sample, restart));
            }
        }
        membership.heardFrom(from);
        boolean open = restarts.noted(from) || unanswered.get(from) || unansweredAgain.get(from) || lostOnce.get(from);
        boolean predictable = predictsPings && !open && foreseen.allows(roundTrip);
        if (predictable && costs.get(from) != Smoothing.NONE && membership.regular(from)) {
            environment.pings().regular(from);
        }
    }

    /** Handles a bandwidth that the driver estimated. It is free of outliers, but does not show that the member lives. */
    void onEstimate(int to, int kbps) {
        boolean answers = membership.known(to) && !membership.dead(to) && !lostOnce.get(to);
        if (metric.probe() == Metric.Probe.CHIRP && kbps > 0 && answers) {
            int sample = metric.cost(new LinkSample(0, loadThousandths(), 0, kbps));
            boolean changed = Math.abs((long) sample - cost(to)) > CHANGED_SHARE * sample;
            news.measured(to, sample, store(to, sample, changed));
        }
    }

    /** Adds a sample to the moving average of a link's cost. Returns true if no cost was known before. */
    private boolean store(int id, int sample, boolean anew) {
        int before = costs.get(id);
        int state = smoothing.next(
                anew ? Smoothing.NONE : before,
                Math.min(sample, metric.algebra().mostOfLink()));
        costs.set(id, state, membership.ids());
        if (steady != null) {
            steady.follow(id, state, before == Smoothing.NONE, membership.ids());
        }
        return before == Smoothing.NONE;
    }
}
