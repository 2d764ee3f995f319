package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.FolderModes;
import egoist.sim.scenario.Mode;
import java.util.List;
import java.util.Optional;

/**
 * The column of a ranking that shows how closely the two most realistic modes of a sweep agree, such as
 * {@code live / protocol}. It has the ratio that {@link ModeSummary} has for the ranked result.
 *
 * @param numerator the most realistic mode
 * @param denominator the next less realistic one
 */
record ModeRatios(ComparisonResult result, String numerator, String denominator) {
    private static final ComparedAxis MODE = new ComparedAxis(Mode.KEY);
    private static final int DECIMALS = 3;

    /** Returns nothing unless several modes have a ranking each. */
    static Optional<ModeRatios> of(ComparisonResult result) {
        List<String> modes = Mode.names().stream()
                .filter(mode -> result.settings().stream()
                        .anyMatch(setting -> mode.equals(setting.at().get(Mode.KEY))))
                .toList();
        return modes.size() < 2
                ? Optional.empty()
                : Optional.of(new ModeRatios(result, modes.get(modes.size() - 1), modes.get(modes.size() - 2)));
    }

    String heading() {
        return numerator + " / " + denominator;
    }

    /** Returns an empty cell for the entries of other modes, and for a time that is only a lower bound. */
    String cell(ComparisonResult.Entry entry) {
        if (!FolderModes.of(entry.treatment()).equals(numerator)
                || entry.candidate().cutOff()) {
            return "";
        }
        Treatment twin = MODE.with(denominator, entry.treatment());
        Interval ratio = result.entries()
                .filter(other ->
                        other.treatment().equals(twin) && !other.candidate().cutOff())
                .findAny()
                .map(other ->
                        entry.candidate().values().ratioTo(other.candidate().values()))
                .orElse(Interval.NONE);
        return Double.isNaN(ratio.mean()) ? "" : OutputTable.styled(ratio, DECIMALS);
    }
}
