package egoist.sim.churn.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.data.Selection;
import egoist.sim.data.format.TableSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user's settings for reading a file that records when nodes were online, such as which columns to use and the unit
 * of the times. A setting that the user has left out is null, and is then detected from the file's column headings.
 *
 * @param selection the format, rows and columns to read; {@code value} selects the column of node names, {@code from}
 *     the column of times at which nodes go online, and {@code to} the column of times at which they go offline
 * @param time the column of the times of events
 * @param state the column of the words that say whether a node is online
 * @param periods whether each row is an online period ({@link #SESSIONS}) or an offline period ({@link #OUTAGES})
 * @param unitMicros the unit of the times that are plain numbers
 */
record TraceSettings(
        Selection selection,
        @Nullable String time,
        @Nullable String state,
        StateWords words,
        @Nullable String periods,
        @Nullable Double unitMicros) {
    static final String SESSIONS = "sessions";
    static final String OUTAGES = "outages";

    private static final String AUTO = "auto";
    private static final Map<String, Double> UNITS =
            Map.of("ns", 1e-3, "us", 1.0, "ms", 1e3, "s", 1e6, "min", 60e6, "h", 3_600e6, "d", 86_400e6);

    static final List<Parameter> PARAMETERS = List.of(
            TableSettings.column("name", "nodes"),
            TableSettings.column("up", "the times at which sessions begin or outages end"),
            TableSettings.column("down", "the times at which sessions end or outages begin"),
            Parameter.choice(
                    "periods",
                    AUTO,
                    List.of(AUTO, SESSIONS, OUTAGES),
                    "whether a node is online or offline during the period of a row; auto: as the headings say"),
            TableSettings.column("time", "the times of events"),
            TableSettings.column("state", "the words that say whether a node is online"),
            words("online", "further words that mean online, separated by commas"),
            words("offline", "further words that mean offline"),
            words("ignored", "words whose rows are left out"),
            Parameter.choice(
                    "unit",
                    AUTO,
                    List.of(AUTO, "ns", "us", "ms", "s", "min", "h", "d"),
                    "unit of the times; auto: that of the heading, that which the size of Unix times shows, or else seconds"));

    /** A word may also be a numeric code, such as 0, which YAML reads as a number. */
    private static Parameter words(String key, String description) {
        return new Parameter(key, Parameter.Kind.TEXT, "", 0, Integer.MAX_VALUE, List.of(), description);
    }

    /** Returns the value of the setting {@code unit} that means this many microseconds. */
    static Optional<String> unit(double micros) {
        return UNITS.entrySet().stream()
                .filter(unit -> unit.getValue() == micros)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static TraceSettings of(Parameters parameters) {
        String periods = parameters.choice("periods");
        return new TraceSettings(
                TableSettings.selection(
                        parameters,
                        TableSettings.given(parameters, "up"),
                        TableSettings.given(parameters, "down"),
                        TableSettings.given(parameters, "name")),
                TableSettings.given(parameters, "time"),
                TableSettings.given(parameters, "state"),
                StateWords.of(parameters.text("online"), parameters.text("offline"), parameters.text("ignored")),
                periods.equals(AUTO) ? null : periods,
                UNITS.get(parameters.choice("unit")));
    }

    /** Returns whether any setting describes the table, which rules out the formats whose columns are fixed. */
    boolean describeTable() {
        return !selection.where().isEmpty()
                || !words.given().isEmpty()
                || Stream.of(
                                selection.format(),
                                selection.from(),
                                selection.to(),
                                selection.value(),
                                time,
                                state,
                                periods,
                                unitMicros)
                        .anyMatch(Objects::nonNull);
    }
}
