package egoist.sim.changes;

import egoist.protocol.overlay.Overlay;
import egoist.sim.changes.PairPaths.Gain;
import egoist.sim.changes.PairPaths.Link;
import egoist.sim.changes.PairPaths.Objective;
import egoist.sim.measure.CostTable;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Improves an overlay by one change after another, each time by the one that lowers the cost of all peers most. A change
 * adds a link, or moves one end of a link. Connecting more pairs comes first, and no change disconnects a pair.
 *
 * <p>Each step has two parts. First, every peer proposes a link, and the proposals are ranked by what all peers gain.
 * Then the peers with the best proposals try other far ends, and for a move also all links that they could give up.
 *
 * <p>Among at most {@value #EXACT_PEERS} peers, a peer proposes the link that is best for all. Giving up a link gains
 * nothing, so no change of that peer can beat its proposal, and the step finds the best of all changes. Among more
 * peers that takes too long, and a peer considers only the links that are best for itself ({@link OwnGains}).
 */
final class ChangeSearch {
    static final int EXACT_PEERS = 150;

    /** If proposals are selfish, the number of peers that try further changes, and of the far ends that each tries. */
    private static final int TRYING_PEERS = 16;

    private static final int TRIED_FAR_ENDS = 32;

    /** The number of peers whose proposals are evaluated together, which is faster. The search can stop between such groups. */
    private static final int PROPOSING_PEERS = 64;

    private static final int NOBODY = -1;

    /**
     * A link from {@code peer} to {@code added}, which replaces that to {@code removed} in a move.
     *
     * @param removed negative if the link is only added
     */
    record Change(int peer, int added, int removed, Gain gain) {
        static final Change NONE = new Change(NOBODY, NOBODY, NOBODY, Gain.NONE);

        Change or(Change other) {
            return other.gain.beats(gain) ? other : this;
        }
    }

    /**
     * @param bothWays whether the links that are added and removed carry traffic in both directions
     * @param moves whether a new link replaces one
     * @param exact whether the peers propose the links that are best for all
     */
    record Settings(boolean bothWays, boolean moves, boolean exact) {}

    private final Overlay overlay;
    private final CostTable costs;
    private final Objective objective;
    private final AllowedLinks.Rules rules;
    private final Settings settings;

    /** @param overlay modified by {@link #next} */
    ChangeSearch(Overlay overlay, CostTable costs, Objective objective, AllowedLinks.Rules rules, Settings settings) {
        this.overlay = overlay;
        this.costs = costs;
        this.objective = objective;
        this.rules = rules;
        this.settings = settings;
    }

    /** Makes the best change and returns it. Returns nothing if no change gains, or if the search was stopped. */
    Optional<Change> next(BooleanSupplier stopped) {
        Change best = new Step(overlay).best(stopped);
        if (best.equals(Change.NONE) || stopped.getAsBoolean()) {
            return Optional.empty();
        }
        remove(overlay, best.peer, best.removed);
        overlay.add(best.peer, best.added, costs.cost(best.peer, best.added, 0));
        if (settings.bothWays) {
            overlay.add(best.added, best.peer, costs.cost(best.added, best.peer, 0));
        }
        return Optional.of(best);
    }

    private void remove(Overlay links, int peer, int other) {
        if (other != NOBODY) {
            links.remove(peer, other);
            if (settings.bothWays) {
                links.remove(other, peer);
            }
        }
    }

    /** The evaluation of changes to one state of the overlay. */
    private final class Step {
        private final PairPaths paths;
        private final AllowedLinks allowed;
        private final @Nullable OwnGains selfish;

        Step(Overlay links) {
            this.paths = new PairPaths(links, objective);
            this.allowed = new AllowedLinks(links, costs, rules, settings.bothWays);
            this.selfish = settings.exact ? null : new OwnGains(paths);
        }

        Change best(BooleanSupplier stopped) {
            List<Change> proposals = IntStream.iterate(
                            0, first -> first < overlay.peers(), first -> first + PROPOSING_PEERS)
                    .takeWhile(first -> !stopped.getAsBoolean())
                    .boxed()
                    .flatMap(first -> proposals(first, Math.min(overlay.peers(), first + PROPOSING_PEERS)))
                    .filter(proposal -> !proposal.equals(Change.NONE))
                    .sorted(Comparator.comparing(Change::gain, Gain.BEST_FIRST))
                    .toList();
            Change best = Change.NONE;
            for (int rank = 0; rank < proposals.size() && !stopped.getAsBoolean(); rank++) {
                Change proposal = proposals.get(rank);
                if (settings.exact ? !proposal.gain.beats(best.gain) : rank >= TRYING_PEERS) {
                    break;
                }
                int peer = proposal.peer;
                best = best.or(settings.moves ? bestMove(peer) : bestLink(peer, allowed.farEnds(peer, false)));
            }
            return best;
        }

        /** Returns the best link of each peer from {@code first} up to, but not including, {@code end}. */
        private Stream<Change> proposals(int first, int end) {
            Change[] best = new Change[end - first];
            Arrays.fill(best, Change.NONE);
            Stream<Link> links = IntStream.range(first, end)
                    .boxed()
                    .flatMap(peer -> candidates(peer, allowed.farEnds(peer, settings.moves), 1));
            evaluated(links.toList()).forEach(link -> best[link.peer - first] = best[link.peer - first].or(link));
            return Stream.of(best);
        }

        private Change bestLink(int peer, IntPredicate farEnds) {
            return evaluated(candidates(peer, farEnds, TRIED_FAR_ENDS).toList()).reduce(Change.NONE, Change::or);
        }

        /** @param tried the number of far ends that are evaluated for all peers if proposals are selfish */
        private Stream<Link> candidates(int peer, IntPredicate farEnds, int tried) {
            int[] row = costs.row(peer, 0, new int[overlay.peers()]);
            return (selfish == null
                            ? IntStream.range(0, row.length).filter(farEnds)
                            : selfish.best(peer, farEnds, row, tried))
                    .mapToObj(other -> link(peer, other));
        }

        private Link link(int from, int to) {
            return new Link(from, to, costs.cost(from, to, 0));
        }

        private Stream<Change> evaluated(List<Link> links) {
            List<Gain> gains = paths.gainsBy(links);
            List<Gain> back = settings.bothWays
                    ? paths.gainsBy(links.stream()
                            .map(link -> link(link.end(), link.start()))
                            .toList())
                    : Collections.nCopies(links.size(), Gain.NONE);
            return IntStream.range(0, links.size())
                    .mapToObj(at -> new Change(
                            links.get(at).start(),
                            links.get(at).end(),
                            NOBODY,
                            gains.get(at).plus(back.get(at))));
        }

        private Change bestMove(int peer) {
            return IntStream.of(AllowedLinks.neighbours(overlay, peer))
                    .filter(other -> !settings.bothWays || overlay.cost(other, peer) >= 0)
                    .mapToObj(other -> bestMove(peer, other))
                    .reduce(Change.NONE, Change::or);
        }

        private Change bestMove(int peer, int removed) {
            Overlay rest = overlay.copy();
            remove(rest, peer, removed);
            Step without = new Step(rest);
            Gain loss = without.paths.gainOver(paths);
            // A peer that began beyond its limit may still move a link, because that adds none.
            boolean freesRoom = rest.cost(removed, peer) < 0;
            IntPredicate farEnds = without.allowed
                    .farEnds(peer, freesRoom)
                    .and(other -> other != removed && without.reconnects(peer, removed, other));
            Change link = without.bestLink(peer, farEnds);
            return link.equals(Change.NONE) ? link : new Change(peer, link.added, removed, link.gain.plus(loss));
        }

        /** Returns whether a new link leaves a detour for a removed one. Then every pair keeps a path. */
        private boolean reconnects(int peer, int removed, int added) {
            return paths.connects(peer, removed, peer, added)
                    && (!settings.bothWays || paths.connects(removed, peer, added, peer));
        }
    }
}
