package egoist.sim.policy;

import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;

/**
 * The information that a peer needs in order to run a neighbour selection policy. For example, one policy needs only
 * the list of members, while another needs the link costs between all pairs of peers. The simulator shows this
 * requirement to users, and uses it to decide whether real nodes could run the policy.
 */
public enum Knowledge {
    MEMBERS("only the list of members"),
    SAMPLED_COSTS("its own link costs to a few peers at a time"),
    OWN_COSTS("its own link costs to all peers"),
    COORDINATES("the network coordinates of all peers"),
    DELIVERIES("when each neighbour delivers a message"),
    DELIVERIES_AND_OWN_COSTS("its own link costs to all peers, and when each neighbour delivers a message"),
    LANDMARKS("its own link costs to a few peers at a time, and their distances to a few landmarks"),
    LINK_STATE("its own link costs to all peers, and all links of the overlay with their costs"),
    ALL_COSTS("the link costs of all pairs of peers"),
    MESH("the cost of every link, as it links to all peers"),
    FILE("its links from a file");

    private final String text;

    Knowledge(String text) {
        this.text = text;
    }

    /** Returns what a policy with a declaration of inputs knows if peers have full views. */
    public static Knowledge of(Reads reads) {
        if (!reads.isDeclared() || reads.has(Input.LINKS)) {
            return LINK_STATE;
        }
        if (reads.hasAny(Input.COSTS, Input.VIEW) || reads.count(Input.NEAREST) > 0) {
            return reads.scoresDeliveries() ? DELIVERIES_AND_OWN_COSTS : OWN_COSTS;
        }
        if (reads.has(Input.LANDMARKS)) {
            return LANDMARKS;
        }
        return reads.has(Input.SAMPLE) ? SAMPLED_COSTS : reads.scoresDeliveries() ? DELIVERIES : MEMBERS;
    }

    @Override
    public String toString() {
        return text;
    }
}
