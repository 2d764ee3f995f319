package egoist.sim.policy;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.function.IntUnaryOperator;

/**
 * A neighbour selection policy whose peers derive their links from data that they all share, such as Chord's ring of
 * keys. The shared data is generated at random for each simulation.
 */
interface SharedStructure {
    /** Returns this policy for one simulation. */
    WiringPolicy in(Baselines.Context network);

    /** Returns the number of peers to which the source of a message sends it; 0 for only its neighbours. */
    int outburst();

    /** Chooses with link costs that are computed only when needed. The problem's own link costs are not read. */
    Wiring choose(WiringProblem problem, IntUnaryOperator costs);
}
