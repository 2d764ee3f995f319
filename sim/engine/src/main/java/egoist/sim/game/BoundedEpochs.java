package egoist.sim.game;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.landmark.Workers;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.bounded.BoundedSearch;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.PoolWorkers;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the turns of the peers that use the policy {@link egoist.protocol.policy.bounded.BoundedBestResponse} in mode
 * {@code game} ({@link WiringGame}), where peers take turns to choose their links. That policy estimates path costs
 * from each peer's distances to a few landmark peers. The distances are computed once per round (<em>epoch</em>), and
 * stay fixed during the round. If some peers use other policies, those peers take their turns first.
 *
 * <p>To use several threads, this class divides the peers into blocks. The peers of a block decide in parallel, and
 * their changes are then applied in order. A peer decides again if an earlier change in the block affected the peer
 * itself, its new neighbour or the neighbour that it drops. The block size depends only on the number of peers, so the
 * number of threads does not affect results.
 */
final class BoundedEpochs {
    private static final int BLOCKS_PER_EPOCH = 64;
    private static final int LARGEST_BLOCK = 4_096;

    /** The number of turns that a thread claims at once. A block of fewer than two such shares uses one thread. */
    private static final int SHARE = 32;

    private record Rewired(int peer, Wiring wiring) {}

    private final LandmarkRule rule;
    private final WiringPolicy policy;
    private final int[] degrees;
    private final int[] inLinkLimits;
    private final int mostOpened;
    private final int usualOpened;
    private final SeedStreams seeds;
    private final IntSupplier threads;
    private final LandmarkVectors vectors;
    private final List<BoundedSearch> searches = new ArrayList<>();
    private final BoundedSearch.@Nullable Change[] changes;
    /** For each peer, the number of the last block that changed its links. */
    private final long[] touched;

    private final List<Rewired> unreported = new ArrayList<>();
    private long blocks;
    private long turnSeed;
    private @Nullable GameSearchContext kept;
    /** The wirings that {@link #kept} describes. */
    private Wiring[] keptWirings = {};

    /**
     * Prepares the epochs of one game.
     *
     * @param policy the policy of all peers, whose links and limits matter whatever their rule
     * @param degrees the number of links that each peer opens
     * @param threads supplies the number of threads that the game may use now
     */
    BoundedEpochs(LandmarkRule rule, WiringPolicy policy, int[] degrees, SeedStreams seeds, IntSupplier threads) {
        int peers = degrees.length;
        this.rule = rule;
        this.policy = policy;
        this.degrees = degrees;
        this.inLinkLimits = FirstWirings.inLinkLimits(policy, degrees);
        this.mostOpened = Arrays.stream(degrees).max().orElse(1);
        this.usualOpened = GameLinks.usual(degrees);
        this.seeds = seeds;
        this.threads = threads;
        this.vectors = new LandmarkVectors(peers, Math.min(peers, rule.landmarks()));
        this.changes = new BoundedSearch.Change[Math.max(1, Math.min(LARGEST_BLOCK, peers / BLOCKS_PER_EPOCH))];
        this.touched = new long[peers];
    }

    /**
     * Plays one epoch; returns false if it was stopped.
     *
     * @param turns the peers in the order of their turns
     * @param wirings the live wirings of all peers, which {@code adopt} updates
     * @param adopt receives each new wiring, in order; calls never overlap, but may come from another thread
     * @param proceeds receives the number of turns taken so far, and returns false to stop the epoch
     */
    boolean play(
            int epoch,
            int[] turns,
            Wiring[] wirings,
            GameSearchContext.Costs costs,
            ObjIntConsumer<Wiring> adopt,
            IntPredicate proceeds) {
        GameSearchContext network = spread(epoch, wirings, costs);
        turnSeed = seeds.seed("turn", epoch);
        for (int first = 0; first < turns.length; first += changes.length) {
            if (!proceeds.test(first)) {
                return false;
            }
            int count = Math.min(changes.length, turns.length - first);
            decide(network, turns, first, count, adopt);
            blocks++;
            for (int i = 0; i < count; i++) {
                commit(network, turns[first + i], changes[i]);
            }
        }
        report(adopt);
        keptWirings = wirings.clone();
        return proceeds.test(turns.length);
    }

    /** Returns whether a peer follows this rule. */
    boolean includes(int peer) {
        return rule.equals(PolicyDecorator.unwrap(PolicyHooks.forPeer(policy, peer)));
    }

    /** Returns the number of further links that a peer with the given wiring may open. */
    int emptySlots(int peer, Wiring wiring) {
        return degrees[peer] - wiring.size();
    }

    private GameSearchContext spread(int epoch, Wiring[] wirings, GameSearchContext.Costs costs) {
        if (kept == null
                || costs.network().changes()
                || costs.believed() != null
                || !Arrays.equals(wirings, keptWirings)) {
            kept = GameSearchContext.of(wirings, policy, inLinkLimits, 7 * usualOpened / 2, vectors, costs);
        }
        long period = seeds.seed("landmarks", epoch / LandmarkVectors.PERIOD);
        int[] elected = LandmarkVectors.elect(vectors.landmarks(), degrees.length, peer -> peer, period);
        Workers workers = workers();
        double meanLength = GameSearchContext.meanLength(
                costs.network(), degrees.length, costs.nowMicros(), seeds.random("vector-unit"));
        vectors.spread(kept.table(), elected, meanLength, workers);
        vectors.rank(kept.table(), elected[0], workers);
        return kept;
    }

    private Workers workers() {
        return new PoolWorkers(Math.max(1, Math.min(threads.getAsInt(), changes.length / SHARE)));
    }

    private void decide(GameSearchContext network, int[] turns, int first, int count, ObjIntConsumer<Wiring> adopt) {
        Workers workers = workers();
        while (searches.size() < workers.count()) {
            searches.add(new BoundedSearch(rule, vectors.words(), mostOpened));
        }
        AtomicInteger next = new AtomicInteger();
        workers.run(part -> {
            // Decisions read only the table, so the game can record the previous block's changes at the same time.
            if (part == 0) {
                report(adopt);
            }
            for (int from = next.getAndAdd(SHARE); from < count; from = next.getAndAdd(SHARE)) {
                for (int i = from; i < Math.min(count, from + SHARE); i++) {
                    changes[i] = decide(network, part, turns[first + i], 0);
                }
            }
        });
    }

    private BoundedSearch.@Nullable Change decide(GameSearchContext network, int part, int peer, int attempt) {
        long seed = SplitMix64.mix(turnSeed + ((long) attempt << Integer.SIZE) + peer);
        return searches.get(part).decide(network, peer, degrees[peer], seed);
    }

    private void commit(GameSearchContext network, int peer, BoundedSearch.@Nullable Change decided) {
        BoundedSearch.Change change =
                decided != null && isOutdated(peer, decided) ? decide(network, 0, peer, 0) : decided;
        int[] opened = null;
        for (int attempt = 1; change != null; attempt++) {
            network.apply(peer, change);
            touched[peer] = blocks;
            touched[change.opened()] = blocks;
            if (change.closed() != BoundedSearch.NOBODY) {
                touched[change.closed()] = blocks;
            }
            opened = network.table().opened(peer);
            change = opened.length < degrees[peer] ? decide(network, 0, peer, attempt) : null;
        }
        if (opened != null) {
            unreported.add(new Rewired(peer, Wiring.of(opened)));
        }
    }

    private boolean isOutdated(int peer, BoundedSearch.Change change) {
        return touched[peer] == blocks
                || touched[change.opened()] == blocks
                || (change.closed() != BoundedSearch.NOBODY && touched[change.closed()] == blocks);
    }

    private void report(ObjIntConsumer<Wiring> adopt) {
        unreported.forEach(rewired -> adopt.accept(rewired.wiring(), rewired.peer()));
        unreported.clear();
    }
}
