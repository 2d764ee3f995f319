package egoist.node.stream.rule;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The members to which a node's access setting applies, such as the members that may use an exposed service. An
 * audience is either all members, or a list of members that are given by their names or by the first digits of their
 * ids.
 *
 * @param everybody whether the rule applies to all members
 * @param members the names and id prefixes if {@code everybody} is false; may be empty
 */
public record Audience(boolean everybody, List<String> members) {
    public static final Audience ALL = new Audience(true, List.of());
    public static final Audience NOBODY = new Audience(false, List.of());

    private static final String ALL_TEXT = "all";
    private static final String NOBODY_TEXT = "nobody";

    /**
     * Matches words that would otherwise be mistaken for names: parts of other rules, wildcards, negations and IP
     * addresses.
     */
    private static final Pattern NOT_A_NAME =
            Pattern.compile("(?i)to|[-!].*|.*[=<>:;*?/|\\[\\]{}\"].*|[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    private static final int MAX_NAME = 64;

    public Audience {
        members = List.copyOf(members);
    }

    /**
     * Parses {@code all}, {@code nobody}, or members separated by white space or commas.
     *
     * @throws IllegalArgumentException if the text is empty, contradicts itself, or has a word that cannot be a member
     */
    public static Audience parse(String text) {
        List<String> words = Arrays.stream(RuleText.withoutComments(text).split("[\\s\\h,]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        if (words.isEmpty()) {
            throw new IllegalArgumentException("no members are given: write 'all', 'nobody', or names of members");
        }
        words.forEach(word -> checkName(word, words));
        boolean all = words.stream().anyMatch(ALL_TEXT::equalsIgnoreCase);
        if (all || words.stream().anyMatch(NOBODY_TEXT::equalsIgnoreCase)) {
            if (words.size() > 1) {
                throw new IllegalArgumentException("'" + String.join(" ", words) + "': 'all' and 'nobody' stand alone");
            }
            return all ? ALL : NOBODY;
        }
        if (words.size() == 1 && words.get(0).equalsIgnoreCase("none")) {
            return NOBODY;
        }
        return new Audience(false, words);
    }

    private static void checkName(String word, List<String> words) {
        if (word.length() > MAX_NAME || NOT_A_NAME.matcher(word).matches()) {
            boolean twoRules = words.stream().anyMatch("to"::equalsIgnoreCase);
            throw new IllegalArgumentException("'" + word + "' in '" + String.join(" ", words)
                    + "' is not a member's name or id: "
                    + (twoRules
                            ? "separate entries by commas, or write them as a YAML list"
                            : "write 'all', 'nobody', or names or ids separated by spaces"));
        }
    }

    /**
     * Returns whether the rule applies to a member.
     *
     * @param means tests whether a name or id prefix refers to that member
     */
    public boolean admits(Predicate<String> means) {
        return everybody || members.stream().anyMatch(means);
    }

    @Override
    public String toString() {
        return everybody ? ALL_TEXT : members.isEmpty() ? NOBODY_TEXT : String.join(" ", members);
    }
}
