package egoist.protocol.policy.bounded;

import egoist.protocol.landmark.LandmarkVectors;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.SeeksAllPaths;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.SoftLimit;
import java.util.List;

/**
 * The neighbour selection policy {@code bounded-best-response}, for overlays that are too large for a peer to know all
 * links. A peer minimises its distances to a few reference peers, called <em>landmarks</em>, instead of to all peers,
 * and probes only a fixed number of possible neighbours. Links are bidirectional. This record holds the parameters, and
 * {@link BoundedSearch} has the algorithm.
 *
 * <p>Each call of {@link #choose} computes the distances to the landmarks anew. In the simulator's mode {@code game},
 * the peers take turns to choose their links and send no messages. To save time in that mode, the simulator does not
 * call {@code choose}. Instead it computes the distances for all peers together, once per round of turns.
 *
 * @param landmarks the number of peers whose distances stand for the distances to all peers
 * @param probes the number of candidates drawn for one choice; repeated draws and current neighbours are not probed
 * @param limit the greatest number of links of a peer, 0 for no limit, or {@link #BY_DEGREE}
 * @param epsilon the share of its cost that a peer must save to swap a link
 * @param redundancy the share of its cost that a peer gives up to link to a peer that has no other incoming link.
 *     Selfish peers leave half of all peers without incoming links, and those are the ones that crashes cut off
 */
public record BoundedBestResponse(int landmarks, int probes, int limit, double epsilon, double redundancy)
        implements WiringPolicy, LandmarkRule, SeeksAllPaths, SoftLimit {
    /** The soft limit that lets a peer accept 2.5 links for each link that it opens. */
    static final int BY_DEGREE = -1;

    private static final int FIRM_BY_DEGREE = -2;

    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.integer("landmarks", 64, 1, 1_024, "number of peers to which every peer knows its distance"),
            Parameter.integer(
                    "probes",
                    40,
                    1,
                    10_000,
                    "greatest number of peers probed for a decision; repeated draws and partners are skipped"),
            Parameter.integer(
                    "most-links",
                    BY_DEGREE,
                    BY_DEGREE,
                    100_000,
                    "greatest number of links of a peer, in-links included; 0 for no limit; -1 for 3.5 times the"
                            + " links that it opens, which is 7 at k = 4, and which yields with full views if a peer has"
                            + " no other way in"),
            Parameter.number("epsilon", 0.003, 0, 1, "share of its cost that a peer must save to rewire"),
            Parameter.number(
                    "redundancy",
                    0.02,
                    0,
                    1,
                    "share of its cost that a peer gives up to link to a peer that has no other in-link; with 0,"
                            + " crashes cut off far more peers"));

    /** The number of decisions that a peer has made, which stands for the epoch when landmarks are elected. */
    private record Decisions(int count) implements Memory {}

    /** Creates the policy from the values of {@link #PARAMETERS}. */
    public static BoundedBestResponse of(Parameters parameters) {
        return new BoundedBestResponse(
                parameters.integer("landmarks"),
                parameters.integer("probes"),
                parameters.integer("most-links"),
                parameters.number("epsilon"),
                parameters.number("redundancy"));
    }

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        int[] linkable = problem.linkable();
        if (linkable.length <= problem.degree()) {
            return Wiring.of(linkable);
        }
        return LinkStateSearchContext.decide(this, problem, linkable, decisions(problem) / LandmarkVectors.PERIOD);
    }

    private static int decisions(WiringProblem problem) {
        return problem.memory() instanceof Decisions made ? made.count() : 0;
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return new Decisions(decisions(problem) + 1);
    }

    /** The nearest peers are needed only among peers that send no vectors. */
    @Override
    public Reads reads(int degree) {
        return Reads.of().with(Input.NEAREST, (degree + 1) / 2).with(Input.SAMPLE, Math.max(1, 3 * probes / 10));
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public LinkUse linkUse() {
        return LinkUse.BOTH_WAYS;
    }

    @Override
    public boolean isSoft() {
        return limit == BY_DEGREE;
    }

    @Override
    public WiringPolicy withoutLimit() {
        return new BoundedBestResponse(landmarks, probes, TwoWayLinks.ANY_LINKS, epsilon, redundancy);
    }

    @Override
    public WiringPolicy withFirmLimit() {
        return new BoundedBestResponse(landmarks, probes, FIRM_BY_DEGREE, epsilon, redundancy);
    }

    @Override
    public int mostLinks(int degree) {
        return limit == BY_DEGREE || limit == FIRM_BY_DEGREE ? SoftLimit.byDegree(degree) : limit;
    }

    /**
     * Returns the number of in-links beyond which a peer of the protocol refuses requests. It is always more than the
     * links that the peer opens, because a newcomer could not join an overlay in which all peers are full.
     */
    @Override
    public int mostInLinks(int degree) {
        int most = mostLinks(degree);
        return most == TwoWayLinks.ANY_LINKS ? Integer.MAX_VALUE : Math.max(degree + 1, most - degree);
    }
}
