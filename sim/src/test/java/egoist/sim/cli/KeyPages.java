package egoist.sim.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Divides the listing of all scenario keys into reference pages.
 *
 * @param top the table of the top-level keys
 * @param sections the whole text of the page of each block and each kind of model, by file name
 */
record KeyPages(String top, Map<String, String> sections) {
    private static final String HEADER = "| key | value | default | meaning |\n| --- | --- | --- | --- |\n";

    /** Policies have a reference of their own, which adds their sources. */
    private static final String POLICY = "Policy";

    /**
     * @param listing the tables of {@code ScenarioSchema.keys()}
     * @param mark the line that marks a text as generated
     */
    static KeyPages of(String listing, String mark) {
        List<String> parts = List.of(listing.split("\n### "));
        List<String> registries = parts.subList(1, parts.size());
        List<String> kinds = registries.stream()
                .map(part -> part.substring(0, part.indexOf('\n')))
                .toList();
        StringBuilder top = new StringBuilder(HEADER);
        Map<String, String> sections = new LinkedHashMap<>();
        for (String row : parts.get(0).lines().skip(2).toList()) {
            String key = row.split("`")[1];
            String block = key.split("\\.")[0];
            if (!block.equals(key)) {
                sections.putIfAbsent(block + ".md", "# Keys of `" + block + "`\n\n" + mark + "\n" + HEADER);
                sections.merge(block + ".md", linked(row, kinds, "") + "\n", String::concat);
            } else {
                top.append(linked(row, kinds, "keys/")
                                .replaceFirst(" \\| (a block|blocks by name) \\| ", " | [$1](keys/" + key + ".md) | "))
                        .append('\n');
            }
        }
        for (String registry : registries) {
            String[] kindAndText = registry.split("\n", 2);
            if (!kindAndText[0].equals(POLICY)) {
                sections.put(
                        fileOf(kindAndText[0]),
                        "# " + kindAndText[0] + "s\n\n" + mark
                                + kindAndText[1].replaceAll("\n#### Parameters of the [a-z ]+", "\n## "));
            }
        }
        return new KeyPages(top.toString(), sections);
    }

    /** Turns the kind of model that a key takes into a link to its page. */
    private static String linked(String row, List<String> kinds, String folder) {
        String linked = row;
        for (String kind : kinds) {
            String page = kind.equals(POLICY) ? (folder.isEmpty() ? "../" : "") + "policies.md" : folder + fileOf(kind);
            linked = linked.replaceFirst(
                    "^(\\| `[^`]+` \\| (?:a|one) )(" + kind.toLowerCase(Locale.ROOT) + ")\\b", "$1[$2](" + page + ")");
        }
        return linked;
    }

    private static String fileOf(String kind) {
        return kind.toLowerCase(Locale.ROOT).replace(' ', '-') + "s.md";
    }
}
