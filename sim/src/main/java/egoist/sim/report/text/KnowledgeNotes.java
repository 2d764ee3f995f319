package egoist.sim.report.text;

import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.policy.Knowledge;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writes a caveat if the neighbour selection policies in a scenario do not have the same information about the network.
 * For example, one policy may know all links of the overlay, while another knows only the list of members. The caveat
 * says what a peer knows under each policy.
 */
final class KnowledgeNotes {
    private KnowledgeNotes() {}

    /** Returns the notes. With partial views they name the search that each policy is given. */
    static List<Note> of(Scenario scenario) {
        Map<String, TreeSet<String>> labels = new TreeMap<>();
        NavigableMap<Integer, Set<String>> byExtent = new TreeMap<>();
        TreeSet<String> undeclared = new TreeSet<>();
        for (Scenario.Chosen<WiringPolicy> policy : scenario.everyPolicy()) {
            WiringPolicy made = policy.made();
            int degree = made.degree(Collections.max(scenario.degrees()), Collections.max(scenario.peers()));
            Reads own = policy.selection().program() == null
                    ? Reads.UNDECLARED
                    : PolicyDecorator.unwrap(made).reads(degree);
            Knowledge knows = own.isDeclared()
                    ? Knowledge.of(own)
                    : PolicyProfile.orOwn(policy.name())
                            .knows(policy.selection().values());
            if (knows != Knowledge.MESH) {
                String text = scenario.partialViews() && knows != Knowledge.LANDMARKS
                        ? search(Discovery.of(made.reads(degree), degree))
                        : knows.toString();
                boolean scores = scenario.partialViews()
                        ? made.reads(degree).scoresDeliveries()
                        : own.scoresDeliveries()
                                && knows != Knowledge.DELIVERIES
                                && knows != Knowledge.DELIVERIES_AND_OWN_COSTS;
                labels.computeIfAbsent(
                                text + (scores ? ", and " + Knowledge.DELIVERIES : "") + further(own),
                                key -> new TreeSet<>())
                        .add(policy.label());
                int extent = scenario.partialViews() && knows != Knowledge.LANDMARKS
                        ? extent(Discovery.of(made.reads(degree), degree))
                        : extent(knows);
                boolean extra = scores || !further(own).isEmpty();
                byExtent.computeIfAbsent(2 * extent + (extra ? 1 : 0), key -> new TreeSet<>())
                        .add(policy.label());
            }
            if (scenario.partialViews() && policy.selection().program() != null && !own.isDeclared()) {
                undeclared.add(policy.label());
            }
        }
        List<Note> notes = new ArrayList<>();
        if (labels.size() > 1) {
            String each = labels.entrySet().stream()
                    .sorted(Comparator.comparing(group -> group.getValue().first()))
                    .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
                    .collect(Collectors.joining("; ", "", "."));
            notes.add(NoteKind.KNOWLEDGE
                    .note(whoKnowsMore(byExtent))
                    .advising("that is part of their design")
                    .withDetail(each)
                    .onPolicies(labels.values().stream().flatMap(Set::stream).toList()));
        }
        undeclared.forEach(label -> notes.add(NoteKind.POLICY_INPUT
                .note(label
                        + " does not declare what it reads, so its candidates and its control traffic include a search"
                        + " for the nearest peers and their links")
                .advising("declare 'reads' to select the search")
                .onPolicies(List.of(label))));
        return notes;
    }

    private static String whoKnowsMore(NavigableMap<Integer, Set<String>> byExtent) {
        String most = String.join(", ", byExtent.lastEntry().getValue());
        String least = String.join(", ", byExtent.firstEntry().getValue());
        return switch (byExtent.size()) {
            case 1 ->
                "a peer knows different things with "
                        + String.join(" and with ", byExtent.lastEntry().getValue());
            case 2 -> "a peer knows more with " + most + " than with " + least;
            default -> "a peer knows most with " + most + ", and least with " + least;
        };
    }

    /** Ranks knowledge by the part of the network that it covers: none, a few links, all of the peer's own, or others' too. */
    private static int extent(Knowledge knows) {
        return switch (knows) {
            case MEMBERS, FILE -> 0;
            case SAMPLED_COSTS, DELIVERIES -> 1;
            case OWN_COSTS, COORDINATES, LANDMARKS -> 2;
            case DELIVERIES_AND_OWN_COSTS -> 3;
            case LINK_STATE -> 4;
            case ALL_COSTS, MESH -> 5;
        };
    }

    private static int extent(Discovery search) {
        return search.measures() ? 1 + (search.kept() > 0 ? 1 : 0) + (search.links() ? 1 : 0) : 0;
    }

    private static String search(Discovery search) {
        if (!search.measures()) {
            return "a random sample of the members";
        }
        return "its own link costs to a few random peers"
                + (search.kept() > 0 ? " and to the nearest ones that it finds" : "")
                + (search.links() ? ", and their links" : "");
    }

    /** Names the inputs of a user's policy that no built-in one has. */
    private static String further(Reads reads) {
        return (reads.has(Input.GROUPS) ? ", and each member's group" : "")
                + (reads.has(Input.PARTNER_COSTS) && !reads.allows(Input.COSTS)
                        ? ", and the costs of its present links"
                        : "");
    }
}
