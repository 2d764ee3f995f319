package egoist.protocol.policy.published;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observed;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Models X-BOT, which gradually replaces the random links of a HyParView overlay with cheaper ones (Leitao, Marques,
 * Pereira, Rodrigues, SRDS 2009; HyParView: Leitao, Pereira, Rodrigues, DSN 2007). Besides its neighbours, a peer keeps
 * a changing list of random peers, called its <em>passive view</em>. Periodically, the peer tries to replace one link
 * with a cheaper link to a peer from that list. A fixed share of the links is never optimised, so the overlay stays
 * random enough to remain connected.
 *
 * <p>The model is based on parts of the papers. In the original, four peers exchange links together, so that each keeps
 * its number of links. Here a peer changes only its own links, and skips peers that already have too many links. The
 * passive view is refreshed with uniformly random peers.
 */
public final class XBot implements WiringPolicy, PolicyHints, Decision.Maker {
    /** The policy's memory: the passive view, a changing set of random peers that are candidates for new links. */
    private record Passive(int[] peers) implements Memory {}

    /**
     * A candidate refuses a new link if its number of links has reached this multiple of the number that each peer
     * opens.
     */
    private static final int POPULAR = 3;

    private final int passive;
    private final int shuffled;
    private final int candidates;
    private final double untouched;

    /**
     * @param passive number of peers in the passive view, at least 1
     * @param shuffled number of them replaced in each epoch
     * @param candidates number of peers of the passive view compared in each epoch, at least 1
     * @param untouched share of the links that are never optimised, 0 to 1
     */
    XBot(int passive, int shuffled, int candidates, double untouched) {
        this.passive = passive;
        this.shuffled = shuffled;
        this.candidates = candidates;
        this.untouched = untouched;
    }

    @Override
    public Decision decide(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        int[] view = passive(problem);
        return new Decision(choose(problem, view), new Passive(view));
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return decide(problem).links();
    }

    /**
     * Fills up the links if any are missing, so a lost link is replaced at the peer's next periodic choice. Otherwise
     * changes at most one link. The share {@code untouched} of the links with the highest costs is set aside, and the
     * most expensive of the remaining links is replaced if a cheaper candidate is found.
     */
    private Wiring choose(WiringProblem problem, int[] view) {
        int[] active = problem.linkableNeighbours();
        Neighbours next = new Neighbours(problem);
        if (active.length < problem.degree()) {
            return next.add(active).fill().wiring();
        }
        int[] byCost = KClosest.best(problem, active, active.length);
        int optimised = active.length - (int) Math.round(untouched * active.length);
        Observed observed = problem.observed();
        int[] tried = Arrays.stream(view)
                .filter(peer -> !problem.current().contains(peer) && !observed.linksHere(peer))
                .filter(peer -> observed.linkCount(peer) < POPULAR * problem.degree())
                .limit(candidates)
                .toArray();
        if (optimised > 0 && tried.length > 0) {
            int candidate = KClosest.best(problem, tried, 1)[0];
            int old = byCost[optimised - 1];
            PathAlgebra algebra = problem.algebra();
            if (algebra.better(problem.linkCost(candidate), problem.linkCost(old))) {
                byCost[optimised - 1] = candidate;
            }
        }
        return next.add(byCost).wiring();
    }

    /**
     * Returns the passive view (the random peers that are candidates for links) in random order, after this epoch has
     * replaced some of them.
     */
    private int[] passive(WiringProblem problem) {
        SplitMix64 random = new SplitMix64(problem.seed() + 1);
        int[] before = problem.memory() instanceof Passive passiveView
                ? Neighbours.linkable(problem, passiveView.peers())
                : new int[0];
        // The generator's first numbers are the lots, one for each id.
        SplitMix64 lots = random.copy();
        random.skip(problem.overlay().peers());
        int[] kept = Arrays.copyOf(
                Ranking.ascending(before, lots::peek), Math.max(0, Math.min(before.length, passive - shuffled)));
        int[] fresh = problem.drawLinkable(passive - kept.length, random);
        int[] all = IntStream.concat(Arrays.stream(kept), Arrays.stream(fresh))
                .distinct()
                .toArray();
        return Ranking.descending(all, lots::peek);
    }

    @Override
    public Memory remember(WiringProblem given, Wiring chosen) {
        WiringProblem problem = given.forLinks(linkUse());
        return new Passive(passive(problem));
    }

    @Override
    public boolean readsFewCosts() {
        return true;
    }

    /** The peer's own partial view is the passive view. */
    @Override
    public Reads reads(int degree) {
        return Reads.of(Input.IN_LINKS, Input.LINK_COUNTS).with(Input.SAMPLE, candidates);
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.RING;
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.BOTH_WAYS;
    }

    @Override
    public Optional<String> degreeWarning(int degree) {
        return Math.round(untouched * degree) >= degree ? Optional.of("optimises no link") : Optional.empty();
    }
}
