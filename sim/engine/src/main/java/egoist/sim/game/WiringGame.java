package egoist.sim.game;

import egoist.program.CheckedPolicy;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.CompactReader;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.random.SplitMix64;
import egoist.sim.group.Claims;
import egoist.sim.group.MixedPolicy;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.PathSample;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation in mode {@code game}, in which the peers take turns to choose their links and exchange no protocol
 * messages. Each peer knows the true link costs and the links of all other peers. A round in which every peer has one
 * turn is called an <em>epoch</em>. This is iterative best response (Definition 5 of the PhD thesis on EGOIST),
 * generalized to any neighbour selection policy ({@link WiringPolicy}).
 *
 * <p>This class sets the simulation up and runs its epochs, and {@link GameTurns} carries out the turns. Link costs
 * change only between epochs.
 *
 * <p>A policy can ask the simulation to keep the overlay connected. If the chosen links then leave a peer unable to
 * reach another, each peer replaces one of its links with a link to the peer with the next id. These links form a ring,
 * as in section 3.2 of the EGOIST paper (CoNEXT 2008).
 *
 * <p>{@link GamePlan} selects the shortcuts by which decisions avoid quadratic time. For a {@linkplain GameConfig#large
 * large} overlay, the simulation also estimates path costs from a sample of the peers ({@link SampledEpochs}), and does
 * not log changes of links.
 */
public final class WiringGame {
    private static final int GROUP_SOURCES = 32;

    private final GameConfig config;
    private final WiringPolicy policy;
    private final CostTable network;
    private final PathAlgebra algebra;
    private final int configured;
    /** The number of links that each peer opens. */
    private final int[] degrees;

    private final int @Nullable [] @Nullable [] weights;
    private final long penalty;
    private final SeedStreams seeds;

    private final int[] members;
    private Claims claims = Claims.HONEST;
    private GameLinks links;
    private final boolean large;
    private final GameMeasure measure;
    private boolean estimates;
    private int[] extraSources = {};
    private final GamePlan.Players players;
    private GamePlan plan;
    private int linksWithoutRoom;
    private long refusedRequests;
    private long lostLetters;

    private CostTable seen;
    /**
     * The delays that network coordinates predict, from which each peer's candidate neighbours are preselected; null
     * if all peers are candidates.
     */
    private @Nullable CostTable filter;

    /** By id, the first links of the peers that start from a file; null if the game has no such start. */
    private final @Nullable Map<Integer, Wiring> given;

    private @Nullable RewiringLog log;
    private @Nullable Consumer<OverlayEvent> eventSink;
    private RecordSink recordSink = RecordSink.NONE;
    private GameWatch watch = GameWatch.NONE;
    private DoubleConsumer costSink = cost -> {};
    private IntSupplier threads = () -> 1;

    /**
     * Prepares a game.
     *
     * @param network the true link costs and how they combine; it also sets the number of players
     * @param degree k
     * @param weights for each peer its row of preference weights, or null for uniform preferences
     * @param penalty M, the reported cost of an unreachable target
     * @param seeds the random streams of this replication
     */
    public WiringGame(
            GameConfig config,
            WiringPolicy policy,
            CostTable network,
            int degree,
            int @Nullable [] @Nullable [] weights,
            long penalty,
            SeedStreams seeds) {
        this(config, policy, network, degree, weights, penalty, seeds, null);
    }

    /**
     * Prepares a game that may start from a file.
     *
     * @param given by id, the first links of the peers that the file has; null without a file
     */
    public WiringGame(
            GameConfig config,
            WiringPolicy policy,
            CostTable network,
            int degree,
            int @Nullable [] @Nullable [] weights,
            long penalty,
            SeedStreams seeds,
            @Nullable Map<Integer, Wiring> given) {
        this.given = given;
        this.config = config;
        this.policy = PolicyHooks.withAllCosts(policy, this::seenAtStart);
        this.network = network;
        this.seen = network;
        this.algebra = network.algebra();
        this.weights = weights;
        this.penalty = penalty;
        this.seeds = seeds;
        int n = network.peers();
        this.configured = degree;
        this.degrees = IntStream.range(0, n)
                .map(peer -> policy.degree(degree, n, peer))
                .toArray();
        this.members = IntStream.range(0, n).toArray();
        this.large = config.large(n);
        this.measure = new GameMeasure(config, network, weights, penalty, policy.mostRelays());
        int mostOpened = Arrays.stream(degrees).max().orElse(0);
        this.players = new GamePlan.Players(n, MixedPolicy.parts(policy), policy instanceof MixedPolicy, mostOpened);
        this.plan = newPlan();
        this.links = newLinks(network);
    }

    private GamePlan newPlan() {
        return GamePlan.of(config, players, claims.honest(), () -> network.proximity() != null);
    }

    private GameLinks newLinks(CostTable predicted) {
        GameLinks.Layout layout = members.length <= GamePlan.FEW_PEERS || !claims.honest()
                ? GameLinks.Layout.SMALL
                : large && readsCompactOverlays() ? GameLinks.Layout.COMPACT : GameLinks.Layout.SORTED;
        int reserved = layout == GameLinks.Layout.COMPACT && players.grouped()
                ? GameLinks.usual(degrees)
                : Math.min(policy.degree(configured, members.length), given == null ? Integer.MAX_VALUE : configured);
        GameLinks made = new GameLinks(network, predicted, reserved, policy, claims, layout);
        // Built-in policies with two-way links skip full peers, but a user's policy may only declare its limit.
        if (players.grouped()
                || CheckedPolicy.of(policy) != null
                || !bothWays()
                || Arrays.stream(degrees)
                                .distinct()
                                .map(policy::mostLinks)
                                .distinct()
                                .count()
                        > 1) {
            made.enforceLimits(degrees);
        }
        return made;
    }

    /** Other policies, a user's among them, may rely on {@link Overlay#stride}. */
    private boolean readsCompactOverlays() {
        return policy instanceof CompactReader || (!plan.grows() && takesConstantTime());
    }

    private boolean takesConstantTime() {
        return players.policies().stream().allMatch(plan::constantTime);
    }

    /** Returns whether a decision takes far less time than a search of the peer's paths. */
    private boolean decidesQuickly() {
        return players.policies().stream()
                .allMatch(own -> plan.constantTime(own) || PolicyHints.of(own).readsFewCosts());
    }

    /** Returns the epochs of each rule whose peers decide on shared landmark vectors. */
    private List<BoundedEpochs> boundedEpochs() {
        return players.policies().stream()
                .filter(plan::onSharedVectors)
                .map(own -> (LandmarkRule) PolicyDecorator.unwrap(own))
                .distinct()
                .map(rule -> new BoundedEpochs(rule, policy, degrees, seeds, threads))
                .toList();
    }

    private int seenAtStart(int from, int to) {
        return seen.cost(from, to, 0);
    }

    private boolean bothWays() {
        return policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /**
     * Makes peers decide and route by what others announce, which may be audited against network coordinates.
     *
     * @param predicted the costs that coordinates predict
     */
    public WiringGame among(Claims others, CostTable predicted) {
        claims = others;
        plan = newPlan();
        links = newLinks(predicted);
        return this;
    }

    /**
     * Supplies the delays that network coordinates predict, for deciding or for filtering candidates as configured.
     *
     * @param predicted the predicted delays; open links still announce measured ones
     */
    public WiringGame foreseeing(CostTable predicted) {
        seen = config.coordinates() ? predicted : network;
        filter = config.filter() > 0 ? predicted : null;
        return this;
    }

    /**
     * Makes the game record every rewiring in its samples, with the peer's cost before and after. This takes extra
     * work for each change, so it is not done in a large game, or if a policy talks.
     */
    public WiringGame withRewirings() {
        log = large || PolicyMessaging.isUsedBy(policy) ? null : new RewiringLog(algebra, weights, penalty, policy);
        return this;
    }

    /**
     * Makes a large game also measure the own costs of up to {@value #GROUP_SOURCES} peers of a group, which its
     * sample may miss. They appear in {@link OverlayCosts#perMember} of the reported epochs, but not in the means.
     */
    public WiringGame measuringAlso(int[] group) {
        int count = Math.min(GROUP_SOURCES, group.length);
        IntStream spaced = IntStream.range(0, count).map(i -> group[(int) ((long) i * group.length / count)]);
        extraSources = IntStream.concat(Arrays.stream(extraSources), spaced).toArray();
        return this;
    }

    /**
     * Sets whether a small game only estimates the costs of the epochs before {@link GameConfig#measureEpochs}. Their
     * rewirings then have no costs either, unless the decisions search paths anyway.
     */
    public WiringGame estimatingEarlyEpochs(boolean wanted) {
        estimates = wanted && !large;
        return this;
    }

    /** Returns the sampled paths at the end of a large game that has been played; null for a small game. */
    public @Nullable PathSample sampledPaths() {
        return measure.paths();
    }

    /**
     * Lets several threads compute decisions in parallel during periods in which few peers rewire. The result is the
     * same as with one thread. {@code atMost} is polled repeatedly for the number of threads that may be used.
     */
    public WiringGame withThreads(IntSupplier atMost) {
        threads = atMost;
        return this;
    }

    /** Passes each change of the overlay to a consumer, unless that is null. The calls never overlap. */
    public WiringGame recordedBy(@Nullable Consumer<OverlayEvent> history) {
        eventSink = history;
        return this;
    }

    /** Passes the numbers that the policies record to a sink. */
    public WiringGame reportingRecords(RecordSink sink) {
        recordSink = sink;
        return this;
    }

    /** Passes the mean cost of each epoch to a consumer. */
    public WiringGame reportingCosts(DoubleConsumer sink) {
        costSink = sink;
        return this;
    }

    /** Reports progress to a listener. */
    public WiringGame watchedBy(GameWatch listener) {
        watch = listener;
        return this;
    }

    /**
     * Plays all epochs, or until nothing can change any more. With {@link GameConfig#untilSettled}, it also ends when the
     * cost has levelled off. That excludes policies that explore, which can find better links after a long pause.
     *
     * @param stopped polled between turns; the game ends early once it is true
     * @return the result, or null if the game was stopped
     */
    public @Nullable GameResult play(BooleanSupplier stopped) {
        boolean even = large && takesConstantTime();
        GameReporter reporter = new GameReporter(watch, config.epochs(), members.length, canEndEarly(), even);
        measure.start(extraSources, canEndEarly(), threads, stopped, reporter);
        if (estimates) {
            measure.estimateEarlyEpochs(claims, stopped);
        }
        Shortlists shortlists = plan.shortlists()
                ? new Shortlists(policy, degrees, network, links, peer -> PolicyHooks.acceptsLinks(policy, peer))
                : null;
        GameProblems problems =
                new GameProblems(policy, degrees, weights, links, seen, filter, config.filter(), shortlists, seeds);
        // A decision on a shortlist takes less time than handing it to another thread.
        IntSupplier deciding = claims.honest()
                        && shortlists == null
                        && !MixedPolicy.hasScript(policy)
                        && !PolicyMessaging.isUsedBy(policy)
                ? threads
                : () -> 1;
        boolean unchanging = !network.changes() && filter == null && claims.honest();
        GameRecords records = new GameRecords(recordSink, PolicyMessaging.isUsedBy(policy));
        GameEvents events = new GameEvents(eventSink, records, members.length, config.epochMicros());
        GameTurns turns = new GameTurns(policy, problems, links, log, events, reporter, deciding, unchanging);
        if (log != null) {
            log.includeCosts(!estimates || !decidesQuickly());
        }
        if (!start(problems, turns, stopped)) {
            return null;
        }
        List<BoundedEpochs> bounded = boundedEpochs();
        GameHistory history = new GameHistory();
        boolean converged = false;
        boolean settled = false;
        int firstMeasured = config.epochs() - config.measureEpochs();
        for (int epoch = 0; epoch < config.epochs() && !converged && !settled; epoch++) {
            // The last epoch is chosen before it is played, because it may be measured more exactly than the others.
            settled = canEndEarly()
                    && epoch + 1 >= config.fewestEpochs()
                    && epoch + 1 < config.epochs()
                    && history.hasSettled();
            if (log != null) {
                log.includeCosts(!estimates || !decidesQuickly() || settled || epoch >= firstMeasured);
            }
            Wiring[] before = links.wirings().clone();
            events.counter().beginPeriod();
            long choicesBefore = turns.choices();
            if (!playEpoch(turns, bounded, epoch, stopped)) {
                return null;
            }
            refusedRequests +=
                    epoch < config.warmupEpochs() ? 0 : events.counter().refusals();
            converged = turns.choices() == choicesBefore
                    && !joining(epoch)
                    && Arrays.equals(before, links.wirings())
                    && canEndEarly();
            List<Rewiring> rewirings = log == null ? List.of() : log.drain();
            EpochSample sample = measure.epoch(
                    links, claims, before, events.counter(), history.samples(), converged || settled, rewirings);
            if (sample == null) {
                return null;
            }
            if (sample.costs().isMeasured()) {
                costSink.accept(sample.costs().mean());
            }
            history.add(sample);
            if (canEndEarly()) {
                history.addLinks(turns.chosen(), links.wirings());
            }
        }
        linksWithoutRoom = turns.linksWithoutRoom();
        long endMicros = config.epochs() * config.epochMicros();
        if (recordSink != RecordSink.NONE && !turns.deliverLastTimers(config.epochs(), endMicros, stopped)) {
            return null;
        }
        records.flush(endMicros);
        lostLetters = turns.lostLetters();
        boolean atRest = converged || (!canEndEarly() && history.staysQuiet());
        // A repeated set of links proves that the game cycles only if each epoch is determined by the links alone,
        // without random choices or changing costs.
        int cycle = !atRest && canEndEarly() && !config.randomOrder() ? history.period() : 0;
        return new GameResult(history.samples(), atRest, links.wirings(), links.overlay(), turns.traceHash(), cycle);
    }

    /** Returns the number of links that stayed unopened at the end of the game, because peers were full. */
    public int linksWithoutRoom() {
        return linksWithoutRoom;
    }

    /** Returns the number of letters in the whole game that reached no policy. */
    public long lostLetters() {
        return lostLetters;
    }

    /** Returns the number of requests for links that were refused after the warm-up. */
    public long refusedRequests() {
        return refusedRequests;
    }

    /**
     * Returns whether an epoch without a change proves that the game has converged. That is not so if candidate
     * neighbours are filtered, because the filter draws new candidates in each turn.
     */
    private boolean canEndEarly() {
        return !network.changes() && !PolicyHints.of(policy).explores() && filter == null;
    }

    /** Returns the overlay as peers believe it to be at the given time, with any false announcements. */
    public Overlay believed(long nowMicros) {
        return links.believed(nowMicros);
    }

    /**
     * Installs the initial links; returns false if stopped.
     *
     * <p>Unless a file gives the initial links, a policy that relies on the ring for connectivity starts from random
     * links. Other policies can instead start from the links that another policy has chosen. If such a policy needs to
     * see all peers, it can also start with peers that join one by one.
     */
    private boolean start(GameProblems problems, GameTurns turns, BooleanSupplier stopped) {
        if (given != null) {
            turns.startFromFile(FirstWirings.around(given, degrees, policy, links, seen, seeds), degrees, seeds);
            int[] order = TurnOrder.of(members, config.randomOrder(), seeds, 0);
            return turns.chooseFirstLinks(
                    Arrays.stream(order)
                            .filter(peer -> !given.containsKey(peer))
                            .toArray(),
                    stopped);
        }
        boolean many = members.length > GamePlan.MANY_PEERS;
        WiringPolicy predecessor = config.predecessor(policy);
        Wiring[] unlimited;
        if (predecessor != null) {
            GameResult before = new WiringGame(
                            config.ofPredecessor(),
                            MixedPolicy.replace(policy, predecessor),
                            network,
                            configured,
                            weights,
                            penalty,
                            seeds)
                    .withThreads(threads)
                    .estimatingEarlyEpochs(estimates)
                    .play(stopped);
            if (before == null) {
                return false;
            }
            unlimited = FirstWirings.of(before, degrees);
        } else if (!plan.grows()) {
            unlimited = many ? turns.chosen() : FirstWirings.random(problems, seeds);
        } else {
            if (algebra == PathAlgebra.ADDITIVE
                    && weights == null
                    && claims.honest()
                    && !bothWays()
                    && !PolicyMessaging.isUsedBy(policy)) {
                turns.keepPathSums();
            }
            return true;
        }
        int[] room = FirstWirings.inLinkLimits(policy, degrees);
        SplitMix64 random = seeds.random("start-limits", 0);
        int[] opened = FirstWirings.withoutOwnChoices(unlimited, degrees, policy, predecessor == null);
        Wiring[] first = many
                ? FirstLinks.completed(unlimited, opened, room, seen, links::opensBothWays, random)
                : FirstWirings.limited(unlimited, room, problems::linkableAtStart, random);
        turns.startFrom(FirstWirings.withFixedLinks(first, policy, problems));
        turns.enforceLimits(false, 0);
        return predecessor != null
                || turns.chooseFirstLinks(TurnOrder.of(members, config.randomOrder(), seeds, 0), stopped);
    }

    private boolean joining(int epoch) {
        return epoch == 0 && plan.grows();
    }

    /** Lets all peers take their turns, and then adds or removes the ring; returns false if stopped. */
    private boolean playEpoch(GameTurns turns, List<BoundedEpochs> bounded, int epoch, BooleanSupplier stopped) {
        long nowMicros = epoch * config.epochMicros();
        if (!turns.deliverTimers(epoch, 0, nowMicros, stopped)) {
            return false;
        }
        if (epoch > 0 && network.changes()) {
            links.refresh(nowMicros);
        }
        int[] order = TurnOrder.of(members, config.randomOrder(), seeds, epoch);
        long choicesBefore = turns.choices();
        boolean complete = (bounded.isEmpty() || joining(epoch))
                ? turns.take(epoch, nowMicros, order, joining(epoch), stopped)
                : takeByRule(turns, bounded, epoch, order, stopped);
        if (!complete) {
            return false;
        }
        boolean changed = turns.enforceLimits(false, nowMicros) || epoch == 0 || turns.choices() > choicesBefore;
        // The ring can push peers over their limits, and the links that they close can make the ring necessary.
        while (changed && policy.connectivity() == WiringPolicy.Connectivity.RING) {
            turns.enforceRing(nowMicros);
            changed = turns.enforceLimits(false, nowMicros);
        }
        turns.enforceLimits(true, nowMicros);
        return true;
    }

    /** Takes the turns of the peers that share no vectors, and then those of each rule; returns false if stopped. */
    private boolean takeByRule(
            GameTurns turns, List<BoundedEpochs> bounded, int epoch, int[] order, BooleanSupplier stopped) {
        long nowMicros = epoch * config.epochMicros();
        int[] others = Arrays.stream(order)
                .filter(peer -> !plan.onSharedVectors(PolicyHooks.forPeer(policy, peer)))
                .toArray();
        boolean complete = others.length == 0 || turns.take(epoch, nowMicros, others, false, stopped);
        int taken = others.length;
        for (BoundedEpochs rule : bounded) {
            int[] own = Arrays.stream(order).filter(rule::includes).toArray();
            Overlay believed = claims.honest() ? null : links.believed(nowMicros);
            GameSearchContext.Costs costs = new GameSearchContext.Costs(network, seen, believed, nowMicros);
            complete = complete && turns.takeBounded(rule, costs, epoch, own, taken, stopped);
            taken += own.length;
        }
        return complete;
    }
}
