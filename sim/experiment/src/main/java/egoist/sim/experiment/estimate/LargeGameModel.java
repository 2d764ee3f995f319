package egoist.sim.experiment.estimate;

import egoist.config.Selection;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.PolicyDecorator;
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
 * large if it has more peers than the setting {@code game.exact-up-to}. {@link TimeEstimate} and {@link MemoryEstimate}
 * use this prediction.
 *
 * <p>The constants were fitted to simulations of 10,000, 100,000 and a million peers, with four links per peer and the
 * geographic model of delays.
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

    /** A shortest-path search, per link. */
    private static final double SEARCH_SECONDS = 30e-9;

    private static final double SHORTLIST_SECONDS = 5e-6;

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

    double seconds() {
        int epochs = epochs(game, parts);
        double searches = (double) Math.min(epochs, game.measureEpochs()) * Math.min(peers, game.sources());
        double work = 0;
        for (Part part : parts) {
            work += part.share * turnSeconds(part, epochs);
        }
        for (Part part : before) {
            work += part.share * turnSeconds(part, epochs(game.ofPredecessor(), before));
        }
        double perPeer = PEER_SECONDS + slowdown() * (searches * SEARCH_SECONDS * links + work);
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
        if (byDelay && PolicyHints.of(part.policy).readsFewCosts() && game.filter() == 0) {
            return epochs * FEW_COSTS_SECONDS;
        }
        if (!part.constant) {
            return amongAllSeconds(part.decision, epochs);
        }
        LandmarkRule rule = part.sharedVectors();
        double seconds = epochs * (rule == null ? SHORTLIST_SECONDS : READ_SECONDS * reads(rule));
        return seconds + (part.joins ? amongAllSeconds(part.decision, 1) : 0);
    }

    private double amongAllSeconds(Decision decision, int epochs) {
        double size = peers / PEERS;
        double caches = StrictMath.pow(Math.max(1, Math.min(10, size)), SAMPLED_CACHE_POWER);
        return switch (decision) {
            case ROW -> epochs * ROW_SECONDS * size / slowdown();
            case SAMPLED -> (1 + (epochs - 1) * SAMPLED_LATER_SHARE) * SAMPLED_SECONDS * size * caches;
            case EXACT -> (1 + (epochs - 1) * LATER_SHARE) * EXACT_SECONDS * size * size;
        };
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
