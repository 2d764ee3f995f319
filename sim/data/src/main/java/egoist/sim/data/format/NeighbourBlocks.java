package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects and rejects two unsupported graph formats: NetworkX's multiline adjacency list, and LGL (Large Graph Layout).
 * In both, one line names a node, and each of the following lines names one of its neighbours. Without this check, such
 * a file could be misread as a list with one link on each line.
 */
final class NeighbourBlocks {
    /**
     * Matches a line with a node and its degree, followed by a line with a neighbour and the attributes of the link.
     */
    private static final Pattern MULTILINE =
            Pattern.compile("(?m)^[^{\\n]++(?<=\\d)\\n(?!#)[^\\s,;|{]++[ \\t,;|]\\{['}]");

    /**
     * Matches a line with edge attributes. If a file has both these and NetworkX's header comments, it is a multiline
     * adjacency list.
     */
    private static final Pattern ATTRIBUTES = Pattern.compile("(?m)^[^#{\\n]++\\{('|}$)");

    /** Matches a line of LGL: either {@code #} and a node, or a neighbour with an optional weight. */
    private static final Pattern LGL = Pattern.compile("# (\\S++)|([^\\s,;]++)(?:[ \\t]++([-+.\\d][-+.\\deE]*+))?");

    private static final int MAX_LINES = 400;

    private NeighbourBlocks() {}

    static void reject(DataFile file) {
        Matcher multiline = (AdjacencyList.isOfNetworkX(file) ? ATTRIBUTES : MULTILINE).matcher(file.beginning());
        if (multiline.find()) {
            int line =
                    (int) file.beginning().substring(0, multiline.end()).lines().count();
            throw DataException.at(
                    file.path(),
                    line,
                    1,
                    "has a neighbour without its node, as in NetworkX's write_multiline_adjlist; write one link in each row, as write_edgelist does");
        }
        if (file.beginning().startsWith("# ") && isLgl(file)) {
            throw DataException.at(
                    file.path(),
                    1,
                    1,
                    "names the node of the neighbours below it, as in the format LGL;"
                            + " write one link in each row, as in the format NCOL, or remove the line if it is a comment");
        }
    }

    /**
     * Returns whether the file is LGL rather than an edge list with comments. In LGL, the word after {@code #} is a
     * number only if the names below it are numbers too, and it does not recur in most of those lines.
     */
    private static boolean isLgl(DataFile file) {
        String node = "";
        int blocks = 0;
        int balance = 0;
        for (String text : file.beginning()
                .lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_LINES)
                .toList()) {
            Matcher line = LGL.matcher(text.strip());
            if (!line.matches()) {
                return false;
            } else if (line.group(1) != null) {
                node = line.group(1);
                blocks++;
            } else {
                boolean alike = UnusedColumns.isNodeNumber(node) == UnusedColumns.isNodeNumber(line.group(2));
                balance += alike && !node.equals(line.group(2)) && !node.equals(line.group(3)) ? 1 : -1;
            }
        }
        return balance > 0 && (blocks > 1 || !UnusedColumns.isNodeNumber(node));
    }
}
