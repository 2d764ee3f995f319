package egoist.sim.cli;

import egoist.protocol.policy.WiringPolicies;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A key or a parameter in the tables of the reference. The components are the Markdown of its cells. */
record KeyRow(String name, String value, String defaultValue, String meaning) {
    private static final Pattern SELECTOR = Pattern.compile(", by (heading|name) or by number from 1");
    private static final String POLICIES =
            ", " + String.join(", ", WiringPolicies.registry().names());

    /** Returns the cells of each row of the tables in a text that starts with a name in backticks. */
    static Stream<List<String>> cells(String text) {
        return text.lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)));
    }

    /** Reads the rows of a table of {@code ScenarioSchema.keys()}. */
    static List<KeyRow> parse(String table) {
        return cells(table)
                .map(row -> new KeyRow(row.get(0).replace("`", ""), shorten(row.get(1)), row.get(2), row.get(3)))
                .map(KeyRow::withSelectorAsValue)
                .toList();
    }

    /** The meaning of a parameter that selects a column or sheet describes its values better than its type does. */
    private KeyRow withSelectorAsValue() {
        Matcher selector = SELECTOR.matcher(meaning);
        return selector.find()
                ? withValue(selector.group(1) + ", or number from 1").withMeaning(selector.replaceFirst(""))
                : this;
    }

    /** Converts the values that a key expects from the wording of error messages to that of a table. */
    private static String shorten(String expected) {
        if (expected.endsWith(POLICIES)) {
            return shorten(expected.replace(POLICIES, "")) + ", or a [policy](policies.md) that nodes have too";
        }
        if (expected.startsWith("one of ")) {
            return "`" + expected.substring("one of ".length()).replace(", ", "`, `") + "`";
        }
        return expected.replace("a whole number from ", "integer ")
                .replaceAll("a number from (.*), or a percentage like 25%", "share $1")
                .replaceAll("a (number|duration) from ", "")
                .replace("the path of a file", "file path");
    }

    /** Returns a table with the given title of its first column. */
    static String table(String title, List<KeyRow> rows) {
        return rows.stream()
                .map(row -> line("`" + row.name + "`", row.value, row.defaultValue, row.meaning))
                .collect(Collectors.joining("", header(title, "value", "default", "meaning"), ""));
    }

    static String header(String... titles) {
        return line(titles) + "|---".repeat(titles.length) + "|\n";
    }

    static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Returns the name without the blocks that contain the key. */
    String lastName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    KeyRow withName(String other) {
        return new KeyRow(other, value, defaultValue, meaning);
    }

    KeyRow withMeaning(String other) {
        return new KeyRow(name, value, defaultValue, other);
    }

    KeyRow withValue(String other) {
        return new KeyRow(name, other, defaultValue, meaning);
    }
}
