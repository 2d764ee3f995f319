package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.TableBuilder;
import egoist.sim.input.DataException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads network measurements from Prometheus metrics. The file is either the JSON response to an instant or range
 * query, or in the text exposition format. Each sample becomes a table row with a column for each label, and two of the
 * labels must name the sender and the receiver.
 */
final class PrometheusFormat implements FileFormat {
    private static final String NAME = "[A-Za-z_:][\\w:]*+";
    private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
    private static final Pattern SERIES = Pattern.compile("(" + NAME + ")?\\s*+\\{(.*)}");
    private static final Pattern LABEL = Pattern.compile("(" + NAME + ")\\s*+=\\s*+" + QUOTED);

    /**
     * Matches a line of Prometheus' text format: the name and labels of a time series, its value, and optionally a
     * timestamp.
     */
    private static final Pattern SAMPLE = Pattern.compile("(" + NAME + "\\{.*})\\s++(\\S++)(?:\\s++\\S++)?");

    private static final Pattern TEXT_FORMAT =
            Pattern.compile("(?m)^" + NAME + "\\{" + NAME + "=\"[^\\n]*}[ \\t]++[-+.\\dNI]");

    @Override
    public String id() {
        return "prometheus";
    }

    @Override
    public String name() {
        return "Prometheus metrics";
    }

    @Override
    public String describes() {
        return "the JSON response to a Prometheus query, or metrics in its text format; two labels name the sender and the receiver";
    }

    @Override
    public Set<String> settings() {
        return PairListFormat.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        return JsonInput.isJson(file)
                ? file.beginning().contains("\"resultType\"")
                : TEXT_FORMAT.matcher(file.beginning()).find();
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        TableBuilder table = new TableBuilder(file);
        if (JsonInput.isJson(file)) {
            new JsonInput(file).at("data").at("result").forEach((key, series) -> addSeries(series, table));
        } else {
            addSamples(file, table);
        }
        if (table.isEmpty()) {
            throw DataException.in(
                    file.path(), "holds no Prometheus series with labels; the query may have matched nothing");
        }
        return PairListFormat.read(table.build(), options, name());
    }

    private static void addSeries(Object series, TableBuilder table) {
        Map<String, Object> members = JsonInput.members(series);
        Map<String, String> row = new LinkedHashMap<>();
        JsonInput.members(members.get("metric")).forEach((label, text) -> row.put(label, text.toString()));
        List<Object> samples = members.containsKey("value")
                ? List.of(members.get("value"))
                : JsonInput.elements(members.get("values"));
        for (Object sample : samples) {
            List<Object> timeAndValue = JsonInput.elements(sample);
            if (timeAndValue.size() == 2) {
                row.put("value", timeAndValue.get(1).toString());
                table.add(row);
            }
        }
    }

    private static void addSamples(DataFile file, TableBuilder table) {
        try (FieldLines lines = new FieldLines(file)) {
            while (lines.next()) {
                Matcher sample = SAMPLE.matcher(lines.text());
                Map<String, String> row = sample.matches() ? labels(sample.group(1)) : Map.of();
                // A time series with fewer than two labels, apart from its name, cannot identify both a sender and a
                // receiver.
                if (row.size() > 2) {
                    row.put("value", sample.group(2));
                    table.add(row);
                }
            }
        }
    }

    /** Parses {@code name{label="text",...}}; the map is empty if the text is not a series. */
    static Map<String, String> labels(String text) {
        Map<String, String> labels = new LinkedHashMap<>();
        Matcher series = SERIES.matcher(text);
        if (series.matches()) {
            if (series.group(1) != null) {
                labels.put(PairListFormat.METRIC_NAME, series.group(1));
            }
            LABEL.matcher(series.group(2))
                    .results()
                    .forEach(label -> labels.put(label.group(1), label.group(2).replaceAll("\\\\([\\\\\"])", "$1")));
        }
        return labels;
    }
}
