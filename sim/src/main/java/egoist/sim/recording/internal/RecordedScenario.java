package egoist.sim.recording.internal;

import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.EntryLimits;
import egoist.sim.policy.internal.PolicyProfile;
import egoist.sim.report.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Writes the scenario that simulates a recorded overlay, and says where it may differ from that overlay. */
final class RecordedScenario {
    /** A real overlay has long settled, so the simulated one gets this many epochs before it is measured. */
    private static final int WARMUP_EPOCHS = 10;

    private static final int WARMUP_PINGS = 3;

    /** The variation of delays above which a note says that the simulation lacks it. */
    private static final double NOISY = 0.1;

    private static final int MAX_LISTED = 8;

    private final Recording recording;
    private final NodeSetup setup;
    private final List<String> names;
    private final Optional<WiringPolicy> policy;
    private final int[][] delays;

    RecordedScenario(Recording recording, int[][] delays) {
        this.recording = recording;
        this.setup = recording.setup;
        this.names = recording.names();
        this.policy = setup.builtIn();
        this.delays = delays;
    }

    String text(String delayFile, String sessionFile) {
        long warmup = warmupMicros();
        List<String> lines = new ArrayList<>(List.of("# Written by 'egoist sim record'."));
        notes().forEach(note -> lines.add("# - " + note.replaceAll("[\\p{Cntrl}\\u0085\\u2028\\u2029]", " ")));
        lines.add("name: " + quoted(setup.overlay() + "-simulated"));
        lines.add("description: "
                + quoted("The overlay " + setup.overlay() + ", with the delays and settings recorded through "
                        + setup.name() + "."));
        lines.add("mode: protocol");
        lines.add("peers: " + names.size());
        lines.add("k: " + degree());
        Map<String, String> chosen = new LinkedHashMap<>(Map.of("policy", setup.policy()));
        chosen.putAll(setup.policyValues());
        if (PolicyProfile.orOwn(setup.policy()).has(PolicyProfile.Trait.OTHER_SYSTEM)
                && policy.orElseThrow().connectivity() == WiringPolicy.Connectivity.RING) {
            // A node keeps the ring that the simulator would leave out.
            chosen.put(EntryLimits.RING.name(), "true");
        }
        lines.add("policies: [" + flow(chosen) + "]");
        lines.add("seeds: 5");
        lines.add("network:");
        lines.add("  latency: {model: matrix, file: " + delayFile
                + ", kind: rtt, unit: ms, names: \"no\", missing: none, choose: first}");
        lines.add("protocol:");
        lines.add("  defaults: node");
        setup.protocol().forEach((key, value) -> lines.add("  " + key + ": " + scalar(value)));
        lines.add("warmup: " + Durations.text(warmup));
        lines.add("duration: " + Durations.text(warmup + recording.last().atMicros()));
        lines.add("sample: " + Durations.text(recording.sampleMicros));
        if (recording.hasChurn()) {
            lines.add("churn: {model: trace, file: " + sessionFile + ", assign: by-name, begin: "
                    + Durations.text(warmup) + ", crashes: " + Numbers.text(recording.crashShare()) + "}");
        }
        // The fault would also part hidden members in one LAN. Without it, the missing delays keep the others apart.
        if (!hidden().isEmpty() && !hiddenMembersMeet()) {
            lines.add("faults: {fault: hidden, peers: " + quoted(String.join(",", hidden())) + "}");
        }
        return String.join("\n", lines) + "\n";
    }

    /** Returns the overrides under which the scenario describes the recording itself. */
    List<String> overridesForMeasuring() {
        List<String> overrides = new ArrayList<>(List.of(
                "name=" + quoted(setup.overlay() + "-recorded"),
                "description=" + quoted("The real overlay " + setup.overlay() + ", as " + setup.name() + " saw it."),
                "seeds=1",
                "warmup=0s",
                "duration="
                        + Durations.text(Math.max(1_000_000, recording.last().atMicros()))));
        if (recording.hasChurn()) {
            overrides.add("churn.begin=0s");
        }
        if (policy.isEmpty()) {
            // The recorded links are measured without running any policy, so only the label matters.
            overrides.add("policies=[{policy: k-random, as: " + quoted(setup.policy()) + "}]");
            overrides.add("k=" + Math.min(degree(), names.size() - 1));
        }
        return overrides;
    }

    /**
     * A node accepts a k that its overlay is too small for, but a scenario does not. Two-way links count twice, and only
     * the simulator lets some peers open a further one for an odd k.
     */
    private int degree() {
        int others = names.size() - 1;
        return usesLinksBothWays()
                ? 2 * Math.min(Math.max(1, setup.degree() / 2), others)
                : Math.min(setup.degree(), others);
    }

    private long warmupMicros() {
        Parameters protocol = setup.protocolParameters();
        long micros = Math.max(WARMUP_EPOCHS * protocol.micros("epoch"), WARMUP_PINGS * protocol.micros("ping"));
        return (Math.max(micros, 1_000_000) + recording.sampleMicros - 1)
                / recording.sampleMicros
                * recording.sampleMicros;
    }

    private List<String> hidden() {
        return IntStream.range(0, names.size())
                .filter(member -> recording.members().get(member).hidden())
                .mapToObj(names::get)
                .toList();
    }

    /** Returns whether announcements also list links that their origin did not open. */
    boolean usesLinksBothWays() {
        return policy.map(each -> each.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS)
                .orElse(setup.bothWays());
    }

    /** Returns what the member could not see, and what else a reader of the recording should know. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        notes.add(
                "members do not announce their settings, so the scenario gives all of them the policy, k and protocol settings of "
                        + setup.name());
        notes.add(
                "control traffic, packet loss and changes of delays are not recorded; each link counts with the median delay of its pair");
        notes.add("the history has the differences between samples " + Durations.text(recording.sampleMicros)
                + " apart, without causes, refusals or shorter-lived links"
                + (usesLinksBothWays() ? ", and lists each link from both its ends" : ""));
        double variation = recording.delays.variation();
        if (variation > NOISY) {
            notes.add("the reports on a typical pair's delay vary by " + Math.round(100 * variation)
                    + " %; nodes ignore differences"
                    + " within such noise, so the simulation will be too good unless you add 'network.jitter'");
        }
        notes.addAll(setup.notes());
        addPolicyNotes(notes);
        if (recording.ringShare() > 0) {
            notes.add("the ring held about " + (int) Math.ceil(100 * recording.ringShare()) + " % of the links, which "
                    + setup.policy() + " did not choose");
        }
        long unknown = IntStream.range(0, names.size())
                .mapToLong(a -> IntStream.range(0, a)
                        .filter(b -> delays[a][b] == MeasuredDelays.UNKNOWN)
                        .count())
                .sum();
        if (unknown > 0) {
            notes.add(unknown + " of " + names.size() * (names.size() - 1L) / 2
                    + " pairs of members reported no delay, as hidden members do"
                    + " between them; in the scenario, such pairs cannot exchange messages");
        }

        if (recording.hasChurn()) {
            notes.add("joins and departures are those that " + setup.name() + " noticed, to the nearest "
                    + Durations.text(recording.sampleMicros)
                    + "; it notices a crash late, and cannot tell one from a partition");
        }
        List<String> renamed = IntStream.range(0, names.size())
                .filter(member -> !names.get(member)
                        .equals(recording.members().get(member).name()))
                .mapToObj(names::get)
                .toList();
        if (!renamed.isEmpty()) {
            notes.add(
                    "members whose names are not unique or cannot stand in a list of peers have a part of their id appended: "
                            + some(renamed));
        }
        notes.addAll(recording.notes);
        return notes;
    }

    private boolean hiddenMembersMeet() {
        IntPredicate hidden = member -> recording.members().get(member).hidden();
        return IntStream.range(0, names.size())
                .filter(hidden)
                .anyMatch(a ->
                        IntStream.range(0, a).filter(hidden).anyMatch(b -> delays[a][b] != MeasuredDelays.UNKNOWN));
    }

    private void addPolicyNotes(List<String> notes) {
        if (policy.isEmpty()) {
            notes.add("the policy " + setup.policy()
                    + " is not built in; copy its file beside the scenario, and run 'egoist sim allow' on that folder");
        }
        if (usesLinksBothWays()) {
            notes.add(
                    "links are used both ways, and announcements do not say which end chose one, so the rewirings per epoch are not reported"
                            + " and the history has each link twice");
        } else if (policy.isPresent()) {
            int most = policy.get().degree(setup.degree(), names.size(), 1);
            List<String> more = recording.last().links().entrySet().stream()
                    .filter(member -> member.getValue().length
                            > Math.max(most, policy.get().degree(setup.degree(), names.size())))
                    .map(member -> names.get(member.getKey()))
                    .toList();
            if (!more.isEmpty()) {
                notes.add("these members have more links than k = " + setup.degree()
                        + " allows, so their settings may differ; describe them under 'groups': " + some(more));
            }
        }
        if (degree() < setup.degree()) {
            notes.add("k is " + degree() + " instead of " + setup.degree() + ", which gives each of " + names.size()
                    + " members the same links");
        }
    }

    private static String some(List<String> names) {
        return names.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED ? ", ..." : "");
    }

    private static String flow(Map<String, String> values) {
        return values.entrySet().stream()
                .map(each -> scalar(each.getKey()) + ": " + scalar(each.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** The API reports every value as text, so numbers and flags must stay unquoted to keep their types. */
    private static String scalar(String value) {
        return value.matches("[A-Za-z0-9_.+-]+%?") ? value : quoted(value);
    }

    /** A JSON string is also a YAML string. */
    private static String quoted(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }
}
