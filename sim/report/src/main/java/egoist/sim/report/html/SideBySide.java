package egoist.sim.report.html;

import static egoist.sim.report.compare.RankingText.capitalised;

import egoist.sim.group.Group;
import egoist.sim.report.Interval;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.ComparedAxis;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.ModeSummary;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.compare.RankingText;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.Remark;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.ResultColumn;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Builds the tables at the top of the HTML report that compare the groups of peers and the modes of a study. Each has a
 * row for each policy and setting, a column for each group or mode, and their ratios.
 */
final class SideBySide {
    private static final String PAIRED = "Ratios are paired by seed.";

    /** A table, whose columns of ratios follow its other columns. */
    private record Table(
            String id, String title, String caption, List<String> columns, List<String> ratios, List<Row> rows) {
        Map<String, Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("id", id);
            json.put("title", title);
            json.put("caption", caption);
            json.put("columns", columns);
            json.put("ratios", ratios);
            json.put("rows", rows.stream().map(Row::json).toList());
            return json;
        }
    }

    private record Row(Map<String, String> at, List<Cell> cells) {
        Map<String, Object> json() {
            return new TreeMap<>(
                    Map.of("at", at, "cells", cells.stream().map(Cell::json).toList()));
        }
    }

    private record Cell(@Nullable BigDecimal mean, @Nullable BigDecimal half, String remark) {
        static Cell of(Interval value, String remark) {
            return new Cell(ReportData.number(value.mean()), ReportData.number(value.halfWidth()), remark);
        }

        Map<String, @Nullable Object> json() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("mean", mean);
            json.put("half", half);
            json.put("remark", remark);
            return json;
        }
    }

    private final ResultFolder folder;
    private final List<GroupSummary> groups;
    private final List<Treatment.Setting> idle = new ArrayList<>();

    SideBySide(ResultFolder folder) {
        this.folder = folder;
        this.groups =
                GroupSummary.of(folder).stream().filter(GroupSummary::hasPeers).toList();
        Figures.groups(groups, row -> row.treatment().setting()).forEach((setting, rows) -> {
            boolean alike = Figures.groups(rows, GroupSummary::group).values().stream()
                    .allMatch(own -> own.size() > 1
                            && own.stream()
                                            .map(GroupSummary::figures)
                                            .distinct()
                                            .count()
                                    == 1);
            if (alike && rows.stream().noneMatch(row -> row.group().equals(Group.OTHERS))) {
                idle.add(setting);
            }
        });
    }

    /** Returns whether no peer runs the policy of a ranked treatment, because all are in groups with their own. */
    boolean isIdle(Treatment treatment) {
        return idle.stream()
                .anyMatch(setting -> setting.metric().equals(treatment.metric())
                        && setting.peers() == treatment.peers()
                        && setting.degree() == treatment.degree()
                        && treatment
                                .point()
                                .values()
                                .entrySet()
                                .containsAll(setting.point().values().entrySet()));
    }

    /** Returns the footnotes that say which policy the groups run, since rows and curves have only that of the run. */
    List<String> groupNotes() {
        if (!folder.manifest().has(GroupSummary.POLICIES)) {
            return groups.isEmpty()
                    ? List.of()
                    : List.of("a policy is that of the run; a group that has its own keeps it");
        }
        return folder.manifest().path(GroupSummary.POLICIES).properties().stream()
                .map(group -> "the group " + group.getKey() + " runs "
                        + group.getValue().valueStream().map(JsonNode::asString).collect(Collectors.joining(" or "))
                        + " in place of the run's policy")
                .toList();
    }

    /**
     * Returns the tables, and whether they come {@code first}, before the ranking. Records become maps, because Jackson
     * cannot inspect a class beside the older annotations that Spark loads.
     */
    Map<String, Object> data(Optional<ComparisonResult> ranking) {
        Optional<Table> modes = ranking.flatMap(this::ofModes);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put(
                "tables",
                Stream.concat(modes.stream(), ranking.flatMap(this::ofGroups).stream())
                        .map(Table::json)
                        .toList());
        // A scenario that states its question gets that answer before the groups.
        data.put(
                "first",
                modes.isPresent() || FolderComparisons.storedComparison(folder).isEmpty());
        return data;
    }

    private Optional<Table> ofModes(ComparisonResult ranking) {
        ModeSummary summary = ModeSummary.of(folder);
        Map<String, List<ModeSummary.Row>> byFigure = Figures.groups(summary.rows(), ModeSummary.Row::figure);
        List<ModeSummary.Row> shown = new ArrayList<>(byFigure.getOrDefault(
                ranking.outcome().name(), byFigure.getOrDefault(ResultColumn.COST.name(), List.of())));
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        Map<String, OwnOutcome> own = OwnOutcome.in(folder.manifest());
        Map<Treatment, List<ModeSummary.Row>> missing = Figures.groups(
                byFigure.getOrDefault(ResultColumn.UNREACHABLE_SHARE.name(), List.of()), ModeSummary.Row::treatment);
        List<Row> rows = new ArrayList<>();
        for (ModeSummary.Row row : shown) {
            List<Cell> cells = new ArrayList<>();
            for (String mode : summary.modes()) {
                double share = missing.getOrDefault(row.treatment(), List.of()).stream()
                        .mapToDouble(each -> each.value(mode).mean())
                        .sum();
                cells.add(Cell.of(row.value(mode), Remark.noPath(share).text()));
            }
            cells.add(Cell.of(row.ratio(), ""));
            rows.add(new Row(ComparedAxis.coordinates(row.treatment()), cells));
        }
        boolean penalty = ModeData.hasPenalty(summary);
        List<String> titles =
                shown.stream().map(row -> ModeData.title(row, own, penalty)).toList();
        return Optional.of(new Table(
                "modes",
                title(titles, "mode"),
                PAIRED,
                summary.modes(),
                List.of(summary.numerator() + " / " + summary.denominator()),
                rows));
    }

    /** @param results the name of the result in each row, which depends on the row's metric */
    private static String title(List<String> results, String columns) {
        return capitalised(String.join(" or ", new LinkedHashSet<>(results))) + ", by " + columns;
    }

    /** Compares the groups by the ranked result if they have it, and else by their paths. */
    private Optional<Table> ofGroups(ComparisonResult ranking) {
        ComparisonSettings asked = ranking.comparison();
        if (groups.isEmpty()
                || asked.among().equals(ComparisonSettings.GROUP)
                || folder.axes().contains(ComparisonSettings.GROUP)) {
            return Optional.empty();
        }
        ComparisonSettings ofGroups = ComparisonSettings.DEFAULT.with("among", ComparisonSettings.GROUP);
        return ranked(ofGroups.with("by", asked.by()).with("more-is-better", "" + asked.moreIsBetter()))
                .or(() -> ranked(ofGroups.with("by", ResultColumn.PATH_COST.name())))
                .flatMap(this::table);
    }

    private Optional<ComparisonResult> ranked(ComparisonSettings comparison) {
        try {
            return Optional.of(FolderComparisons.of(folder, comparison, Ranking.LEVEL, 0));
        } catch (ComparisonSettings.InvalidException e) {
            return Optional.empty();
        }
    }

    private Optional<Table> table(ComparisonResult result) {
        List<String> names = groups.stream()
                .map(GroupSummary::group)
                .distinct()
                .sorted(Comparator.comparing(Group.OTHERS::equals))
                .toList();
        String reference = names.get(names.size() - 1);
        List<String> compared = names.subList(0, names.size() - 1);
        Set<Row> rows = new LinkedHashSet<>();
        for (ComparisonResult.Setting setting : result.settings()) {
            Map<String, SeedValues> values = new HashMap<>();
            Map<String, Cell> means = new HashMap<>();
            for (ComparisonResult.Entry entry : setting.entries()) {
                values.put(entry.name(), entry.candidate().values());
                means.put(
                        entry.name(),
                        Cell.of(entry.mean(), RankedValues.remark(result, entry).text()));
            }
            List<Cell> cells = new ArrayList<>();
            names.forEach(name -> cells.add(means.getOrDefault(name, Cell.of(Interval.NONE, ""))));
            compared.forEach(name -> cells.add(Cell.of(
                    values.getOrDefault(name, SeedValues.NONE).ratioTo(values.getOrDefault(reference, SeedValues.NONE)),
                    "")));
            Map<String, String> at = new LinkedHashMap<>(setting.at());
            if (isIdle(setting.leader().treatment())) {
                at.put(ComparisonSettings.POLICY, "(none)");
            }
            rows.add(new Row(at, cells));
        }
        List<String> titles = result.settings().stream()
                .map(setting -> RankedValues.names(result, setting.metric()).label())
                .toList();
        return Optional.of(new Table(
                        "groups",
                        title(titles, "group"),
                        capitalised(new RankingText(result).direction()) + ". " + PAIRED,
                        names,
                        compared.stream().map(name -> name + " / " + reference).toList(),
                        List.copyOf(rows)))
                .filter(table -> !compared.isEmpty());
    }
}
