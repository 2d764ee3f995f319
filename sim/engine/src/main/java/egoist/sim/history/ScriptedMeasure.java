package egoist.sim.history;

import egoist.program.MeasureScript;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a user's script that computes additional results from a simulation's log of joins, departures and changes of
 * links. The script reads the log file itself, and asks the simulator for link costs as it needs them.
 */
public record ScriptedMeasure(MeasureScript script) implements Measure {
    /** Up to this size, a script that asks for a constant cost gets all those of that peer, and keeps them. */
    private static final int MAX_ROW = 5_000;

    @Override
    public List<Result> measure(History history) {
        StoredHistory stored = (StoredHistory) history;
        ObjectNode request = JsonMapper.shared().createObjectNode();
        request.put("file", stored.file().toString());
        stored.backFile().ifPresent(file -> request.put("back_file", file.toString()));
        stored.recordsFile().ifPresent(file -> request.put("records_file", file.toString()));
        request.put("warmup", history.warmup())
                .put("end", history.end())
                .put("pulls", history.pulls())
                .put("seed", history.seed() & MeasureScript.EXACT_BITS);
        DoubleStream.of(history.times()).forEach(request.putArray("times")::add);
        ArrayNode peers = request.putArray("peers");
        history.peers()
                .forEach(peer -> peers.addArray()
                        .add(peer.group())
                        .add(peer.place())
                        .add(orNull(peer.longitude()))
                        .add(orNull(peer.latitude()))
                        .add(peer.key() & MeasureScript.EXACT_BITS)
                        .add(peer.k())
                        .add(peer.bothWays())
                        .add(peer.weight())
                        .add(JsonMapper.shared().<JsonNode>valueToTree(peer.columns())));
        return script.measure(request, question -> costs(stored, question))
                .valueStream()
                .map(ScriptedMeasure::result)
                .toList();
    }

    private static @Nullable Double orNull(double value) {
        return Double.isNaN(value) ? null : value;
    }

    private static JsonNode costs(StoredHistory history, JsonNode question) {
        int from = question.path("from").asInt(-1);
        double time = question.path("time").asDouble(Double.NaN);
        ObjectNode answer = JsonMapper.shared().createObjectNode();
        answer.put("cost", orNull(history.cost(from, question.path("to").asInt(-1), time)));
        if (!history.table().changes() && history.peers().size() <= MAX_ROW) {
            ArrayNode row = answer.putArray("row");
            history.peers().forEach(to -> row.add(orNull(history.cost(from, to.number(), time))));
        }
        return answer;
    }

    private static Result result(JsonNode answer) {
        String name = answer.path("name").asString("");
        Map<Double, Double> series = new HashMap<>();
        answer.path("series").forEach(point -> series.put(number(point.path(0)), number(point.path(1))));
        return (answer.has("series") ? Result.of(name, series) : Result.of(name, number(answer.path("value"))))
                .in(answer.path("unit").asString(""))
                .withMoreIsBetter(answer.path("better").asString("").equals("more"));
    }

    private static double number(JsonNode value) {
        // JSON has no infinite numbers, so a script sends them as text.
        return value.isNumber() || value.asString("").matches("-?Infinity")
                ? Double.parseDouble(value.asString(""))
                : Double.NaN;
    }
}
