package egoist.protocol.policy;

import egoist.protocol.overlay.Wiring;

/**
 * Full mesh: a link to every member, regardless of k. With shortest-path routing it is the bound that no wiring of k
 * links can beat (EGOIST, CoNEXT 2008, section 4.2). With at most one relay it is RON (Andersen, Balakrishnan,
 * Kaashoek, Morris, SOSP 2001); the quorum system of Sontag, Zhang, Phanishayee, Andersen and Karger (CoNEXT 2009)
 * finds the same paths with less traffic. Without relays it is the underlying network.
 */
public final class FullMesh implements WiringPolicy {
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
