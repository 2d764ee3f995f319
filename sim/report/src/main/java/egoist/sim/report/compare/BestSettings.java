package egoist.sim.report.compare;

import egoist.sim.report.compare.ComparisonResult.Entry;
import egoist.sim.report.compare.ComparisonResult.Setting;
import egoist.sim.report.figure.Figures;
import egoist.sim.result.Outcomes;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the best values of the swept settings that are {@linkplain StudyFacts#choices a choice}, such as a parameter of
 * a policy. Each policy that they affect has its own best values, whoever leads the ranking. They are sought separately
 * for each <em>problem</em>: each combination of the other axes, such as the number of peers, the churn and k. Only the
 * means are compared, because the tests of a ranking stay within each setting.
 */
public final class BestSettings {
    private record Result(Setting setting, Entry entry) {
        double mean() {
            return entry.mean().mean();
        }

        double shortfall() {
            double delivered = entry.candidate().mean(ExtraColumns.DELIVERED);
            return Double.isNaN(delivered) ? 0 : 100 - delivered;
        }
    }

    private final ComparisonResult result;

    /** For each policy that the choices affect, its best result in each problem. */
    private final Map<String, List<Result>> best = new LinkedHashMap<>();

    public BestSettings(ComparisonResult result) {
        this.result = result;
        List<Result> all = new ArrayList<>();
        result.settings().forEach(setting -> setting.entries().forEach(entry -> all.add(new Result(setting, entry))));
        Figures.groups(all, each -> List.of(each.entry.name(), axes(each, false))).values().stream()
                .flatMap(contest -> best(contest).stream())
                .forEach(winner -> best.computeIfAbsent(result.name(winner.entry), name -> new ArrayList<>())
                        .add(winner));
    }

    private Map<String, String> axes(Result of, boolean chosen) {
        Map<String, String> axes = new LinkedHashMap<>(of.setting.at());
        axes.keySet().removeIf(axis -> result.facts().choices().contains(axis) != chosen);
        return axes;
    }

    /** Returns nothing if the choices make no difference. As within a setting, a large shortfall must not explain a lead. */
    private Optional<Result> best(List<Result> contest) {
        List<Result> known =
                contest.stream().filter(each -> each.entry.mean().count() > 0).toList();
        if (known.stream().map(Result::mean).distinct().count() < 2) {
            return Optional.empty();
        }
        double least = known.stream().mapToDouble(Result::shortfall).min().orElseThrow();
        int sign = Outcomes.moreIsBetter(result.outcome(), known.get(0).setting.metric()) ? -1 : 1;
        return known.stream()
                .filter(each -> each.shortfall() <= least + Judge.LARGE_SHORTFALL
                        && !each.entry.candidate().cutOff())
                .min(Comparator.comparingDouble(each -> sign * each.mean()));
    }

    /** Returns the settings in which some policy has its best result. */
    public List<Setting> settings() {
        return best.values().stream()
                .flatMap(List::stream)
                .map(Result::setting)
                .distinct()
                .toList();
    }

    /** Returns the sentence that names the best values; empty if the study has no choice. */
    public String sentence() {
        return best.isEmpty()
                ? ""
                : best.entrySet().stream()
                        .map(own -> clause(own.getKey(), own.getValue()))
                        .collect(Collectors.joining("; ", "By the means, ", "."));
    }

    private String clause(String name, List<Result> winners) {
        List<Map<String, String>> values =
                winners.stream().map(each -> axes(each, true)).distinct().toList();
        return values.size() == 1
                ? name + " is best with " + new Point(values.get(0))
                : "the best " + String.join(" and ", values.get(0).keySet()) + " for " + name
                        + " differs between the settings";
    }
}
