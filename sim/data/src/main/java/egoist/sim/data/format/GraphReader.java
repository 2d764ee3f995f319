package egoist.sim.data.format;

import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.Measurements;
import egoist.sim.data.NodePositions;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Table;
import egoist.sim.data.Topology;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the tables of a graph file to a matrix of delays or bandwidths between its nodes. The links are read like a
 * list of physical links, so a delay is one-way unless its attribute has a name such as {@code rtt}.
 */
final class GraphReader {
    private static final int MAX_SAMPLE = 100_000;

    private static final String[] UPLINK = {"host_bandwidth_up", "bandwidth_up", "bandwidthup"};
    private static final String[] DOWNLINK = {"host_bandwidth_down", "bandwidth_down", "bandwidthdown"};

    private final GraphFile graph;
    private final DataFile file;
    private final ReadOptions options;
    private final boolean gml;
    private final Topology topology;
    private final NodePositions positions = new NodePositions();

    /**
     * Whether the graph is for the Shadow simulator, which gives bandwidths on the nodes. Shadow uses GML since its
     * version 2, and used GraphML before.
     */
    private boolean shadow;

    GraphReader(GraphFile graph, ReadOptions options) {
        this.graph = graph;
        this.file = graph.links.file();
        this.options = options;
        this.gml = graph.format.equals(GraphFormat.GML);
        this.topology = new Topology(file, options);
    }

    Measurements read() {
        addNodes();
        List<Column> attributes = graph.otherColumns();
        graph.links.requireOneKind("where", GroupCheck.ofStates(attributes), List.of());
        ValueColumn chooser = new ValueColumn(file, options);
        // NetworkX's default attribute is the last resort in the only format that has no other use for it.
        Column weight = graph.format.equals(GraphFormat.EDGE_LIST) ? Column.find(attributes, "weight") : null;
        // With locations, delays follow great circles unless a setting asks for the lengths.
        boolean mayUseLength = options.selection().value() == null
                && (options.unit() == Unit.KILOMETRES || (!topology.hasLocations() && weight == null));
        Column length = mayUseLength ? chooser.length(attributes) : null;
        Column named = length != null ? length : chooser.inGraph(attributes);
        Column value = named == null ? weight : named;
        boolean lacksDelays = value == null || length != null;
        String layout = lacksDelays && options.quantity() == Quantity.LATENCY && !topology.hasLocations()
                ? positions.locate(topology)
                : "";
        List<Column> unused =
                attributes.stream().filter(column -> !column.equals(value)).toList();
        LinkLengths.Advice lengths =
                topology.hasLocations() ? LinkLengths.Advice.NONE : LinkLengths.advice(unused, options, true);
        topology.suggest(
                Column.labels(unused.stream()
                        .filter(Column::isNumeric)
                        .filter(column ->
                                !column.title.matches("id|key") && !ValueColumn.isCountOrLength(column.heading))
                        .toList()),
                layout + lengths.text(),
                lengths.settings());
        ValueScale scale = ValueScale.conventional(options, DelayKind.ONE_WAY);
        if (value == null) {
            addLinks(row -> Double.NaN);
        } else {
            scale = addMeasuredLinks(value, unused);
        }
        Measurements network = topology.measurements(graph.format.name(), "nodes", scale);
        return network.with(graph.described(network.summary(), value));
    }

    private void addNodes() {
        IntFunction<String> position = graph.attribute(NodePositions.ATTRIBUTE);
        IntFunction<String> junction = graph.attribute("hyperedge");
        IntFunction<String> uplink = graph.attribute(UPLINK);
        IntFunction<String> downlink = graph.attribute(DOWNLINK);
        for (Node node : graph.nodes) {
            int row = topology.node(node);
            positions.add(row, position.apply(row));
            if (junction.apply(row).matches("1|true")) {
                topology.markJunction(row);
            }
            shadow |= !uplink.apply(row).isEmpty();
            if (options.quantity() == Quantity.BANDWIDTH) {
                topology.access(row, accessBandwidth(uplink.apply(row)), accessBandwidth(downlink.apply(row)));
            }
        }
        if (shadow && gml && options.quantity() == Quantity.LATENCY) {
            topology.preferShortestPaths();
        }
    }

    /** Returns a node's bandwidth in kbit/s. A plain number is in bit/s in Shadow's GML and in KiB/s in its older GraphML. */
    private double accessBandwidth(String text) {
        Amount amount = Amount.of(text);
        Unit unit = amount.unit() != null ? amount.unit() : gml ? Unit.BITS : Unit.KIBIBYTES;
        return unit.quantity() == Quantity.BANDWIDTH ? amount.number() * unit.factor() : Double.NaN;
    }

    private ValueScale addMeasuredLinks(Column value, List<Column> others) {
        Function<DelayKind, ValueScale> conventional = convention(value);
        // The setting 'unit' does not override a unit in an attribute's name.
        Unit named = value.heading.unit();
        ReadOptions ofLinks = options.ofPhysicalLinks(
                named != null && named.quantity() == options.quantity() ? null : options.unit());
        RowValues values =
                new RowValues(file, ofLinks, true, value, conventional == null ? others : List.of(), conventional);
        GroupCheck groups = new GroupCheck(
                others.stream()
                        .filter(column -> column.heading.hasAny(GroupCheck.KINDS))
                        .toList(),
                new ValueColumn(file, options));
        groups.exempt(
                RowFilter.only(file, graph.links.columns(), options.selection().where()));
        List<Double> sample = new ArrayList<>();
        boolean needsValues = options.quantity() == Quantity.LATENCY && !topology.hasLocations();
        addLinks(row -> {
            if (needsValues) {
                values.requireValueOfLink(row);
            }
            double measured = values.isPlaceholder(row) ? Double.NaN : values.of(row);
            if (groups.isWatching()) {
                groups.add(
                        graph.ends.all().stream()
                                .map(end -> row.text(end.index))
                                .toList(),
                        measured,
                        row);
            }
            if (measured > 0 && sample.size() < MAX_SAMPLE) {
                sample.add(measured / values.scale().factor());
            }
            return measured >= 0 ? measured : Double.NaN;
        });
        groups.verify(file, "where", options.selection().whereText()).forEach(graph.links::warn);
        if (!sample.isEmpty()) {
            Collections.sort(sample);
            values.scale().requireUsualMedian(file, sample.get(sample.size() / 2));
        }
        return values.scale();
    }

    /** Returns the unit that Shadow or the Topology Zoo prescribes for an attribute, or null. */
    private @Nullable Function<DelayKind, ValueScale> convention(Column value) {
        if (options.quantity() == Quantity.LATENCY) {
            return shadow && value.title.equals("latency")
                    ? kind -> ValueScale.of(
                            options, gml ? Unit.SECONDS : Unit.MILLISECONDS, kind, "Shadow's specification")
                    : null;
        }
        return value.heading.words().contains("raw")
                ? kind -> ValueScale.of(options, Unit.BITS, kind, "the Topology Zoo's convention")
                : null;
    }

    /** If a file does not say whether its links are directed, {@link Topology} decides whether to add the reverses. */
    private void addLinks(ToDoubleFunction<Table.Row> values) {
        Set<String> ids = graph.ids();
        Set<String> undeclared = new LinkedHashSet<>();
        graph.forEachLink((source, target, directed, row) -> {
            if (!ids.contains(source) || !ids.contains(target)) {
                Stream.of(source, target).filter(id -> !ids.contains(id)).forEach(undeclared::add);
                return;
            }
            int from = topology.indexOf(source);
            int to = topology.indexOf(target);
            double value = from == to ? Double.NaN : values.applyAsDouble(row);
            topology.link(from, to, value);
            if (Boolean.FALSE.equals(directed)) {
                topology.link(to, from, value);
            }
        });
        if (!undeclared.isEmpty()) {
            throw graph.unlisted(List.copyOf(undeclared));
        }
        topology.doubtDirection(graph.doubt());
    }
}
