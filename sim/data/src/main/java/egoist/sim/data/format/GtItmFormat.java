package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Topology;
import egoist.sim.data.ValueScale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a topology from the generator GT-ITM, in the text format that its tool {@code sgb2alt} writes. The section
 * {@code GRAPH} gives the numbers of nodes and of directed arcs. The section {@code VERTICES} has lines {@code index
 * name ...}, and the section {@code EDGES} has lines {@code from to length ...}. Each undirected edge is listed once
 * but counts as two arcs.
 *
 * <p>The lengths have no unit, so the user must give the setting {@code unit} to convert them to delays.
 */
final class GtItmFormat implements FileFormat {
    private static final Pattern VERTICES = Pattern.compile("(?m)^VERTICES\\b");
    private static final Set<String> SECTIONS = Set.of("GRAPH", "VERTICES", "EDGES");

    @Override
    public String id() {
        return "gt-itm";
    }

    @Override
    public String name() {
        return "GT-ITM topology";
    }

    @Override
    public String describes() {
        return "the output of the topology generator GT-ITM (.alt); link lengths, which need the setting 'unit'";
    }

    @Override
    public Set<String> settings() {
        return Topology.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        return VERTICES.matcher(file.beginning()).find();
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        Topology topology = new Topology(file, options);
        ValueScale scale = topology.scaleOfLengths(name());
        double declaredNodes = 0;
        double declaredArcs = 0;
        long edges = 0;
        try (FieldLines lines = new FieldLines(file)) {
            String section = "";
            while (lines.next()) {
                if (SECTIONS.contains(lines.field(0))) {
                    section = lines.field(0);
                } else if (section.equals("GRAPH")) {
                    declaredNodes = lines.number(0);
                    declaredArcs = lines.number(1);
                    section = "";
                } else if (section.equals("VERTICES")) {
                    topology.node(lines.field(0), lines.size() > 1 ? lines.field(1) : "", Double.NaN, Double.NaN);
                } else if (section.equals("EDGES")) {
                    topology.linkBothWays(
                            topology.indexOf(lines.field(0)),
                            topology.indexOf(lines.field(1)),
                            lines.number(2) * scale.factor());
                    edges++;
                }
            }
        }
        topology.requireComplete(declaredNodes, Math.floor(declaredArcs / 2), edges);
        return topology.measurements(name(), "vertices", scale);
    }
}
