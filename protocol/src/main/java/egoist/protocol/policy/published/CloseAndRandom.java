package egoist.protocol.policy.published;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Optional;

/**
 * Models the neighbour selection of CougaR (Kolyvas and Voulgaris, DEBS 2022, arXiv 2207.04911). A peer opens some of
 * its links to the peers with the shortest round-trip times. It opens the remaining links to random peers, and keeps
 * those links. A parameter sets the share of each kind.
 *
 * <p>The model is based on the paper's abstract and on descriptions in later publications. Here a peer knows all other
 * peers instead of a sample. The optional limit on a peer's total number of links is not in the paper. Without the
 * limit, a peer that is close to many others could get any number of incoming links.
 */
public final class CloseAndRandom implements WiringPolicy, PolicyHints {
    private final double close;
    private final int mostLinks;

    /** @param close share of the links that go to the closest peers, 0 to 1 */
    public CloseAndRandom(double close) {
        this(close, TwoWayLinks.ANY_LINKS);
    }

    /**
     * Creates the policy with a limit on the number of links per peer.
     *
     * @param mostLinks maximum number of links of a peer, counting out-links and in-links; 0 for no limit
     */
    CloseAndRandom(double close, int mostLinks) {
        this.close = close;
        this.mostLinks = mostLinks;
    }

    @Override
    public Wiring choose(WiringProblem any) {
        WiringProblem problem = TwoWayLinks.withRoom(any.forLinks(linkUse()), mostLinks);
        Neighbours next = new Neighbours(problem);
        int count = (int) Math.round(close * problem.degree());
        return next.add(next.closest(count))
                .add(problem.linkableNeighbours())
                .fill()
                .wiring();
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of(Input.IN_LINKS).with(Input.NEAREST, (int) Math.round(close * degree));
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
    public boolean explores() {
        return false;
    }

    @Override
    public int mostLinks(int degree) {
        return mostLinks;
    }

    @Override
    public Optional<String> degreeWarning(int degree) {
        long closest = Math.round(close * degree);
        boolean mixes = close > 0 && close < 1;
        return mixes && (closest == 0 || closest == degree)
                ? Optional.of("has no " + (closest == 0 ? "close" : "random") + " link")
                : Optional.empty();
    }
}
