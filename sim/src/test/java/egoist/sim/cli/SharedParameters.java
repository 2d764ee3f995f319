package egoist.sim.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a parameter only once if several policies or models have it with the same range, default and meaning. */
final class SharedParameters {
    private final Map<KeyRow, String> firstSections = new HashMap<>();

    /** Records that a section lists these keys, so that later sections can refer to it. */
    void listedIn(String link, List<KeyRow> keys) {
        keys.forEach(key -> firstSections.putIfAbsent(key.withName(key.lastName()), link));
    }

    /**
     * Returns the paragraphs about a section's parameters: a table of the new ones, and links for the others.
     *
     * @param link a Markdown link to this section
     */
    List<String> describe(String link, List<KeyRow> parameters) {
        List<KeyRow> own = new ArrayList<>();
        Map<String, List<String>> shared = new LinkedHashMap<>();
        for (KeyRow parameter : parameters) {
            String first = firstSections.putIfAbsent(parameter, link);
            if (first == null) {
                own.add(parameter);
            } else {
                shared.computeIfAbsent(first, unused -> new ArrayList<>()).add("`" + parameter.name() + "`");
            }
        }
        List<String> paragraphs = new ArrayList<>();
        if (!own.isEmpty()) {
            paragraphs.add(KeyRow.table("parameter", own));
        }
        if (!shared.isEmpty()) {
            List<String> links = new ArrayList<>();
            shared.forEach((section, names) -> links.add(String.join(", ", names) + " as for " + section));
            paragraphs.add(
                    (own.isEmpty() ? "Parameters: " : "Further parameters: ") + String.join("; ", links) + ".\n");
        }
        return paragraphs;
    }
}
