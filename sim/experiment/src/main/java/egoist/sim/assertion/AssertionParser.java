package egoist.sim.assertion;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.assertion.Assertion.Setting;
import egoist.sim.assertion.Assertion.Term;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses one line of the {@code assert} block in a scenario file, such as
 * {@code cost.best-response < 0.8 * cost.k-random where k >= 3}, by recursive descent. A syntax error is reported with
 * its column and with what was expected there.
 */
final class AssertionParser {
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    /**
     * A policy label. A hyphen is part of it only between letters or digits, so that {@code a - b} is a subtraction.
     */
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9_]+(-[A-Za-z0-9_]+)*");

    private static final Pattern WORD = Pattern.compile("[A-Za-z]+");
    private static final Pattern FIGURE = Pattern.compile("[A-Za-z]+([-_][A-Za-z][A-Za-z0-9]*)*");
    private static final Pattern MEASURE = Pattern.compile("\\([^()]+(\\([^()]*\\))?\\)");
    private static final Pattern AXIS_VALUE = Pattern.compile("\\[ *([^=<>]+?) *= *(\"[^\"]*\"|[^\\]]+?) *]");
    private static final Pattern COMPARISON = Pattern.compile("<=|>=|<|>");
    private static final Pattern CONDITION = Pattern.compile("<=|>=|!=|<|>|=");

    private final String text;
    private final List<Reference> references = new ArrayList<>();
    private Predicate<String> inMode = mode -> true;
    private int at;

    AssertionParser(String text) {
        this.text = text.strip();
    }

    Assertion assertion() {
        Term left = sum();
        String operator = take(COMPARISON, "<, <=, > or >=");
        Term right = sum();
        Predicate<Setting> where = setting -> true;
        if (!atEnd()) {
            word("where");
            where = condition();
            while (!atEnd()) {
                word("and");
                where = where.and(condition());
            }
        }
        return new Assertion(text, left, operator, right, where, inMode, references);
    }

    private Term sum() {
        Term term = product();
        while (peek('+') || peek('-')) {
            boolean plus = text.charAt(at++) == '+';
            term = Assertion.both(term, product(), plus ? (a, b) -> a + b : (a, b) -> a - b);
        }
        return term;
    }

    private Term product() {
        Term term = factor();
        while (peek('*') || peek('/')) {
            boolean times = text.charAt(at++) == '*';
            term = Assertion.both(term, factor(), times ? (a, b) -> a * b : (a, b) -> a / b);
        }
        return term;
    }

    private Term factor() {
        if (peek('-')) {
            at++;
            Term negated = factor();
            return findings -> -negated.value(findings);
        }
        if (peek('(')) {
            at++;
            Term inner = sum();
            if (!peek(')')) {
                throw syntaxError("a ')'");
            }
            at++;
            return inner;
        }
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (number.lookingAt()) {
            at = number.end();
            double value = Double.parseDouble(number.group());
            return findings -> value;
        }
        int start = at;
        String word = take(FIGURE, "a number, a '(' or result.policy");
        String name = Stream.concat(ResultColumn.ALL.stream(), GroupColumns.ALL.stream())
                .filter(column -> column.isCalled(word))
                .map(ResultColumn::name)
                .findFirst()
                .orElse(word);
        if (word.equals("measure")) {
            name = Assertion.measure(measure(), "");
        } else if (RecoveryMeasures.ALL.contains(word)) {
            name = Assertion.measure(word, "");
        } else if (word.equals("live-ratio")) {
            name = Assertion.liveRatio(measure());
        } else if (!Assertion.FIGURES.contains(name)
                && GroupColumns.called(name).isEmpty()) {
            at = start;
            throw syntaxError("one of the results " + String.join(", ", Assertion.FIGURES)
                    + ", live-ratio(RESULT) or measure(NAME)");
        }
        String policy = "";
        if (!text.startsWith("[", at)) {
            if (!text.startsWith(".", at)) {
                throw syntaxError("a '.' and the label of a policy");
            }
            at++;
            policy = label("the label of a policy");
        }
        String group = "";
        if (text.startsWith(".", at)) {
            at++;
            group = label("the name of a group");
        }
        Reference reference = new Reference(name, policy, group, fixedValues());
        references.add(reference);
        return findings -> findings.applyAsDouble(reference);
    }

    /** Reads any number of {@code [axis=value]}. */
    private Map<String, String> fixedValues() {
        Map<String, String> fixed = new LinkedHashMap<>();
        while (text.startsWith("[", at)) {
            Matcher pair = AXIS_VALUE.matcher(text).region(at, text.length());
            if (!pair.lookingAt()
                    || (pair.group(1).matches("k|n") && !pair.group(2).matches("\\d{1,9}"))) {
                throw syntaxError("an axis and one of its values, like [k=4]");
            }
            fixed.put(pair.group(1), pair.group(2).replaceFirst("^\"(.*)\"$", "$1"));
            at = pair.end();
        }
        return fixed;
    }

    /** Reads a measure's name and variant between parentheses. A variant may itself end in parentheses. */
    private String measure() {
        String enclosed = take(MEASURE, "the name of a measure in parentheses, like (stretch:p95)");
        return enclosed.substring(1, enclosed.length() - 1).strip();
    }

    private String label(String expected) {
        if (at < text.length() && text.charAt(at) == '"') {
            int end = text.indexOf('"', at + 1);
            if (end < 0) {
                throw syntaxError("a label that ends in a quote");
            }
            String label = text.substring(at + 1, end);
            at = end + 1;
            return label;
        }
        return take(LABEL, expected);
    }

    private Predicate<Setting> condition() {
        int start = at;
        String key = take(WORD, "k, n, metric or mode");
        if (!List.of("k", "n", "metric", "mode").contains(key)) {
            at = start;
            throw syntaxError("k, n, metric or mode");
        }
        String operator = take(CONDITION, "=, !=, <, <=, > or >=");
        if (key.equals("metric") || key.equals("mode")) {
            int before = at;
            String name = take(LABEL, "the name of a " + key);
            if (!operator.equals("=") && !operator.equals("!=")) {
                throw syntaxError("= or != before it");
            }
            Predicate<String> test = value -> value.equals(name) == operator.equals("=");
            if (key.equals("metric")) {
                return setting -> test.test(setting.metric());
            }
            if (!Assertion.MODES.contains(name)) {
                at = before;
                throw syntaxError("one of " + String.join(", ", Assertion.MODES));
            }
            inMode = inMode.and(test);
            return setting -> true;
        }
        double bound = Double.parseDouble(take(NUMBER, "a number"));
        return setting -> compare(key.equals("k") ? setting.degree() : setting.peers(), operator, bound);
    }

    private static boolean compare(double value, String operator, double bound) {
        return switch (operator) {
            case "<" -> value < bound;
            case "<=" -> value <= bound;
            case ">" -> value > bound;
            case ">=" -> value >= bound;
            case "!=" -> value != bound;
            default -> value == bound;
        };
    }

    private void word(String expected) {
        int start = at;
        if (!take(WORD, "'" + expected + "' or the end").equals(expected)) {
            at = start;
            throw syntaxError("'" + expected + "' or the end");
        }
    }

    private String take(Pattern pattern, String expected) {
        skipSpace();
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            throw syntaxError(expected);
        }
        at = matcher.end();
        return matcher.group();
    }

    private boolean peek(char wanted) {
        skipSpace();
        return at < text.length() && text.charAt(at) == wanted;
    }

    private boolean atEnd() {
        skipSpace();
        return at == text.length();
    }

    private void skipSpace() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private IllegalArgumentException syntaxError(String expected) {
        skipSpace();
        String found = at < text.length() ? "'" + text.substring(at) + "'" : "the end";
        return new RefusalException("'" + text + "' is not an assertion: at column " + (at + 1) + " there is " + found
                + ", not " + expected);
    }
}
