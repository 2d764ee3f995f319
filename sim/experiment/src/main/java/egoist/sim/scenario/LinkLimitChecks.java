package egoist.sim.scenario;

import egoist.config.Problem;
import egoist.config.Section;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.Group;
import egoist.sim.group.LinkRoom;
import egoist.sim.group.Membership;
import egoist.sim.group.MixedPolicy;
import egoist.sim.sweep.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Checks that a scenario leaves room for all the links that its peers want to open. A scenario may limit how many
 * incoming links the peers of a group accept, even to zero. If the limits allowed too few links in total, the first
 * links would use up all the room. No peer could then move a link to another neighbour.
 */
final class LinkLimitChecks {
    private final Scenario scenario;
    private final Section section;
    private final Point point;
    /** The first error of each policy, by label. */
    private final Map<String, Problem> problems = new LinkedHashMap<>();

    LinkLimitChecks(Scenario scenario, Section section, Point point) {
        this.scenario = scenario;
        this.section = section;
        this.point = point;
    }

    List<Problem> problems() {
        return List.copyOf(problems.values());
    }

    /** Checks the runs on one network, given the values of k for each policy's label. */
    void check(Membership membership, int peers, Function<String, List<Integer>> degrees) {
        List<Group> groups = membership.groups();
        if (IntStream.range(0, groups.size())
                .noneMatch(group -> groups.get(group).changesLinks() && membership.ids(group).length > 0)) {
            return;
        }
        for (Scenario.Chosen<WiringPolicy> policy : scenario.policies()) {
            List<WiringPolicy> own = groups.stream()
                    .map(group -> group.policy() == null
                            ? policy.made()
                            : group.policy().made())
                    .toList();
            // Planned changes open no k links, and only use the room that is left.
            boolean limited = !ChangePolicies.plansChanges(policy)
                    && own.stream().anyMatch(each -> each.mostLinks(1) != TwoWayLinks.ANY_LINKS);
            for (int degree : degrees.apply(policy.label())) {
                if (limited && !problems.containsKey(policy.label())) {
                    MixedPolicy mixed = new MixedPolicy(membership, own, degree);
                    LinkRoom room = LinkRoom.of(
                            scenario.partialViews() ? mixed : mixed.withRoomForAll(peers, !scenario.simulated()),
                            peers);
                    if (room.withoutRoom() > 0) {
                        problems.put(policy.label(), problem(policy.label(), degree, peers, room));
                    }
                }
            }
        }
    }

    private Problem problem(String policy, int degree, int peers, LinkRoom room) {
        return section.problem(
                ScenarioCodes.NO_ROOM,
                GroupFormat.KEY,
                room.withoutRoom() + " of the " + room.opened() + " links have no room within the peers' link limits ("
                        + policy + ", n = " + peers + ", k = " + degree
                        + (point.values().isEmpty() ? "" : ", " + point) + ")",
                "raise 'most-links' or 'in-links', lower k, or let more peers accept links",
                "to leave out only these runs, use 'where'");
    }
}
