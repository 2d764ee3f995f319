package egoist.sim.result;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Declares a quantity that a user has added to the simulator's results, either with an analysis program or by reporting
 * numbers from a neighbour selection policy. The declaration is stored in {@code manifest.json}, so that the results
 * can be read later without starting the user's program.
 *
 * @param name {@code [label/]name}
 * @param series whether the quantity is a time series, whose values have times as their {@code at}
 * @param program the file name of the analysis program; empty if a policy reports the quantity
 */
public record OwnOutcome(String name, String unit, boolean moreIsBetter, boolean series, String program) {
    /** The manifest's field. */
    public static final String FIELD = "measures";

    /** The manifest's field for the labels of the policies that can record. Results of 0.10 and earlier lack it. */
    public static final String RECORDERS = "recording_policies";

    /**
     * Names that a user's result must not have, because a ranking would take it for a built-in measure of messages, or
     * for a ratio of costs.
     */
    private static final Pattern RESERVED = Pattern.compile("(messages|propagation|reception)-.*|ratio");

    /** Returns whether a user's result cannot have a name. */
    public static boolean isReserved(String name) {
        return RESERVED.matcher(name).matches()
                || Outcomes.figure(name).isPresent()
                || GroupColumns.called(name).isPresent();
    }

    /** Returns whether a policy has recorded this outcome. */
    public boolean isRecorded() {
        return program.isEmpty();
    }

    /** Returns the declarations in a manifest, by name. */
    public static Map<String, OwnOutcome> in(JsonNode manifest) {
        Map<String, OwnOutcome> all = new LinkedHashMap<>();
        for (JsonNode entry : manifest.path(FIELD)) {
            String name = entry.path("name").asString("");
            all.put(
                    name,
                    new OwnOutcome(
                            name,
                            entry.path("unit").asString(""),
                            entry.path("better").asString("").equals("more"),
                            entry.path("series").asBoolean(false),
                            entry.path("program").asString("")));
        }
        return all;
    }

    /** Returns the manifest's entry. */
    public Map<String, Object> entry() {
        return new TreeMap<>(Map.of(
                "name",
                name,
                "unit",
                unit,
                "better",
                moreIsBetter ? "more" : "less",
                "series",
                series,
                "program",
                program));
    }

    /**
     * Describes this outcome.
     *
     * @param asked its name, with the time if it is a series
     * @param more whether more is better even if the declaration says otherwise
     */
    public Outcome describe(String asked, boolean more) {
        boolean isMeanOfRecord = isRecorded() && absence() == Outcome.Absence.NO_VALUE;
        Outcome.Samples samples = isMeanOfRecord ? Outcome.Samples.RECORDED : Outcome.Samples.OVERLAY;
        return new Outcome(
                asked,
                "value of " + asked.replaceFirst(":(.*)", " at $1 s"),
                unit,
                more || moreIsBetter,
                asked.contains(":") ? Outcome.Samples.NONE : samples,
                absence(),
                "",
                "");
    }

    public Outcome.Absence absence() {
        return isRecorded() && name.endsWith(RecordNames.COUNT) ? Outcome.Absence.NO_EVENT : Outcome.Absence.NO_VALUE;
    }
}
