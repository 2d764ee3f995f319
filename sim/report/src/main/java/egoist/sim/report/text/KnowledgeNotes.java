package egoist.sim.report.text;

import egoist.program.ProgramContext;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.policy.Knowledge;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.text.PeerKnowledge.Fact;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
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
        Map<String, Set<Fact>> facts = new TreeMap<>();
        Map<String, String> undeclared = new TreeMap<>();
        for (Scenario.Chosen<WiringPolicy> policy : scenario.everyPolicy()) {
            WiringPolicy made = policy.made();
            int degree = made.degree(Collections.max(scenario.degrees()), Collections.max(scenario.peers()));
            WiringPolicy inner = PolicyDecorator.unwrap(made);
            Reads own = policy.selection().program() == null
                    ? Reads.UNDECLARED
                    : ProgramContext.of(inner.getClass()).get(() -> inner.reads(degree));
            Knowledge knows = own.isDeclared()
                    ? Knowledge.of(own)
                    : PolicyProfile.orOwn(policy.name())
                            .knows(policy.selection().values());
            if (knows != Knowledge.MESH) {
                PeerKnowledge known = scenario.partialViews()
                        ? PeerKnowledge.withPartialView(made, degree)
                        : PeerKnowledge.withFullView(knows, made, degree);
                labels.computeIfAbsent(known.text(), key -> new TreeSet<>()).add(policy.label());
                facts.put(policy.label(), known.facts());
            }
            if (scenario.partialViews() && policy.selection().program() != null && !own.isDeclared()) {
                undeclared.put(policy.label(), policy.selection().isJava() ? "override reads()" : "declare 'reads'");
            }
        }
        List<Note> notes = new ArrayList<>();
        if (labels.size() > 1) {
            String each = labels.entrySet().stream()
                    .sorted(Comparator.comparing(group -> group.getValue().first()))
                    .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
                    .collect(Collectors.joining("; ", "", "."));
            notes.add(NoteKind.KNOWLEDGE
                    .note(whoKnowsMore(facts))
                    .advising("that is part of their design")
                    .withDetail(each)
                    .onPolicies(labels.values().stream().flatMap(Set::stream).toList()));
        }
        undeclared.forEach((label, advice) -> notes.add(NoteKind.POLICY_INPUT
                .note(label
                        + " does not declare what it reads, so its candidates and its control traffic include a search"
                        + " for the nearest peers and their links")
                .advising(advice + " to select the search")
                .onPolicies(List.of(label))));
        return notes;
    }

    /** @param facts by the label of each policy */
    private static String whoKnowsMore(Map<String, Set<Fact>> facts) {
        String most = labels(facts, own -> facts.values().stream().allMatch(own::containsAll));
        String least = labels(facts, own -> facts.values().stream().allMatch(other -> other.containsAll(own)));
        if (most.equals(least)) {
            return "a peer knows different things with " + String.join(" and with ", facts.keySet());
        }
        if (most.isEmpty() || least.isEmpty()) {
            return "a peer knows " + (least.isEmpty() ? "most with " + most : "least with " + least);
        }
        return Set.copyOf(facts.values()).size() == 2
                ? "a peer knows more with " + most + " than with " + least
                : "a peer knows most with " + most + ", and least with " + least;
    }

    private static String labels(Map<String, Set<Fact>> facts, Predicate<Set<Fact>> test) {
        return facts.keySet().stream()
                .filter(label -> test.test(facts.get(label)))
                .collect(Collectors.joining(", "));
    }
}
