package egoist.protocol.policy.published;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Models T-Man, a gossip protocol by which each peer finds its closest peers by round-trip time (Jelasity and Babaoglu,
 * ESOA 2005; Jelasity, Montresor, Babaoglu, Computer Networks 2009). A peer keeps a list of the closest peers that it
 * knows, and opens one-way links to the closest of them. Periodically, it picks a gossip partner from the first few
 * entries of the list. It adds the partner's list and some random peers to its own list, and then drops the farthest
 * entries.
 *
 * <p>In this model, a peer gossips once each time it makes its periodic choice of links. If the peer knows all links of
 * the overlay, it sends no gossip messages. It uses the partner's announced links in place of the partner's list, and
 * the partner learns nothing in return.
 */
public final class TMan implements WiringPolicy, PolicyHints {
    /** The policy's memory: the best peers that the deciding peer knows, which T-Man calls its view. */
    private record View(int[] peers) implements Memory {}

    private final int view;
    private final int foremost;
    private final int strangers;

    /**
     * @param view number of remembered peers, at least 1
     * @param foremost number of best peers of the view from which the partner is selected, at least 1
     * @param strangers number of random peers merged in each cycle, 0 or more
     */
    TMan(int view, int foremost, int strangers) {
        this.view = view;
        this.foremost = foremost;
        this.strangers = strangers;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        int[] best = KClosest.best(problem, merged(problem), problem.degree());
        return new Neighbours(problem).add(best).fill().wiring();
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return new View(merged(problem));
    }

    @Override
    public boolean readsFewCosts() {
        return true;
    }

    private int[] merged(WiringProblem problem) {
        SplitMix64 random = new SplitMix64(problem.seed() + 1);
        int[] found = problem.observed().view();
        Memory memory = found == null ? problem.memory() : new View(found);
        int[] known = memory instanceof View before ? Neighbours.linkable(problem, before.peers()) : new int[0];
        if (known.length == 0) {
            known = problem.linkableNeighbours();
        }
        int[] lots = problem.drawLinkable(strangers, random);
        int[] heard = {};
        int[] front = KClosest.best(problem, known, foremost);
        if (front.length > 0) {
            heard = linksOf(problem.overlay(), front[random.nextInt(front.length)]);
        }
        int[] all = IntStream.concat(Arrays.stream(known), IntStream.concat(Arrays.stream(heard), Arrays.stream(lots)))
                .filter(problem::isLinkable)
                .sorted()
                .distinct()
                .toArray();
        return KClosest.best(problem, all, Math.max(view, problem.degree()));
    }

    private static int[] linksOf(Overlay overlay, int peer) {
        int first = overlay.first(peer);
        return Arrays.copyOfRange(overlay.targets(), first, first + overlay.degree(peer));
    }

    /** A peer with a partial view exchanges the ranked views themselves. */
    @Override
    public Reads reads(int degree) {
        return Reads.of().with(Input.VIEW, view).with(Input.FOREMOST, foremost).with(Input.SAMPLE, strangers);
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.RING;
    }
}
