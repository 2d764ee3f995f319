package egoist.sim.data.format;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A way to write the links of an overlay. {@link #all} has the layouts of the manual, with the headers and further
 * fields that people add.
 *
 * @param head the lines above the rows
 * @param isReadable false if a refusal may ask the user to write the links in another layout
 */
record LinkLayout(String name, String head, String body, boolean isReadable) {
    LinkLayout with(UnaryOperator<String> edit) {
        return new LinkLayout(name, head, edit.apply(body), isReadable);
    }

    String text() {
        return head + body;
    }

    /** @param overlay the neighbours of each node that has a line, in the order of the file */
    static List<LinkLayout> all(List<Map.Entry<String, List<String>>> overlay, SplittableRandom random) {
        List<LinkLayout> all = new ArrayList<>(adjacencyLists(overlay, random));
        all.addAll(otherTools(overlay));
        all.addAll(edgeLists(
                overlay.stream()
                        .flatMap(line -> line.getValue().stream().map(to -> Map.entry(line.getKey(), to)))
                        .toList(),
                random));
        return all;
    }

    private static List<LinkLayout> adjacencyLists(
            List<Map.Entry<String, List<String>>> overlay, SplittableRandom random) {
        int width =
                overlay.stream().mapToInt(line -> line.getValue().size()).max().orElseThrow();
        String mark = List.of(",", ";", "\t", " ").get(random.nextInt(4));
        BiFunction<String, IntFunction<String>, String> header = (first, heading) ->
                first + mark + IntStream.range(0, width).mapToObj(heading).collect(joining(mark)) + "\n";
        String plain = lines(overlay, (node, near) -> (node + mark + String.join(mark, near)).strip());
        // NetworkX writes a line for every node.
        Set<String> visited = overlay.stream().map(Map.Entry::getKey).collect(toSet());
        String unvisited = overlay.stream()
                .flatMap(line -> line.getValue().stream())
                .distinct()
                .filter(node -> !visited.contains(node))
                .map(node -> node + "\n")
                .collect(joining());
        String padding = mark.equals(" ") || random.nextBoolean() ? "NA" : "";
        String padded = lines(
                overlay,
                (node, near) -> node
                        + mark
                        + String.join(mark, near)
                        + (mark + padding).repeat(width - Math.max(1, near.size())));
        String labelled = lines(overlay, (node, near) -> node + ": " + String.join(" ", near));
        List<LinkLayout> all = new ArrayList<>(List.of(
                list("plain", "", plain),
                list("comment", "# crawl of May\n", plain),
                list("NetworkX", "#export.py\n# GMT Thu Jan  1 00:00:00 2026\n# \n", plain + unvisited),
                list("padded", "", padded),
                list("one heading", "node" + mark + "neighbours\n", plain),
                list("numbered peers", header.apply("node", column -> "peer" + (column + 1)), padded),
                list("numbered neighbours", header.apply("peer_id", column -> "neighbor_" + column), plain),
                list("colon", "", labelled),
                list("colon and title", "Crawl of May\n", labelled),
                list("colon and brackets", "", lines(overlay, (node, near) -> node + ": " + near)),
                list(
                        "list in a cell",
                        "node,neighbors\n",
                        lines(
                                overlay,
                                (node, near) -> node + ",\"" + String.join(mark.replace('\t', '|'), near) + "\""))));
        all.add(list(
                "PostgreSQL",
                "peer,neighbors\n",
                lines(overlay, (node, near) -> node + ",\"{" + String.join(",", near) + "}\"")));
        all.add(list("PostgreSQL with ids", "peer_id,neighbor_ids\n", all.get(all.size() - 1).body));
        if (width > 1) {
            all.add(list(
                    "semicolons in a cell",
                    "node,neighbours\n",
                    lines(overlay, (node, near) -> node + "," + String.join(";", near))));
            all.add(list("other headings", header.apply("id", column -> "n" + (char) ('a' + column)), padded));
            all.add(list("id and peers", header.apply("id", column -> "peer" + (column + 1)), padded));
        }
        if (width > 2) {
            all.add(list("tab and commas", "", lines(overlay, (node, near) -> node + "\t" + String.join(",", near))));
        }
        if (width > 2 && !mark.equals(" ")) {
            all.add(list("pandas", header.apply("", Integer::toString), padded));
        }
        if (overlay.stream().map(Map.Entry::getKey).distinct().count() == overlay.size()) {
            all.add(list(
                    "JSON",
                    "",
                    overlay.stream()
                            .map(line -> json(line.getKey()) + ": "
                                    + line.getValue().stream()
                                            .map(LinkLayout::json)
                                            .toList())
                            .collect(joining(",\n", "{", "}"))));
        }
        return all;
    }

    /** Returns layouts that the manual does not list, and that resemble those that it does. */
    private static List<LinkLayout> otherTools(List<Map.Entry<String, List<String>>> overlay) {
        BiFunction<List<String>, String, String> below =
                (near, end) -> near.stream().map(to -> "\n" + to + end).collect(joining());
        String multiline = lines(overlay, (node, near) -> node + " " + near.size() + below.apply(near, " {}"));
        return Stream.of(
                        List.of("multiline", "#-c\n# GMT Thu Jan  1 00:00:00 2026\n# \n", multiline),
                        List.of("multiline with weights", "", multiline.replace("{}", "{'weight': 3}")),
                        List.of("LGL", "", lines(overlay, (node, near) -> "# " + node + below.apply(near, ""))),
                        List.of(
                                "weighted LGL",
                                "",
                                lines(overlay, (node, near) -> "# " + node + below.apply(near, " 2.5"))),
                        List.of("bars", "", lines(overlay, (node, near) -> node + "|" + String.join("|", near))),
                        List.of(
                                "space and commas",
                                "",
                                lines(overlay, (node, near) -> node + " " + String.join(",", near))),
                        List.of(
                                "agents",
                                "peer,neighbours,agent\n",
                                lines(overlay, (node, near) -> node + "," + String.join(" ", near) + ",kubo")))
                .map(parts -> new LinkLayout(parts.get(0), parts.get(1), parts.get(2), false))
                .toList();
    }

    private static List<LinkLayout> edgeLists(List<Map.Entry<String, String>> links, SplittableRandom random) {
        String mark = List.of(",", ";", "\t", " ").get(random.nextInt(4));
        String ends = lines(links, (from, to) -> from + mark + to);
        String weighted = lines(links, (from, to) -> from + mark + to + mark + random.nextInt(1, 40));
        String twice = lines(
                links, (from, to) -> String.join(mark, from, to, "" + random.nextInt(40), "" + random.nextInt(9)));
        int[] row = {0};
        int[] index = {0};
        List<String> nodes = links.stream()
                .flatMap(link -> Stream.of(link.getKey(), link.getValue()))
                .distinct()
                .toList();
        return Stream.of(
                        List.of("edges", "", ends),
                        List.of("from and to", "from" + mark + "to\n", ends),
                        List.of("letters", "u" + mark + "v\n", ends),
                        List.of("unknown headings", "node_id" + mark + "peer_id\n", ends),
                        List.of("unknown headings and weights", String.join(mark, "left", "right", "w\n"), weighted),
                        List.of("counts", nodes.size() + mark + links.size() + "\n", ends),
                        List.of("pandas", ",0,1\n", lines(links, (from, to) -> index[0]++ + "," + from + "," + to)),
                        List.of(
                                "a column of kinds",
                                "from,to,status\n",
                                lines(links, (from, to) -> from + "," + to + ",open\n" + to + "," + from + ",closed")),
                        List.of("weights", "", weighted),
                        List.of("title", "Overlay links\n" + String.join(mark, "from", "to", "weight\n"), weighted),
                        List.of("headed weights", String.join(mark, "source", "target", "weight\n"), weighted),
                        List.of(
                                "delays",
                                "",
                                lines(links, (from, to) -> from + mark + to + mark + random.nextInt(90) + ".5")),
                        List.of("two attributes", "", twice),
                        List.of("headed attributes", String.join(mark, "node1", "node2", "rtt", "hops\n"), twice),
                        List.of("states", "", lines(links, (from, to) -> from + mark + to + mark + "open")),
                        List.of(
                                "row numbers",
                                ",peer,neighbour\n",
                                lines(links, (from, to) -> row[0]++ + "," + from + "," + to)),
                        List.of(
                                "observers",
                                "from,to,seen_by\n",
                                lines(
                                        links,
                                        (from, to) -> from + "," + to + "," + nodes.get(random.nextInt(nodes.size())))),
                        List.of(
                                "SNAP",
                                "# Directed graph\n# FromNodeId\tToNodeId\n",
                                lines(links, (from, to) -> from + "\t" + to)),
                        List.of(
                                "KONECT",
                                "% asym posweighted\n",
                                lines(
                                        links,
                                        (from, to) -> from + " " + to + " " + random.nextInt(1, 9) + " 1767607200")),
                        List.of(
                                "Matrix Market",
                                "%%MatrixMarket matrix coordinate pattern general\n9 9 " + links.size() + "\n",
                                lines(links, (from, to) -> from + " " + to)),
                        List.of(
                                "edgelist",
                                "",
                                lines(links, (from, to) -> from + " " + to + " {'weight': 1, 'rtt': 2}")),
                        List.of(
                                "Markdown",
                                "| from | to |\n| --- | --- |\n",
                                lines(links, (from, to) -> "| " + from + " | " + to + " |")),
                        List.of(
                                "JSON Lines",
                                "",
                                lines(links, (from, to) -> "{\"src\": " + json(from) + ", \"dst\": " + json(to) + "}")),
                        List.of(
                                "GML",
                                "graph [ directed 1\n",
                                nodes.stream()
                                                .map(node -> "node [ id " + json(node) + " ]\n")
                                                .collect(joining())
                                        + lines(
                                                links,
                                                (from, to) ->
                                                        "edge [ source " + json(from) + " target " + json(to) + " ]")
                                        + "]"),
                        List.of(
                                "GraphML",
                                "<graphml><graph edgedefault=\"directed\">\n",
                                nodes.stream()
                                                .map(node -> "<node id=\"" + node + "\"/>\n")
                                                .collect(joining())
                                        + lines(
                                                links,
                                                (from, to) -> "<edge source=\"" + from + "\" target=\"" + to + "\"/>")
                                        + "</graph></graphml>"))
                .map(parts -> new LinkLayout(parts.get(0), parts.get(1), parts.get(2), true))
                .toList();
    }

    private static LinkLayout list(String name, String head, String body) {
        return new LinkLayout(name, head, body, true);
    }

    private static <T> String lines(List<Map.Entry<String, T>> rows, BiFunction<String, T, String> line) {
        return rows.stream()
                .map(row -> line.apply(row.getKey(), row.getValue()) + "\n")
                .collect(joining());
    }

    private static String json(String node) {
        return "\"" + node + "\"";
    }
}
