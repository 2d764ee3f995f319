package egoist.node.stream.rule;

import egoist.config.Nearest;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The topics whose messages a node delivers to its applications, and from which members. A node forwards the messages
 * of all topics, whatever these rules say.
 *
 * @param sources the members whose messages are delivered, for each topic, in the order of the setting
 */
public record TopicRules(Map<String, Audience> sources) {
    /** No rules: the node delivers nothing. */
    public static final TopicRules NONE = new TopicRules(Map.of());

    /** The maximum number of characters in a topic's name. */
    public static final int MAX_TOPIC = 64;

    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]{0," + (MAX_TOPIC - 1) + "}");
    private static final Pattern FROM = Pattern.compile("[\\s\\h]from([\\s\\h]|$)");
    private static final String SYNTAX = "write 'news from n1 n2, metrics from all'";

    /**
     * Creates rules.
     *
     * @throws IllegalArgumentException if a topic's name is invalid
     */
    public TopicRules {
        sources.keySet().forEach(TopicRules::checkTopic);
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
    }

    /**
     * Parses the setting {@code topics}, such as {@code news from n1 n2, metrics from all}.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static TopicRules parse(String text) {
        Map<String, Audience> sources = new LinkedHashMap<>();
        for (String rule : RuleText.split(text, "\\sfrom(?!\\S)")) {
            String[] halves = FROM.split(rule, 2);
            if (halves.length < 2 || halves[1].isBlank()) {
                throw new IllegalArgumentException("'" + rule + "' is not a topic with its sources: " + SYNTAX);
            }
            String topic = checkTopic(halves[0].strip());
            if (FROM.matcher(" " + halves[1]).find()) {
                throw new IllegalArgumentException(
                        "'" + rule + "' has 'from' twice: separate rules by commas, or write them as a YAML list");
            }
            if (sources.put(topic, Audience.parse(halves[1])) != null) {
                throw new IllegalArgumentException(
                        "topic " + topic + " is listed twice: list all its sources in one rule");
            }
        }
        return new TopicRules(sources);
    }

    /**
     * Returns its argument if that is a valid name of a topic. Upper and lower case differ.
     *
     * @throws IllegalArgumentException if it is not; the message says what is allowed
     */
    public static String checkTopic(String name) {
        if (TOPIC.matcher(name).matches()) {
            return name;
        }
        String shown = name.length() > MAX_TOPIC ? name.substring(0, MAX_TOPIC) + "..." : name;
        throw new IllegalArgumentException("'" + shown.replaceAll("\\p{C}", "?") + "' is not a topic: a topic has 1 to "
                + MAX_TOPIC + " ASCII letters, digits and . _ / -, and starts with a letter or digit"
                + (name.chars().anyMatch(c -> "*#+>".indexOf(c) >= 0) ? "; there are no wildcards" : ""));
    }

    /** Returns the members whose messages on a topic are delivered, or empty if the topic is not listed. */
    public Optional<Audience> from(String topic) {
        return Optional.ofNullable(sources.get(topic));
    }

    /** Returns the error message for a subscription to a topic that is not listed. */
    public String unlisted(String topic) {
        return "this node does not deliver the topic " + topic
                + Nearest.of(topic, sources.keySet())
                        .map(near -> " (did you mean " + near + "?)")
                        .orElse("")
                + ": add '" + topic + " from all', or '" + topic + " from' and the names of members, to 'topics' in"
                + " its configuration, and run 'egoist node reload'";
    }

    /** Returns the rules as the setting {@code topics} writes them. */
    @Override
    public String toString() {
        return sources.entrySet().stream()
                .map(rule -> rule.getKey() + " from " + rule.getValue())
                .collect(Collectors.joining(", "));
    }
}
