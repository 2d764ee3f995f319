package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Collects a network pair by pair, in any order, each pair as often as it was measured. A reader adds nodes and values and says
 * what is notable; the median (or what the scenario wants) of each pair is the result.
 *
 * <p>If no pair has both its directions, one direction stands for both.
 */
public final class PairValues {
    /** Most single measurements: 320 MB. */
    private static final int MAX_VALUES = 40_000_000;

    private static final int MOST_WARNINGS = 5;
    private static final int NODE_BITS = 13;
    private static final int VALUE_BITS = 31;

    private final DataFile file;
    private final Wanted wanted;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Integer> ids = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** Sorts by pair, then by value: sender, receiver and value in one number. */
    private long[] found = new long[1024];

    private int count;

    public PairValues(DataFile file, Wanted wanted) {
        this.file = file;
        this.wanted = wanted;
    }

    /** The id of a node by its name, a new one if the name is new. */
    public int node(String name) {
        return node(name, Double.NaN, Double.NaN);
    }

    /** The same with a place; the first place said of a node counts. */
    public int node(String given, double latitude, double longitude) {
        Integer known = ids.get(given);
        // The same accents can be written in two ways, and programs that list files write the rarer one.
        String name = known == null ? Normalizer.normalize(given, Normalizer.Form.NFC) : given;
        known = known == null ? ids.get(name) : known;
        if (known != null) {
            if (!nodes.get(known).located()) {
                nodes.set(known, new Node(name, latitude, longitude));
            }
            return known;
        }
        if (nodes.size() == Measurements.MAX_NODES) {
            throw DataException.in(
                    file.path(),
                    "has more than " + Measurements.MAX_NODES + " nodes; larger networks are not supported");
        }
        ids.put(name, nodes.size());
        nodes.add(new Node(name, latitude, longitude));
        return nodes.size() - 1;
    }

    /**
     * One measurement. NaN and negative values mean that a measurement failed, and are dropped.
     *
     * @param value one-way microseconds or kbit/s; see {@link Wanted#factor}
     */
    public void add(int from, int to, double value) {
        if (!(value >= 0) || (from == to && value > wanted.quantity().most())) {
            return;
        }
        if (value > wanted.quantity().most()) {
            throw DataException.in(
                    file.path(),
                    "the value from '" + nodes.get(from).name() + "' to '"
                            + nodes.get(to).name() + "' is too large; is the unit right?");
        }
        if (count == MAX_VALUES) {
            throw DataException.in(file.path(), "holds more than " + MAX_VALUES + " measurements");
        }
        found = count == found.length ? Arrays.copyOf(found, Math.min(count * 2, MAX_VALUES)) : found;
        long pair = (long) from << NODE_BITS | to;
        // Zero stays zero until all is read: it may say that nothing was measured.
        found[count++] = pair << VALUE_BITS | (value == 0 ? 0 : Math.max(1, Math.round(value)));
    }

    /** Adds a sentence to what is said of the file. */
    public void note(String sentence) {
        notes.add(sentence);
    }

    /** Adds something odd, with the setting that mends it. */
    public void warn(String sentence) {
        warnings.add(sentence);
    }

    /**
     * Gives the nodes another order, for what was added as well as for what will be.
     *
     * @param order the ids of all nodes, the first to come first
     */
    void reorder(List<Integer> order) {
        int[] rows = new int[order.size()];
        List<Node> before = List.copyOf(nodes);
        for (int row = 0; row < rows.length; row++) {
            rows[order.get(row)] = row;
            nodes.set(row, before.get(order.get(row)));
        }
        ids.replaceAll((name, id) -> rows[id]);
        for (int i = 0; i < count; i++) {
            long pair = found[i] >>> VALUE_BITS;
            long from = rows[(int) (pair >>> NODE_BITS)];
            long to = rows[(int) (pair & ((1 << NODE_BITS) - 1))];
            found[i] = (from << NODE_BITS | to) << VALUE_BITS | (found[i] & Integer.MAX_VALUE);
        }
    }

    /** Names that differ in nothing but capitals, width or a last point are most often one node's. */
    private void warnOfAlike() {
        Map<String, String> seen = new HashMap<>();
        for (Node node : nodes) {
            String plain = Normalizer.normalize(node.name(), Normalizer.Form.NFKC)
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("[.,;:\\s]+$", "");
            String other = seen.putIfAbsent(plain, node.name());
            if (other != null && warnings.size() < MOST_WARNINGS) {
                warnings.add("'" + other + "' and '" + node.name()
                        + "' count as two nodes; if they are one, write them alike");
            }
        }
    }

    /** The names of all nodes by their ids. */
    List<String> names() {
        return nodes.stream().map(Node::name).toList();
    }

    /**
     * The network.
     *
     * @param form name of the form
     * @param names where the names are from, as in {@link Understood#names}
     * @param scale how the numbers were taken
     */
    Measurements measurements(String form, String names, Scale scale) {
        int size = nodes.size();
        if (size < 2) {
            throw DataException.in(
                    file.path(), "has " + (size == 0 ? "no node" : "one node") + "; at least 2 are needed");
        }
        warnOfAlike();
        int[][] values = new int[size][size];
        for (int[] row : values) {
            Arrays.fill(row, PathAlgebra.NO_LINK);
        }
        if (fill(values)) {
            notes.add(0, "the " + wanted.statistic().name().toLowerCase(Locale.ROOT) + " of each pair's measurements");
        }
        SquareLayout layout = new SquareLayout(List.of(), names, Collections.singletonList(values), notes);
        Measurements checked = new Plausibility(file, scale, values).measurements(form, layout, warnings);
        return new Measurements(nodes, checked.values(), checked.understood(), checked.diagonal());
    }

    private boolean fill(int[][] values) {
        boolean repeated = false;
        Arrays.sort(found, 0, count);
        for (int first = 0; first < count; ) {
            long pair = found[first] >>> VALUE_BITS;
            int next = first + 1;
            while (next < count && found[next] >>> VALUE_BITS == pair) {
                next++;
            }
            repeated |= next - first > 1 && pair >>> NODE_BITS != (pair & ((1 << NODE_BITS) - 1));
            values[(int) (pair >>> NODE_BITS)][(int) (pair & ((1 << NODE_BITS) - 1))] = typical(first, next);
            first = next;
        }
        return repeated;
    }

    private int typical(int first, int next) {
        return switch (wanted.statistic()) {
            case MINIMUM -> value(first);
            case MEDIAN -> (int) (((long) value((first + next - 1) / 2) + value((first + next) / 2) + 1) / 2);
            case MEAN -> {
                long sum = 0;
                for (int i = first; i < next; i++) {
                    sum += value(i);
                }
                yield (int) Math.round((double) sum / (next - first));
            }
        };
    }

    private int value(int index) {
        return (int) (found[index] & Integer.MAX_VALUE);
    }
}
