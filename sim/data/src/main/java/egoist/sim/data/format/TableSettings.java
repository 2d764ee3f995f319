package egoist.sim.data.format;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.Selection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and parses the scenario settings that select which parts of a user's table to read: the file format, the
 * sheet, the columns and the rows. The same settings serve for three kinds of table: how important each destination is
 * to each peer, which links an overlay has, and when hosts were online.
 */
public final class TableSettings {
    private static final String AUTO = "auto";
    private static final int MAX_POSITION = 99_999;

    public static final Parameter HEADER = Parameter.choice(
            "header",
            AUTO,
            List.of(AUTO, "true", "false", "yes", "no"),
            "whether the first row is a header; auto: as the file shows, otherwise it is refused");

    private TableSettings() {}

    /** Declares a setting that selects a column. */
    public static Parameter column(String key, String what) {
        return position(key, "column of " + what + ", by heading or by number from 1");
    }

    private static Parameter position(String key, String description) {
        return new Parameter(key, Parameter.Kind.TEXT, AUTO, 1, MAX_POSITION, List.of(), description);
    }

    /**
     * Returns a model's own parameters, followed by those that select the format, the rows and the sheet.
     *
     * @param formats the formats that the model reads besides tables
     */
    public static List<Parameter> after(List<Parameter> own, String... formats) {
        return declare(own, "", "the file", formats);
    }

    /** Returns the parameters of a model's second table, whose keys start with a prefix. */
    public static List<Parameter> prefixed(List<Parameter> own, String prefix, String file) {
        return declare(own, prefix, file);
    }

    private static List<Parameter> declare(List<Parameter> own, String prefix, String file, String... formats) {
        List<String> choices = Stream.of(List.of(AUTO), Records.FORMATS, List.of(formats))
                .flatMap(List::stream)
                .toList();
        return Stream.concat(
                        own.stream(),
                        Stream.of(
                                Parameter.choice(
                                        prefix + "format",
                                        AUTO,
                                        choices,
                                        "format of " + file + "; auto: detected from its contents"),
                                Parameter.text(
                                        prefix + "where",
                                        AUTO,
                                        "keep only rows with these values, such as status=active, type=wifi|cable or status!=down"),
                                position(
                                        prefix + "sheet",
                                        "sheet of a workbook, by name or by number from 1, or the list in JSON that has"
                                                + " several, such as result.current")))
                .toList();
    }

    /** Returns the settings that {@link #after} declares, with the given columns. */
    public static Selection selection(
            Parameters parameters, @Nullable String from, @Nullable String to, @Nullable String value) {
        return selection(parameters, "", from, to, value);
    }

    /** Returns the settings that {@link #prefixed} declares, with the given columns. */
    public static Selection selection(
            Parameters parameters, String prefix, @Nullable String from, @Nullable String to, @Nullable String value) {
        String format = parameters.choice(prefix + "format");
        return new Selection(
                format.equals(AUTO) ? null : format,
                from,
                to,
                value,
                conditions(given(parameters, prefix + "where")),
                given(parameters, prefix + "sheet"),
                null,
                null,
                null);
    }

    /** Returns the settings for a file of links: those that {@link #after} declares, 'from', 'to' and {@link #HEADER}. */
    public static Selection ofLinks(Parameters parameters) {
        String header = parameters.choice(HEADER.name());
        return selection(parameters, given(parameters, "from"), given(parameters, "to"), null)
                .withHeader(header.equals(AUTO) ? null : header.matches("true|yes"));
    }

    /** Returns the text of a setting, or null if it is left to the reader. */
    public static @Nullable String given(Parameters parameters, String key) {
        String text = parameters.text(key).strip();
        return text.equals(AUTO) || text.isEmpty() ? null : text;
    }

    /**
     * Parses a list of conditions such as {@code a=1,b=2}. A comma separates two conditions only if another condition
     * follows; any other comma is part of a value.
     */
    public static Map<String, String> conditions(@Nullable String where) {
        Map<String, String> conditions = new LinkedHashMap<>();
        for (String condition : where == null ? new String[0] : where.split(",(?=[^,=]+=)", -1)) {
            String[] sides = condition.split("==?", 2);
            if (sides.length != 2 || sides[0].isBlank() || conditions.put(sides[0].strip(), sides[1].strip()) != null) {
                throw new RefusalException(
                        "'where' must be COLUMN=VALUE or COLUMN!=VALUE, or several such conditions for different columns separated by commas, not '"
                                + where + "'");
            }
        }
        return conditions;
    }
}
