package egoist.sim.report.text;

import egoist.protocol.policy.WiringPolicy;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.group.Group;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes warnings for a scenario that divides its peers into groups, if the groups' settings may surprise the user. For
 * example, a group may be so small that it has no peers, or no path may lead to its peers.
 */
public final class GroupNotes {
    private GroupNotes() {}

    /** Returns the notes for all points of a sweep, without duplicates. */
    public static List<String> of(Sweep sweep) {
        Stream<String> notes = sweep.scenarios().values().stream()
                .flatMap(scenario -> Stream.concat(
                        scenario.groups().all().stream().flatMap(group -> of(scenario, group).stream()),
                        propagations(scenario)));
        return Stream.concat(notes, messageClass(sweep)).distinct().toList();
    }

    private static Stream<String> messageClass(Sweep sweep) {
        return sweep.scenarios().values().stream()
                .filter(scenario -> scenario.publishes()
                        && !scenario.groups().isEmpty()
                        && scenario.applications().stream().noneMatch(Propagation.class::isInstance))
                .flatMap(scenario -> scenario.messages().published().keySet().stream())
                .limit(1)
                .filter(name -> !name.isEmpty())
                .map(name -> "the table of groups (--details) has the times of the class " + name
                        + "; measures.csv has those of every class, at group-NAME");
    }

    private static Stream<String> propagations(Scenario scenario) {
        return scenario.groups().isEmpty()
                        || scenario.applications().stream()
                                        .filter(Propagation.class::isInstance)
                                        .count()
                                < 2
                ? Stream.empty()
                : Stream.of(
                        "the table of groups has the times of the first application propagation; measures.csv has those"
                                + " of the others, at group-NAME");
    }

    private static List<String> of(Scenario scenario, Group group) {
        List<String> notes = new ArrayList<>();
        Group.Policy own = group.policy();
        Stream<Scenario.Chosen<WiringPolicy>> policies = own == null
                ? scenario.policies().stream()
                : Stream.of(new Scenario.Chosen<>(own.selection(), own.made()));
        List<String> oneWay = policies.filter(policy -> policy.made().linkUse() == WiringPolicy.LinkUse.ONE_WAY)
                .map(Scenario.Chosen::label)
                .toList();
        if (!group.acceptsLinks() && !oneWay.isEmpty()) {
            notes.add("the peers of " + group.name() + " accept no links, and with " + String.join(", ", oneWay)
                    + " their own links are one-way, so no path leads to them");
        }
        int peers = Collections.min(scenario.peers());
        if (group.members().share() > 0 && Math.round(group.members().share() * peers) == 0) {
            notes.add(
                    "the share of " + group.name() + " is less than one of " + peers + " peers, so the group is empty");
        }
        return notes;
    }
}
