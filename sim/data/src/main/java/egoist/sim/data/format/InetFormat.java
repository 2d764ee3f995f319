package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Topology;
import egoist.sim.data.ValueScale;
import java.util.Set;

/**
 * Reads the output of the topology generator Inet. The first line gives the numbers of nodes and links. It is followed
 * by a line {@code id x y} for each node, and a line {@code id1 id2 weight} for each undirected link. In the variant
 * for the simulator p2psim, each node's line starts with {@code R} (router) or {@code N} (node).
 *
 * <p>The weights have no unit, so the user must give the setting {@code unit} to convert them to delays.
 */
final class InetFormat implements FileFormat {
    private static final int RECOGNITION_LINES = 20;

    @Override
    public String id() {
        return "inet";
    }

    @Override
    public String name() {
        return "Inet topology";
    }

    @Override
    public String describes() {
        return "the output of the topology generator Inet; link weights, which need the setting 'unit'";
    }

    @Override
    public Set<String> settings() {
        return Topology.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        String[] lines = file.beginning().split("\n", RECOGNITION_LINES + 2);
        if (lines.length < 4 || !lines[0].strip().matches("\\d{1,9}\\s+\\d{1,9}")) {
            return false;
        }
        long nodes = Long.parseLong(lines[0].strip().split("\\s+", -1)[0]);
        for (int node = 0; node < Math.min(nodes, Math.min(RECOGNITION_LINES, lines.length - 2)); node++) {
            if (!lines[node + 1].strip().matches("([RN]\\s+)?" + node + "\\s+-?[0-9.]{1,20}\\s+-?[0-9.]{1,20}")) {
                return false;
            }
        }
        return nodes > 1;
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        Topology topology = new Topology(file, options);
        ValueScale scale = topology.scaleOfLengths(name());
        try (FieldLines lines = new FieldLines(file)) {
            lines.next();
            double declaredNodes = lines.number(0);
            double declaredLinks = lines.number(1);
            long links = 0;
            while (lines.next()) {
                if (topology.size() < declaredNodes) {
                    topology.node(lines.field(lines.field(0).matches("[RN]") ? 1 : 0), "", Double.NaN, Double.NaN);
                } else {
                    topology.linkBothWays(
                            topology.indexOf(lines.field(0)),
                            topology.indexOf(lines.field(1)),
                            lines.number(2) * scale.factor());
                    links++;
                }
            }
            topology.requireComplete(declaredNodes, declaredLinks, links);
        }
        return topology.measurements(name(), "", scale);
    }
}
