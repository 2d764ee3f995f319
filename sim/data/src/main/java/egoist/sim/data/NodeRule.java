package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.sim.input.DataException;
import egoist.sim.input.ReadSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The rule of all readers for what a node is: a host that the file declares, with or without links. A box around other
 * nodes, an attribute of the hosts and an empty cell are none.
 */
public final class NodeRule {
    /** Short words such as {@code lon} and {@code ram} are left out, because hosts have such names. */
    private static final Pattern ATTRIBUTE = Pattern.compile(
            "(?i)stakes?|weight|voting[ _-]?power|(cpu[ _-]?)?core(s|[ _-]?count)|v?cpus|memory|uptime|port|asn|latitude|longitude");

    private NodeRule() {}

    /** Returns whether a cell marks an absent name. {@code NA} can also be a name, which the file must then use elsewhere. */
    public static boolean isEmptyCell(String cell, Predicate<String> isUsed) {
        return MissingValues.contains(cell) && !isUsed.test(cell);
    }

    /** Removes the nodes that have neither a name nor a measurement, unless the file names no node at all. */
    public static Measurements withoutEmptyCells(Measurements network) {
        int[][] values = network.values();
        int[] hosts = IntStream.range(0, values.length)
                .filter(node -> !isEmptyCell(
                        network.nodes().get(node).name(),
                        name -> !network.nodes().get(node).id().isEmpty()
                                || IntStream.range(0, values.length)
                                        .anyMatch(other -> values[node][other] >= 0 || values[other][node] >= 0)))
                .toArray();
        boolean named = network.nodes().stream().anyMatch(node -> !node.name().isEmpty());
        if (!named || hosts.length < 2 || hosts.length == values.length) {
            return network;
        }
        Measurements rest = network.select(hosts);
        ReadSummary read = network.summary();
        return rest.with(new ReadSummary(
                        read.format(),
                        hosts.length,
                        read.names(),
                        read.unit(),
                        read.range(),
                        new MatrixStatistics(rest.values()).missingShare(),
                        read.notes(),
                        read.warnings(),
                        read.choices())
                .noted("left out: " + ErrorWording.count(values.length - hosts.length, "node")
                        + " without a name or a value"));
    }

    /** Returns whether a receiver that sends nothing is an attribute of the senders, such as their stake. */
    public static boolean isAttribute(String name) {
        return ATTRIBUTE.matcher(name).matches();
    }

    /** Returns the refusal of a file that has attributes of its hosts where receivers would stand. */
    public static DataException attributes(Path file, List<String> names) {
        return DataException.in(
                file,
                "has attributes of its nodes in place of receivers: " + ErrorWording.list(names, 3)
                        + "; remove them, or write one pair in each row, below the header 'from,to,rtt_ms'");
    }

    /** Returns the refusal of a link to a box, of whose nodes any may be meant. */
    public static String linkToContainer(String id) {
        return "a link ends at '" + ErrorWording.excerpt(id)
                + "', which is a group of nodes and no host; let it end at one of those nodes";
    }
}
