package egoist.sim.scenario;

import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Metric;
import egoist.protocol.partial.internal.PartialViews;
import egoist.protocol.policy.FullMesh;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.internal.Discovering;
import egoist.sim.engine.Simulator;
import egoist.sim.group.internal.Group;
import egoist.sim.messages.internal.MessageLoad;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Checks that the runs of a scenario fit {@code protocol.view}. Runs that {@code where} leaves out are not checked. */
final class ViewChecks {
    private static final String USE_FULL = "or set 'protocol.view: full'";

    private final Scenario scenario;
    private final Section section;
    private final List<Problem> problems = new ArrayList<>();

    /** The values by which {@code where} selects, for each run that it keeps. */
    private final List<Map<String, String>> runs = new ArrayList<>();

    private ViewChecks(Scenario scenario, Section section, Point point) {
        this.scenario = scenario;
        this.section = section;
        int seeds = scenario.where().names().contains("seed") ? scenario.seeds() : 1;
        for (Scenario.Chosen<WiringPolicy> policy : scenario.policies()) {
            for (Scenario.Chosen<Metric> metric : scenario.metrics()) {
                for (int peers : scenario.peers()) {
                    Map<String, String> names = new HashMap<>(point.values());
                    names.putAll(Map.of("policy", policy.label(), "metric", metric.name(), "n", "" + peers));
                    boolean kept = scenario.degrees().stream()
                            .anyMatch(degree -> IntStream.range(0, seeds).anyMatch(seed -> {
                                names.putAll(Map.of("k", "" + degree, "seed", "" + seed));
                                return scenario.where().holds(names);
                            }));
                    if (kept) {
                        runs.add(names);
                    }
                }
            }
        }
    }

    static List<Problem> problems(Scenario scenario, Section section, Point point) {
        boolean swept = scenario.axes().stream().allMatch(axis -> point.values().containsKey(axis.name()));
        if (!swept || !scenario.simulated()) {
            return List.of();
        }
        ViewChecks checks = new ViewChecks(scenario, section, point);
        if (!scenario.partialViews()) {
            checks.full();
        } else if (!checks.runs.isEmpty()) {
            checks.partial();
        }
        return checks.problems;
    }

    private boolean anyRun(String name, Predicate<String> test) {
        return runs.stream().map(run -> run.getOrDefault(name, "")).anyMatch(test);
    }

    private void full() {
        if (scenario.mode() == Mode.PROTOCOL && anyRun("n", peers -> Integer.parseInt(peers) > Simulator.MAX_PEERS)) {
            problems.add(section.problem(
                    ScenarioCodes.TOO_MANY_PEERS,
                    "peers",
                    "mode protocol takes at most " + Simulator.MAX_PEERS + " peers if each knows all the others",
                    scenario.floods()
                            ? new String[0]
                            : new String[] {"with 'protocol.view: partial' it takes a million"}));
        }
    }

    private void partial() {
        Section protocol = section.section("protocol");
        if (scenario.mode() == Mode.LIVE) {
            refuse(protocol, "view", "mode live runs real nodes, which keep full views", "set 'mode: protocol'");
            return;
        }
        if (scenario.floods()) {
            refuse(section, "workload", "the flood workload floods link state", "remove 'workload'");
            return;
        }
        settings(protocol);
        policies();
        if (scenario.publishes() && scenario.messages().rule().needsOverlay()) {
            refuse(
                    section.section(MessageLoad.KEY),
                    ForwardingKey.NAME,
                    "this forwarding rule cannot run: it needs the links of all peers",
                    "choose another rule, such as 'messages.forwarding: gossip'");
        }
        if (scenario.misbehaviour().audit() != PeerConfig.Audit.NONE) {
            refuse(section.section("misbehaviour"), "audit", "an audit checks announced link state", "remove 'audit'");
        }
        if (scenario.misbehaviour().happens()) {
            misbehaviour(section);
        }
        for (Group group : scenario.groups().all()) {
            if (group.misbehaviour() != null && group.misbehaviour().happens()) {
                misbehaviour(block(group));
            }
        }
    }

    private void settings(Section protocol) {
        for (Scenario.Chosen<Metric> metric : scenario.metrics()) {
            if (anyRun("metric", metric.name()::equals)) {
                PeerConfig config =
                        PeerConfig.from(scenario.protocol(), 1, new FullMesh(), metric.made(), scenario.preference());
                PartialViews.refusal(config)
                        .ifPresent(reason -> refuse(protocol, "view", reason, "change that setting"));
            }
        }
    }

    private void policies() {
        List<Group> groups = scenario.groups().all();
        boolean inherited = groups.isEmpty() || groups.stream().anyMatch(group -> group.policy() == null);
        for (int i = 0; inherited && i < scenario.policies().size(); i++) {
            Scenario.Chosen<WiringPolicy> policy = scenario.policies().get(i);
            Optional<String> reason =
                    anyRun("policy", policy.label()::equals) ? refusal(policy.made()) : Optional.empty();
            if (reason.isPresent()) {
                problems.add(Problem.of(
                        ScenarioCodes.NEEDS_FULL_VIEW,
                        section.origin("policies", i),
                        KeyPath.ROOT.child("policies").child(i),
                        "with partial views, " + policy.name() + " cannot run: it " + reason.get(),
                        "choose another policy, such as bounded-best-response, " + USE_FULL,
                        "to leave out only these runs, use 'where'"));
            }
        }
        for (Group group : groups) {
            Group.Policy own = group.policy();
            if (own != null) {
                refusal(own.made())
                        .ifPresent(reason -> refuse(
                                block(group),
                                "policy",
                                own.selection().name() + " cannot run: it " + reason,
                                "choose another policy, such as bounded-best-response"));
            }
        }
    }

    private Optional<String> refusal(WiringPolicy policy) {
        Discovering needs = Discovering.in(policy);
        boolean scores = needs != null
                && needs.discovery(Collections.max(scenario.degrees())).deliveries();
        return scores && !scenario.publishes()
                ? Optional.of("scores its neighbours by the messages that they deliver, and none are published; add"
                        + " 'messages: {rate: 1, sources: 10, forwarding: flood}'")
                : PartialViews.refusal(policy);
    }

    private Section block(Group group) {
        return section.sections(GroupFormat.KEY).getOrDefault(group.name(), section);
    }

    private void misbehaviour(Section owner) {
        refuse(
                owner,
                "misbehaviour",
                "peers cannot misbehave, because they do so by falsifying or dropping announcements of link state",
                "remove 'misbehaviour'");
    }

    private void refuse(Section owner, String key, String reason, String help) {
        problems.add(owner.problem(
                ScenarioCodes.NEEDS_FULL_VIEW, key, "with partial views, " + reason, help + ", " + USE_FULL));
    }
}
