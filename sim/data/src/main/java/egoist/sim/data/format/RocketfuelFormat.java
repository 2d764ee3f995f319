package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Topology;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.Set;

/**
 * Reads the router topology of an Internet provider from a file {@code latencies.intra} of the Rocketfuel project. Each
 * line describes one link as {@code from to delay}, with router names such as {@code New+York,+NY239}.
 */
final class RocketfuelFormat implements FileFormat {
    @Override
    public String id() {
        return "rocketfuel";
    }

    @Override
    public String name() {
        return "Rocketfuel map";
    }

    @Override
    public String describes() {
        return "the links of an Internet provider from Rocketfuel (latencies.intra); one-way delays in ms";
    }

    @Override
    public Set<String> settings() {
        return Topology.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        String[] fields =
                file.beginning().stripLeading().split("\n", 2)[0].strip().split("\\s+", 4);
        return fields.length == 3
                && (file.name().endsWith(".intra") || (fields[0].contains(",+") && fields[1].contains(",+")));
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        if (options.quantity() == Quantity.BANDWIDTH) {
            throw DataException.in(file.path(), "is a Rocketfuel map, which has delays but no bandwidths");
        }
        // Rocketfuel's files of routing weights have the same layout as its files of latencies, so only the file name
        // distinguishes them.
        if (file.name().endsWith("weights.intra") && options.unit() == null) {
            throw DataException.in(
                    file.path(),
                    "holds Rocketfuel's routing weights, not delays; use latencies.intra, or set 'unit' to read weights as times");
        }
        Topology topology = new Topology(file, options);
        ValueScale scale = ValueScale.of(options, Unit.MILLISECONDS, DelayKind.ONE_WAY);
        try (FieldLines lines = new FieldLines(file)) {
            while (lines.next()) {
                double delay = lines.number(2);
                if (delay < 0) {
                    throw lines.error("a link has the negative delay " + lines.field(2));
                }
                topology.link(topology.node(lines.field(0)), topology.node(lines.field(1)), delay * scale.factor());
            }
        }
        return topology.measurements(name(), "links", scale);
    }
}
