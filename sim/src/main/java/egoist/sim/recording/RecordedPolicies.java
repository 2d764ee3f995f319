package egoist.sim.recording;

import static egoist.sim.recording.ScenarioText.flow;
import static egoist.sim.recording.ScenarioText.quoted;
import static egoist.sim.recording.ScenarioText.some;

import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.EntryLimits;
import egoist.sim.policy.PolicyProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the settings {@code k} (the number of links per peer), {@code policies} and {@code groups} for a scenario file
 * that simulates a recorded real overlay. The first two settings copy the number of links and the neighbour selection
 * policy of the node through which the overlay was observed. Members that differ from that node are put into groups,
 * one for each combination of policy and number of links.
 */
final class RecordedPolicies {
    private final Recording recording;
    private final List<String> names;
    private final MemberPolicy own;
    private final Map<MemberPolicy, List<String>> groups = new LinkedHashMap<>();

    /** The members that are given the recorded member's settings, by the reason. */
    private final Map<String, List<String>> assumed = new LinkedHashMap<>();

    RecordedPolicies(Recording recording) {
        this.recording = recording;
        this.names = recording.names();
        this.own = recording.setup.policy();
        for (int member = 0; member < names.size(); member++) {
            String id = recording.members().get(member).id();
            if (!id.equals(recording.setup.id())) {
                add(id, names.get(member));
            }
        }
    }

    private void add(String id, String name) {
        MemberPolicy policy = recording.policies.get(id);
        if (policy == null) {
            assume("do not announce their settings", name);
        } else if (!canSimulate(policy)) {
            assume("run " + policy.name() + " in a way that this scenario cannot simulate", name);
        } else if (!policy.equals(recording.policies.get(recording.setup.id()))) {
            groups.computeIfAbsent(policy, key -> new ArrayList<>()).add(name);
        }
    }

    private void assume(String reason, String name) {
        assumed.computeIfAbsent(reason, key -> new ArrayList<>()).add(name);
    }

    /** A later version can have other options, and all peers of a simulation must allow equally many relays. */
    private boolean canSimulate(MemberPolicy policy) {
        try {
            return relays(policy) == relays(own);
        } catch (RefusalException e) {
            return false;
        }
    }

    private static int relays(MemberPolicy policy) {
        return policy.builtIn().map(WiringPolicy::mostRelays).orElse(WiringPolicy.ANY_RELAYS);
    }

    private Stream<MemberPolicy> all() {
        return Stream.concat(Stream.of(own), groups.keySet().stream());
    }

    private String groupName(MemberPolicy policy) {
        return "group-" + all().toList().lastIndexOf(policy);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("k: " + own.simulatedDegree(names.size()));
        lines.add("policies: [" + entry(own) + "]");
        if (!groups.isEmpty()) {
            lines.add("groups:");
        }
        groups.forEach((policy, members) -> {
            lines.add("  " + groupName(policy) + ":");
            lines.add("    names: "
                    + members.stream().map(ScenarioText::quoted).collect(Collectors.joining(", ", "[", "]")));
            lines.add("    policy: " + entry(policy));
            lines.add("    k: " + policy.simulatedDegree(names.size()));
        });
        return lines;
    }

    private String entry(MemberPolicy policy) {
        Map<String, String> entry = new LinkedHashMap<>(Map.of("policy", policy.name()));
        policy.options().forEach(entry::putIfAbsent);
        if (!"partial".equals(recording.setup.protocol().get("view"))
                && PolicyProfile.orOwn(policy.name()).has(PolicyProfile.Trait.OTHER_SYSTEM)
                && policy.builtIn().orElseThrow().connectivity() == WiringPolicy.Connectivity.RING) {
            // A node keeps the ring that the simulator would leave out. A partial view has none.
            entry.put(EntryLimits.RING.name(), "true");
        }
        return flow(entry);
    }

    /** The recorded links are measured without running any policy, so a built-in one can stand in for a program. */
    List<String> overridesForMeasuring() {
        List<String> overrides = new ArrayList<>();
        if (own.builtIn().isEmpty()) {
            overrides.add("policies=[{policy: k-random, as: " + quoted(own.name()) + "}]");
            overrides.add("k=" + Math.min(own.simulatedDegree(names.size()), names.size() - 1));
        }
        for (MemberPolicy policy : groups.keySet()) {
            if (policy.builtIn().isEmpty()) {
                overrides.add("groups." + groupName(policy) + ".policy=k-random");
                overrides.add("groups." + groupName(policy) + ".k=" + Math.min(policy.degree(), names.size() - 1));
            }
        }
        return overrides;
    }

    /** Returns whether announcements also list links that their origin did not open. */
    boolean useLinksBothWays() {
        return all().anyMatch(MemberPolicy::usesLinksBothWays);
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        String recorded = recording.setup.name();
        assumed.forEach((reason, members) -> notes.add(
                "these members " + reason + ", so they get the policy and k of " + recorded + ": " + some(members)));
        groups.forEach((policy, members) ->
                notes.add("the results bear the policy and k of " + recorded + ", but " + groupName(policy) + " runs "
                        + entry(policy) + " with k = " + policy.degree() + ": " + some(members)));
        all().filter(policy -> policy.builtIn().isEmpty())
                .map(MemberPolicy::name)
                .distinct()
                .forEach(
                        name -> notes.add(
                                "the policy " + name
                                        + " is not built in; copy its file beside the scenario, and run 'egoist sim allow' on that folder"));
        if (useLinksBothWays()) {
            notes.add(
                    "links are used both ways, and announcements do not say which end chose one, so the rewirings per epoch are not reported"
                            + " and history.csv.gz has each link twice");
        } else {
            own.builtIn().ifPresent(policy -> noteSurplusLinks(policy, notes));
        }
        if (own.simulatedDegree(names.size()) < own.degree()) {
            notes.add("k is " + own.simulatedDegree(names.size()) + " instead of " + own.degree()
                    + ", which gives each of " + names.size() + " members the same links");
        }
        return notes;
    }

    private void noteSurplusLinks(WiringPolicy policy, List<String> notes) {
        int most = Math.max(policy.degree(own.degree(), names.size(), 1), policy.degree(own.degree(), names.size()));
        List<String> more = recording.last().links().entrySet().stream()
                .filter(member -> member.getValue().length > most)
                .map(member -> names.get(member.getKey()))
                .filter(name -> assumed.values().stream().anyMatch(members -> members.contains(name)))
                .toList();
        if (!more.isEmpty()) {
            notes.add("these members have more links than k = " + own.degree()
                    + " allows, so their settings may differ; describe them under 'groups': " + some(more));
        }
    }
}
