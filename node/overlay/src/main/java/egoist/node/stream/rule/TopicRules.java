package egoist.node.stream.rule;

import egoist.config.Nearest;
import egoist.node.topic.Filters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's {@code topics} setting for publish/subscribe. It lists the topics whose messages the node delivers to its
 * applications, and for each topic the members whose messages are accepted. An entry (<em>rule</em>) names either one
 * topic or a {@linkplain #checkFilter filter} with MQTT's wildcards.
 *
 * @param sources the members whose messages are delivered, for each topic or filter, in the order of the setting
 */
public record TopicRules(Map<String, Audience> sources) {
    /** No rules: the node delivers nothing. */
    public static final TopicRules NONE = new TopicRules(Map.of());

    /** The number of characters of a topic that an error message shows. The limit on topics is {@link #MAX_TOPIC_BYTES}. */
    public static final int MAX_TOPIC = 64;

    /** The maximum size of a topic or filter in UTF-8. */
    public static final int MAX_TOPIC_BYTES = 1024;

    /** Matches a comment, or a quoted name in which a quotation mark is doubled. */
    private static final Pattern COMMENT_OR_QUOTED = Pattern.compile("(?m)(?:^|\\h)#.*$|((?:\"[^\"\\r\\n]*+\")++)");

    /** Stands for a quoted name while the text is split into rules. */
    private static final String QUOTED = "\"\"";

    private static final Pattern NEEDS_QUOTES = Pattern.compile("^#|[\\s\\h,\"'*>]");
    private static final Pattern FROM = Pattern.compile("[\\s\\h]from([\\s\\h]|$)");
    private static final String SYNTAX = "write 'news from n1 n2, metrics from all'";

    /**
     * Creates rules.
     *
     * @throws IllegalArgumentException if a topic's name is invalid
     */
    public TopicRules {
        sources.keySet().forEach(filter -> checkUnreserved(checkFilter(filter)));
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
    }

    /**
     * Parses the setting {@code topics}, such as {@code news from n1 n2, "living room/+" from all}.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static TopicRules parse(String text) {
        Map<String, Audience> sources = new LinkedHashMap<>();
        ArrayDeque<String> quoted = new ArrayDeque<>();
        String masked = COMMENT_OR_QUOTED
                .matcher(text)
                .replaceAll(found -> found.group(1) != null && quoted.add(found.group(1)) ? QUOTED : "");
        for (String part : RuleText.split(masked, "\\sfrom(?!\\S)")) {
            String[] halves = FROM.split(part, 2);
            Arrays.setAll(
                    halves,
                    i -> Pattern.compile(QUOTED)
                            .matcher(halves[i])
                            .replaceAll(found -> Matcher.quoteReplacement(quoted.remove())));
            String rule = String.join(" from ", halves).strip();
            if (halves.length < 2 || halves[1].isBlank()) {
                throw new IllegalArgumentException(
                        "'" + rule + "' is not a topic with its publishing members: " + SYNTAX);
            }
            String topic = checkFilter(unquote(halves[0].strip()));
            if (FROM.matcher(" " + halves[1]).find()) {
                throw new IllegalArgumentException(
                        "'" + rule + "' has 'from' twice: separate entries by commas, or write them as a YAML list");
            }
            if (sources.put(topic, Audience.parse(halves[1])) != null) {
                throw new IllegalArgumentException(
                        "topic " + topic + " is listed twice: list all its publishing members in one entry");
            }
        }
        return new TopicRules(sources);
    }

    private static String unquote(String written) {
        String inner = written.length() < 2
                ? ""
                : written.substring(1, written.length() - 1).replace(QUOTED, "\"");
        if (written.equals(quote(inner))) {
            return inner;
        }
        if (NEEDS_QUOTES.matcher(written).find()) {
            throw invalid(
                    written,
                    "topic",
                    "the wildcards are + and #, and a name with a space or one of , ' * > needs double quotes");
        }
        return written;
    }

    private static String quote(String filter) {
        return '"' + filter.replace("\"", QUOTED) + '"';
    }

    private static String written(String filter) {
        return NEEDS_QUOTES.matcher(filter).find() ? quote(filter) : filter;
    }

    /**
     * Returns its argument if that is a topic: a {@linkplain #checkFilter filter} that has no wildcard and does not start
     * with {@code $}. Upper and lower case differ.
     *
     * @throws IllegalArgumentException if it is not; the message says what is allowed
     */
    public static String checkTopic(String name) {
        checkText(name);
        if (Filters.hasWildcard(name)) {
            throw invalid(
                    name, "topic", "the wildcards + and # are only for the setting 'topics' and for subscriptions");
        }
        checkUnreserved(name);
        return name;
    }

    /**
     * Returns its argument if that is a filter as in MQTT: a text without control characters, whose levels are separated
     * by {@code /}. The level {@code +} matches any one level, and a last level {@code #} any number, also none.
     *
     * @throws IllegalArgumentException if it is not; the message says what is allowed
     */
    public static String checkFilter(String filter) {
        checkText(filter);
        String[] levels = filter.split("/", -1);
        for (int i = 0; i < levels.length; i++) {
            if (Filters.hasWildcard(levels[i])
                    && !levels[i].equals("+")
                    && !(levels[i].equals("#") && i == levels.length - 1)) {
                throw invalid(
                        filter,
                        "topic filter",
                        "+ must be a whole level and # the whole last one, as in home/+/lamp/#");
            }
        }
        return filter;
    }

    private static boolean isPrintableAscii(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) < ' ' || name.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static void checkText(String name) {
        if (!name.isEmpty() && name.length() <= MAX_TOPIC_BYTES && isPrintableAscii(name)) {
            return; // the topic of every message is checked
        }
        boolean valid = !name.isEmpty() && name.getBytes(StandardCharsets.UTF_8).length <= MAX_TOPIC_BYTES;
        for (int i = 0; valid && i < name.length(); i += Character.charCount(name.codePointAt(i))) {
            valid = switch (Character.getType(name.codePointAt(i))) {
                case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                    false;
                default -> name.charAt(i) != Character.MAX_VALUE;
            };
        }
        if (!valid) {
            throw invalid(
                    name,
                    "topic",
                    "a topic has 1 to " + MAX_TOPIC_BYTES + " bytes of UTF-8, without control characters");
        }
    }

    private static void checkUnreserved(String name) {
        if (name.startsWith("$")) {
            throw invalid(name, "topic", "names that start with $ are reserved");
        }
    }

    private static IllegalArgumentException invalid(String name, String kind, String rule) {
        String shown = name.length() > MAX_TOPIC ? name.substring(0, MAX_TOPIC) + "..." : name;
        return new IllegalArgumentException(
                "'" + shown.replaceAll("[\\p{C}\\v]", "?") + "' is not a " + kind + ": " + rule);
    }

    /**
     * Returns the members whose messages on a topic are delivered, or empty if no rule matches it. These are the members
     * of all matching rules, unless one of those says {@code nobody}. For a filter, returns the members of its own rule.
     */
    public Optional<Audience> from(String topic) {
        if (Filters.hasWildcard(topic)) {
            return Optional.ofNullable(sources.get(topic));
        }
        return sources.entrySet().stream()
                .filter(rule -> Filters.matches(rule.getKey(), topic))
                .map(Map.Entry::getValue)
                .reduce(TopicRules::combine);
    }

    private static Audience combine(Audience a, Audience b) {
        if (a.equals(Audience.NOBODY) || b.equals(Audience.NOBODY)) {
            return Audience.NOBODY;
        }
        return a.everybody() || b.everybody()
                ? Audience.ALL
                : new Audience(
                        false,
                        Stream.concat(a.members().stream(), b.members().stream())
                                .distinct()
                                .toList());
    }

    /** Returns whether some topic matches both a filter and a rule. */
    public boolean overlaps(String filter) {
        return sources.keySet().stream().anyMatch(rule -> Filters.overlap(rule, filter));
    }

    /** Returns the error message for a subscription to a topic that is not listed. */
    public String unlisted(String topic) {
        if (topic.startsWith("$")) {
            return "this node does not deliver the topic " + topic + ": names that start with $ are reserved";
        }
        String rule = topic.equals("#") ? "+/#" : written(topic); // the same topics, but never read as a comment
        return "this node does not deliver the topic " + topic
                + Nearest.of(topic, sources.keySet())
                        .map(near -> " (did you mean " + near + "?)")
                        .orElse("")
                + ": add '" + rule + " from all', or '" + rule + " from' and the names of members, to 'topics' in"
                + " its configuration, and run 'egoist node reload'";
    }

    /** Returns the rules as the setting {@code topics} writes them. */
    @Override
    public String toString() {
        return sources.entrySet().stream()
                .map(rule -> written(rule.getKey()) + " from " + rule.getValue())
                .collect(Collectors.joining(", "));
    }
}
