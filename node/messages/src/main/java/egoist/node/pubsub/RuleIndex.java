package egoist.node.pubsub;

import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.FilterIndex;
import egoist.node.topic.Filters;
import egoist.node.topic.MessageTraffic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the entries of a node's setting {@code topics} that apply to a topic. Each entry, or <em>rule</em>, has a
 * topic filter and lists the publishers that the node accepts on matching topics. This class also keeps each rule's
 * counts of published, delivered, refused and discarded messages. Thread-safe.
 */
final class RuleIndex {
    static final RuleIndex NONE = new RuleIndex(TopicRules.NONE, Map.of());

    private final TopicRules setting;
    private final Map<String, Rule> rules = new LinkedHashMap<>();
    private final FilterIndex<Rule> index = new FilterIndex<>();

    /** The latest result of {@link #matching}, because messages often come in runs of one topic. */
    private volatile @Nullable Match latest;

    private record Match(String topic, List<Rule> rules) {}

    record Rule(
            String filter,
            Audience from,
            LongAdder published,
            LongAdder delivered,
            LongAdder refused,
            LongAdder discarded) {}

    private RuleIndex(TopicRules setting, Map<String, Rule> earlier) {
        this.setting = setting;
        setting.sources().forEach((filter, from) -> {
            Rule old = earlier.get(filter);
            Rule rule = old == null
                    ? new Rule(filter, from, new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder())
                    : new Rule(filter, from, old.published, old.delivered, old.refused, old.discarded);
            rules.put(filter, rule);
            index.add(filter, rule);
        });
    }

    /** Returns the index of other rules, in which the remaining filters keep their counters. */
    RuleIndex replacedBy(TopicRules next) {
        return new RuleIndex(next, rules);
    }

    TopicRules setting() {
        return setting;
    }

    Collection<Rule> all() {
        return rules.values();
    }

    /** Returns the rules that match a topic, or some topic of a filter. The caller must not change the list. */
    List<Rule> matching(String filter) {
        Match known = latest;
        if (known != null && known.topic.equals(filter)) {
            return known.rules;
        }
        if (Filters.hasWildcard(filter)) {
            return all().stream()
                    .filter(rule -> Filters.overlap(rule.filter, filter))
                    .toList();
        }
        List<Rule> found = new ArrayList<>(2);
        index.match(filter, found::add);
        latest = new Match(filter, found);
        return found;
    }

    /** Returns whether a source is accepted on a topic, or may be on some topic of a filter. */
    boolean accepts(String filter, Predicate<Audience> hasSource) {
        return Filters.hasWildcard(filter)
                ? matching(filter).stream().anyMatch(rule -> hasSource.test(rule.from))
                : accepts(matching(filter), hasSource);
    }

    /** Applies {@link TopicRules#from} to the rules that match a topic. */
    static boolean accepts(List<Rule> matching, Predicate<Audience> hasSource) {
        boolean accepted = false;
        for (Rule rule : matching) {
            if (rule.from.equals(Audience.NOBODY)) {
                return false;
            }
            accepted = accepted || hasSource.test(rule.from);
        }
        return accepted;
    }

    /** Returns whether a rule accepts nobody on a topic. */
    boolean bans(String topic) {
        return matching(topic).stream().anyMatch(rule -> rule.from.equals(Audience.NOBODY));
    }

    /** Returns the audiences of the rules that include a source. */
    Set<Audience> audiences(Predicate<Audience> hasSource) {
        return all().stream().map(Rule::from).distinct().filter(hasSource).collect(Collectors.toSet());
    }

    /** Returns whether these rules may refuse a message that earlier ones accepted for a filter. A member counts by the word that names it. */
    boolean narrows(RuleIndex before, String filter) {
        List<Rule> earlier = before.matching(filter);
        List<Rule> now = matching(filter);
        List<Rule> newBans = now.stream()
                .filter(rule -> rule.from.equals(Audience.NOBODY))
                .filter(ban -> covering(earlier, ban, filter).noneMatch(Audience.NOBODY::equals))
                .toList();
        return earlier.stream()
                .filter(old -> !old.from.equals(Audience.NOBODY))
                .anyMatch(old -> !includes(covering(now, old, filter).toList(), old.from)
                        || newBans.stream().anyMatch(ban -> Filters.overlap(ban.filter, old.filter)));
    }

    /** Returns the audiences of the rules that apply wherever another rule meets a filter. */
    private static Stream<Audience> covering(List<Rule> rules, Rule other, String filter) {
        return rules.stream()
                .filter(rule -> Filters.covers(rule.filter, other.filter) || Filters.covers(rule.filter, filter))
                .map(Rule::from);
    }

    private static boolean includes(List<Audience> audiences, Audience part) {
        return part.everybody()
                ? audiences.stream().anyMatch(Audience::everybody)
                : part.members().stream()
                        .allMatch(word -> audiences.stream().anyMatch(one -> one.admits(word::equals)));
    }

    /** Returns filters that match all the topics which both a rule and one of the given filters match, and few others. */
    Set<String> narrowed(Collection<String> filters) {
        return filters.stream()
                .flatMap(filter -> matching(filter).stream()
                        .map(rule -> Filters.covers(rule.filter, filter) ? filter : rule.filter))
                .collect(Collectors.toSet());
    }

    /** Returns the filters of the rules that include a source. */
    List<String> filters(Predicate<Audience> hasSource) {
        return all().stream()
                .filter(rule -> hasSource.test(rule.from))
                .map(Rule::filter)
                .toList();
    }

    boolean overlaps(String filter) {
        return !matching(filter).isEmpty();
    }

    /**
     * Returns the counters of the rules, and of the topics on which this node has published.
     *
     * @param subscriptions the filters of each subscription
     */
    List<MessageTraffic.Topic> traffic(Map<String, Long> published, List<List<String>> subscriptions) {
        Map<String, Integer> subscribers = new HashMap<>();
        for (List<String> filters : subscriptions) {
            filters.stream()
                    .flatMap(filter -> matching(filter).stream())
                    .map(Rule::filter)
                    .distinct()
                    .forEach(filter -> subscribers.merge(filter, 1, Integer::sum));
        }
        Map<String, MessageTraffic.Topic> rows = new TreeMap<>();
        published.forEach((topic, count) -> {
            if (!overlaps(topic)) {
                rows.put(topic, new MessageTraffic.Topic(topic, count, 0, 0, 0, 0));
            }
        });
        rules.forEach((filter, rule) -> rows.put(
                filter,
                new MessageTraffic.Topic(
                        filter,
                        rule.published.sum() + published.getOrDefault(filter, 0L),
                        rule.delivered.sum(),
                        rule.refused.sum(),
                        rule.discarded.sum(),
                        subscribers.getOrDefault(filter, 0))));
        return List.copyOf(rows.values());
    }
}
