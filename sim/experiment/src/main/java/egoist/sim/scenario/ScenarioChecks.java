package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.ConfigReader;
import egoist.config.KeyPath;
import egoist.config.Origin;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.FullMesh;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.assertion.Assertion;
import egoist.sim.game.GameConfig;
import egoist.sim.group.Misbehaviour;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.model.DistanceLatency;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks that the settings of a scenario agree with each other, after each setting has been validated separately. For
 * example, the number of links per peer must fit the number of peers, and the warm-up must end before the simulation
 * does. The checks of some blocks are delegated to other classes of this package.
 */
final class ScenarioChecks implements ConfigReader.CrossCheck {
    private static final int MAX_LABEL_LENGTH = 60;

    private final ScenarioRegistries registries;

    ScenarioChecks(ScenarioRegistries registries) {
        this.registries = registries;
    }

    @Override
    public Map<String, Object> fittedDefaults(Section scenario) {
        return FittedDefaults.of(scenario);
    }

    /** Most checks need numbers, so they wait until the words for {@code peers} and {@code k} are resolved. */
    @Override
    public List<Problem> problems(Section scenario) {
        List<Problem> problems = new ArrayList<>(StartDegree.problems(scenario));
        if (scenario.word("peers") != null || scenario.word("k") != null) {
            problems.addAll(MeasuredPeers.problems(scenario, registries));
            return problems;
        }
        if (Modes.where(scenario) == Condition.ALL) {
            // All simulations run, so their errors need not wait until the rest of the scenario is valid.
            problems.addAll(problems(new SelectedSimulations(scenario, Point.NONE)));
        }
        labels(scenario, "policies", problems);
        labels(scenario, "metric", problems);
        Modes.check(scenario, problems);
        times(scenario, problems);
        SpeedUpChecks.check(scenario, problems);
        room(scenario, problems);
        NetworkChecks.fileOrData(scenario.section("network"), problems);
        NetworkChecks.hostDelays(scenario.section("network"), problems);
        faults(scenario, problems);
        MessagesBlock.check(scenario, problems);
        GroupChecks.check(scenario, problems);
        assertions(scenario, problems);
        problems.addAll(SweepChecks.problems(scenario));
        block(scenario, "game", GameConfig::from, problems);
        block(scenario, "protocol", ScenarioChecks::peer, problems);
        return problems;
    }

    /** Checks that the policy, metric, n and k of each simulation fit each other and the other settings. */
    List<Problem> problems(SelectedSimulations simulations) {
        Section scenario = simulations.scenario();
        List<Problem> problems = new ArrayList<>();
        degrees(simulations, problems);
        sizes(simulations, problems);
        if (simulations.stream()
                .anyMatch(simulation -> !simulation.metric().name().equals("delay"))) {
            coordinates(scenario, "game", problems);
            coordinates(scenario, "protocol", problems);
            audit(scenario, problems);
        }
        return problems;
    }

    private static void peer(Parameters protocol) {
        PeerConfig.from(
                protocol, 1, new FullMesh(), Metrics.registry().get("delay").create(Map.of()), Preference.UNIFORM);
    }

    private void degrees(SelectedSimulations simulations, List<Problem> problems) {
        Section scenario = simulations.scenario();
        simulations.stream()
                .filter(simulation ->
                        !PolicyProfile.orOwn(simulation.policy().name()).isMesh()
                                && !simulation.policy().equals(SelectedSimulations.TODAY))
                .filter(simulation -> !fitsBothWays(simulation.policy(), simulation.degree(), simulation.peers()))
                .max(Comparator.comparingInt(simulation -> simulation.degree() - simulation.peers()))
                .ifPresent(simulation ->
                        degree(scenario, simulation.degree(), simulation.peers(), problems, leftOut(scenario)));
        if (scenario.sound(GroupFormat.KEY)) {
            int peers = simulations.stream()
                    .mapToInt(SelectedSimulations.Combination::peers)
                    .min()
                    .orElse(Integer.MAX_VALUE);
            scenario.sections(GroupFormat.KEY).values().stream()
                    .filter(group -> group.has("k"))
                    .filter(group -> !group.has("policy")
                            || !fitsBothWays(
                                    group.selection("policy"),
                                    group.parameters().integer("k"),
                                    peers))
                    .forEach(group -> degree(group, group.parameters().integer("k"), peers, problems));
        }
    }

    /** Links that are used both ways count twice, so k may reach twice the number of other peers. */
    private boolean fitsBothWays(Selection policy, int degree, int peers) {
        return degree >= peers
                && degree <= 2 * (peers - 1)
                && !policy.name().isEmpty()
                && policy.create(registries.policies()).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** Returns a line of help if the number of peers comes from a file, of which some nodes are left out. */
    private String[] leftOut(Section scenario) {
        Section network = scenario.section("network");
        String leftOut = scenario.origin("peers").text().contains(MeasuredPeers.ORIGIN) && network.sound("latency")
                ? NetworkChecks.latency(network, registries).leftOut()
                : "";
        return leftOut.isEmpty() ? new String[0] : new String[] {"left out: " + leftOut};
    }

    private static void degree(Section block, int degree, int peers, List<Problem> problems, String... help) {
        if (degree >= peers) {
            problems.add(block.problem(
                    ScenarioCodes.TOO_MANY_LINKS,
                    "k",
                    "k = " + degree + " is too large for " + peers + " peers: a peer can link to at most " + (peers - 1)
                            + " others",
                    help));
        }
    }

    /** Checks that every policy supports each n and k, and reports the first error of each policy. */
    private void sizes(SelectedSimulations simulations, List<Problem> problems) {
        Section scenario = simulations.scenario();
        if (!scenario.sound("k") || !scenario.sound("peers") || !scenario.sound("policies")) {
            return;
        }
        List<Selection> policies = scenario.selections("policies");
        for (int i = 0; i < policies.size(); i++) {
            WiringPolicy policy = policies.get(i).create(registries.policies());
            try {
                simulations
                        .of(policies.get(i).label())
                        .forEach(simulation -> policy.admit(simulation.peers(), simulation.degree()));
            } catch (IllegalArgumentException e) { // the public contract of admit
                problems.add(Problem.of(
                        ScenarioCodes.OUT_OF_REACH,
                        scenario.origin("policies", i),
                        KeyPath.ROOT.child("policies").child(i),
                        String.valueOf(e.getMessage())));
            }
        }
    }

    private static void labels(Section scenario, String key, List<Problem> problems) {
        if (!scenario.sound(key)) {
            return;
        }
        Map<String, Integer> seen = new LinkedHashMap<>();
        List<Selection> selections = scenario.selections(key);
        for (int i = 0; i < selections.size(); i++) {
            String label = selections.get(i).label();
            Origin origin = scenario.origin(key, i);
            KeyPath path = KeyPath.ROOT.child(key).child(i);
            Integer first = seen.putIfAbsent(label, i);
            if (first != null) {
                String[] help = key.equals("metric")
                        ? new String[0]
                        : new String[] {"give one of them a different label: {policy: ..., as: \"my label\"}"};
                problems.add(Problem.of(
                        ScenarioCodes.SAME_LABEL,
                        origin,
                        path,
                        "'" + label + "' is the label of " + path.parent().child(first) + " already",
                        help));
            }
            boolean printable = !label.isBlank()
                    && label.length() <= MAX_LABEL_LENGTH
                    && label.equals(label.strip())
                    && label.chars().noneMatch(Character::isISOControl);
            if (!printable) {
                problems.add(Problem.of(
                        ScenarioCodes.BAD_LABEL,
                        scenario.origin(key, i, "as"),
                        path.child("as"),
                        "a label must be 1 to " + MAX_LABEL_LENGTH
                                + " characters on one line, without leading or trailing spaces"));
            }
        }
    }

    private static void times(Section scenario, List<Problem> problems) {
        boolean sound = List.of("duration", "warmup", "sample").stream().allMatch(scenario::sound);
        if (!sound || !Modes.sendMessages(scenario)) {
            return;
        }
        Parameters top = scenario.parameters();
        long duration = top.micros("duration");
        long measured = duration - top.micros("warmup");
        if (measured <= 0) {
            problems.add(scenario.conflict(
                    ScenarioCodes.NOTHING_MEASURED,
                    List.of("warmup", "duration"),
                    "the warm-up of " + Durations.text(top.micros("warmup")) + " fills the whole duration of "
                            + Durations.text(duration),
                    "set 'warmup' to less than " + Durations.text(duration) + ", or lengthen 'duration'"));
        } else if (top.micros("sample") > measured) {
            problems.add(scenario.conflict(
                    ScenarioCodes.NOTHING_MEASURED,
                    List.of("sample", "duration", "warmup"),
                    "a sample every " + Durations.text(top.micros("sample")) + " never happens in the "
                            + Durations.text(measured) + " after the warm-up",
                    "set 'sample' to at most " + Durations.text(measured) + ", or lengthen 'duration'"));
        }
    }

    private static void faults(Section scenario, List<Problem> problems) {
        if (!scenario.sound("faults") || !scenario.sound("duration") || !Modes.sendMessages(scenario)) {
            return;
        }
        long duration = scenario.parameters().micros("duration");
        List<Selection> faults = scenario.selections("faults");
        for (int i = 0; i < faults.size(); i++) {
            Object from = faults.get(i).values().get("from");
            if (from != null && Durations.micros(from.toString()) >= duration) {
                problems.add(Problem.of(
                        ScenarioCodes.IDLE_FAULT,
                        scenario.origin("faults", i, "from"),
                        KeyPath.ROOT.child("faults").child(i).child("from"),
                        "a fault that starts at " + from + " never happens in a run of " + Durations.text(duration),
                        "start it earlier, or lengthen 'duration'"));
            }
        }
    }

    private static void audit(Section scenario, List<Problem> problems) {
        if (!scenario.sound("misbehaviour") || !scenario.sound("mode")) {
            return;
        }
        Section block = scenario.section("misbehaviour");
        Misbehaviour how = Misbehaviour.from(block.parameters());
        if (!how.happens() && !GroupChecks.anyMisbehaves(scenario)) {
            return;
        }
        if (!block.parameters().choice("audit").equals("none")) {
            problems.add(block.problem(
                    ScenarioCodes.NO_FAR_END,
                    "audit",
                    "an audit compares announced costs with measured or predicted delays, so it needs the metric"
                            + " delay"));
        }
    }

    private static void coordinates(Section scenario, String mode, List<Problem> problems) {
        if (!scenario.sound(mode)) {
            return;
        }
        Section block = scenario.section(mode);
        if (!block.sound("source") || !block.sound("filter")) {
            return;
        }
        String key = block.parameters().choice("source").equals("coordinates") ? "source" : "filter";
        boolean predicts = key.equals("source") || block.parameters().integer("filter") > 0;
        if (predicts) {
            problems.add(block.problem(
                    ConfigCodes.NOT_TOGETHER,
                    key,
                    "coordinates predict only delays, but the scenario has other metrics"));
        }
    }

    private static void assertions(Section scenario, List<Problem> problems) {
        if (scenario.sound("assert")) {
            for (String line : scenario.parameters().text("assert").lines().toList()) {
                try {
                    Assertion.parseAll(line);
                } catch (RefusalException e) {
                    problems.add(
                            scenario.problem(ScenarioCodes.NO_ASSERTION, "assert", String.valueOf(e.getMessage())));
                }
            }
        }
    }

    private void room(Section scenario, List<Problem> problems) {
        if (!scenario.sound("peers")
                || scenario.namesTable("peers")
                || !scenario.section("network").sound("latency")) {
            return;
        }
        if (scenario.section("network").selection("latency").name().equals(DistanceLatency.NAME)) {
            problems.add(scenario.problem(
                    ConfigCodes.NOT_TOGETHER,
                    "peers",
                    "the latency model '" + DistanceLatency.NAME
                            + "' needs a table of peers with the columns lat and lon"));
            return;
        }
        LatencyModel latency = NetworkChecks.latency(scenario.section("network"), registries);
        Section game = scenario.section("game");
        int newcomers = game.sound("newcomers") ? game.parameters().integer("newcomers") : 0;
        int peers = Collections.max(scenario.sweep("peers")) + newcomers;
        if (peers > latency.maxPeers()) {
            problems.add(scenario.problem(
                    ScenarioCodes.TOO_MANY_PEERS,
                    "peers",
                    "the latency model has room for " + latency.maxPeers() + " peers, not for " + peers
                            + (newcomers > 0 ? ", including newcomers" : "")
                            + (latency.leftOut().isEmpty() ? "" : "; left out: " + latency.leftOut()),
                    scenario.section("network").selection("latency").name().equals("matrix")
                            ? new String[] {"'choose: virtual' places several peers on each node"}
                            : new String[0]));
        }
    }

    /**
     * Validates a block of settings by passing it to {@code owner}, which throws an exception if the block is invalid.
     */
    private static void block(Section scenario, String key, Consumer<Parameters> owner, List<Problem> problems) {
        if (!scenario.sound(key)) {
            return;
        }
        Section block = scenario.section(key);
        try {
            owner.accept(block.parameters());
        } catch (RefusalException e) {
            problems.add(block.refused(e));
        }
    }
}
