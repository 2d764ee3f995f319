package egoist.sim.group;

import egoist.config.Selection;
import java.util.ArrayList;
import java.util.List;

/**
 * The expected share of a simulation's peers that belongs to one of the scenario's groups, with the policy and the
 * number of links of those peers. It is computed without building the simulated network, so it can be used for
 * estimates and warnings before the simulation starts.
 *
 * @param policy the policy of the group's peers in this simulation
 * @param degree their k in this simulation
 * @param share above 0; only a guess for a group that lists its peers
 */
public record GroupShare(Group group, Group.Policy policy, int degree, double share) {
    /** The share of the peers that a listed region or place is assumed to have. */
    private static final double PLACE_SHARE = 0.15;

    /**
     * Returns the groups that have peers; in a scenario without groups, one group of all peers.
     *
     * @param common the policy of the simulation
     * @param degree k of the simulation
     */
    public static List<GroupShare> of(Groups groups, Group.Policy common, int peers, int degree) {
        List<GroupShare> shares = new ArrayList<>();
        double left = peers;
        for (Group group : groups.isEmpty() ? List.of(Group.others()) : groups.all()) {
            Group.Members members = group.members();
            double listed = members.names().size() + members.places().size() * PLACE_SHARE * peers;
            double size = group.name().equals(Group.OTHERS)
                    ? left
                    : Math.round(members.drawn(peers)) + Math.min(listed, left / 2);
            left -= size;
            if (size > 0) {
                Group.Policy own = group.policy();
                shares.add(new GroupShare(group, own == null ? common : own, group.degree(degree), size / peers));
            }
        }
        return shares;
    }

    /** Returns whether the group's peers choose or accept links otherwise than peers with the given policy and k. */
    public boolean differsFrom(Group.Policy other, int k) {
        return !group.acceptsLinks() || degree != k || !same(policy.selection(), other.selection());
    }

    /** Returns whether two entries of a scenario select the same policy, whatever their labels. */
    public static boolean same(Selection one, Selection other) {
        return one.equals(other)
                || (one.program() == null
                        && one.name().equals(other.name())
                        && one.values().equals(other.values()));
    }
}
