package egoist.sim.data.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In any layout, a file gives the links that were written, or a refusal whose advice leads to them. */
public class WholeLinkFileTest {
    /** Matches a reading that a refusal offers: its settings, and the number and the first of its links. */
    private static final Pattern OFFER =
            Pattern.compile("with ('[^;]+?'), it has (\\d+) links? \\((.+?)( -> |\\.\\.\\.)");

    /** Matches a reading that also needs the links of all observers combined, and the settings for both. */
    private static final Pattern ALL_OBSERVERS = Pattern.compile(
            "with ('[^;]+?'), it is refused \\([^;]+ splits the rows into kinds;[^;]+ ('where: seen_by=\\*')\\)");

    private static final Pattern SETTING = Pattern.compile("'([a-z]+): ([^']+)'");

    private static final Pattern UNQUOTED_HASH = Pattern.compile("\"[^\"]*+\"|(#tag-\\d++)");

    private static final List<IntFunction<String>> NAMES = List.of(
            Integer::toString,
            node -> Integer.toString(node + 1),
            node -> Integer.toString(1000 + 7 * node),
            node -> "host-" + node,
            node -> (node % 4 == 1 ? "#tag-" : "host-") + node,
            node -> "10.0." + node / 250 + "." + node % 250 + ":8333");

    /** The layouts that say what they are, and so never need a setting. */
    private static final Set<String> MARKED = Set.of(
            "NetworkX",
            "one heading",
            "numbered peers",
            "numbered neighbours",
            "colon",
            "colon and title",
            "colon and brackets",
            "list in a cell",
            "PostgreSQL",
            "PostgreSQL with ids",
            "semicolons in a cell",
            "from and to",
            "title",
            "headed weights",
            "headed attributes",
            "row numbers",
            "SNAP",
            "KONECT",
            "Matrix Market",
            "edgelist",
            "Markdown",
            "JSON Lines",
            "GML",
            "GraphML");

    @TempDir
    private Path folder;

    private final List<String> faults = new ArrayList<>();
    /** The layouts that were refused although they say what they are. */
    private final Set<String> refused = new TreeSet<>();

    @Test
    @Tag("slow")
    void smallOverlays() throws IOException {
        for (int seed = 0; seed < Effort.cases(10, 1_000); seed++) {
            check(seed, 5 + seed % 40);
        }
        assertNoFaults();
    }

    @Test
    void aLinkWithTwoObservers() throws IOException {
        check(1_001, 6);
        assertNoFaults();
    }

    @Test
    void anAdjacencyListInJsonMayHaveMoreNodesThanATableHasColumns() throws IOException {
        List<Integer> nodes =
                IntStream.rangeClosed(0, Records.MAX_WIDTH).boxed().toList();
        String json = nodes.stream()
                .map(node -> "\"a" + node + "\": [\"b" + node + "\"]")
                .collect(Collectors.joining(",\n", "{", "}"));
        Set<String> links = nodes.stream().map(node -> "a" + node + ">b" + node).collect(Collectors.toSet());
        check(new LinkLayout("JSON", "", json, true), links, "no neighbour has a list");
        assertNoFaults();
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void moreOverlaysAndThousandsOfRows() throws IOException {
        for (int seed = 1_000; seed < 1_040; seed++) {
            check(seed, 5 + seed % 40);
        }
        for (int seed = 0; seed < Effort.cases(4, 40); seed++) {
            check(seed, 1_000 + 500 * (seed % 3));
        }
        assertNoFaults();
    }

    private void assertNoFaults() {
        assertEquals("", faults.stream().limit(12).collect(Collectors.joining("\n\n")), faults.size() + " faults");
        assertEquals(Set.of(), refused);
    }

    /** Draws the lines of a crawl, which has reached all nodes, most or a few, and may have visited one twice. */
    private static List<Map.Entry<String, List<String>>> crawl(int seed, int lines, SplittableRandom random) {
        IntFunction<String> name = NAMES.get(seed % NAMES.size());
        int nodes = List.of(lines, lines + 1 + lines / 10, 10 * lines).get(random.nextInt(3));
        int degree = Math.min(nodes - 1, List.of(1, 2, 3, 8).get(random.nextInt(4)));
        boolean regular = random.nextBoolean();
        boolean sorted = random.nextBoolean();
        List<Integer> owners = new ArrayList<>(IntStream.range(0, lines).boxed().toList());
        if (random.nextInt(4) == 0) {
            owners.add(random.nextInt(lines));
        }
        if (random.nextBoolean()) {
            Collections.shuffle(owners, new Random(seed));
        }
        List<Map.Entry<String, List<String>>> crawl = new ArrayList<>();
        for (int owner : owners) {
            IntStream near = random.ints(0, nodes)
                    .filter(node -> node != owner)
                    .distinct()
                    .limit(regular || crawl.size() == 2 ? degree : random.nextInt(degree + 1));
            crawl.add(Map.entry(
                    name.apply(owner),
                    (sorted ? near.sorted() : near).mapToObj(name).toList()));
        }
        return crawl;
    }

    private void check(int seed, int lines) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        List<Map.Entry<String, List<String>>> crawl = crawl(seed, lines, random);
        Set<String> links = crawl.stream()
                .flatMap(line -> line.getValue().stream().map(to -> line.getKey() + ">" + to))
                .collect(Collectors.toSet());
        for (LinkLayout layout : LinkLayout.all(crawl, random)) {
            check(layout, links, "seed " + seed);
        }
    }

    private void check(LinkLayout layout, Set<String> links, String seed) throws IOException {
        String which = seed + ", " + layout.name() + ":\n"
                + layout.text().lines().limit(7).collect(Collectors.joining("\n")) + "\n";
        try {
            expect(links, linksOf(read(layout.text(), Selection.AUTO)), which);
        } catch (DataException refusal) {
            String advice = String.valueOf(refusal.getMessage());
            LinkLayout quoted = layout.with(
                    text -> UNQUOTED_HASH.matcher(text).replaceAll(name -> name.group(1) == null ? "$0" : "\"$0\""));
            if (layout.name().equals("edgelist") && advice.contains("write the graph as GraphML")) {
                assertTrue(layout.body().contains("#tag"), which);
            } else if (!follow(advice, layout, links, which + advice + "\n")) {
                if (advice.contains("put a name in double quotes") && !quoted.equals(layout)) {
                    check(quoted, links, seed);
                } else if (advice.contains("has a quote that") && layout.body().contains("\"#tag")) {
                    // Quotes within a list of names are no valid table, so only the format can read them.
                    if (layout.isReadable()) {
                        expect(
                                links,
                                linksOf(read(layout.text(), selection("'format: adjacency' 'header: false'"))),
                                which);
                    }
                } else if (!advice.matches(".*(write one link in each row|expected two nodes and their attributes).*")
                        || (layout.isReadable() && !advice.contains("separate all names with tabs"))) {
                    faults.add(which + advice + "\noffers no right reading");
                }
            } else if (MARKED.contains(layout.name())) {
                refused.add(layout.name());
            }
        }
    }

    /** Tries every reading that a refusal offers, and returns whether one gives exactly the links. */
    private boolean follow(String advice, LinkLayout layout, Set<String> links, String which) throws IOException {
        if (advice.contains("splits the rows into kinds") && advice.contains("'where: status=open'")) {
            return linksOf(read(layout.text(), selection("'where: status=open'")))
                    .equals(links);
        }
        Matcher observers = ALL_OBSERVERS.matcher(advice);
        if (observers.find()) {
            assertTrue(layout.body().lines().distinct().count() > links.size(), "no link has two observers: " + which);
            return linksOf(read(layout.text(), selection(observers.group(1) + observers.group(2))))
                    .equals(links);
        }
        boolean right = false;
        for (Matcher offer = OFFER.matcher(advice); offer.find(); ) {
            LinkFile read = read(layout.text(), selection(offer.group(1)));
            List<LinkFile.Ends> all = read.links().values().iterator().next();
            assertEquals(offer.group(2), "" + all.size(), which);
            assertTrue(all.get(0).from().startsWith(offer.group(3)), which);
            right |= linksOf(read).equals(links);
        }
        return right;
    }

    public static Selection selection(String settings) {
        Map<String, String> given = new HashMap<>();
        SETTING.matcher(settings).results().forEach(setting -> given.put(setting.group(1), setting.group(2)));
        return new Selection(
                given.get("format"),
                given.get("from"),
                given.get("to"),
                null,
                TableSettings.conditions(given.get("where")),
                null,
                null,
                null,
                given.containsKey("header") ? Boolean.valueOf(given.get("header")) : null);
    }

    private void expect(Set<String> links, Set<String> read, String which) {
        if (!links.equals(read)) {
            faults.add(which + "gives " + read.size() + " links instead of " + links.size() + ", and invents "
                    + read.stream()
                            .filter(link -> !links.contains(link))
                            .limit(3)
                            .toList());
        }
    }

    private LinkFile read(String text, Selection selection) throws IOException {
        return LinkFile.read(Files.writeString(folder.resolve("links.txt"), text), selection);
    }

    private static Set<String> linksOf(LinkFile file) {
        return file.links().values().stream()
                .flatMap(List::stream)
                .map(link -> link.from() + ">" + link.to())
                .collect(Collectors.toSet());
    }
}
