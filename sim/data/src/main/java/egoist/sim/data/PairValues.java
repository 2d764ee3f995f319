package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Builds a matrix of network measurements from individual values between a sender and a receiver, which may be added in
 * any order. Repeated measurements of a pair are combined by the {@link Statistic} that the user chose. By default, a
 * round-trip time from A to B is also used from B to A, unless a measurement from B to A was added, even a failed one.
 */
public final class PairValues {
    /**
     * The warning for a file whose senders and receivers are different nodes. An experiment repeats it next to its
     * ranking of the policies.
     */
    public static final String NO_COMMON_NODE =
            "no node is both a sender and a receiver; unless these are clients and servers, spell the names alike at both ends";

    private static final int MAX_WARNINGS = 5;

    private final DataFile file;
    private final ReadOptions options;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Integer> ids = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final PairSamples samples;

    /** The directions that were added, with or without a value, as {@link Symmetry#direction} numbers them. */
    private BitSet listed = new BitSet();

    public PairValues(DataFile file, ReadOptions options) {
        this.file = file;
        this.options = options;
        this.samples = new PairSamples(file);
    }

    /** Returns the id of the node with this name, in any case, adding the node if it is new. */
    public int node(String name) {
        return node(name, Double.NaN, Double.NaN);
    }

    /** Returns the id of a node with a location. The first location given for a node is kept. */
    public int node(String given, double latitude, double longitude) {
        Integer known = ids.get(given);
        // Unicode has two encodings of an accented character, and file names on macOS use the less common one.
        String name = known == null ? Normalizer.normalize(given, Normalizer.Form.NFC) : given;
        known = known == null ? ids.get(name.toLowerCase(Locale.ROOT)) : known;
        if (known != null) {
            if (!Double.isNaN(latitude) && !nodes.get(known).located()) {
                nodes.set(known, new Node(nodes.get(known).name(), latitude, longitude));
            }
            return known;
        }
        Measurements.requireSupportedSize(file, nodes.size() + 1);
        ids.put(name, nodes.size());
        ids.put(name.toLowerCase(Locale.ROOT), nodes.size());
        nodes.add(new Node(name, latitude, longitude));
        return nodes.size() - 1;
    }

    /**
     * Adds one measurement. NaN and negative values mean that a measurement failed.
     *
     * @param value one-way microseconds or kbit/s; see {@link ReadOptions#factor}
     */
    public void add(int from, int to, double value) {
        listed.set(Symmetry.direction(from, to));
        if (!(value >= 0) || (from == to && value > options.quantity().max())) {
            return;
        }
        if (value > options.quantity().max()) {
            throw DataException.in(
                            file.path(),
                            "the value from '"
                                    + ErrorWording.excerpt(nodes.get(from).name()) + "' to '"
                                    + ErrorWording.excerpt(nodes.get(to).name())
                                    + "' is too large; " + ValueScale.smallerUnits(options.quantity())
                                    + "; if it marks a lost probe, set 'missing' to it")
                    .proposing(ValueScale.smallerUnit(options.quantity()));
        }
        // A zero is stored unchanged and interpreted only after the whole file has been read, because it may mark a
        // lost probe.
        samples.add(from, to, value == 0 ? 0 : (int) Math.max(1, Math.round(value)));
    }

    /** Adds a note to the summary. */
    public void note(String sentence) {
        notes.add(sentence);
    }

    /**
     * Adds a warning to the summary of the file. The text should name the reader setting with which the user can
     * resolve the problem.
     */
    public void warn(String sentence) {
        warnings.add(sentence);
    }

    /** Renumbers the nodes so that the node with the id {@code order.get(i)} gets the id {@code i}. */
    public void reorder(List<Integer> order) {
        int[] newIds = new int[order.size()];
        List<Node> before = List.copyOf(nodes);
        for (int row = 0; row < newIds.length; row++) {
            newIds[order.get(row)] = row;
            nodes.set(row, before.get(order.get(row)));
        }
        ids.replaceAll((name, id) -> newIds[id]);
        samples.renumber(newIds);
        BitSet renumbered = new BitSet();
        listed.stream()
                .forEach(direction -> renumbered.set(Symmetry.direction(
                        newIds[direction / Measurements.MAX_NODES], newIds[direction % Measurements.MAX_NODES])));
        listed = renumbered;
    }

    /**
     * Warns of node names that differ only in character width or final punctuation, because such names usually
     * belong to one node.
     */
    private void warnOfSimilarNames() {
        Map<String, String> seen = new HashMap<>();
        for (Node node : nodes) {
            String key = Normalizer.normalize(node.name(), Normalizer.Form.NFKC)
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("[.,;:\\s]+$", "");
            String other = seen.putIfAbsent(key, node.name());
            if (other != null && warnings.size() < MAX_WARNINGS) {
                warnings.add("'" + other + "' and '" + node.name()
                        + "' count as two nodes; if they are one, spell them alike");
            }
        }
    }

    /** Returns the node names, indexed by id. */
    public List<String> names() {
        return nodes.stream().map(Node::name).toList();
    }

    /** Returns whether every direction between two nodes was added, with or without a value. */
    public boolean hasAllDirections() {
        return IntStream.range(0, nodes.size())
                .allMatch(from -> IntStream.range(0, nodes.size())
                        .allMatch(to -> from == to || listed.get(Symmetry.direction(from, to))));
    }

    /**
     * Combines the measurements of a list of pairs into a matrix and returns it with its nodes and summary.
     *
     * @param namesOrigin where the node names came from, as in {@link ReadSummary#names}
     */
    public Measurements measurements(String formatName, String namesOrigin, ValueScale scale) {
        return measurements(formatName, namesOrigin, scale, false);
    }

    /**
     * @param isMatrix whether the measurements are the cells of a matrix, in which an empty cell does not mean a lost
     *     probe
     */
    public Measurements measurements(String formatName, String namesOrigin, ValueScale scale, boolean isMatrix) {
        if (nodes.size() < 2) {
            throw DataException.in(
                    file.path(), "has " + ErrorWording.count(nodes.size(), "node") + "; at least 2 are needed");
        }
        warnOfSimilarNames();
        if (options.isTopology()) {
            return bestPaths(formatName, namesOrigin, scale);
        }
        int[][] values = samples.reduce(nodes.size(), scale, notes, warnings);
        MatrixCleaner cleaner = new MatrixCleaner(file, scale, values);
        if (!isMatrix) {
            cleaner.setListed(listed);
        }
        Measurements network = cleaner.measurements(formatName, nodes, namesOrigin, notes, warnings);
        if (network.summary().missing() == 1) {
            throw DataException.in(
                    file.path(), "names " + nodes.size() + " nodes but holds no measurement between two of them");
        }
        return network;
    }

    /**
     * Treats the pairs as physical links and computes the best paths over them. A link works in both directions, unless
     * the reverse link has its own row.
     */
    private Measurements bestPaths(String formatName, String namesOrigin, ValueScale scale) {
        scale.requireUsualMedian(file, samples.median() / scale.factor());
        Topology topology = new Topology(file, options);
        nodes.forEach(node -> topology.node(node.name(), node.name(), node.latitude(), node.longitude()));
        samples.addTo(
                topology, (from, to) -> options.mirror() != Mirror.NEVER && !listed.get(Symmetry.direction(to, from)));
        notes.forEach(topology::note);
        Measurements network = topology.measurements(formatName, namesOrigin, scale);
        for (String warning : warnings) {
            network = network.with(network.summary().warned(warning));
        }
        return network;
    }
}
