package egoist.sim.report.compare;

import egoist.sim.report.Treatment;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The parameter whose values a ranking compares, such as the neighbour selection policy or the number of links per
 * peer. This class groups the simulations that agree in all other parameters, so that each group can be ranked
 * separately.
 *
 * @param name {@code policy}, {@code k}, {@code n}, {@code metric}, or the name of another parameter that varies
 */
public record ComparedAxis(String name) {
    static final ComparedAxis POLICY = new ComparedAxis(ComparisonSettings.POLICY);

    /** The axis of the two runs that are compared. */
    static final ComparedAxis FOLDER = new ComparedAxis("results folder");

    /** Returns the value of a treatment on every axis. */
    public static Map<String, String> coordinates(Treatment treatment) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("metric", treatment.metric());
        all.put("n", Integer.toString(treatment.peers()));
        all.put("k", Integer.toString(treatment.degree()));
        all.putAll(treatment.point().values());
        all.put(ComparisonSettings.POLICY, treatment.policy());
        return all;
    }

    /** Returns the values that the treatments have on each axis. */
    public static Map<String, Set<String>> values(Collection<Treatment> treatments) {
        Map<String, Set<String>> axes = new LinkedHashMap<>();
        treatments.forEach(treatment -> coordinates(treatment)
                .forEach((axis, value) ->
                        axes.computeIfAbsent(axis, key -> new LinkedHashSet<>()).add(value)));
        return axes;
    }

    String value(Treatment treatment) {
        return coordinates(treatment).getOrDefault(name, "");
    }

    /** Returns a treatment whose point has the given value on this axis, or no such axis if the value is empty. */
    Treatment with(String value, Treatment treatment) {
        Map<String, String> point = new LinkedHashMap<>(treatment.point().values());
        point.compute(name, (axis, before) -> value.isEmpty() ? null : value);
        return new Treatment(
                treatment.policy(), treatment.degree(), treatment.peers(), treatment.metric(), new Point(point));
    }

    /** Policies that link to all peers are shown but not ranked, unless they compete only with each other. */
    boolean isUnrankedMesh(Candidate candidate, List<Candidate> setting) {
        Predicate<Candidate> isMesh = each -> Treatment.isMesh(each.treatment().policy());
        return equals(POLICY)
                && isMesh.test(candidate)
                && (setting.size() == 1 || !setting.stream().allMatch(isMesh));
    }

    /**
     * Groups treatments by setting. It omits n if a swept axis determines n, as an axis of data files can.
     *
     * @param anyDegree whether treatments with different k compete
     */
    Map<Map<String, String>, List<Treatment>> settings(Collection<Treatment> treatments, boolean anyDegree) {
        long values = treatments.stream().map(this::value).distinct().count();
        boolean determinesPeers = !equals(FOLDER)
                && treatments.stream().allMatch(each -> each.point().values().containsKey(name))
                && treatments.stream().map(Treatment::peers).distinct().count() > 1
                && treatments.stream()
                                .map(each -> Map.entry(value(each), each.peers()))
                                .distinct()
                                .count()
                        == values;
        Map<Map<String, String>, List<Treatment>> settings = new LinkedHashMap<>();
        for (Treatment treatment : treatments) {
            Map<String, String> setting = coordinates(treatment);
            setting.keySet()
                    .removeIf(axis -> axis.equals(name)
                            || (determinesPeers && axis.equals("n"))
                            || (anyDegree && axis.equals("k")));
            settings.computeIfAbsent(setting, key -> new ArrayList<>()).add(treatment);
        }
        return settings;
    }
}
