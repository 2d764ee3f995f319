package egoist.sim.scenario;

import egoist.config.Setting;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.group.Group;
import egoist.sim.group.Misbehaviour;
import egoist.sim.messages.MessageLoad;
import egoist.sim.policy.Baselines;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.PolicyProfile.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines which settings have no effect in a scenario, and why. For example, the bandwidth model is unused if
 * nothing in the scenario depends on bandwidth. {@link Unused} turns the findings into warnings, and
 * {@code EverySettingTest} checks them against actual simulations.
 */
final class UnusedRules {
    /** The results of {@link #below}. Each point of a sweep has nearly the same rules. */
    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private static final Set<String> BUILT_IN_METRICS = Set.of("delay", "load", "bandwidth");

    private final Scenario scenario;
    private final Map<String, String> values;
    private final List<Rule> rules = new ArrayList<>();

    /**
     * A set of keys that have no effect.
     *
     * @param subject the part of the run that ignores them, as the subject of a sentence
     * @param advice a <em>hint</em> on how to give them an effect, which starts with "set", or else an explanation; may be empty
     * @param whole whether the whole run ignores them, rather than one of its parts
     */
    record Rule(Pattern keys, String subject, String advice, boolean whole) {
        boolean hasHint() {
            return advice.startsWith("set ");
        }
    }

    private UnusedRules(Scenario scenario) {
        this.scenario = scenario;
        this.values =
                scenario.settings().stream().collect(Collectors.toMap(Setting::path, Setting::value, (a, b) -> b));
    }

    /**
     * Returns the groups of keys that have no effect in a scenario, each with the part of the run that ignores them.
     * The most general groups come first.
     */
    static List<Rule> of(Scenario scenario) {
        UnusedRules rules = new UnusedRules(scenario);
        rules.mode();
        rules.view();
        rules.network();
        rules.messages();
        rules.misbehaviour();
        rules.protocol();
        rules.policies();
        rules.groups();
        for (int i = 0; i < scenario.applications().size(); i++) {
            ApplicationUnusedRules.add(rules, scenario, i);
        }
        return rules.rules;
    }

    /**
     * Returns why the whole run ignores a key. A hint must remove all reasons, so several hints are joined, and a reason
     * without a hint replaces those that have one.
     */
    static Optional<Rule> ofWholeRun(List<Rule> rules, String path) {
        List<Rule> reasons = rules.stream()
                .filter(rule -> rule.whole && rule.keys.matcher(path).matches())
                .toList();
        String hints = reasons.stream().map(Rule::advice).distinct().collect(Collectors.joining(", and "));
        return reasons.stream()
                .filter(rule -> !rule.hasHint())
                .findFirst()
                .or(() -> reasons.stream().findFirst().map(first -> new Rule(first.keys, first.subject, hints, true)));
    }

    private void mode() {
        RunKind kind = RunKind.of(scenario);
        rules.addAll(ModeSupport.ignored(kind, scenario));
        // A hint on how to enable these would lead to an error.
        unless(!scenario.floods(), kind.text, "messages", "");
        unless(!scenario.partialViews(), kind.text, "misbehaviour.(hide|deny|displace|audit|tolerance)", "");
        unless(scenario.simulated(), kind.text, "misbehaviour.(deny|displace)", "");
        unless(
                scenario.game().large(Collections.max(scenario.peers())),
                (scenario.partialViews() ? "an overlay of" : "mode game with") + " at most 'game.exact-up-to' peers",
                "game.sources",
                "it is measured from all peers");
    }

    private void network() {
        unless(
                hasMetric("bandwidth") || hasApplication("multipath") || hasApplication("broadcast"),
                "this run",
                "network.bandwidth",
                "only the metric bandwidth and the applications multipath and broadcast do"
                        + (hasApplication("propagation") ? ", and propagation sends at its own 'uplink-mbps'" : ""));
        unless(hasMetric("load"), "this run", "network.load", "only the metric load does");
        boolean delays = scenario.simulated()
                || scenario.publishes()
                || hasMetric("delay")
                || profiles().anyMatch(PolicyProfile::readsDelays)
                || hasApplication("updates")
                || hasApplication("propagation");
        boolean measured = !scenario.network().latency().data().isEmpty();
        unless(
                delays,
                "mode game without the metric delay",
                measured ? "network.jitter" : "network.(jitter|latency)",
                "");
        unless(delays, "mode game without the metric delay", "groups\\.[^.]+\\.access", "");
        unless(
                hasMetric("delay") || hasMetric("load") || scenario.penalty() <= 0,
                "the metric bandwidth",
                PenaltyKey.NAME,
                "a pair without a path counts as 0");
        unless(
                scenario.peerTable() == null,
                "a table of peers",
                "network.latency.(choose|coverage|apart|counts.*)",
                "");
        if (is("network.latency.model", "matrix") && scenario.peerTable() == null) {
            unless(
                    is("network.latency.choose", "virtual"),
                    "this run",
                    "network.latency.(access|counts-name|counts-value)",
                    "set 'network.latency.choose: virtual'");
        }
        unless(
                !is("network.latency.choose", "first"),
                "'network.latency.choose: first'",
                "network.latency.(coverage|apart)",
                "");
    }

    private void messages() {
        unless(
                scenario.messages().publishes(),
                "a run without messages",
                "messages\\.(?!rate|classes\\.).*",
                "set 'messages.rate'");
        messageClasses();
        unless(
                false,
                "the block messages",
                "messages\\.(classes\\.[^.]+\\.)?forwarding\\.uplink-mbps",
                "trees use the rates that peers announce; see a group's 'announced-uplink-mbps'");
        unless(scenario.publishes(), "a run without messages", "groups\\.[^.]+\\.relays-messages", hintToPublish());
        unless(
                scenario.publishes()
                        && scenario.messages().published().values().stream()
                                .anyMatch(load -> load.rule().needsOverlay()),
                "this run",
                "groups\\.[^.]+\\.announced-uplink-mbps",
                "only the trees of the block messages read it");
        if (scenario.publishes()) {
            controlFaults("the block messages");
            if (scenario.messages().published().values().stream()
                    .map(load -> load.rule().pieces())
                    .allMatch(pieces -> pieces != null && pieces.direct())) {
                partly(
                        "the block messages",
                        "groups\\.[^.]+\\.(policy|k)",
                        "its rule sends to all members, so only repair uses links");
            }
        }
        if (scenario.publishes()
                && scenario.simulated()
                && !scenario.messages().repair()
                && scenario.everyPolicy().stream().anyMatch(policy -> PolicyInputs.observesDeliveries(policy.made()))) {
            partly(
                    "a policy that scores deliveries",
                    "messages\\.(classes\\.[^.]+\\.)?rate",
                    "with 'repair: false' it scores imaginary blocks, as in mode game");
        }
        if (scenario.publishes() && !is("preferences.model", "stake")) {
            partly("the block messages", "preferences", "it weights peers only by 'preferences.model: stake'");
        }
    }

    private String hintToPublish() {
        String rate = scenario.messages().publishes() ? "" : "set 'messages.rate'";
        String repair = scenario.simulated() || !scenario.messages().repair() ? "" : "set 'messages.repair: false'";
        return rate + (rate.isEmpty() || repair.isEmpty() ? "" : ", and ") + repair;
    }

    private void messageClasses() {
        Map<String, MessageLoad> classes = scenario.messages().classes();
        classes.forEach((name, load) -> unless(
                load.publishes(),
                "a class without messages",
                MessagesBlock.CLASS_PREFIX + name + "\\.(?!rate).*",
                "set its 'rate'"));
        Stream.concat(
                        Stream.of("forwarding.rule"),
                        MessageLoad.PARAMETERS.stream().map(Parameter::name))
                .forEach(key -> unless(
                        classes.isEmpty()
                                || classes.keySet().stream()
                                        .anyMatch(name ->
                                                !values.containsKey(MessagesBlock.CLASS_PREFIX + name + "." + key)),
                        "this run",
                        "messages." + key.replace(".rule", ""),
                        "only the classes are published, and each has its own value"));
    }

    /** Records the faults that do not affect published messages. */
    void controlFaults(String subject) {
        for (int i = 0; i < scenario.faults().size(); i++) {
            String key = "faults[" + i + "].fault";
            if (is(key, "duplicate") || is(key, "drift")) {
                partly(
                        subject,
                        Pattern.quote(key),
                        "duplicate and drift affect only the protocol that maintains the links");
            }
        }
    }

    private void misbehaviour() {
        Misbehaviour how = scenario.misbehaviour();
        boolean noneMisbehaves = Math.round(how.share() * Collections.max(scenario.peers())) == 0;
        // In mode protocol, honest peers also audit each other's announcements, so the audit settings have an effect
        // even if no peer misbehaves.
        String keys = scenario.simulated() ? "misbehaviour.(?!audit|tolerance).*" : "misbehaviour";
        if (scenario.groups().all().stream()
                .anyMatch(group ->
                        group.misbehaviour() != null && group.misbehaviour().happens())) {
            keys = "misbehaviour.(?!audit|tolerance).*";
        }
        unless(
                !noneMisbehaves,
                "a run in which no peer misbehaves",
                keys,
                "set 'misbehaviour.share' to cover at least one peer");
        unless(
                how.costFactor() != 1 || how.hidden() > 0 || !how.relays() || how.needsMessages(),
                "a run in which no peer misbehaves",
                keys,
                "set a way to misbehave, such as 'misbehaviour.cost-factor: 2'");
        boolean audits = !is("misbehaviour.audit", "none");
        unless(audits, "a run without an audit", "misbehaviour.tolerance", "set 'misbehaviour.audit'");
        unless(!audits, "a run with 'misbehaviour.audit'", "protocol.audit(-tolerance)?", "");
        boolean coordinates = is("protocol.source", "coordinates")
                || !is("protocol.filter", "0")
                || is(audits ? "misbehaviour.audit" : "protocol.audit", "coordinates");
        unless(
                coordinates,
                "a run without coordinates",
                "(groups\\.[^.]+\\.)?misbehaviour.displace",
                "set 'protocol.source: coordinates'");
    }

    private void view() {
        unless(
                scenario.partialViews(),
                "'protocol.view: full'",
                "protocol.(view-size|shuffle|real-sizes)",
                "set 'protocol.view: partial'");
        unless(
                !is("protocol.upkeep", "none"),
                "'protocol.upkeep: none'",
                "protocol.(shuffle|ping-timeout|smoothing|keep-alive|keep-alive-misses|max-in-links)",
                "");
        if (scenario.partialViews()) {
            partly(
                    "the choice of links with 'protocol.view: partial'",
                    "preferences",
                    "it gives all targets the same weight");
        }
    }

    private void protocol() {
        unless(!is("protocol.indirect-probes", "0"), "'protocol.indirect-probes: 0'", "protocol.distant-members", "");
        boolean periodic = is("protocol.announce", "periodic");
        unless(periodic, "'protocol.announce: on-change'", "protocol.announce-period", "");
        unless(
                !periodic,
                "'protocol.announce: periodic'",
                "protocol.(announce-interval|announce-burst|announce-change|refresh)",
                "");
        unless(
                !is("protocol.audit", "none"),
                "a run without an audit",
                "protocol.audit-tolerance",
                "set 'protocol.audit'");
        unless(
                hasMetric("delay"),
                "a run without the metric delay",
                "protocol.(link-ping|ignore-noise|smoothing-reset|steady-costs|path-probe|path-memory)",
                "");
        unless(
                is("protocol.ignore-noise", "true"),
                "a run without 'ignore-noise'",
                "protocol.(smoothing-reset|steady-costs)",
                "");
        boolean probes = Durations.micros(values.getOrDefault("protocol.path-probe", "0s")) > 0;
        unless(probes, "a run without 'path-probe'", "protocol.path-memory", "");
    }

    private void policies() {
        for (int i = 0; scenario.partialViews() && i < scenario.policies().size(); i++) {
            WiringPolicy policy = scenario.policies().get(i).made();
            int degree = policy.degree(Collections.max(scenario.degrees()), Collections.max(scenario.peers()));
            unless(
                    Discovery.of(policy.reads(degree), degree).measures(),
                    "a policy that measures no links",
                    Pattern.quote("policies[" + i + "].budget-kbps"),
                    "it has no searches to save");
        }
        unless(
                hasApplication("propagation")
                        || (scenario.publishes() && !scenario.messages().repair())
                        || scenario.everyPolicy().stream()
                                .noneMatch(policy -> Baselines.includes(policy.made())
                                        && policy.selection().values().containsKey("outburst")),
                "a run without 'messages.repair: false' or the application propagation",
                "(policies\\[\\d+]|groups\\.[^.]+\\.policy)\\.outburst",
                "");
        String withRing = scenario.policies().stream()
                .filter(policy -> !RingSetting.isSelfish(policy.made()))
                .map(Scenario.Chosen::label)
                .collect(Collectors.joining(", "));
        if (!is("game.start", "random") && !withRing.isEmpty()) {
            partly(
                    "a policy that may need the ring",
                    "game.start",
                    "these start from random links or their own: " + withRing);
        }
        profiles()
                .filter(profile -> profile.has(Trait.IGNORES_PREFERENCES))
                .forEach(profile -> partly(
                        "the choice of links by " + profile.name(),
                        "preferences",
                        "it gives all targets the same weight"));
        if (!scenario.simulated() && scenario.game().newcomers() > 0) {
            partly(
                    "the study of newcomers",
                    "preferences|misbehaviour",
                    "only the simulation of the earlier peers does");
        }
    }

    private void groups() {
        for (String group : scenario.groups().names()) {
            String prefix = "groups." + group + ".";
            unless(
                    !is(prefix + "policy.opens", "all"),
                    "an attacker with 'opens: all'",
                    Pattern.quote(prefix) + "k",
                    "");
        }
        boolean sized = scenario.applications().stream()
                .anyMatch(each -> each instanceof Propagation propagation && propagation.kbytes() > 0);
        unless(
                sized || scenario.publishes(),
                "a run without the size of a message",
                "groups\\.[^.]+\\.(up|down)link-mbps",
                hintToPublish());
        List<Group> all = scenario.groups().all();
        unless(
                all.isEmpty() || all.stream().anyMatch(group -> group.policy() == null),
                "a run in which every group, even others, has a 'policy'",
                "policies",
                "they only label the results");
        unless(
                all.isEmpty() || all.stream().anyMatch(group -> group.degree() == 0),
                "a run in which every group, even others, has a 'k'",
                "k",
                "it only labels the results");
        boolean ring = scenario.groups().policies().stream().anyMatch(policy -> !RingSetting.isSelfish(policy.made()));
        if (ring && !is("game.start", "random")) {
            partly(
                    "a group whose policy may need the ring",
                    "game.start",
                    "all peers then start from random links or their own");
        }
    }

    /**
     * Records that the given keys have no effect in the scenario, unless {@code used} is true. The same applies to all
     * keys nested below the given keys.
     */
    void unless(boolean used, String subject, String keys, String advice) {
        if (!used) {
            rules.add(new Rule(below(keys), subject, advice, true));
        }
    }

    void partly(String subject, String keys, String advice) {
        rules.add(new Rule(below(keys), subject, advice, false));
    }

    static Pattern below(String keys) {
        return PATTERNS.computeIfAbsent(keys, absent -> Pattern.compile("(" + keys + ")([.\\[].*)?"));
    }

    private boolean is(String key, String value) {
        return value.equals(values.get(key));
    }

    /**
     * Returns whether the scenario may depend on the values of the given built-in metric (delay, load or bandwidth). A
     * user's own metric is assumed to depend on all three.
     */
    private boolean hasMetric(String name) {
        return scenario.metrics().stream()
                .anyMatch(metric -> metric.name().equals(name) || !BUILT_IN_METRICS.contains(metric.name()));
    }

    private Stream<PolicyProfile> profiles() {
        return scenario.everyPolicy().stream()
                .map(Scenario.Chosen::name)
                .distinct()
                .map(PolicyProfile::orOwn);
    }

    private boolean hasApplication(String name) {
        return values.entrySet().stream()
                .anyMatch(entry -> entry.getKey().endsWith("].application")
                        && entry.getValue().equals(name));
    }
}
