package egoist.sim.report.text;

import egoist.cli.Terminal;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.ComparedAxis;
import egoist.sim.report.results.ChangeStep;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.whatif.AdviceText;
import egoist.sim.result.NumberStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Presents the links that the policy {@code best-changes} would add or move, in their order and with the cost after
 * each. The terminal, Markdown, JSON and the HTML report all get their lists from this class.
 */
public final class ChangeLists {
    /** The field of JSON output, and of the report's data, with the lists. */
    public static final String FIELD = "changes";

    public static final ChangeLists NONE = new ChangeLists(Map.of());

    private static final int MAX_PRINTED_LISTS = 3;
    private static final int MAX_PRINTED_STEPS = 30;
    private static final int WIDTH = 80;

    /** The steps of a treatment's first seed. */
    private record Listed(String title, Treatment treatment, List<ChangeStep> steps) {
        boolean begins(Listed other) {
            return steps.equals(other.steps.stream().limit(steps.size()).toList());
        }
    }

    private final List<Listed> lists = new ArrayList<>();

    public ChangeLists(ResultFolder folder) {
        this(ChangeStep.read(folder));
    }

    /** Leaves out a list that is the beginning of another, as in a sweep over the number of changes. */
    private ChangeLists(Map<Treatment, NavigableMap<Integer, List<ChangeStep>>> all) {
        boolean oneSetting =
                all.keySet().stream().map(Treatment::setting).distinct().count() == 1;
        all.forEach((treatment, seeds) -> {
            boolean alike =
                    seeds.values().stream().map(ChangeLists::costs).distinct().count() == 1;
            Listed listed = new Listed(
                    "The changes of " + treatment.policy() + ", in order"
                            + (oneSetting ? "" : " (" + treatment.setting() + ")")
                            + (alike ? "" : ", with seed " + seeds.firstKey() + "; other seeds differ"),
                    treatment,
                    seeds.firstEntry().getValue());
            if (lists.stream().noneMatch(listed::begins)) {
                lists.removeIf(earlier -> earlier.begins(listed));
                lists.add(listed);
            }
        });
    }

    /** Each seed numbers the peers differently, and so may prefer another of two equally good links. */
    private static List<Double> costs(List<ChangeStep> steps) {
        return steps.stream().map(ChangeStep::pathCost).toList();
    }

    private static OutputTable<ChangeStep> table(Listed list, int steps) {
        ChangeStep start = list.steps.get(0);
        String unit = Treatment.unit(list.treatment.metric());
        int decimals = Math.max(1, NumberStyle.decimals(start.pathCost(), 4));
        OutputTable<ChangeStep> table =
                new OutputTable<>(list.steps.stream().limit(steps + 1L).toList());
        table.add("step", ChangeStep::number);
        table.addLeft("new link", step -> step.number() == 0 ? "(none)" : printable(step.added()));
        if (list.steps.stream().anyMatch(step -> !step.removed().isEmpty())) {
            table.addLeft("instead of", step -> printable(step.removed()));
        }
        // The ranking's mean may include a penalty for the missing paths, and one name must have one value.
        String heading = start.missing() > 0 ? "existing paths" : "mean";
        table.add(
                unit.isEmpty() ? heading : heading + " (" + unit + ")",
                step -> NumberText.fixed(step.pathCost(), decimals));
        table.add(
                "change %",
                step -> step.number() == 0 ? "" : AdviceText.signed(100 * (step.pathCost() / start.pathCost() - 1)));
        if (start.missing() > 0) {
            table.add("no path %", step -> AdviceText.inPercent(step.missing()));
        }
        return table;
    }

    private static String printable(String names) {
        return names.replaceAll("\\p{Cc}", " ");
    }

    private static String title(Listed list) {
        return list.title + (list.steps.size() > 1 ? "" : ": none, because no allowed change gains");
    }

    /** Returns the first lists for a terminal of some width; empty if the run has none. */
    public String text(int columns) {
        String text = lists.stream()
                .limit(MAX_PRINTED_LISTS)
                .map(list -> "\n" + AdviceText.wrapped(List.of(title(list)), columns)
                        + table(list, MAX_PRINTED_STEPS).terminal(columns == Terminal.NONE ? WIDTH : columns))
                .collect(Collectors.joining());
        boolean complete = lists.size() <= MAX_PRINTED_LISTS
                && lists.stream().allMatch(list -> list.steps.size() <= MAX_PRINTED_STEPS + 1);
        return complete ? text : text + "The report and changes.csv have the other changes.\n";
    }

    public String markdown() {
        return lists.stream()
                .map(list -> "\n" + title(list).replace("<", "&lt;") + "\n\n"
                        + table(list, list.steps.size()).markdown())
                .collect(Collectors.joining());
    }

    /** Returns the lists as tables of text, for the report. */
    public List<Map<String, Object>> tables() {
        return lists.stream()
                .<Map<String, Object>>map(list -> {
                    OutputTable<ChangeStep> table = table(list, list.steps.size());
                    List<List<String>> rows =
                            list.steps.stream().map(table::cells).toList();
                    return new TreeMap<>(Map.of(
                            "title",
                            title(list),
                            "at",
                            ComparedAxis.coordinates(list.treatment),
                            "headings",
                            table.headings(),
                            "rows",
                            rows));
                })
                .toList();
    }

    /** Returns the field of JSON output with an object for each step; no field if the run has no list. */
    public Map<String, Object> json() {
        List<Object> objects = new ArrayList<>();
        for (Listed list : lists) {
            OutputTable<ChangeStep> table = new OutputTable<>(list.steps);
            table.addTreatment(step -> list.treatment);
            table.add("step", ChangeStep::number);
            table.add("added", ChangeStep::added);
            table.add("removed", ChangeStep::removed);
            table.add("path_cost_mean", ChangeStep::pathCost);
            table.add("unreachable_share", ChangeStep::missing);
            table.addAxes(list.treatment.point().values().keySet(), step -> list.treatment.point());
            objects.addAll(table.objects());
        }
        return lists.isEmpty() ? Map.of() : Map.of(FIELD, objects);
    }
}
