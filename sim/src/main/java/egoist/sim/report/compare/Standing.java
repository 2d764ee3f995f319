package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How a policy stands to the best of its setting, by cost. Meshes have no standing: they break the limit of k links. */
public enum Standing {
    /** It has the best mean. It is the winner only if no other policy is {@link #CLOSE}. */
    BEST,
    /** Its difference from the best is not significant. */
    CLOSE,
    /** It differs from the best by more than chance explains. */
    WORSE;

    private static final double LEVEL = 0.05;

    /** A policy beside the best of its setting. */
    private record Rival(Treatment treatment, double pValue) {}

    /**
     * Of all policies of a run: paired t-tests over the seeds, their p-values raised by Holm's method for the number of policies looked
     * at, as {@link Comparison} does.
     */
    public static Map<Treatment, Standing> of(ResultFolder run) {
        return of(Comparison.values(run, ResultColumn.COST));
    }

    /** The same from the cost of each policy by seed. */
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
