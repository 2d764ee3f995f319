package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Divides the listing of all scenario keys into reference pages. */
final class KeyPages {
    private static final String TOP = "Top-level keys";

    /** Begins the sentence on how to write a model, which a page gives only once. */
    private static final String USAGE = "Write a name alone";

    /** Policies have a page of their own, which adds their sources. */
    private static final String POLICY = "policy";

    private static final List<Page> PAGES = List.of(
            new Page(
                    "scenario-keys.md",
                    List.of(
                            TOP,
                            "compare",
                            "game",
                            "groups",
                            "peer table",
                            "metric",
                            "preference model",
                            "start",
                            "measure")),
            new Page("protocol-keys.md", List.of("protocol")),
            new Page(
                    "network-keys.md",
                    List.of("network", "latency model", "jitter model", "load model", "bandwidth model")),
            new Page("churn-keys.md", List.of("churn model", "fault", "misbehaviour")),
            new Page("message-keys.md", List.of("messages", "forwarding rule", "application")));

    /** The values that select the peers of a fault, which the descriptions of all such parameters repeat. */
    private static final String PEERS =
            "all, a share like 10%, a count like '5 peers', or groups, nodes, regions and ranges like Paris,asia,20-29";

    /** The blocks whose keys repeat those of another block, which they replace for one group or class. */
    private static final Map<String, String> COPIES =
            Map.of("groups.NAME.misbehaviour", "misbehaviour", "messages.classes.NAME", "messages");

    private final Map<String, List<KeyRow>> blocks = new HashMap<>();
    /** The part of the listing about each kind of model. */
    private final Map<String, String> kinds = new HashMap<>();

    /** Each section of a page describes a block of keys, or a kind of model. */
    private record Page(String file, List<String> sections) {}

    /** Reads the tables of {@code ScenarioSchema.keys()}. */
    KeyPages(String listing) {
        String[] parts = listing.split("\n### ", -1);
        for (KeyRow key : KeyRow.parse(parts[0])) {
            int dot = key.name().indexOf('.');
            blocks.computeIfAbsent(dot < 0 ? TOP : key.name().substring(0, dot), unused -> new ArrayList<>())
                    .add(key);
        }
        for (int i = 1; i < parts.length; i++) {
            String[] kindAndText = parts[i].split("\n\n", 2);
            kinds.put(kindAndText[0].toLowerCase(Locale.ROOT), kindAndText[1]);
        }
        Set<String> withoutPage = new TreeSet<>(blocks.keySet());
        withoutPage.addAll(kinds.keySet());
        PAGES.forEach(page -> page.sections.forEach(withoutPage::remove));
        assertEquals(Set.of(POLICY), withoutPage, "add the new block or kind of model to KeyPages.PAGES");
    }

    /** Returns the generated text of each page, including that of the policies, by file name. */
    Map<String, String> pages() {
        Map<String, String> pages = new HashMap<>();
        SharedParameters shared = new SharedParameters();
        for (Page page : PAGES) {
            List<String> paragraphs = new ArrayList<>();
            for (String section : page.sections) {
                paragraphs.add("## " + heading(section) + "\n");
                paragraphs.addAll(kinds.containsKey(section) ? models(page, section, shared) : keys(section, shared));
            }
            Set<String> usages = new HashSet<>();
            paragraphs.removeIf(text -> text.startsWith(USAGE) && !usages.add(text));
            pages.put(page.file, String.join("\n", paragraphs).replace("](" + page.file + "#", "](#"));
        }
        pages.put("policies.md", PolicyPage.text(parameters(POLICY), shared));
        return pages;
    }

    private List<String> keys(String block, SharedParameters shared) {
        List<KeyRow> keys = new ArrayList<>(blocks.get(block));
        keys.replaceAll(key -> key.name().equals("compare.by")
                ? new KeyRow(
                        key.name(),
                        key.value(),
                        key.defaultValue() + ", or [fitted](#defaults-that-follow-your-settings)",
                        key.meaning())
                : key);
        // Writing out this default changes the result, so the page must not offer it as a value.
        keys.replaceAll(key -> key.name().equals("game.exact-up-to")
                ? new KeyRow(key.name(), key.value(), "unset; sampled above " + key.defaultValue(), key.meaning())
                : key);
        List<String> notes = new ArrayList<>();
        COPIES.forEach((copy, original) -> {
            List<KeyRow> copies =
                    keys.stream().filter(key -> isCopy(key, copy, original)).toList();
            if (!copies.isEmpty()) {
                keys.removeAll(copies);
                notes.add("These keys of " + link("`" + original + "`", original) + " can also be set in `" + copy
                        + "`: "
                        + copies.stream().map(key -> "`" + key.lastName() + "`").collect(Collectors.joining(", "))
                        + ".\n");
            }
        });
        shared.listedIn(link("`" + block + "`", block), keys);
        notes.add(0, KeyRow.table("key", keys.stream().map(this::linked).toList()));
        return notes;
    }

    /** Returns whether a key of the block {@code copy} adds nothing to the description of its original. */
    private boolean isCopy(KeyRow key, String copy, String original) {
        return blocks.get(original).stream()
                .filter(other -> key.name().equals(copy + other.name().substring(original.length())))
                .anyMatch(other -> key.equals(other.withName(key.name()))
                        || key.equals(new KeyRow(
                                key.name(), other.value(), "", "replaces " + other.name() + " for this class")));
    }

    private List<String> models(Page page, String kind, SharedParameters shared) {
        String overview = kinds.get(kind).split("\n#### ", 2)[0];
        Map<String, List<KeyRow>> parameters = parameters(kind);
        StringBuilder index = new StringBuilder(KeyRow.header("name", "description"));
        List<String> sections = new ArrayList<>();
        for (List<String> model : KeyRow.cells(overview).toList()) {
            String name = model.get(0);
            List<KeyRow> own = parameters.get(name.replace("`", ""));
            if (own != null) {
                String heading = capitalised(kind) + " " + name;
                name = "[" + name + "](" + page.file + "#" + anchor(heading) + ")";
                sections.add("### " + heading + "\n");
                sections.addAll(shared.describe(
                        name,
                        own.stream()
                                .map(row -> row.withMeaning(row.meaning().replace(": " + PEERS, "")))
                                .toList()));
            }
            index.append(KeyRow.line(name, model.get(1)));
        }
        String usage = overview.substring(0, overview.indexOf('\n') + 1)
                .replace("A name alone", USAGE)
                .replace("; `as`: label", ". The parameter `as` is a label")
                .replace("; needed", ". It is needed");
        if (kinds.get(kind).contains(PEERS)) {
            sections.add(0, "The parameters `peers` and `to` accept these values: " + PEERS + ".\n");
        }
        sections.addAll(
                0, KeyRow.cells(overview).findAny().isEmpty() ? List.of(usage) : List.of(usage, index.toString()));
        return sections;
    }

    private Map<String, List<KeyRow>> parameters(String kind) {
        Map<String, List<KeyRow>> parameters = new LinkedHashMap<>();
        String[] tables = kinds.get(kind).split("\n#### ", -1);
        for (int i = 1; i < tables.length; i++) {
            parameters.put(
                    tables[i].split("`", 3)[1],
                    KeyRow.parse(tables[i]).stream().map(this::linked).toList());
        }
        return parameters;
    }

    /** Turns the block or the kind of model that a key takes into a link to its section. */
    private KeyRow linked(KeyRow key) {
        if (blocks.containsKey(key.name())) {
            return key.withValue(link(key.value(), key.name()));
        }
        String kind = key.value().replaceFirst("^(?:a|one) (.*?)(?: or a list)?$", "$1");
        return kinds.containsKey(kind) ? key.withValue(key.value().replace(kind, link(kind, kind))) : key;
    }

    private String link(String text, String section) {
        String target = PAGES.stream()
                .filter(page -> page.sections.contains(section))
                .map(page -> page.file + "#" + anchor(heading(section)))
                .findAny()
                .orElse("policies.md");
        return "[" + text + "](" + target + ")";
    }

    private String heading(String section) {
        if (kinds.containsKey(section)) {
            return capitalised(section) + "s";
        }
        return section.equals(TOP) ? TOP : "Keys of `" + section + "`";
    }

    private static String capitalised(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Returns the anchor that GitHub derives from a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replace("`", "").replace(' ', '-');
    }
}
