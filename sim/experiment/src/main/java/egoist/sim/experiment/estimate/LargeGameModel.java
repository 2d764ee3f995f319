package egoist.sim.experiment.estimate;

import egoist.config.Selection;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.sim.experiment.EarlyEpochs;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.game.GameConfig;
import egoist.sim.game.GamePlan;
import egoist.sim.game.GameProgress;
import egoist.sim.group.Group;
import egoist.sim.group.GroupShare;
import egoist.sim.group.Misbehaviour;
import egoist.sim.network.TrueCosts;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.PolicyProfile.Decision;
import egoist.sim.random.SeedStreams;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the CPU time and the heap memory that a large simulation will need in mode {@code game}
 * ({@link egoist.sim.game.WiringGame}), in which peers choose their links in turn and send no messages. A simulation is
 * large if it has more peers than the setting {@code game.exact-up-to}. The time is also predicted for a smaller one in
 * which no decision reads all peers. {@link TimeEstimate} and {@link MemoryEstimate} use this prediction.
 *
 * <p>The constants were fitted to simulations of 10,000, 100,000 and a million peers with four links per peer, and to
 * the table of policies that {@code benchmarks/commands.py} prints.
 */
final class LargeGameModel {
    /** The size at which the times below were measured. */
    private static final double PEERS = 10_000;

    /** Work that jumps about in memory slows with size, as the caches hold less of it: by n to this power. */
    private static final double CACHE_POWER = 0.22;

    /** Loading and compiling code, which a short game does not finish before it ends. */
    private static final double START_SECONDS = 5;

    /** Generating a peer and its first links, and writing them to the result files. */
    private static final double PEER_SECONDS = 150e-6;

    /** A shortest-path search, per link. Each peer takes as long as {@link #SEARCH_PEER_LINKS} links. */
    private static final double SEARCH_SECONDS = 10e-9;

    private static final int SEARCH_PEER_LINKS = 8;

    /** The time of a search that is one of many in a batch, as a share of a single one's. */
    private static final double BATCH_SHARE = 0.15;

    /** The number of searches that estimate the costs of an epoch. */
    private static final int ESTIMATE_SEARCHES = 100;

    /** A decision on a shortlist, per link. */
    private static final double SHORTLIST_SECONDS = 1.25e-6;

    /** Scoring the arrival of one block over one link. */
    private static final double DELIVERY_SECONDS = 25e-9;

    /** Logging a change of a peer's links and reading it for the report, per link. */
    private static final double LOG_SECONDS = 2e-6;

    /** The same if peers score deliveries, and so replace links in every turn. */
    private static final double RESTLESS_LOG_SECONDS = 11e-6;

    /** A script's call, and the further time for each delivery that it scores. */
    private static final double SCRIPT_SECONDS = 250e-6;

    private static final double SCRIPT_DELIVERY_SECONDS = 0.8e-6;

    /** A decision that computes a few hundred single costs, as T-Man's does. */
    private static final double FEW_COSTS_SECONDS = 30e-6;

    /** Reading one distance in a bounded decision. */
    private static final double READ_SECONDS = 4e-9;

    /** A decision that reads a row of costs but searches no paths. */
    private static final double ROW_SECONDS = 2e-3;

    /** A sampled decision in the first epoch; it searches the whole overlay several times. */
    private static final double SAMPLED_SECONDS = 12e-3;

    /** Up to 100,000 peers those searches outgrow the caches, and slow down by n to this further power. */
    private static final double SAMPLED_CACHE_POWER = 0.4;

    /** The time of a sampled decision in a later epoch, which makes fewer swaps, as a share of one in the first. */
    private static final double SAMPLED_LATER_SHARE = 0.3;

    /** An exact decision in the first epoch; it grows with the square of the peers. */
    private static final double EXACT_SECONDS = 1.5;

    /** The time of an exact decision in a later epoch, as a share of one in the first. */
    private static final double LATER_SHARE = 0.07;

    private static final double FIXED_BYTES = 24 << 20;

    /** A peer's place, wirings, entries in the workspaces of the searches, and row of {@code peers.csv}. */
    private static final double PEER_BYTES = 300;

    /** A directed link in the overlay, with spare room, and its row of {@code wirings.csv}. */
    private static final double LINK_BYTES = 50;

    /** An unused slot for a link, in the overlay and in one copy of it. */
    private static final double SLOT_BYTES = 16;

    private static final double SEARCH_BYTES_PER_PEER = 1_000;

    private final GameConfig game;
    private final int peers;
    /** The mean number of directed links of a peer. */
    private final double links;

    /** The greatest number of directed links of a peer that opens them. */
    private final int widest;

    private final boolean honest;
    private final boolean byDelay;
    private final boolean estimatesEarlyEpochs;
    private final boolean logs;
    private final boolean hasScript;
    final List<Part> parts;
    /** The peers' work in the game that provides the first links; empty if there is none. */
    final List<Part> before;

    /**
     * Peers that decide alike.
     *
     * @param share their share of all peers
     * @param constant whether a decision takes constant time, whatever {@code decision} is
     * @param joins whether the peers decide among all others in the first epoch, even if {@code constant} is set
     * @param decision the work of a decision among all peers
     */
    record Part(WiringPolicy policy, double share, boolean constant, boolean joins, Decision decision) {
        /** Returns the rule by which the peers decide on shared vectors, or null if they do not. */
        @Nullable
        LandmarkRule sharedVectors() {
            return constant && PolicyDecorator.unwrap(policy) instanceof LandmarkRule rule ? rule : null;
        }
    }

    LargeGameModel(Grid grid, Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        Scenario.Chosen<WiringPolicy> choice = scenario.policies().get(simulation.policy());
        this.game = scenario.game();
        this.peers = simulation.peers();
        this.byDelay = simulation.metric().equals("delay");
        this.estimatesEarlyEpochs = EarlyEpochs.areEstimated(scenario, peers);
        this.logs = simulation.seed() == 0 && !game.large(peers);
        this.hasScript = grid.hasScript(simulation);
        List<GroupShare> shares = GroupShare.of(
                scenario.groups(), new Group.Policy(choice.selection(), choice.made()), peers, simulation.degree());
        this.links = shares.stream()
                .mapToDouble(each -> each.share() * directedLinks(each, simulation.peers()))
                .sum();
        // A network of two peers shows whether the model has an index.
        BooleanSupplier indexed = () -> TrueCosts.of(
                                scenario.metric(simulation.metric()).made(),
                                scenario.network().network(2, new SeedStreams(scenario.seed()).replication(0)))
                        .proximity()
                != null;
        this.honest = shares.stream().noneMatch(each -> misbehaves(each, scenario, simulation.peers()));
        this.parts = parts(game, peers, shares, honest, indexed);
        this.widest = shares.stream()
                .mapToInt(each -> directedLinks(each, simulation.peers()))
                .max()
                .orElse(0);
        String start = game.predecessorName(parts.stream().map(Part::policy).toList());
        this.before = start.isEmpty()
                ? List.of()
                : parts(game.ofPredecessor(), peers, replaced(shares, start), true, indexed);
    }

    private static int directedLinks(GroupShare group, int peers) {
        WiringPolicy policy = group.policy().made();
        return policy.degree(group.degree(), peers) * (policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS ? 2 : 1);
    }

    private static boolean misbehaves(GroupShare group, Scenario scenario, int peers) {
        Misbehaviour how = Objects.requireNonNullElse(group.group().misbehaviour(), scenario.misbehaviour());
        return how.happens() && Math.round(how.share() * peers) > 0;
    }

    private static List<GroupShare> replaced(List<GroupShare> shares, String name) {
        Selection selection = new Selection(name, name, Map.of());
        Group.Policy policy = new Group.Policy(selection, selection.create(BuiltInPolicies.registry()));
        return shares.stream()
                .map(each -> new GroupShare(each.group(), policy, each.degree(), each.share()))
                .toList();
    }

    private static List<Part> parts(
            GameConfig game, int peers, List<GroupShare> shares, boolean honest, BooleanSupplier indexed) {
        List<WiringPolicy> policies =
                shares.stream().map(each -> each.policy().made()).toList();
        int mostOpened = shares.stream()
                .mapToInt(each -> each.policy().made().degree(each.degree(), peers, 1))
                .max()
                .orElse(0);
        GamePlan plan = GamePlan.of(
                game, new GamePlan.Players(peers, policies, shares.size() > 1, mostOpened), honest, indexed);
        List<Part> parts = new ArrayList<>();
        for (GroupShare each : shares) {
            WiringPolicy policy = each.policy().made();
            PolicyProfile profile =
                    PolicyProfile.orOwn(each.policy().selection().name());
            Decision decision =
                    profile.decision() == Decision.EXACT && game.filter() > 0 ? Decision.SAMPLED : profile.decision();
            parts.add(new Part(policy, each.share(), plan.constantTime(policy), plan.grows(), decision));
        }
        return parts;
    }

    /** Returns the model of a simulation in mode {@code game} if it predicts its time, and otherwise null. */
    static @Nullable LargeGameModel ofTime(Grid grid, Simulation simulation) {
        if (grid.scenario(simulation).simulated()) {
            return null;
        }
        boolean large = grid.scenario(simulation).largeGame(simulation.peers());
        if (!large && simulation.peers() <= GamePlan.FEW_PEERS) {
            return null;
        }
        LargeGameModel model = new LargeGameModel(grid, simulation);
        boolean quick = model.before.isEmpty()
                && model.parts.stream().allMatch(part -> (part.constant && !part.joins) || model.readsFewCosts(part));
        return large || quick ? model : null;
    }

    private boolean readsFewCosts(Part part) {
        return byDelay && PolicyHints.of(part.policy).readsFewCosts() && game.filter() == 0;
    }

    private static int blocks(Part part) {
        return PolicyInputs.blocks(part.policy, DeclaredPolicy.ANY_DEGREE);
    }

    /** Returns the number of blocks that are flooded in an epoch. */
    private int blocks() {
        return parts.stream().mapToInt(LargeGameModel::blocks).max().orElse(0);
    }

    /** Returns the time of measuring the paths, in single searches. */
    private double measuringSearches(int epochs) {
        int reported = Math.min(epochs, game.measureEpochs());
        if (game.large(peers)) {
            return (double) reported * Math.min(peers, game.sources());
        }
        int exact = estimatesEarlyEpochs ? reported : epochs;
        // An exact epoch searches from every peer, and twice more to log its change. The final measures search once.
        return BATCH_SHARE * peers * (1 + exact * (logs ? 3 : 1)) + (double) (epochs - exact) * ESTIMATE_SEARCHES;
    }

    /** Returns the time of the exact measurements that follow the last turn. */
    double finalSeconds() {
        return game.large(peers) ? 0 : 2 * BATCH_SHARE * peers * peers * searchSeconds();
    }

    /** Returns the time of a single search for each peer. */
    private double searchSeconds() {
        return SEARCH_SECONDS * (links + SEARCH_PEER_LINKS);
    }

    double seconds() {
        int epochs = epochs(game, parts);
        double searches = measuringSearches(epochs) + (double) epochs * blocks();
        double work = logs ? epochs * links * (blocks() > 0 ? RESTLESS_LOG_SECONDS : LOG_SECONDS) : 0;
        for (Part part : parts) {
            double scoring = links * blocks(part) * (hasScript ? SCRIPT_DELIVERY_SECONDS : DELIVERY_SECONDS);
            work += part.share * (turnSeconds(part, epochs) + epochs * (scoring + (hasScript ? SCRIPT_SECONDS : 0)));
        }
        for (Part part : before) {
            work += part.share * turnSeconds(part, epochs(game.ofPredecessor(), before));
        }
        double perPeer = PEER_SECONDS + slowdown() * (searches * searchSeconds() + work);
        return START_SECONDS * Math.min(1, peers / PEERS) + peers * perPeer;
    }

    private double slowdown() {
        return StrictMath.pow(Math.max(1, peers / PEERS), CACHE_POWER);
    }

    private static int epochs(GameConfig game, List<Part> parts) {
        boolean even = parts.stream().allMatch(Part::constant);
        boolean explores = game.filter() > 0
                || parts.stream().anyMatch(part -> PolicyHints.of(part.policy).explores());
        int usual = even ? GameProgress.EVEN_EPOCHS_TO_REST : GameProgress.EPOCHS_TO_REST;
        return explores ? game.epochs() : Math.min(usual, game.epochs());
    }

    /** Returns the time of one peer's decisions, without the slowdown that all decisions share. */
    private double turnSeconds(Part part, int epochs) {
        if (readsFewCosts(part)) {
            return epochs * FEW_COSTS_SECONDS;
        }
        if (!part.constant) {
            return amongAllSeconds(part.decision, epochs);
        }
        LandmarkRule rule = part.sharedVectors();
        double seconds = epochs * (rule == null ? SHORTLIST_SECONDS * links : READ_SECONDS * reads(rule));
        return seconds + (part.joins ? amongAllSeconds(part.decision, 1) : 0);
    }

    private double amongAllSeconds(Decision decision, int epochs) {
        double size = peers / PEERS;
        double caches = StrictMath.pow(Math.max(1, Math.min(10, size)), SAMPLED_CACHE_POWER);
        double search = size * searchFactor(links);
        return switch (decision) {
            case ROW -> epochs * ROW_SECONDS * size / slowdown();
            case SAMPLED -> (1 + (epochs - 1) * SAMPLED_LATER_SHARE) * SAMPLED_SECONDS * search * caches;
            case EXACT -> (1 + (epochs - 1) * LATER_SHARE) * EXACT_SECONDS * search * size;
        };
    }

    /** Returns the time of a search with so many links per peer, as a multiple of that with up to six. */
    static double searchFactor(double links) {
        return Math.max(1, (links + SEARCH_PEER_LINKS) / (6 + SEARCH_PEER_LINKS));
    }

    /**
     * Returns whether decisions run in parallel. Those of other policies do so only while no peer rewires, or not at all.
     */
    boolean sharesWork() {
        return parts.stream().allMatch(part -> part.sharedVectors() != null || part.decision == Decision.EXACT);
    }

    /** Returns the distances that a bounded decision reads, with the fixed cost of a probe counted as 64 of them. */
    private static double reads(LandmarkRule rule) {
        return (rule.landmarks() + 64) / 2.0 * rule.probes();
    }

    long bytes() {
        double vectors = parts.stream()
                .map(Part::sharedVectors)
                .filter(Objects::nonNull)
                .distinct()
                .mapToDouble(rule -> 2.0 * rule.landmarks() + 100)
                .sum();
        boolean searches = parts.stream().anyMatch(part -> !part.constant && part.decision != Decision.ROW);
        // Unless the overlay is compact, every peer has as many slots as the peer with most links.
        boolean compact = honest && parts.stream().allMatch(part -> part.constant && !part.joins);
        double own = vectors + (compact ? 0 : SLOT_BYTES * (widest - links)) + (searches ? SEARCH_BYTES_PER_PEER : 0);
        double costs = (double) Double.BYTES * game.measureEpochs();
        return (long) (FIXED_BYTES + peers * (PEER_BYTES + LINK_BYTES * links + own + costs));
    }
}
