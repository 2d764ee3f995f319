package egoist.protocol.policy;

import egoist.protocol.overlay.Wiring;

/**
 * A baseline policy that links every peer to every other peer, ignoring the configured number of links. It models three
 * systems, depending on how many relays a path may use:
 *
 * <ul>
 *   <li>With any number of relays, it gives the best possible paths, which no overlay with fewer links can beat
 *       (EGOIST, CoNEXT 2008, section 4.2).
 *   <li>With at most one relay, it models Resilient Overlay Networks (Andersen, Balakrishnan, Kaashoek, Morris, SOSP
 *       2001). The quorum system of Sontag, Zhang, Phanishayee, Andersen and Karger (CoNEXT 2009) finds the same paths
 *       with less traffic.
 *   <li>Without relays, it models direct communication over the underlying network.
 * </ul>
 */
public final class FullMesh implements WiringPolicy, PolicyHints {
    private final int mostRelays;

    /** Creates a full mesh whose paths may use any number of relays. */
    public FullMesh() {
        this(ANY_RELAYS);
    }

    /**
     * @param mostRelays maximum number of relays on a path, 0 or more
     */
    public FullMesh(int mostRelays) {
        this.mostRelays = mostRelays;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return Wiring.of(problem.linkable());
    }

    @Override
    public boolean followsMembershipAlone() {
        return true;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public int mostRelays() {
        return mostRelays;
    }

    @Override
    public int degree(int configured, int members) {
        return Math.max(1, members - 1);
    }
}
