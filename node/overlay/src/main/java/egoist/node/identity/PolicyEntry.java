package egoist.node.identity;

import egoist.program.CheckedPolicy;
import egoist.program.NodePrograms;
import egoist.protocol.PeerRecipe;
import egoist.protocol.ViewKind;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.published.PublishedPolicies;
import egoist.protocol.policy.runtime.EntryLimits;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The name and options of a neighbour selection policy, such as {@code {policy: best-response, links: both-ways}}.
 * Nodes use this type to compare their policies and to show them to the operator. It prints as one line of YAML, which
 * is valid both in a node's configuration and in a scenario file of the simulator.
 *
 * @param name the name of a built-in policy, or the file name of a program
 * @param options each value is a {@link Boolean}, a {@link BigDecimal} or a {@link String}
 */
public record PolicyEntry(String name, Map<String, Object> options) {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{1,30})?([eE][-+]?[0-9]{1,3})?");

    /** Matches the words, durations and percentages that YAML reads as text without quotes. */
    private static final Pattern PLAIN =
            Pattern.compile("(?i)(?!(true|false|null)$)(\\./)?[a-z][\\w.-]*|[0-9.]+(us|ms|[smhd%])");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static final Registry<WiringPolicy> PUBLISHED_POLICIES = PublishedPolicies.addTo(new Registry<>("policy"));

    public PolicyEntry {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /** Returns whether newly read settings have a different k, policy or program code than the earlier settings. */
    public static boolean differs(PeerRecipe read, PeerRecipe earlier) {
        return read.degree() != earlier.degree()
                || !of(read).equals(of(earlier))
                || NodePrograms.replaces(read.own(), earlier.own());
    }

    /** Returns the entry of a node's policy, in its {@linkplain #canonical canonical} form. */
    public static PolicyEntry of(PeerRecipe recipe) {
        Map<String, Object> options = new TreeMap<>();
        recipe.policyParameters().forEach((key, value) -> options.put(key, scalar(value)));
        WiringPolicy own = recipe.own();
        if (own != null) {
            CheckedPolicy checked = CheckedPolicy.of(own);
            if (checked != null) {
                checked.program().entry().parameters().stream()
                        .filter(option -> option.kind() == Parameter.Kind.TEXT)
                        .forEach(option -> options.compute(
                                option.name(),
                                (key, old) -> recipe.policyParameters().get(key)));
            }
        }
        PolicyEntry entry = new PolicyEntry(withoutFolder(recipe.policy()), options);
        return own == null ? entry.canonical(recipe.view()) : entry;
    }

    /**
     * Returns the entry that makes the simulator run the same policy as a node runs with this entry. It omits the
     * options that repeat a built-in policy's defaults. If the policy models another system and a node adds ring links
     * to it, the result states that option. A partial view has no ring, and there the simulator has a node's default.
     */
    public PolicyEntry canonical(ViewKind view) {
        Registry<WiringPolicy> builtIn = BuiltInPolicies.registry();
        if (!builtIn.names().contains(name)) {
            return this;
        }
        Map<String, Object> stated = new TreeMap<>(options);
        stated.replaceAll((key, value) -> shortest(value));
        for (Parameter option : builtIn.get(name).parameters()) {
            stated.remove(option.name(), shortest(scalar(String.valueOf(option.defaultValue()))));
        }
        if (isPublished()
                && PUBLISHED_POLICIES.get(name).create(Map.of()).connectivity() == WiringPolicy.Connectivity.RING) {
            if (view == ViewKind.PARTIAL) {
                stated.remove(EntryLimits.RING.name(), true);
            } else {
                stated.putIfAbsent(EntryLimits.RING.name(), true);
            }
        }
        return new PolicyEntry(name, stated);
    }

    /** Spells equal numbers alike, such as 2 and 2.0. */
    private static Object shortest(Object value) {
        return value instanceof BigDecimal number
                ? new BigDecimal(number.stripTrailingZeros().toPlainString())
                : value;
    }

    /** Returns whether the policy is a model of another system. */
    public boolean isPublished() {
        return PUBLISHED_POLICIES.names().contains(name);
    }

    /**
     * Removes the folder from a policy that is a program, so that the name refers to a file beside the configuration.
     */
    public static String withoutFolder(String policy) {
        return policy.replaceFirst("^.*[/\\\\]", policy.matches(".*\\.(py|java|jar)") ? "" : "./");
    }

    /** Returns the number or truth value that a text spells, or else the text. */
    public static Object scalar(String text) {
        if (NUMBER.matcher(text).matches()) {
            return new BigDecimal(text);
        }
        return text.equals("true") || text.equals("false") ? Boolean.valueOf(text) : text;
    }

    /** Returns a text from another machine without the characters that could control a terminal. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /** Returns a value as one YAML scalar, whatever characters it contains. */
    public static String yaml(Object value) {
        return value instanceof String text && !PLAIN.matcher(text).matches()
                ? printable(JsonNodeFactory.instance.stringNode(text).toString())
                : value.toString();
    }

    /** Returns the entry for a sentence, such as {@code best-response (links both-ways)}. */
    public String words() {
        return options.isEmpty()
                ? yaml(name)
                : options.entrySet().stream()
                        .map(option -> yaml(option.getKey()) + " " + yaml(option.getValue()))
                        .collect(Collectors.joining(", ", yaml(name) + " (", ")"));
    }

    /** Returns the entry as one line of YAML. */
    public String yaml() {
        return options.isEmpty()
                ? yaml(name)
                : options.entrySet().stream()
                        .map(option -> ", " + yaml(option.getKey()) + ": " + yaml(option.getValue()))
                        .collect(Collectors.joining("", "{policy: " + yaml(name), "}"));
    }
}
