package egoist.sim.report.results;

import egoist.sim.result.ResultColumn;
import java.util.regex.Pattern;

/**
 * Recognizes result folders written by Egoist 0.11 or earlier. Those versions looked for disconnected pairs of peers
 * only in the periodic snapshots that measure path costs, so they could miss short outages. Later versions also check
 * between the snapshots. A comparison with newer results warns of this difference.
 */
public final class SampledOutages {
    private static final Pattern VERSIONS = Pattern.compile("0\\.(\\d|10|11)\\..*");
    private static final Pattern OUTCOMES = Pattern.compile(
            "cost(.mean|.ci95)?|.*cost-to-honest|(.*efficiency|(unreachable|undelivered|penalty).*share).*");

    private SampledOutages() {}

    /**
     * Returns whether a folder has such a simulation. Results of mode {@code game} and recordings, which count no
     * traffic, are not affected.
     */
    public static boolean areIn(ResultFolder folder) {
        return VERSIONS.matcher(folder.manifest().path("egoist").asString("")).matches()
                && folder.runs().stream().anyMatch(run -> !Double.isNaN(run.value(ResultColumn.BITS)));
    }

    /** Returns whether the named result or column depends on the missing paths. */
    public static boolean affect(String name) {
        return OUTCOMES.matcher(name).matches();
    }
}
