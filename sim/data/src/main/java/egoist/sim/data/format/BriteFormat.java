package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Topology;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the output of the topology generator BRITE (see "The BRITE Output Format" in its user manual). The section
 * {@code Nodes:} has lines of the form {@code id x y in-degree out-degree AS type}. The section {@code Edges:} has
 * lines of the form {@code id from to length delay bandwidth AS-from AS-to type}. BRITE's Java version appends
 * {@code D} to a directed edge and {@code U} to an undirected one.
 */
final class BriteFormat implements FileFormat {
    private static final Pattern FIRST_LINE =
            Pattern.compile("^\\s*+Topology:\\s*+\\(\\s*+(\\d++)\\s++Nodes(?:,\\s*+(\\d++))?");
    private static final int LENGTH = 3;
    private static final int DELAY = 4;
    private static final int BANDWIDTH = 5;
    private static final int DIRECTION = 9;

    /** BRITE computes a delay as the time that light takes for the length in kilometres. */
    private static final double MICROS_PER_LENGTH = 1e6 / 299_792.458;

    @Override
    public String id() {
        return "brite";
    }

    @Override
    public String name() {
        return "BRITE topology";
    }

    @Override
    public String describes() {
        return "the output of the topology generator BRITE; one-way link delays in ms";
    }

    @Override
    public Set<String> settings() {
        return Topology.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        return FIRST_LINE.matcher(file.beginning()).find();
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        Topology topology = new Topology(file, options);
        boolean latency = options.quantity() == Quantity.LATENCY;
        ValueScale scale = ValueScale.of(options, latency ? Unit.MILLISECONDS : Unit.MEGABITS, DelayKind.ONE_WAY);
        long edges = 0;
        long derived = 0;
        try (FieldLines lines = new FieldLines(file)) {
            String section = "";
            while (lines.next()) {
                if (lines.text().startsWith("Nodes:") || lines.text().startsWith("Edges:")) {
                    section = lines.text().substring(0, lines.text().indexOf(':'));
                } else if (section.equals("Nodes")) {
                    topology.node(lines.field(0), "", Double.NaN, Double.NaN);
                } else if (section.equals("Edges")) {
                    // BRITE writes -1 for a value that it did not assign.
                    double value = lines.number(latency ? DELAY : BANDWIDTH) * scale.factor();
                    if (value < 0 && latency && lines.number(LENGTH) >= 0) {
                        value = lines.number(LENGTH) * MICROS_PER_LENGTH;
                        derived++;
                    }
                    addEdge(lines, topology, value < 0 ? Double.NaN : value);
                    edges++;
                }
            }
        }
        Matcher header = FIRST_LINE.matcher(file.beginning());
        if (header.find() && header.group(2) != null) {
            topology.requireComplete(Double.parseDouble(header.group(1)), Double.parseDouble(header.group(2)), edges);
        }
        if (derived > 0) {
            topology.note(
                    "the delays of " + ErrorWording.count(derived, "link") + " are derived from their lengths in km");
        }
        return topology.measurements(name(), "", scale);
    }

    private static void addEdge(FieldLines line, Topology topology, double value) {
        int from = topology.indexOf(line.field(1));
        int to = topology.indexOf(line.field(2));
        topology.link(from, to, value);
        if (line.size() <= DIRECTION || !line.field(DIRECTION).equals("D")) {
            topology.link(to, from, value);
        }
    }
}
