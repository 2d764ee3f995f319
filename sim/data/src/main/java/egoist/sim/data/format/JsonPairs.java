package egoist.sim.data.format;

import egoist.sim.data.Amount;
import egoist.sim.data.DelayKind;
import egoist.sim.data.Measurements;
import egoist.sim.data.NodeRule;
import egoist.sim.data.PairValues;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads network measurements from JSON that has exactly one number for each sender and receiver, such as <code>{"a":
 * {"b": 12.3}}</code>. The service cloudping.co publishes the delays between cloud regions in this way.
 */
final class JsonPairs {
    private final JsonInput input;
    private final PairValues pairs;
    private final ValueScale scale;
    private @Nullable Unit written;
    private boolean anyPlain;

    JsonPairs(JsonInput input, ReadOptions options) {
        FileFormats.requireSupported(input.file(), options, "JSON with one number for each pair", Set.of());
        this.input = input;
        this.pairs = new PairValues(input.file(), options);
        this.scale = ValueScale.conventional(options, DelayKind.ROUND_TRIP);
    }

    /** Reads {@code {"a": {"b": 12.3}}}, the response of cloudping.co. */
    Measurements readSenders(String formatName) {
        rejectAttributes();
        input.forEach((sender, receivers) -> {
            if (receivers instanceof Map<?, ?>) {
                int from = pairs.node(sender);
                JsonInput.members(receivers).forEach((receiver, value) -> add(from, receiver, value));
            }
        });
        // pandas writes a matrix with a key for every cell.
        return pairs.measurements(formatName, "keys", described(), pairs.hasAllDirections())
                .withChoices(choices -> choices.withColumns("outer keys", "inner keys", ""));
    }

    /** Reads {@code [{"region": "a", "averages": [{"regionTo": "b", "average": 12.3}]}]}, the older response of cloudping.co. */
    Measurements readRegions(String formatName) {
        input.forEach((index, element) -> {
            Map<String, Object> region = JsonInput.members(element);
            if (!(region.get("region") instanceof String sender)) {
                throw DataException.in(input.file().path(), "element " + index + " of the JSON array has no 'region'");
            }
            for (Object average : JsonInput.elements(region.get("averages"))) {
                Map<String, Object> members = JsonInput.members(average);
                add(
                        pairs.node(sender),
                        members.getOrDefault("regionTo", "").toString(),
                        members.getOrDefault("average", ""));
            }
        });
        return pairs.measurements(formatName, "keys", described())
                .withChoices(choices -> choices.withColumns("region", "regionTo", "average"));
    }

    /** A key that is no sender, and has words, a list or an object instead of a number, shows that the senders are records. */
    private void rejectAttributes() {
        Set<String> nodes = new HashSet<>();
        Set<String> attributes = new LinkedHashSet<>();
        Set<String> measured = new HashSet<>();
        input.forEach((sender, receivers) -> {
            nodes.add(sender);
            JsonInput.members(receivers).forEach((key, value) -> {
                if (NodeRule.isAttribute(key) || !(value instanceof String) || JsonFormat.isName(value)) {
                    attributes.add(key);
                } else {
                    measured.add(key);
                }
            });
            Measurements.requireSupportedSize(input.file(), Math.max(attributes.size(), measured.size()));
        });
        attributes.removeIf(key -> nodes.contains(key) || measured.contains(key));
        if (!attributes.isEmpty()) {
            throw NodeRule.attributes(input.file().path(), List.copyOf(attributes));
        }
    }

    private ValueScale described() {
        return anyPlain || written == null
                ? scale
                : ValueScale.written(scale.options(), written, scale.kind(), "the values");
    }

    private void add(int from, String receiver, Object value) {
        if (value instanceof String text) {
            Amount amount = Amount.of(text);
            Unit unit = amount.unit();
            if (unit != null && unit.quantity() != scale.options().quantity()) {
                throw DataException.in(
                        input.file().path(),
                        "'" + text + "' does not have a unit of "
                                + scale.options().quantity().plural());
            }
            written = written == null ? unit : written;
            anyPlain |= unit == null && amount.number() > 0;
            pairs.add(
                    from,
                    pairs.node(receiver),
                    amount.number()
                            * (unit == null ? scale.factor() : scale.options().factorAt(unit, scale.kind())));
        }
    }
}
