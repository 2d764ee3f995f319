package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In any layout, a file gives the links that were written, or a refusal whose advice leads to them. */
class WholeLinkFileTest {
    /** Matches the advised ends, or the first two of the columns that are offered for them. */
    private static final Pattern COLUMNS = Pattern.compile("'from: ([^']+)' (?:and 'to|or 'from): ([^']+)'");

    private static final Pattern UNQUOTED_HASH = Pattern.compile("\"[^\"]*+\"|(#tag-\\d++)");

    private static final List<IntFunction<String>> NAMES = List.of(
            Integer::toString,
            node -> Integer.toString(node + 1),
            node -> Integer.toString(1000 + 7 * node),
            node -> "host-" + node,
            node -> (node % 4 == 1 ? "#tag-" : "host-") + node,
            node -> "10.0." + node / 250 + "." + node % 250 + ":8333");

    @TempDir
    private Path folder;

    private final List<String> faults = new ArrayList<>();
    private int files;
    private int refusals;

    @Test
    void smallOverlays() throws IOException {
        for (int seed = 0; seed < Effort.cases(10, 1_000); seed++) {
            check(seed, 5 + seed % 40);
        }
        assertNoFaults();
    }

    @Test
    @Tag("slow")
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
        assertTrue(refusals > 0 && refusals < 0.3 * files, refusals + " of " + files + " files were refused");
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
            if (!layout.isAdjacencyList() && beginsWithItsCounts(layout.ends())) {
                continue;
            }
            files += layout.isReadable() ? 1 : 0;
            check(layout, links, "seed " + seed);
        }
    }

    private void check(LinkLayout layout, Set<String> links, String seed) throws IOException {
        String which = seed + ", " + layout.name() + ":\n"
                + layout.text().lines().limit(7).collect(Collectors.joining("\n")) + "\n";
        try {
            expect(links, read(layout.text(), Selection.AUTO), which);
        } catch (DataException refusal) {
            String advice = String.valueOf(refusal.getMessage());
            if (quotesHelp(refusal, layout, links, seed)) {
                return;
            }
            refusals += layout.isReadable() ? 1 : 0;
            try {
                follow(advice, layout, links, which + advice + "\n");
            } catch (DataException again) {
                if (!quotesHelp(again, layout, links, seed)) {
                    faults.add(which + advice + "\nis followed by " + again.getMessage());
                }
            }
        }
    }

    /** Follows the advice to quote the names that start with #, if it is given and the layout has such names. */
    private boolean quotesHelp(DataException refusal, LinkLayout layout, Set<String> links, String seed)
            throws IOException {
        LinkLayout quoted = layout.with(
                text -> UNQUOTED_HASH.matcher(text).replaceAll(name -> name.group(1) == null ? "$0" : "\"$0\""));
        if (!String.valueOf(refusal.getMessage()).contains("put a name in double quotes") || quoted.equals(layout)) {
            return false;
        }
        if (layout.isAdjacencyList() && layout.isReadable()) {
            expect(
                    links,
                    read(quoted.text(), Selection.AUTO.withFormat("adjacency")),
                    seed + ", " + layout.name() + ": quoted ");
        } else if (layout.isReadable()) {
            check(quoted, links, seed);
        }
        return true;
    }

    /** A first link that happens to equal the numbers of the other nodes and links is a line of counts for any reader. */
    private static boolean beginsWithItsCounts(String ends) {
        List<String> names = List.of(ends.split("[\\s,;]"));
        List<String> others = names.subList(2, names.size());
        return names.subList(0, 2).equals(List.of("" + Set.copyOf(others).size(), "" + others.size() / 2));
    }

    /** Tries every remedy whose condition holds for the layout, as its owner would know. */
    private void follow(String advice, LinkLayout layout, Set<String> links, String which) throws IOException {
        Matcher columns = COLUMNS.matcher(advice);
        Set<String> selected = columns.find()
                ? read(
                        layout.text(),
                        new Selection(null, columns.group(1), columns.group(2), null, Map.of(), null, null, null))
                : null;
        if (advice.matches(".*'from[:'].*")
                && (selected == null
                        || 2 * selected.stream().filter(links::contains).count() < links.size() - 2)) {
            faults.add(which + "advises columns that drop most links");
        }
        if (layout.isAdjacencyList()
                && advice.contains("set 'format: adjacency' or use the header 'node,neighbours'")) {
            expect(links, read(layout.text(), Selection.AUTO.withFormat("adjacency")), which);
            if (!layout.name().equals("JSON")) {
                expect(links, read("node,neighbours\n" + layout.body(), Selection.AUTO), which);
            }
        } else if (!layout.isAdjacencyList() && selected != null) {
            expect(links, selected, which);
        } else if (!layout.isAdjacencyList() && advice.contains("remove all columns but its two ends")) {
            expect(links, read(layout.ends(), Selection.AUTO), which);
        } else if (layout.name().equals("edgelist") && advice.contains("write the graph as GraphML")) {
            assertTrue(layout.body().contains("#tag"), which);
        } else if (layout.isReadable()
                || !advice.matches(".*write (one link in each row|each in a row of its own).*")) {
            faults.add(which + "has no advice for this layout");
        }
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

    private Set<String> read(String text, Selection selection) throws IOException {
        return LinkFile.read(Files.writeString(folder.resolve("links.txt"), text), selection).links().values().stream()
                .flatMap(List::stream)
                .map(link -> link.from() + ">" + link.to())
                .collect(Collectors.toSet());
    }
}
