package egoist.node.stream.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits the text of a node's setting, such as {@code expose} or {@code forward}, into its entries (<em>rules</em>),
 * and removes comments. Commas and line breaks separate the entries.
 */
final class RuleText {
    /** Matches a comment. Comments must be removed here because YAML keeps them as text inside a block scalar. */
    private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\h)#.*$");

    private RuleText() {}

    static String withoutComments(String text) {
        return COMMENT.matcher(text).replaceAll("");
    }

    /**
     * Returns the rules in a text. A long rule may be wrapped: a line continues the one above unless it could be the start of
     * a rule.
     *
     * @param keyword regular expression of the word between the two halves of a rule
     */
    static List<String> split(String text, String keyword) {
        Pattern start = Pattern.compile("^[0-9]|\\S\\s*" + keyword);
        Pattern unfinished = Pattern.compile("(" + keyword + "|:\\S+\\svia)$");
        List<String> rules = new ArrayList<>();
        for (String part : withoutComments(text).split(",", -1)) {
            String rule = "";
            for (String line : part.lines().map(String::strip).toList()) {
                if (!rule.isEmpty()
                        && start.matcher(line).find()
                        && !unfinished.matcher(rule).find()) {
                    rules.add(rule);
                    rule = "";
                }
                rule = (rule + " " + line).strip();
            }
            if (!rule.isEmpty()) {
                rules.add(rule);
            }
        }
        return rules;
    }
}
