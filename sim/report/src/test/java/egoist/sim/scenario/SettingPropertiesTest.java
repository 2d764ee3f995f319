package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Key;
import egoist.config.Shape;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses the settings of groups, the faults and the preferences with every application, forwarding rule and kind of run.
 * The cases come from the declarations, so a new key or entry is covered, or fails until it has a value here.
 */
class SettingPropertiesTest {
    private static final ScenarioRegistries REGISTRIES = ScenarioRegistries.standard();
    private static final ScenarioReader READER = new ScenarioReader(REGISTRIES);
    private static final Map<Workload, SmallRun> BASELINES = new HashMap<>();

    /** A value without effect for each key of a group that has no default. */
    private static final Map<String, String> NEUTRAL = Map.of(
            "policy",
            "k-random",
            "k",
            "4",
            "uplink-mbps",
            "50",
            "announced-uplink-mbps",
            "50",
            "downlink-mbps",
            "1000000",
            "access",
            "0s",
            "loss",
            "0",
            "churn",
            "none",
            "misbehaviour",
            "{}");

    /** A value with an effect for each key of a group whose declaration suggests none. */
    private static final Map<String, String> EFFECTIVE = Map.of(
            "policy",
            "k-closest",
            "access",
            "50ms",
            "loss",
            "0.3",
            "weight",
            "50",
            "churn",
            "{model: exponential, session: 10s, absence: 20s}",
            "misbehaviour",
            "{relay: false}");

    /**
     * What a run measures.
     *
     * @param subjects the subject in notes for each prefix of the measures' names
     */
    record Workload(SmallRun.Kind kind, String name, List<String> settings, Map<String, String> subjects) {
        SmallRun run(String... more) {
            return SmallRun.of(READER, kind, settings, more);
        }

        SmallRun baseline() {
            return BASELINES.computeIfAbsent(this, Workload::run);
        }

        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    record Case(Workload workload, String settings) {
        SmallRun run() {
            return workload.run(settings.split("; ", -1));
        }
    }

    private static Workload applications(SmallRun.Kind kind) {
        Map<String, String> entries = new TreeMap<>();
        REGISTRIES.applications().names().stream().skip(1).forEach(name -> entries.put(name, name));
        entries.put("broadcast", "broadcast, chunks: 2");
        // It needs a group, so it cannot share a run with the case of no groups.
        entries.remove("eclipse");
        for (String sending : List.of("serial", "shared")) {
            String sized = "propagation, message-kbytes: 40, sending: " + sending;
            List.of("push", "announce")
                    .forEach(relay -> entries.put(sending + " relay " + relay, sized + ", relay: " + relay));
            ForwardingRules.registry()
                    .names()
                    .forEach(rule -> entries.put(sending + " " + rule, sized + ", forwarding: " + rule));
        }
        entries.put("coded", "propagation, message-kbytes: 8, forwarding: gossip-coded");
        Map<String, String> subjects = new TreeMap<>();
        entries.forEach((label, entry) -> subjects.put(label + "/", "application " + entry.replaceFirst(",.*", "")));
        List<String> items = entries.keySet().stream()
                .map(label -> "{as: " + label + ", application: " + entries.get(label) + "}")
                .toList();
        return new Workload(kind, "applications", List.of("applications=" + items), subjects);
    }

    private static List<Workload> workloads() {
        List<Workload> all = new ArrayList<>();
        for (SmallRun.Kind kind : SmallRun.Kind.values()) {
            all.add(applications(kind));
            all.add(new Workload(
                    kind,
                    "eclipse",
                    List.of("groups.attackers.names=0-2", "applications={application: eclipse, as: e}"),
                    Map.of("e/", "application eclipse")));
            for (String rule : kind.isGame()
                    ? Set.<String>of()
                    : ForwardingRules.registry().names()) {
                all.add(new Workload(
                        kind,
                        "messages " + rule,
                        List.of("messages={rate: 1, kbytes: 20, from: 30s, deadline: 10s, forwarding: " + rule + "}"),
                        Map.of("messages-", "block messages")));
            }
            for (String rule : List.of("flood", "tree", "gossip-coded", "raptorcast")) {
                all.add(new Workload(
                        kind,
                        "messages without repair " + rule,
                        List.of(
                                "duration=50s",
                                "warmup=30s",
                                "messages={repair: false, rate: 1, kbytes: 20, from: 30s, deadline: 10s, forwarding: "
                                        + rule + "}"),
                        Map.of("messages-", "block messages")));
            }
        }
        return all;
    }

    private static List<Case> crossed(List<String> settings) {
        return workloads().stream()
                .flatMap(workload -> settings.stream().map(each -> new Case(workload, each)))
                .toList();
    }

    private static Stream<Key> groupKeys() {
        Shape groups = ScenarioFormat.of(REGISTRIES)
                .root()
                .key(GroupFormat.KEY)
                .orElseThrow()
                .shape();
        return ((Shape.Named) groups).item().keys().stream().filter(key -> !GroupFormat.SELECTORS.contains(key.name()));
    }

    private static String inGroup(Key key, Map<String, String> values, Function<Parameter, Object> declared) {
        Object value = values.containsKey(key.name())
                ? values.get(key.name())
                : declared.apply(((Shape.Scalar) key.shape()).parameter());
        return "groups.g." + key.name() + "=" + value + "; groups.g.count=5";
    }

    private static Stream<String> having(Registry<?> registry, String key) {
        return registry.entries().stream()
                .filter(entry ->
                        entry.parameters().stream().anyMatch(each -> each.name().equals(key)))
                .map(Registry.Entry::name);
    }

    static List<Case> neutralCases() {
        List<String> settings = new ArrayList<>(List.of(
                "groups.others={}",
                "network.loss=0",
                "protocol.max-in-links=1000",
                "misbehaviour.share=0.5",
                "groups.attackers={names: 0-2, weight: 3}; groups.others.weight=3"));
        groupKeys().forEach(key -> settings.add(inGroup(key, NEUTRAL, Parameter::defaultValue)));
        settings.add("faults="
                + having(REGISTRIES.faults(), "probability")
                        .map(fault -> "{fault: " + fault + ", probability: 0}")
                        .toList());
        settings.add("groups.g.count=0; faults="
                + having(REGISTRIES.faults(), "peers")
                        .map(fault -> "{fault: " + fault + ", peers: g}")
                        .toList());
        List<Case> cases = new ArrayList<>(crossed(settings));
        for (SmallRun.Kind kind : SmallRun.Kind.values()) {
            for (String limit : List.of("most-links", "in-links")) {
                having(REGISTRIES.policies(), limit).forEach(policy -> {
                    String links =
                            having(REGISTRIES.policies(), "links").anyMatch(policy::equals) ? ", links: both-ways" : "";
                    List<String> unlimited =
                            List.of("k=5", "policies=[{policy: " + policy + links + ", " + limit + ": 0}]");
                    cases.add(new Case(
                            new Workload(kind, policy, unlimited, Map.of()), "policies[0]." + limit + "=1000"));
                });
            }
        }
        return SmallRun.sample(cases, 6);
    }

    @ParameterizedTest
    @MethodSource("neutralCases")
    void aNeutralSettingChangesNoNumber(Case neutral) {
        SmallRun run = neutral.run();
        if (!run.refused()) {
            assertEquals(List.of(), neutral.workload.baseline().changedIn(run, ""), neutral.toString());
        }
    }

    static List<Case> effectiveCases() {
        List<String> settings = new ArrayList<>(List.of(
                "network.loss=0.2",
                "preferences=zipf",
                "misbehaviour.relay=false; misbehaviour.share=0.4",
                "network.bandwidth={model: constant, mbps: 1}"));
        groupKeys()
                .forEach(key -> settings.add(
                        inGroup(key, EFFECTIVE, each -> each.defaultValue() instanceof Boolean flag ? !flag : "1")));
        // The fault starts when the links have formed, so that it must act on the measures directly.
        having(REGISTRIES.faults(), "peers")
                .forEach(fault -> settings.add("faults={fault: " + fault + ", peers: g, from: 35s}; groups.g.count=5"));
        return SmallRun.sample(crossed(settings), 6);
    }

    @ParameterizedTest
    @MethodSource("effectiveCases")
    @Tag("slow")
    void aSettingChangesEachApplicationOrIsReported(Case change) {
        SmallRun run = change.run();
        String key = change.settings.replaceFirst("=.*", "");
        List<String> silent = new ArrayList<>();
        change.workload.subjects.forEach((prefix, subject) -> {
            boolean noted = run.said().stream()
                    .anyMatch(note -> note.contains(" does not use ")
                            && note.contains(" " + key)
                            && (note.startsWith("the " + subject) || !note.startsWith("the ")));
            if (!run.refused()
                    && !noted
                    && concerns(key, prefix)
                    && change.workload.baseline().changedIn(run, prefix).isEmpty()) {
                silent.add(prefix);
            }
        });
        assertEquals(List.of(), silent, change.toString());
    }

    /** Returns whether a key belongs to a quantity that an application measures. A count of paths, for example, needs no delays. */
    private static boolean concerns(String key, String prefix) {
        return switch (key) {
            case "groups.g.access" -> !prefix.matches("(graph|e|disjoint-paths|multipath|broadcast)/");
            case "network.bandwidth", "groups.g.uplink-mbps", "groups.g.downlink-mbps" ->
                !prefix.matches("(graph|e|disjoint-paths|updates|propagation)/");
            default -> true;
        };
    }

    @Test
    void aBroadcastThatIsLeftOutIsReported() {
        SmallRun run = SmallRun.of(
                READER, SmallRun.Kind.GAME, List.of("peers=201", "game.epochs=1", "applications=broadcast"));
        assertFalse(run.numbers().toString().contains("broadcast"));
        assertTrue(
                run.said().toString().contains("more than 200 peers does not use applications[0]"),
                run.said().toString());
    }

    static List<Workload> workloadsOfMeshes() {
        return SmallRun.sample(
                workloads().stream()
                        .filter(each -> each.kind != SmallRun.Kind.PARTIAL)
                        .toList(),
                1);
    }

    @ParameterizedTest
    @MethodSource("workloadsOfMeshes")
    void aLimitOnRelaysChangesEachApplicationOrIsReported(Workload workload) {
        SmallRun any = workload.run("network.latency=geographic", "policies=full-mesh");
        SmallRun one = workload.run("network.latency=geographic", "policies=one-relay");
        workload.subjects.forEach((prefix, subject) -> assertEquals(
                any.changedIn(one, prefix).isEmpty(),
                one.said().stream().anyMatch(note -> note.contains("limit on relays") && note.contains(subject)),
                workload + " " + prefix));
    }
}
