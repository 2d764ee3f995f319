package egoist.sim.report.compare;

import egoist.io.TextWidth;
import egoist.sim.report.NumberText;
import egoist.sim.report.Treatment;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Puts a ranking of simulation results into words: its heading, its caption, and one short sentence on the leader of
 * a setting. The figures are left to the table.
 */
public record RankingText(ComparisonResult comparisonResult) {

    private static final Pattern SEVERAL_VALUES = Pattern.compile("([\\w.-]++) ?= ?([^\\s|]++(?:\\|[^\\s|]++)++)");
    private static final int MAX_NAMES = 8;

    /** Returns a heading such as {@code Time until 90 % have a message, by policy, in mode protocol}. */
    public String heading() {
        String title = title(comparisonResult.common().getOrDefault("metric", ""));
        return capitalised(title) + ", by "
                + comparisonResult.comparison().among()
                + (comparisonResult.mode().isEmpty() ? "" : ", in " + comparisonResult.mode());
    }

    /** Returns the name of the outcome in words. */
    public String title(String metric) {
        String group = comparisonResult.comparison().group();
        // The time of a group's messages and the time until a group has a message must not have the same title.
        String title = group.isEmpty()
                        && !comparisonResult
                                .entries()
                                .allMatch(entry ->
                                        entry.treatment().point().values().containsKey(ComparisonSettings.GROUP))
                ? comparisonResult.outcome().title()
                : Outcomes.titleForGroups(comparisonResult.outcome());
        title = comparisonResult
                .facts()
                .shares()
                .titled(title, comparisonResult.outcome().name());
        boolean penalty =
                comparisonResult.entries().anyMatch(entry -> entry.candidate().mean(ExtraColumns.NO_PATH) > 0);
        return (Treatment.widerIsBetter(metric)
                                && Outcomes.followsMetric(
                                        comparisonResult.outcome().name())
                        ? title.replaceFirst("cost", "bandwidth")
                        : title + (penalty ? " with penalty" : ""))
                + (group.isEmpty() ? "" : " (group " + group + ")");
    }

    /** Returns what all settings share, and how to read the numbers. */
    public String caption() {
        List<String> parts = new ArrayList<>(shared());
        // The page shows the selected values themselves.
        parts.replaceAll(part -> SEVERAL_VALUES
                .matcher(part)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(2).split("\\|", -1).length + " values of " + match.group(1))));
        parts.addAll(seeds());
        parts.add(direction());
        return String.join(", ", parts);
    }

    /**
     * Returns the line above a printed table, such as {@code Path delay: 50 peers, k = 6, 3 seeds, mode game (less is
     * better)}. It omits shared settings, from the last to the first, and then the seeds and the mode, until it fits a width.
     *
     * @param unit empty if the table shows it
     */
    String line(String unit, int width) {
        String metric = comparisonResult.common().getOrDefault("metric", "");
        String title = title(metric);
        List<String> shared = new ArrayList<>(shared());
        if (metric.matches("delay|bandwidth|load")
                && comparisonResult.outcome().name().matches("(path-)?cost")) {
            title = title.replaceFirst("^(cost|bandwidth)( of existing paths)?", "path " + metric);
            shared.remove(metric);
        } else if (metric.equals("delay")) {
            shared.remove(metric);
        }
        String start = capitalised(title) + (unit.isEmpty() ? "" : " (" + unit + ")");
        List<String> parts = new ArrayList<>(shared);
        parts.addAll(seeds());
        parts.add(comparisonResult.mode());
        parts.remove("");
        for (int omitted = 0; ; omitted++) {
            String line = start + (parts.isEmpty() ? "" : ": " + String.join(", ", parts)) + " (" + direction() + ")";
            if (parts.isEmpty() || TextWidth.of(line) <= width) {
                return line;
            }
            // A selection is kept longest, because no column shows it.
            int kept = comparisonResult.comparison().where().isEmpty() ? 0 : 1;
            parts.remove(Math.min(parts.size() - 1, Math.max(kept, shared.size() - 1 - omitted)));
        }
    }

    private List<String> shared() {
        List<String> parts = new ArrayList<>();
        String where = comparisonResult.comparison().where();
        if (!where.isEmpty()) {
            parts.add("only " + where);
        }
        comparisonResult
                .common()
                .forEach((axis, value) -> parts.add(
                        switch (axis) {
                            case "metric", "policy" -> value;
                            case "n" -> value.replaceAll("\\B(?=(\\d{3})+$)", ",") + " peers";
                            default -> axis + " = " + value;
                        }));
        parts.removeIf(part -> part.replace(" ", "").equals(where.replace(" ", "")));
        return parts;
    }

    /** Returns the number of seeds in words, or nothing if no mean exists. */
    private List<String> seeds() {
        IntSummaryStatistics seeds = comparisonResult
                .entries()
                .mapToInt(entry -> entry.mean().count())
                .filter(count -> count > 0)
                .summaryStatistics();
        return seeds.getCount() == 0
                ? List.of()
                : List.of((seeds.getMin() < seeds.getMax() ? seeds.getMin() + " to " : "")
                        + seeds.getMax()
                        + (seeds.getMax() == 1 ? " seed" : " seeds"));
    }

    public String direction() {
        List<Boolean> more = comparisonResult.settings().stream()
                .map(setting -> Outcomes.moreIsBetter(comparisonResult.outcome(), setting.metric()))
                .distinct()
                .toList();
        return more.size() > 1
                ? "more is better only for bandwidth"
                : more.get(0) ? "more is better" : "less is better";
    }

    public static String capitalised(String words) {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
    }

    /** Returns what distinguishes a setting from the others; empty if it is the only one. */
    public String label(ComparisonResult.Setting setting) {
        Map<String, String> own = new LinkedHashMap<>(setting.at());
        own.keySet().removeAll(comparisonResult.common().keySet());
        return new Point(own).toString();
    }

    /** Returns the leader of a setting, and the competitors that could lead with the same mean. */
    private static List<ComparisonResult.Entry> tied(ComparisonResult.Setting setting) {
        ComparisonResult.Entry leader = setting.leader();
        return setting.entries().stream()
                .filter(entry -> entry.competes() && !entry.isAheadByShortfall())
                .filter(entry -> leader.candidate().values().infinite() > 0
                        ? entry.candidate()
                                .infiniteText()
                                .equals(leader.candidate().infiniteText())
                        : entry.mean().mean() == leader.mean().mean())
                .toList();
    }

    /** Returns the name of a setting's leader, and of those that are tied with it; empty if nothing can be ranked. */
    public String leaders(ComparisonResult.Setting setting) {
        return names(tied(setting).stream());
    }

    /** Returns the conclusion for one setting; empty if it has only one value, or if a recommendation replaces it. */
    public String sentence(ComparisonResult.Setting setting) {
        List<ComparisonResult.Entry> entries = setting.entries();
        ComparisonResult.Entry leader = setting.leader();
        if (comparisonResult.facts().overlay().isPresent()
                || entries.stream().skip(1).allMatch(entry -> entry.verdict().isOfMesh())) {
            return "";
        }
        if (leader.verdict() == Verdict.NEVER) {
            return "There is no winner, because no result is finite.";
        }
        if (!leader.competes()) {
            return "Nothing can be ranked.";
        }
        if (leader.verdict() == Verdict.CUT_OFF) {
            return "There is no winner, because even the best time is cut off.";
        }
        if (entries.stream().skip(1).noneMatch(entry -> entry.competes() || entry.verdict() == Verdict.NEVER)) {
            return name(leader) + " is the only one that can be ranked.";
        }
        if (leader.verdict() == Verdict.CANNOT_DIFFER) {
            return names(entries.stream().filter(entry -> entry.verdict() == Verdict.CANNOT_DIFFER))
                    + " cannot differ.";
        }
        if (tied(setting).size() > 1) {
            return leaders(setting) + " are tied.";
        }
        return name(leader)
                + switch (leader.verdict()) {
                    case BEST -> " is best.";
                    case UNTESTED -> " leads, but one seed allows no test.";
                    default ->
                        comparisonResult.tolerance() > 0
                                ? " leads, but not significantly, or within the tolerance."
                                : " leads, but not significantly.";
                };
    }

    /** Returns the conclusion of a single setting, or the best choice of a sweep; empty if there is none. */
    public String conclusion() {
        if (comparisonResult.settings().size() == 1) {
            return sentence(comparisonResult.settings().get(0));
        }
        String best = new BestSettings(comparisonResult).sentence();
        boolean oneSeed = comparisonResult.entries().anyMatch(entry -> entry.verdict() == Verdict.UNTESTED);
        return best.isEmpty() && oneSeed ? "One seed allows no test." : best;
    }

    /** Names the result whose trend was judged. */
    String trendTitle(ComparisonResult.Entry entry) {
        ResultColumn figure = entry.trend().figure();
        String title =
                (Outcomes.find(figure.name()).isPresent() ? Outcomes.column(figure.name(), false) : figure).title();
        return entry.treatment().widerIsBetter() && Outcomes.followsMetric(figure.name())
                ? title.replaceFirst("cost", "bandwidth")
                : title;
    }

    /** Returns the verdict for a chart, with the share delivered unless that is everything. */
    public static String remark(ComparisonResult.Entry entry) {
        double delivered = entry.candidate().mean(ExtraColumns.DELIVERED);
        return entry.verdict().word()
                + (entry.candidate().cutOff() && entry.verdict() != Verdict.CUT_OFF ? ", cut off" : "")
                + (delivered < 100 ? " (" + NumberText.fixed(delivered, 2) + " % delivered)" : "");
    }

    /** Lists the distinct names of some entries. A long list ends with the number of the rest. */
    String names(Stream<ComparisonResult.Entry> entries) {
        List<String> names = new ArrayList<>(entries.map(this::name).distinct().toList());
        if (names.size() > MAX_NAMES) {
            int rest = names.size() - (MAX_NAMES - 1);
            names.subList(MAX_NAMES - 1, names.size()).clear();
            names.add(rest + " others");
        }
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.get(names.size() - 1);
    }

    String name(ComparisonResult.Entry entry) {
        return comparisonResult.name(entry);
    }
}
