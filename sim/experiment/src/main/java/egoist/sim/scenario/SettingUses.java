package egoist.sim.scenario;

import egoist.config.Origin;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.group.Group;
import egoist.sim.group.Misbehaviour;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds where a scenario uses a given feature, such as churn or a certain policy, so that an error message can point to
 * the responsible setting. A scenario can list several policies, link metrics and numbers of peers, and not every
 * combination has to be simulated. This class ignores a listed value if no simulation will run with it.
 */
record SettingUses(Scenario scenario, Section section, SelectedSimulations simulations) {
    /** A place in a scenario, and what it asks for, as the subject of a sentence. */
    record Use(Origin origin, String path, String subject) {}

    /** Finds the keys that match a regular expression and whose value as written passes a test. */
    Stream<Use> values(String keys, Predicate<String> test) {
        Predicate<String> matches = Pattern.compile(keys).asMatchPredicate();
        return scenario.settings().stream()
                .filter(setting -> matches.test(setting.path()) && test.test(setting.value()))
                .map(setting -> new Use(
                        setting.origin(),
                        setting.path(),
                        "'" + setting.path().replaceFirst(".*\\.", "") + ": " + setting.value() + "'"));
    }

    /** Finds the same as {@link #values}, but only if peers publish messages. */
    Stream<Use> withMessages(String keys, Predicate<String> test) {
        return scenario.publishes() ? values(keys, test) : Stream.empty();
    }

    /** Finds the forwarding rules of published messages that pass a test. */
    Stream<Use> messageRules(Predicate<ForwardingRule> test) {
        return scenario.messages().published().entrySet().stream()
                .filter(each -> test.test(each.getValue().rule()))
                .map(each -> MessagesBlock.path(scenario, each.getKey(), "forwarding.rule"))
                .distinct()
                .flatMap(path -> values(path, rule -> true));
    }

    /**
     * Finds the rules with pieces whose messages are repaired. The error names {@code repair} only if the user has set
     * it.
     */
    Stream<Use> repairedPieces() {
        boolean given = values("messages.repair", value -> true).anyMatch(use -> !use.origin.isDefault());
        return messageRules(rule -> rule.pieces() != null && scenario.messages().repair())
                .map(use -> new Use(use.origin, use.path, use.subject + (given ? " with 'repair: true'" : "")));
    }

    /** Returns a top-level key if it is used. */
    Stream<Use> key(String key, boolean used, String subject) {
        return used ? Stream.of(new Use(section.origin(key), key, subject)) : Stream.empty();
    }

    /** Finds the items of a top-level list that pass a test. */
    Stream<Use> items(String key, String noun, Predicate<Selection> test) {
        List<Selection> items = section.selections(key);
        return IntStream.range(0, items.size())
                .filter(i -> !items.get(i).name().equals("none") && test.test(items.get(i)))
                .mapToObj(i -> new Use(
                        section.origin(key, i),
                        key + "[" + i + "]",
                        "the " + noun + " " + items.get(i).name()));
    }

    Stream<Use> metrics(Predicate<Selection> test) {
        return items(
                "metric",
                "metric",
                metric -> test.test(metric)
                        && simulations.stream()
                                .anyMatch(
                                        simulation -> simulation.metric().name().equals(metric.name())));
    }

    Stream<Use> sizes(int above) {
        int peers = simulations.stream()
                .mapToInt(SelectedSimulations.Combination::peers)
                .max()
                .orElse(0);
        return key("peers", peers > above, peers + " peers");
    }

    Stream<Use> degrees(int above) {
        int degree = simulations.stream()
                .mapToInt(SelectedSimulations.Combination::degree)
                .max()
                .orElse(0);
        return Stream.concat(
                key("k", degree > above, "k = " + degree),
                groups("k", group -> group.degree() > above, group -> "k = " + group.degree()));
    }

    /** Finds the policies, also those of groups, that pass a test in a simulation in which peers follow them. */
    Stream<Use> policies(BiPredicate<Scenario.Chosen<WiringPolicy>, SelectedSimulations.Combination> test) {
        boolean inherited = scenario.groups().isEmpty()
                || scenario.groups().all().stream().anyMatch(group -> group.policy() == null);
        List<String> labels = scenario.policies().stream()
                .filter(policy -> inherited
                        && simulations.of(policy.label()).anyMatch(simulation -> test.test(policy, simulation)))
                .map(Scenario.Chosen::label)
                .toList();
        return Stream.concat(
                items("policies", "policy", policy -> labels.contains(policy.label())),
                groups(
                        "policy",
                        group -> group.policy() != null
                                && simulations.stream().anyMatch(simulation -> test.test(policy(group), simulation)),
                        group -> "the policy " + policy(group).name()));
    }

    private static Scenario.Chosen<WiringPolicy> policy(Group group) {
        Group.Policy own = Objects.requireNonNull(group.policy());
        return new Scenario.Chosen<>(own.selection(), own.made());
    }

    Stream<Use> misbehaviour(Predicate<Misbehaviour> test, String subject) {
        return Stream.concat(
                key("misbehaviour", scenario.misbehaviour().happens() && test.test(scenario.misbehaviour()), subject),
                groups(
                        "misbehaviour",
                        group -> group.misbehaviour() != null && test.test(group.misbehaviour()),
                        group -> subject));
    }

    private Stream<Use> groups(String key, Predicate<Group> test, Function<Group, String> subject) {
        return scenario.groups().all().stream()
                .filter(test)
                .map(group -> new Use(
                        Objects.requireNonNull(section.sections(GroupFormat.KEY).get(group.name()))
                                .origin(key),
                        GroupFormat.KEY + "." + group.name() + "." + key,
                        subject.apply(group)));
    }
}
