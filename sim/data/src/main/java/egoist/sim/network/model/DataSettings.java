package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Mirror;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.Statistic;
import egoist.sim.data.Unit;
import egoist.sim.data.format.FileFormats;
import egoist.sim.data.format.TableSettings;
import egoist.sim.network.NetworkDataException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and parses the scenario settings that say how to read a file of measured delays or bandwidths. Examples are
 * the unit of the numbers, the columns to use, and the placeholder for missing values. The network models that read
 * such files share these settings.
 */
public final class DataSettings {
    private static final String AUTO = "auto";
    private static final int MAX_POSITION = 99_999;
    private static final long MAX_PLACEHOLDER = 999_999_999_999L;

    static final Parameter UNIT = Parameter.choice(
            "unit",
            AUTO,
            List.of(AUTO, "ns", "us", "ms", "s", "km"),
            "unit of numbers that have none in the file; auto: as the file specifies, otherwise ms if their median is from 1 to 400");
    static final Parameter BANDWIDTH_UNIT = Parameter.choice(
            "unit",
            AUTO,
            List.of(
                    AUTO, "bps", "kbps", "mbps", "gbps", "tbps", "Kibps", "Mibps", "Gibps", "Bps", "kBps", "MBps",
                    "GBps", "KiBps", "MiBps", "GiBps"),
            "unit of numbers that have none in the file, b for bits and B for bytes; auto: as the file specifies,"
                    + " otherwise mbps");
    static final Parameter KIND = Parameter.choice(
            "kind",
            AUTO,
            List.of(AUTO, "rtt", "one-way"),
            "whether the numbers are round trips (which are halved) or one-way delays; auto: as usual for the"
                    + " file's format; a list without headings, or with only weights, needs the setting");
    static final Parameter MISSING = textOrNumber(
            "missing",
            0,
            MAX_PLACEHOLDER,
            "a number that means not measured, such as 0 or 99999; none: every number is a measurement; auto:"
                    + " detect such a placeholder");
    static final Parameter NAMED = Parameter.choice(
            "names", AUTO, List.of(AUTO, "yes", "no"), "whether a first row and column of numbers are names of nodes");
    static final Parameter STATISTIC = Parameter.choice(
            "statistic",
            "median",
            List.of("median", "minimum", "mean"),
            "how several measurements of one pair are combined");

    /** The settings that override the format, columns and rows that the reader would choose. */
    private static final List<Parameter> SELECTION = List.of(
            Parameter.text(
                    "format",
                    AUTO,
                    "format of the file: "
                            + FileFormats.all().stream()
                                    .map(FileFormat::id)
                                    .sorted()
                                    .collect(Collectors.joining(", "))
                            + "; auto: detected from its contents"),
            textOrNumber(
                    "from", 1, MAX_POSITION, "column of senders, by heading or by number from 1; join several with +"),
            textOrNumber(
                    "to", 1, MAX_POSITION, "column of receivers, by heading or by number from 1; join several with +"),
            textOrNumber(
                    "value",
                    1,
                    MAX_POSITION,
                    "column of measurements, by heading or by number from 1; in a graph, the edge attribute"),
            Parameter.text(
                    "where",
                    AUTO,
                    "keep only rows with these values, such as phase=rtt,protocol=icmp|udp or status!=down; phase=* combines all phases"),
            textOrNumber(
                    "sheet",
                    1,
                    MAX_POSITION,
                    "sheet of a workbook, by name or by number from 1, or the graph in JSON that has several; auto: the first sheet with a table"),
            Parameter.choice(
                    "transpose",
                    AUTO,
                    List.of(AUTO, "true", "false", "yes", "no"),
                    "swap senders and receivers; auto: only if the corner of a matrix labels its rows as receivers"),
            Parameter.choice(
                    "mirror",
                    AUTO,
                    List.of(AUTO, "true", "false", "yes", "no"),
                    "give each unmeasured direction the value of the reverse one; auto: in a list of round trips, each"
                            + " direction that has no row, and in other files only if one half is left out"),
            Parameter.choice(
                    "paths",
                    AUTO,
                    List.of(AUTO, "best", "direct"),
                    "best: the file lists physical links, and pairs get the best paths over them; direct: only the links count;"
                            + " auto: best for a graph that lacks a link between some pair, and for Shadow's GML"));

    /** The settings for a file of delays. */
    static final List<Parameter> LATENCY = join(List.of(UNIT, KIND, MISSING, NAMED, STATISTIC), SELECTION, List.of());

    /** The settings for a file of bandwidths. */
    static final List<Parameter> BANDWIDTH =
            join(List.of(BANDWIDTH_UNIT, MISSING, NAMED, STATISTIC), SELECTION, List.of());

    private DataSettings() {}

    /** Declares a text setting whose value may also be written as a whole number without quotes. */
    private static Parameter textOrNumber(String name, long min, long max, String description) {
        return new Parameter(name, Parameter.Kind.TEXT, AUTO, (double) min, (double) max, List.of(), description);
    }

    /** Joins several lists of settings into the single list that a model declares. */
    static List<Parameter> join(List<Parameter> first, List<Parameter> second, List<Parameter> third) {
        return Stream.of(first, second, third).flatMap(List::stream).toList();
    }

    /**
     * Parses reader settings from the command line, which mean the same as the scenario keys of the same names.
     *
     * @throws IllegalArgumentException if a key is unknown or its value is invalid
     */
    public static ReadOptions parse(Quantity quantity, Map<String, String> given) {
        return quantity == Quantity.BANDWIDTH
                ? bandwidth(new Parameters(BANDWIDTH, given))
                : latency(new Parameters(LATENCY, given));
    }

    /** Returns the number of one-way microseconds per unit of a coordinates file. */
    static double factor(Parameters parameters) {
        return new ReadOptions(Quantity.LATENCY, unit(parameters), kind(parameters), Statistic.MEDIAN, null, null)
                .factor(Unit.MILLISECONDS, DelayKind.ROUND_TRIP);
    }

    /** Returns the reader options that a scenario specifies for a file of delays. */
    static ReadOptions latency(Parameters parameters) {
        return options(Quantity.LATENCY, kind(parameters), parameters);
    }

    /** Returns the reader options that a scenario specifies for a file of bandwidths. */
    static ReadOptions bandwidth(Parameters parameters) {
        return options(Quantity.BANDWIDTH, null, parameters);
    }

    private static Mirror mirror(Parameters parameters) {
        return switch (parameters.choice("mirror")) {
            case "true", "yes" -> Mirror.ALWAYS;
            case "false", "no" -> Mirror.NEVER;
            default -> Mirror.AUTO;
        };
    }

    private static @Nullable Unit unit(Parameters parameters) {
        String unit = parameters.choice("unit");
        return unit.equals(AUTO) ? null : unit.equals("km") ? Unit.KILOMETRES : Unit.of(unit);
    }

    private static @Nullable DelayKind kind(Parameters parameters) {
        return switch (parameters.choice("kind")) {
            case "rtt" -> DelayKind.ROUND_TRIP;
            case "one-way" -> DelayKind.ONE_WAY;
            default -> null;
        };
    }

    private static ReadOptions options(Quantity quantity, @Nullable DelayKind kind, Parameters parameters) {
        String names = parameters.choice("names");
        return new ReadOptions(
                quantity,
                unit(parameters),
                kind,
                Statistic.valueOf(parameters.choice("statistic").toUpperCase(Locale.ROOT)),
                missing(parameters.text("missing")),
                names.equals(AUTO) ? null : names.equals("yes"),
                selection(parameters),
                mirror(parameters));
    }

    private static Selection selection(Parameters parameters) {
        String format = given(parameters, "format");
        String transpose = parameters.choice("transpose");
        String paths = parameters.choice("paths");
        return new Selection(
                format == null ? null : FileFormats.named(format).id(),
                given(parameters, "from"),
                given(parameters, "to"),
                given(parameters, "value"),
                TableSettings.conditions(given(parameters, "where")),
                given(parameters, "sheet"),
                transpose.equals(AUTO) ? null : transpose.matches("true|yes"),
                paths.equals(AUTO) ? null : paths.equals("best"),
                null);
    }

    private static @Nullable String given(Parameters parameters, String key) {
        String text = parameters.text(key).strip();
        return text.equals(AUTO) ? null : text;
    }

    private static @Nullable Double missing(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        if (word.equals(AUTO)) {
            return null;
        }
        if (word.equals("none")) {
            return Double.NaN;
        }
        try {
            double number = Double.parseDouble(word);
            if (number >= 0 && Double.isFinite(number)) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new RefusalException("'missing' must be a number, none or auto, not '" + text + "'", e);
        }
        throw new RefusalException("'missing' must be a number of 0 or more; negative ones always mean not measured");
    }

    /**
     * Returns the path of a model's file.
     *
     * @throws NetworkDataException if none was given
     */
    static Path file(Parameters parameters, String model) {
        String file = parameters.file("file");
        if (file == null) {
            throw new NetworkDataException(
                    "needs a file: give it as 'file', or by --set network." + model + ".file=FILE");
        }
        return Path.of(file);
    }
}
