package egoist.node;

import egoist.config.Nearest;
import egoist.node.address.NameMatching;
import egoist.node.view.Member;
import egoist.protocol.LinkBias;
import egoist.protocol.parameter.Durations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The operator's restrictions on which neighbours a node chooses. The setting {@code links.exclude} lists nodes that
 * this node never chooses as neighbours or relays. The setting {@code links.bias} adjusts the measured cost of the
 * links to certain nodes. For example, {@code n3=+20ms} makes node n3 look 20 ms farther away.
 *
 * <p>A rule identifies a node by its name, or by the first digits of its id. Instances are immutable.
 */
public final class LinkRules {
    /** The empty set of rules, which excludes no node and changes no cost. */
    public static final LinkRules NONE = new LinkRules(List.of());

    private static final Pattern ADDED = Pattern.compile("([+-])(.+)");
    private static final Pattern FACTOR = Pattern.compile("x([0-9]{1,3}(\\.[0-9]{1,3})?)");
    private static final int MIN_THOUSANDTHS = 10;
    private static final int MAX_THOUSANDTHS = 100_000;
    private static final int THOUSAND_DIGITS = 3;
    private static final long MAX_ADDED_MICROS = 10_000_000;
    private static final String SYNTAX = "write the node, '=', and +20ms, -5ms or x1.5";

    private final List<Rule> rules;

    private record Rule(String target, LinkBias bias, String text) {
        private boolean appliesTo(String id, String name) {
            return NameMatching.same(name, target) || NameMatching.isPrefix(target, id);
        }
    }

    private LinkRules(List<Rule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Parses the settings {@code links.exclude} and {@code links.bias}.
     *
     * @param exclude nodes, separated by commas or line breaks
     * @param bias biases, such as {@code n3=+20ms, n5=x1.5}
     * @throws IllegalArgumentException if a rule is invalid; the message says why
     */
    public static LinkRules of(String exclude, String bias) {
        List<Rule> rules = new ArrayList<>();
        for (String target : excluded(exclude)) {
            rules.add(new Rule(target, LinkBias.EXCLUDED, "excluded"));
        }
        for (String entry : parts(bias)) {
            int equals = entry.lastIndexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("'" + entry + "' has no bias: " + SYNTAX);
            }
            String text = entry.substring(equals + 1).strip();
            rules.add(new Rule(entry.substring(0, equals).strip(), bias(text), text));
        }
        return new LinkRules(rules);
    }

    /**
     * Parses the list of excluded nodes.
     *
     * @throws IllegalArgumentException if an entry is invalid; the message says why
     */
    private static List<String> excluded(String text) {
        List<String> nodes = parts(text);
        for (String node : nodes) {
            if (node.indexOf('=') >= 0) {
                throw new IllegalArgumentException("'" + node + "': give a node's name or the first digits of its id");
            }
        }
        return nodes;
    }

    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        for (String part : text.split(",|\\R", -1)) {
            if (!part.isBlank()) {
                parts.add(part.strip());
            }
        }
        return parts;
    }

    private static LinkBias bias(String text) {
        Matcher factor = FACTOR.matcher(text);
        if (factor.matches()) {
            int thousandths = new BigDecimal(factor.group(1))
                    .movePointRight(THOUSAND_DIGITS)
                    .intValueExact();
            if (thousandths < MIN_THOUSANDTHS || thousandths > MAX_THOUSANDTHS) {
                throw new IllegalArgumentException("'" + text + "': a factor is x0.01 to x100");
            }
            return new LinkBias(false, 0, thousandths);
        }
        Matcher added = ADDED.matcher(text);
        if (!added.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a bias: " + SYNTAX);
        }
        long micros = Durations.micros(added.group(2));
        if (micros > MAX_ADDED_MICROS) {
            throw new IllegalArgumentException("'" + text + "': at most 10s");
        }
        return new LinkBias(false, (int) (added.group(1).equals("-") ? -micros : micros), 1000);
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Returns whether any rule adds a duration to a cost, which is valid only with the metric delay. */
    public boolean addDelays() {
        return rules.stream().anyMatch(rule -> rule.bias.addedCost() != 0);
    }

    /** Returns the bias of the first rule that matches a node, or {@link LinkBias#NONE}. */
    public LinkBias to(String id, String name) {
        for (Rule rule : rules) {
            if (rule.appliesTo(id, name)) {
                return rule.bias;
            }
        }
        return LinkBias.NONE;
    }

    /**
     * Returns a node's rule as text, such as {@code excluded}, {@code +20ms} or {@code x1.5}, or an empty string if
     * none matches.
     */
    public String text(String id, String name) {
        for (Rule rule : rules) {
            if (rule.appliesTo(id, name)) {
                return rule.text;
            }
        }
        return "";
    }

    /** Returns a warning for each rule that matches none of the members, with the nearest name as a suggestion. */
    public List<String> aboutNobody(List<Member> members) {
        List<String> names = members.stream().map(Member::name).toList();
        return rules.stream()
                .filter(rule -> members.stream().noneMatch(member -> rule.appliesTo(member.id(), member.name())))
                .map(rule -> "'" + rule.target + "' (" + rule.text + ") is not a member"
                        + Nearest.clause(rule.target, names))
                .toList();
    }
}
