package egoist.sim.data;

import egoist.sim.data.LinkFile.Ends;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes the numbers of nodes and links in the first line of an edge list, where they look like a link. */
final class CountsLine {
    private static final String COUNT = "[1-9][0-9]{0,8}";

    private CountsLine() {}

    /** Removes the first link of a table without a header if the other links show that it holds their counts. */
    static void remove(List<Ends> links, Records table) {
        Ends first = links.get(0);
        if (links.size() < 3 || !first.from().matches(COUNT) || !first.to().matches(COUNT)) {
            return;
        }
        Set<String> nodes = links.stream()
                .skip(1)
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .collect(Collectors.toSet());
        int rows = links.size() - 1;
        int nodeCount = Integer.parseInt(first.from());
        int linkCount = Integer.parseInt(first.to());
        boolean nodesFit = nodeCount == nodes.size();
        // Some files list each link in both directions, but count it once.
        boolean linksFit = linkCount == rows || 2 * linkCount == rows;
        boolean beyondNodes = nodeCount >= nodes.size()
                && linkCount > nodeCount + 1
                && !nodes.contains(first.to())
                && nodes.stream().noneMatch(node -> node.matches(COUNT) && Integer.parseInt(node) > nodeCount);
        String line = "the first line (" + nodeCount + " " + linkCount + ")";
        if (nodesFit && linksFit && nodes.contains(first.from()) && nodes.contains(first.to())) {
            table.warn(line + " is read as a link; remove it if it holds the numbers of nodes and links");
        } else if (nodesFit && linksFit) {
            links.remove(0);
            table.leaveOut("with the numbers of nodes and links");
        } else if ((nodesFit || linksFit) && beyondNodes) {
            links.remove(0);
            table.warn(line + " is read as the numbers of nodes and links, although " + rows + " links between "
                    + nodes.size() + " nodes follow; if it is a link, add the headings 'from' and 'to'");
        }
    }
}
