package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.MultiSourcePaths;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.ShortestPaths;
import egoist.sim.input.DataException;
import egoist.sim.input.DataException.Proposal;
import egoist.sim.input.Estimate;
import egoist.sim.input.Node;
import egoist.sim.input.ReadChoices;
import egoist.sim.input.ReadSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Collects the nodes and links of a network topology from a file, and converts them to a matrix with a delay or
 * bandwidth for each pair of nodes. By default, a pair's value is that of the best path: the shortest for delays, and
 * the widest for bandwidths. If every pair has a direct link, the links' own values are used instead.
 *
 * <p>If the file gives no delay for a link, {@link GeographicLinks} estimates one from the locations of the link's
 * nodes.
 */
public final class Topology {
    /** The reader settings that a user may give for any topology format. */
    public static final Set<String> SETTINGS = Set.of("paths");

    private final DataFile file;
    private final ReadOptions options;
    private final PathAlgebra algebra;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Integer> rows = new HashMap<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * For each node, an array with the delay or bandwidth of its best direct link to each other node. The arrays grow
     * as links are added.
     */
    private final List<int[]> links = new ArrayList<>();

    /** For each node, the nodes to which it has a link whose delay or bandwidth the file does not give. */
    private final List<BitSet> unvalued = new ArrayList<>();

    /** Nodes that only mark where cables meet. */
    private final BitSet junctions = new BitSet();

    /** The upload and download bandwidth of each node in kbit/s, indexed by the node's row in the matrix. */
    private final Map<Integer, double[]> access = new TreeMap<>();

    private List<String> unusedAttributes = List.of();
    private String furtherAdvice = "";
    private String doubt = "";
    private Map<String, String> advisedSettings = Map.of();
    private boolean preferShortestPaths;
    private boolean anyValue;

    public Topology(DataFile file, ReadOptions options) {
        this.file = file;
        this.options = options;
        this.algebra = options.quantity() == Quantity.LATENCY ? PathAlgebra.ADDITIVE : PathAlgebra.BOTTLENECK;
    }

    /**
     * Adds a node and returns the index of its row in the matrix.
     *
     * @param key the id by which links refer to the node
     * @param name the node's name; if it is empty, the key is used as the name
     */
    public int node(String key, String name, double latitude, double longitude) {
        return node(new Node(name.isEmpty() ? key : name, latitude, longitude, key));
    }

    /** Adds a node to which links refer by its id, and returns its row. */
    public int node(Node node) {
        String key = node.id();
        if (rows.containsKey(key)) {
            throw DataException.in(file.path(), "two nodes have the id '" + ErrorWording.excerpt(key) + "'");
        }
        Measurements.requireSupportedSize(file, nodes.size() + 1);
        rows.put(key, nodes.size());
        nodes.add(node);
        links.add(new int[0]);
        unvalued.add(new BitSet());
        return nodes.size() - 1;
    }

    /** Returns the row of a node, adding the node if it is new. */
    public int node(String key) {
        Integer row = rows.get(key);
        return row == null ? node(key, "", Double.NaN, Double.NaN) : row;
    }

    /** Returns the row of a node that the file has declared. */
    public int indexOf(String key) {
        Integer row = rows.get(key);
        if (row == null) {
            throw DataException.in(
                    file.path(),
                    "a link leads to node '" + ErrorWording.excerpt(key) + "', which is not among the nodes");
        }
        return row;
    }

    public int size() {
        return nodes.size();
    }

    /**
     * Adds a link in one direction. If there are parallel links, the best one counts. Links from a node to itself are
     * ignored.
     *
     * @param value one-way microseconds or kbit/s; NaN if the file does not specify it
     */
    public void link(int from, int to, double value) {
        if (from == to) {
            return;
        }
        if (Double.isNaN(value)) {
            unvalued.get(from).set(to);
            return;
        }
        if (value < 0 || value > algebra.mostOfLink()) {
            throw DataException.in(
                            file.path(),
                            "the link from '"
                                    + ErrorWording.excerpt(nodes.get(from).name()) + "' to '"
                                    + ErrorWording.excerpt(nodes.get(to).name())
                                    + "' has a value out of range; " + ValueScale.smallerUnits(options.quantity()))
                    .proposing(ValueScale.smallerUnit(options.quantity()));
        }
        int[] row = row(from, to + 1);
        int rounded = (int) Math.max(1, Math.round(value));
        row[to] = row[to] == PathAlgebra.NO_LINK || algebra.better(rounded, row[to]) ? rounded : row[to];
        anyValue = true;
    }

    private int[] row(int from, int minLength) {
        int[] row = links.get(from);
        if (row.length < minLength) {
            int length = row.length;
            row = Arrays.copyOf(row, Math.min(Measurements.MAX_NODES, Math.max(nodes.size(), 2 * length)));
            Arrays.fill(row, length, row.length, PathAlgebra.NO_LINK);
            links.set(from, row);
        }
        return row;
    }

    public void linkBothWays(int a, int b, double value) {
        link(a, b, value);
        link(b, a, value);
    }

    /** Sets what a node can send and receive, in kbit/s. These rates are used only if no link has a bandwidth. */
    public void access(int row, double up, double down) {
        if (up >= 0 && down >= 0) {
            access.put(row, new double[] {up, down});
        }
    }

    public void locate(int row, double latitude, double longitude) {
        nodes.set(row, nodes.get(row).at(latitude, longitude));
    }

    public boolean hasLocations() {
        return nodes.stream().anyMatch(Node::located);
    }

    public void markJunction(int row) {
        junctions.set(row);
    }

    /** Records why it is unclear whether the links are directed. If that matters, the setting {@code mirror} must say it. */
    public void doubtDirection(String reason) {
        doubt = reason;
    }

    /**
     * Makes the resulting matrix hold the costs of shortest paths by default, rather than those of direct links, even
     * if every pair of nodes has a link.
     */
    public void preferShortestPaths() {
        preferShortestPaths = true;
    }

    /**
     * Records the names of the file's numeric edge attributes. If no link has a value, the error message suggests
     * these attributes to the user, and ends with the advice, which proposes the settings.
     */
    public void suggest(List<String> attributes, String advice, Map<String, String> settings) {
        unusedAttributes = attributes;
        furtherAdvice = advice;
        advisedSettings = settings;
    }

    public void note(String sentence) {
        notes.add(sentence);
    }

    /**
     * Converts the topology to a matrix of measurements.
     *
     * @param namesOrigin where the node names came from, as in {@link ReadSummary#names}
     * @param scale how the file's numbers were interpreted
     */
    public Measurements measurements(String formatName, String namesOrigin, ValueScale scale) {
        if (size() < 2 || (!anyValue && unvalued.stream().allMatch(BitSet::isEmpty))) {
            throw DataException.in(
                    file.path(),
                    size() < 2
                            ? "has " + ErrorWording.count(size(), "node") + "; at least 2 are needed"
                            : "has no links");
        }
        boolean valuesInFile = anyValue;
        long stated = Symmetry.linkedPairs(matrix());
        if (algebra == PathAlgebra.ADDITIVE) {
            addGeographicLinks();
        } else {
            addAccessLinks();
        }
        if (!anyValue) {
            // The names of the suggested attributes say nothing about their values.
            throw DataException.in(file.path(), noValues() + furtherAdvice)
                    .proposing(
                            unusedAttributes.isEmpty()
                                    ? new Proposal(advisedSettings, false)
                                    : new Proposal(Map.of("value", unusedAttributes.get(0)), true));
        }
        int[][] values = matrix();
        List<Node> named = Node.uniquelyNamed(file.path(), nodes);
        BitSet bare = new BitSet();
        junctions.stream().filter(row -> isBare(values, row)).forEach(bare::set);
        int[] kept = IntStream.range(0, size()).filter(row -> !bare.get(row)).toArray();
        if (kept.length < size()) {
            notes.add(ErrorWording.count(size() - kept.length, "junction") + " without a location left out as nodes");
        }
        int[][] direct = kept.length == size() ? values : select(values, kept);
        if (addReverses(direct) && algebra == PathAlgebra.ADDITIVE) {
            // Two links that both lead into a junction join their other ends only now.
            new GeographicLinks(nodes, unvalued).reversedAtJunctions().addTo(this);
            direct = kept.length == size() ? values : select(values, kept);
            Symmetry.mirrorEach(direct, new BitSet());
        }
        long pairs = Symmetry.linkedPairs(direct);
        Estimate estimate = new Estimate(
                algebra == PathAlgebra.ADDITIVE ? pairs - stated : 0,
                pairs,
                "of the links have a delay that is estimated from their distance");
        int[][] result = applyPaths(direct, pairs);
        String derived = algebra == PathAlgebra.ADDITIVE
                ? "delays from the places of the nodes"
                : "the narrower of uplink and downlink";
        MatrixStatistics statistics = new MatrixStatistics(result);
        ReadSummary summary = new ReadSummary(
                formatName,
                kept.length,
                namesOrigin,
                valuesInFile ? scale.text() : derived,
                statistics.range(options.quantity()),
                statistics.missingShare(),
                notes,
                List.of(),
                ReadChoices.NONE
                        .withUnitOrigin(valuesInFile ? scale.origin() : "")
                        .withEstimate(estimate)
                        .withoutNodes(bare.stream().mapToObj(named::get).toList()));
        return new Measurements(IntStream.of(kept).mapToObj(named::get).toList(), result, summary);
    }

    private void addGeographicLinks() {
        if (anyValue && unvalued.stream().anyMatch(targets -> !targets.isEmpty())) {
            notes.add("links without a delay get one from the places of their ends");
        }
        GeographicLinks geographic = new GeographicLinks(nodes, unvalued);
        geographic.addTo(this);
        geographic
                .unlocated()
                .boxed()
                .toList()
                .forEach(row -> nodes.set(row, nodes.get(row).asJunction()));
        List<String> unlocated = geographic
                .unlocated()
                .filter(row -> !junctions.get(row))
                .mapToObj(row -> nodes.get(row).name())
                .sorted()
                .toList();
        if (!unlocated.isEmpty()) {
            notes.add("these nodes have no location, so paths only pass through them: "
                    + ErrorWording.list(unlocated, 5));
        }
    }

    private void addAccessLinks() {
        if (!anyValue) {
            access.forEach((from, sender) ->
                    access.forEach((to, receiver) -> link(from, to, Math.min(sender[0], receiver[1]))));
        } else if (unvalued.stream().anyMatch(targets -> !targets.isEmpty())) {
            notes.add("links without a bandwidth are left out");
        }
    }

    private String noValues() {
        String advice = algebra == PathAlgebra.ADDITIVE
                ? "has links without delays, and no two connected nodes with a latitude and longitude to derive them from; give each link a"
                        + " delay (attribute 'latency', such as \"12 ms\") or each node its location"
                : "has links without bandwidths; give each link one (attribute 'bandwidth', such as \"10 Gbit/s\")";
        return unusedAttributes.isEmpty()
                ? advice
                : advice + ", or " + ErrorWording.chooseOne("value", unusedAttributes);
    }

    private int[][] matrix() {
        int[][] values = new int[size()][];
        for (int from = 0; from < values.length; from++) {
            int[] row = row(from, size());
            values[from] = row.length == size() ? row : Arrays.copyOf(row, size());
            links.set(from, values[from]);
        }
        return values;
    }

    private boolean isBare(int[][] values, int node) {
        return !nodes.get(node).located()
                && IntStream.range(0, size())
                        .allMatch(other -> values[node][other] == PathAlgebra.NO_LINK
                                && values[other][node] == PathAlgebra.NO_LINK);
    }

    static int[][] select(int[][] values, int[] kept) {
        return Arrays.stream(kept)
                .mapToObj(
                        from -> Arrays.stream(kept).map(to -> values[from][to]).toArray())
                .toArray(int[][]::new);
    }

    /** Returns whether the links count for both directions, and if so adds the missing ones. */
    private boolean addReverses(int[][] values) {
        // Some files list each link once although it works in both directions. If no link has a reverse link, and the
        // links as listed do not let every node reach every other, add the reverse links. A directed ring is left
        // unchanged.
        if (options.mirror() == Mirror.AUTO && !Symmetry.isStronglyConnected(values) && Symmetry.mirror(values, 1)) {
            notes.add("each link is given in one direction, which counts for both");
            return true;
        }
        if (options.mirror() == Mirror.ALWAYS && Symmetry.mirrorEach(values, new BitSet()) > 0) {
            notes.add("a link without a reverse counts for both directions, as the setting 'mirror' specifies");
        }
        if (options.mirror() == Mirror.AUTO && !doubt.isEmpty() && Symmetry.mirrorEach(values, new BitSet()) > 0) {
            throw DataException.in(
                            file.path(),
                            doubt
                                    + "; set 'mirror: true' if each link carries traffic both ways, or else 'mirror: false'")
                    .proposing("mirror", "true");
        }
        return options.mirror() == Mirror.ALWAYS;
    }

    private int[][] applyPaths(int[][] values, long pairs) {
        Boolean setting = options.selection().shortestPaths();

        boolean complete = new MatrixStatistics(values).missing == 0;
        if (setting != null ? !setting : complete && !preferShortestPaths) {
            notes.add(
                    complete
                            ? "a link for every pair"
                            : ErrorWording.count(pairs, "link") + ", without paths over them");
            return values;
        }
        notes.add((algebra == PathAlgebra.ADDITIVE ? "shortest" : "widest") + " paths over "
                + ErrorWording.count(pairs, "link")
                + (complete && setting == null ? ", as in Shadow ('paths: direct' keeps the links)" : ""));
        HeapLimit.require(file.path(), (long) Integer.BYTES * values.length * values.length + 48 * pairs);
        Overlay overlay = new Overlay(values.length, 4);
        for (int from = 0; from < values.length; from++) {
            for (int to = 0; to < values.length; to++) {
                if (values[from][to] != PathAlgebra.NO_LINK) {
                    overlay.add(from, to, values[from][to]);
                }
            }
        }
        int[] nodes = IntStream.range(0, values.length).toArray();
        MultiSourcePaths.search(overlay, algebra, nodes, ShortestPaths.NOBODY, (from, costs) -> {
            for (int to = 0; to < values.length; to++) {
                values[from][to] = from == to || costs[to] == algebra.unreachable()
                        ? PathAlgebra.NO_LINK
                        : (int) Math.min(costs[to], algebra.mostOfLink());
            }
        });
        return values;
    }

    /**
     * Returns the conversion from link lengths to delays, for a file format that gives lengths instead of times. The
     * user's setting {@code unit} says how much time a length of 1 stands for.
     *
     * @throws DataException if the setting {@code unit} is not given
     */
    public ValueScale scaleOfLengths(String formatName) {
        if (options.quantity() == Quantity.BANDWIDTH) {
            throw DataException.in(file.path(), "specifies lengths of links but no bandwidths (" + formatName + ")");
        }
        if (options.unit() == null) {
            throw DataException.in(
                    file.path(),
                    "specifies lengths of links but no delays (" + formatName
                            + "); with 'unit: ms', a length of 1 takes 1 ms one way");
        }
        return ValueScale.of(options, options.unit(), DelayKind.ONE_WAY);
    }

    /** Rejects a file that has fewer nodes or links than its header declares. */
    public void requireComplete(double declaredNodes, double declaredLinks, long linksFound) {
        if (size() < declaredNodes || linksFound < declaredLinks) {
            throw DataException.in(
                    file.path(),
                    "is cut short: its header declares " + (long) declaredNodes + " nodes and " + (long) declaredLinks
                            + " links, but it has " + size() + " and " + linksFound);
        }
    }
}
