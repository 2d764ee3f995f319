package egoist.sim.report.compare;

import egoist.protocol.annotation.Internal;
import egoist.sim.report.compare.internal.Answer;
import egoist.sim.report.compare.internal.Verdict;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a policy's cost compares with the best in its setting. Mesh policies are not ranked, because they ignore the
 * limit of k links, and neither are policies that lack a seed.
 *
 * @hidden
 */
@Internal
public enum Standing {
    /** The policy has the best mean. It is the winner only if no other policy is {@link #CLOSE}. */
    BEST,
    /** The policy does not differ significantly from the best. */
    CLOSE,
    /** The policy is significantly worse than the best. */
    WORSE;

    /**
     * Ranks all policies of a run by paired t-tests over the seeds. As in {@link Comparison}, the p-values are
     * adjusted by Holm's method.
     */
    public static Map<Treatment, Standing> of(ResultFolder run) {
        return in(Answer.byCost(run).map(Answer::settings).orElse(List.of()));
    }

    /** Ranks the policies within each setting, given each policy's cost in that setting for every seed. */
    public static Map<Treatment, Standing> of(Map<Treatment, Map<Integer, Double>> values) {
        return in(Answer.ofCosts(values));
    }

    /** Returns the standings in some settings of an answer. */
    public static Map<Treatment, Standing> in(List<Answer.Setting> settings) {
        Map<Treatment, Standing> standings = new LinkedHashMap<>();
        for (Answer.Setting setting : settings) {
            Answer.Entry leader = setting.entries().get(0);
            setting.entries().stream()
                    .filter(Answer.Entry::competes)
                    .forEach(entry -> standings.put(
                            entry.treatment(),
                            entry.equals(leader) ? BEST : entry.verdict() == Verdict.WORSE ? WORSE : CLOSE));
        }
        return standings;
    }
}
