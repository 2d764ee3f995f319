package egoist.sim.report.results;

import egoist.sim.report.Treatment;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.Mode;
import egoist.sim.sweep.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds out in which mode the results in a result folder were obtained. The mode is one of the simulator's modes
 * {@code game}, {@code protocol} and {@code live}, or {@code recorded} for measurements of a real overlay. One folder
 * can contain results of several modes.
 */
public final class FolderModes {
    /** The manifest's field for the mode of a run that has only one. Versions up to 0.3 did not write it. */
    public static final String FIELD = "mode";

    /** The value of {@link #FIELD} in the recording of a real overlay. */
    public static final String RECORDED = "recorded";

    private FolderModes() {}

    /** Returns the modes that have results, from the least to the most realistic; empty if mode is not an axis. */
    public static List<String> swept(ResultFolder folder) {
        if (!folder.axes().contains(Mode.KEY)) {
            return List.of();
        }
        List<String> found = folder.runs().stream()
                .map(run -> of(run.treatment()))
                .distinct()
                .toList();
        // A scenario may give the name to an axis of another setting.
        return Mode.names().containsAll(found)
                ? Mode.names().stream().filter(found::contains).toList()
                : List.of();
    }

    /** Returns the mode of a folder in which it is not an axis. */
    public static String single(ResultFolder folder) {
        String written = folder.manifest().path(FIELD).asString("");
        if (!written.isEmpty()) {
            return written;
        }
        boolean games = new ResultFolder(folder.directory())
                .runs().stream().anyMatch(run -> !Double.isNaN(run.value(ResultColumn.UNCONVERGED)));
        return (games ? Mode.GAME : Mode.PROTOCOL).toString();
    }

    /** Returns how a folder's results were obtained, such as {@code mode game}; empty if each row has its own mode. */
    public static String described(ResultFolder folder) {
        return swept(folder).isEmpty() ? described(single(folder)) : "";
    }

    /** Returns the words for a mode, or for {@link #RECORDED}. */
    public static String described(String mode) {
        return mode.equals(RECORDED) ? "a recording of real nodes" : "mode " + mode;
    }

    /** Returns a function that gives the mode at a point of the folder's sweep, whether or not mode is an axis. */
    public static Function<Point, String> byPoint(ResultFolder folder) {
        if (!swept(folder).isEmpty()) {
            return point -> point.values().getOrDefault(Mode.KEY, "");
        }
        String mode = single(folder);
        return point -> mode;
    }

    public static boolean isRecording(ResultFolder folder) {
        return folder.manifest().path(FIELD).asString("").equals(RECORDED);
    }

    /** Returns a treatment's value on the axis of the modes; empty if there is no such axis. */
    public static String of(Treatment treatment) {
        return treatment.point().values().getOrDefault(Mode.KEY, "");
    }

    public static Point without(Point point) {
        Map<String, String> values = new LinkedHashMap<>(point.values());
        values.remove(Mode.KEY);
        return new Point(values);
    }
}
