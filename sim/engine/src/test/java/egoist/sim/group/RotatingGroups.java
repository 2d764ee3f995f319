package egoist.sim.group;

import egoist.protocol.policy.WiringPolicy;
import java.util.List;
import java.util.stream.IntStream;

/** Gives policies to the peers in rotation, for tests without a scenario. */
public final class RotatingGroups {
    private RotatingGroups() {}

    /** Returns a policy under which peer i follows {@code parts.get(i % parts.size())}. */
    public static WiringPolicy of(List<WiringPolicy> parts, int peers, int degree) {
        Membership groups = new Membership(
                parts.stream().map(part -> Group.others()).toList(),
                IntStream.range(0, peers).map(peer -> peer % parts.size()).toArray());
        return new MixedPolicy(groups, parts, degree);
    }
}
