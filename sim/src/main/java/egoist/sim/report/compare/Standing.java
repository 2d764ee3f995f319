package egoist.sim.report.compare;

import egoist.protocol.annotation.Internal;
import egoist.sim.report.Interval;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a policy's cost compares with the best in its setting. Mesh policies are not ranked, because they ignore the
 * limit of k links.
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

    private static final double LEVEL = 0.05;

    /** A policy other than the best of its setting, with the unadjusted p-value of its difference from the best. */
    private record Rival(Treatment treatment, double pValue) {}

    /**
     * Ranks all policies of a run by paired t-tests over the seeds. As in {@link Comparison}, the p-values are
     * adjusted by Holm's method.
     */
    public static Map<Treatment, Standing> of(ResultFolder run) {
        return of(Comparison.values(run, ResultColumn.COST));
    }

    /** Ranks the policies within each setting, given each policy's cost in that setting for every seed. */
    public static Map<Treatment, Standing> of(Map<Treatment, Map<Integer, Double>> values) {
        Map<Treatment.Setting, List<Treatment>> settings = new LinkedHashMap<>();
        values.keySet().stream()
                .filter(treatment -> !Treatment.isMesh(treatment.policy()))
                .forEach(treatment -> settings.computeIfAbsent(treatment.setting(), setting -> new ArrayList<>())
                        .add(treatment));
        Map<Treatment, Standing> standings = new LinkedHashMap<>();
        List<Rival> rivals = new ArrayList<>();
        for (List<Treatment> setting : settings.values()) {
            Treatment best = best(setting, values);
            standings.put(best, BEST);
            setting.stream()
                    .filter(treatment -> !treatment.equals(best))
                    .forEach(treatment -> rivals.add(new Rival(
                            treatment,
                            pValue(values.getOrDefault(best, Map.of()), values.getOrDefault(treatment, Map.of())))));
        }
        double[] p = Comparison.holm(rivals.stream().mapToDouble(Rival::pValue).toArray());
        for (int i = 0; i < p.length; i++) {
            standings.put(rivals.get(i).treatment, p[i] < LEVEL ? WORSE : CLOSE);
        }
        return standings;
    }

    private static Treatment best(List<Treatment> setting, Map<Treatment, Map<Integer, Double>> values) {
        Treatment best = setting.get(0);
        double least = Double.POSITIVE_INFINITY;
        for (Treatment treatment : setting) {
            double mean = Interval.of(values.getOrDefault(treatment, Map.of()).values().stream()
                            .mapToDouble(Double::doubleValue)
                            .toArray())
                    .mean();
            double cost = treatment.widerIsBetter() ? -mean : mean;
            if (cost < least) {
                least = cost;
                best = treatment;
            }
        }
        return best;
    }

    private static double pValue(Map<Integer, Double> best, Map<Integer, Double> other) {
        return Comparison.pValue(best.entrySet().stream()
                .filter(seed -> other.containsKey(seed.getKey()))
                .mapToDouble(seed -> other.getOrDefault(seed.getKey(), Double.NaN) - seed.getValue())
                .toArray());
    }
}
