package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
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

/**
 * Reads a topology from the XML file that configures the network emulator Kollaps. Each {@code <link>} element has the
 * attributes {@code origin}, {@code dest}, {@code latency} (one-way, in ms) and {@code upload}. If it also has the
 * attribute {@code download}, the link works in both directions.
 */
final class KollapsFormat implements FileFormat {
    @Override
    public String id() {
        return "kollaps";
    }

    @Override
    public String name() {
        return "Kollaps experiment";
    }

    @Override
    public String describes() {
        return "the XML topology of an experiment of the emulator Kollaps; one-way link delays in ms";
    }

    @Override
    public Set<String> settings() {
        return Topology.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        String beginning = file.beginning();
        return beginning.stripLeading().startsWith("<") && beginning.contains("<experiment");
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        Topology topology = new Topology(file, options);
        boolean latency = options.quantity() == Quantity.LATENCY;
        ValueScale scale = ValueScale.of(options, latency ? Unit.MILLISECONDS : Unit.BITS, DelayKind.ONE_WAY);
        try (XmlInput xml = new XmlInput(file)) {
            while (xml.nextElement()) {
                if (xml.name().equals("link")) {
                    int from = topology.node(xml.required("origin"));
                    int to = topology.node(xml.required("dest"));
                    topology.link(from, to, value(xml, latency ? "latency" : "upload", scale));
                    if (xml.attribute("download") != null) {
                        topology.link(to, from, value(xml, latency ? "latency" : "download", scale));
                    }
                }
            }
        }
        return topology.measurements(name(), "services and bridges", scale);
    }

    private static double value(XmlInput xml, String attribute, ValueScale scale) {
        Amount amount = Amount.of(xml.required(attribute));
        Unit unit = amount.unit();
        if (!(amount.number() >= 0)
                || (unit != null && unit.quantity() != scale.options().quantity())) {
            throw xml.error("'" + ErrorWording.excerpt(xml.required(attribute)) + "' is not a valid " + attribute);
        }
        return amount.number()
                * (unit == null ? scale.factor() : scale.options().factorAt(unit, DelayKind.ONE_WAY));
    }
}
