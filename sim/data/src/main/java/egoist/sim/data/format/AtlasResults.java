package egoist.sim.data.format;

import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.PairValues;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Statistic;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Extracts round-trip times from the JSON ping results of RIPE Atlas, the Internet measurement platform. If the file
 * also lists the measuring devices (probes) with their locations, those are read too.
 *
 * <p>A result identifies its sender by probe id, but its target only by address. If that address belongs to exactly one
 * probe in the file, the target and that probe are treated as the same node.
 */
final class AtlasResults {
    /** The result of one ping measurement. Round-trip times are in ms, and negative if all packets were lost. */
    private record Ping(long probe, String target, double average, double minimum) {}

    private static final int BYTES_PER_RESULT = 300;
    private static final int MAX_FIELDS = 200;

    private final DataFile file;
    private final List<Ping> pings = new ArrayList<>();
    private final Map<String, Long> probes = new HashMap<>();
    private final Set<String> shared = new HashSet<>();
    private final Map<Long, double[]> places = new HashMap<>();
    private String otherType = "";

    AtlasResults(DataFile file) {
        this.file = file;
    }

    /** The scalar fields and the location of the current JSON object. */
    private static final class Fields {
        private final Map<String, String> texts = new HashMap<>();
        private double[] place = {Double.NaN, Double.NaN};

        private String text(String... names) {
            for (String name : names) {
                String text = texts.getOrDefault(name, "");
                if (!text.isEmpty()) {
                    return text;
                }
            }
            return "";
        }

        private double number(String name) {
            return Amount.of(text(name)).number();
        }
    }

    /** Collects the results in the JSON value that starts at the parser's current token. */
    void take(JsonParser parser) {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                take(parser);
            }
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            object(parser);
        }
    }

    private void object(JsonParser parser) {
        Fields fields = new Fields();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            JsonToken value = parser.nextToken();
            if (value.isScalarValue() && fields.texts.size() < MAX_FIELDS) {
                fields.texts.put(name, value == JsonToken.VALUE_NULL ? "" : parser.getString());
            } else if (name.equals("results") || name.equals("probes")) {
                take(parser);
            } else if (name.equals("geometry")) {
                fields.place = place(parser);
            } else {
                parser.skipChildren();
            }
        }
        HeapLimit.require(file.path(), (long) BYTES_PER_RESULT * (pings.size() + probes.size() + places.size()));
        if (!fields.text("prb_id").isEmpty()) {
            result(fields);
        } else if (!Double.isNaN(fields.place[0]) && fields.number("id") >= 0) {
            places.put((long) fields.number("id"), fields.place);
        }
    }

    /** Returns the latitude and longitude of a GeoJSON point, which lists the longitude first. */
    private static double[] place(JsonParser parser) {
        double[] found = new double[2];
        int count = 0;
        int depth = 0;
        do {
            JsonToken token = parser.currentToken();
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            if (token.isNumeric() && count < 2) {
                found[count++] = parser.getDoubleValue();
            }
        } while (depth > 0 && parser.nextToken() != null);
        boolean point = count == 2 && Math.abs(found[0]) <= 180 && Math.abs(found[1]) <= 90;
        return point ? new double[] {found[1], found[0]} : new double[] {Double.NaN, Double.NaN};
    }

    private void result(Fields fields) {
        String type = fields.text("type", "msm_name");
        if (!type.isEmpty() && !type.equalsIgnoreCase("ping")) {
            otherType = type;
            return;
        }
        long probe = (long) fields.number("prb_id");
        for (String own : new String[] {fields.text("from"), fields.text("src_addr", "srcaddr")}) {
            Long known = own.isEmpty() ? null : probes.putIfAbsent(own, probe);
            if (known != null && known != probe) {
                shared.add(own);
            }
        }
        String target = fields.text("dst_addr", "addr", "dst_name", "name");
        if (!target.isEmpty()) {
            pings.add(new Ping(probe, target, fields.number("avg"), fields.number("min")));
        }
    }

    void addTo(PairValues pairs, ReadOptions options) {
        if (pings.isEmpty()) {
            throw DataException.in(
                    file.path(),
                    otherType.isEmpty()
                            ? "holds no results of pings"
                            : "holds results of type '" + otherType
                                    + "' but no pings; fetch those of a ping measurement");
        }
        double factor = options.factor(Unit.MILLISECONDS, DelayKind.ROUND_TRIP);
        for (Ping ping : pings) {
            int from = node(pairs, ping.probe);
            Long probe = shared.contains(ping.target) ? null : probes.get(ping.target);
            int to = probe == null ? pairs.node(ping.target) : node(pairs, probe);
            boolean minimum = options.statistic() == Statistic.MINIMUM && ping.minimum >= 0;
            pairs.add(from, to, (minimum ? ping.minimum : ping.average) * factor);
        }
    }

    private int node(PairValues pairs, long probe) {
        double[] place = places.getOrDefault(probe, new double[] {Double.NaN, Double.NaN});
        return pairs.node("probe " + probe, place[0], place[1]);
    }
}
