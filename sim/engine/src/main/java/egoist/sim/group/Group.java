package egoist.sim.group;

import egoist.config.Selection;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A named subset of the simulated peers with its own settings, such as another neighbour selection policy, a slower
 * uplink or dishonest behaviour. It holds one entry of the block {@code groups:} in a scenario file.
 *
 * @param policy the policy of its peers; null for the policy of the simulation
 * @param degree k of its peers; 0 for the k of the simulation
 * @param acceptsLinks whether other peers may open links to its peers
 * @param uplinkMbps the uplink rate of its peers; NaN for the rate that the application sets
 * @param downlinkMbps the downlink rate of its peers; NaN for the rate that the application sets
 * @param announcedUplinkMbps the uplink rate that its peers announce; NaN for their true rate
 * @param relaysMessages whether its peers are willing to forward the messages of others
 * @param accessMicros the one-way access delay of its peers; {@link #MODELLED_ACCESS} for that of the network
 * @param loss the probability that the access link of one of its peers loses a message, in either direction
 * @param weight the factor on the weight of its peers as targets and as sources of messages
 * @param churn how its peers join and leave; null for the scenario's churn
 * @param misbehaviour how all its peers behave; null if the scenario's misbehaviour applies to them
 */
public record Group(
        String name,
        Members members,
        @Nullable Policy policy,
        int degree,
        boolean acceptsLinks,
        double uplinkMbps,
        double downlinkMbps,
        double announcedUplinkMbps,
        boolean relaysMessages,
        int accessMicros,
        double loss,
        double weight,
        @Nullable ChurnModel churn,
        @Nullable Misbehaviour misbehaviour) {
    /** The name of the group of peers that belong to no other group. */
    public static final String OTHERS = "others";

    /** The access delay of a group that sets none. */
    public static final int MODELLED_ACCESS = -1;

    /** A policy, and the entry of the scenario from which it was created. */
    public record Policy(Selection selection, WiringPolicy made) {}

    /**
     * The rule that selects a group's peers. At most one component is not zero or empty.
     *
     * @param share the fraction of all peers, drawn at random
     * @param count the number of peers, drawn at random
     * @param names the names of nodes, or the ids of peers
     * @param places regions or places
     * @param rows the ids of the peers that a condition has selected in the table of peers
     */
    public record Members(double share, int count, List<String> names, List<String> places, List<Integer> rows) {
        /** Returns whether the peers are listed rather than drawn. */
        public boolean listed() {
            return !names.isEmpty() || !places.isEmpty() || !rows.isEmpty();
        }

        /** Returns the number of peers to draw from {@code peers}, before rounding. */
        double drawn(int peers) {
            return count + share * peers;
        }
    }

    /** Returns the group of the remaining peers, with no settings of its own. */
    public static Group others() {
        return new Group(
                OTHERS,
                new Members(0, 0, List.of(), List.of(), List.of()),
                null,
                0,
                true,
                Double.NaN,
                Double.NaN,
                Double.NaN,
                true,
                MODELLED_ACCESS,
                0,
                1,
                null,
                null);
    }

    /** Returns k of the group's peers in a simulation with the given k. */
    public int degree(int ofRun) {
        return degree == 0 ? ofRun : degree;
    }

    /** Returns whether the group has a setting that changes how links are chosen. */
    public boolean changesLinks() {
        return policy != null || degree != 0 || !acceptsLinks;
    }
}
