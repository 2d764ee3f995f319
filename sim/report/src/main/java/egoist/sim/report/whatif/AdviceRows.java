package egoist.sim.report.whatif;

import egoist.sim.report.Treatment;
import egoist.sim.report.compare.OverlayRows;
import egoist.sim.report.results.ChangeStep;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the results of {@code egoist sim what-if}, which simulates alternatives to a real overlay, from a result
 * folder. It separates the results of the overlay's current links, of the policy that the overlay runs, and of the
 * alternative policies. These results are the input for the recommendation.
 *
 * @param meshes the policies that link to all peers, which are shown as a bound
 * @param planned the best list of single changes to the present links, if the study has one
 * @param facts the manifest's field {@link OverlayRows#FACTS}
 */
record AdviceRows(Advice advice, List<AdviceRow> meshes, Optional<Planned> planned, JsonNode facts) {
    /** @param steps the changes of the first seed, as they are listed */
    record Planned(AdviceRow row, List<ChangeStep> steps) {}

    /** Returns nothing unless the folder has the finished study of a real overlay. */
    static Optional<AdviceRows> of(ResultFolder folder) {
        return OverlayRows.of(folder).map(overlay -> of(folder, overlay));
    }

    private static AdviceRows of(ResultFolder folder, OverlayRows overlay) {
        Map<Treatment, AdviceRow> rows = rows(folder, overlay);
        AdviceRow today = Objects.requireNonNull(rows.remove(overlay.baseline()));
        Optional<AdviceRow> running = overlay.running().map(rows::remove);
        List<AdviceRow> others =
                rows.values().stream().sorted(AdviceRow.BEST_FIRST).toList();
        Map<Treatment, NavigableMap<Integer, List<ChangeStep>>> changes = ChangeStep.read(folder);
        Optional<Planned> planned = others.stream()
                .flatMap(row -> Stream.ofNullable(changes.get(row.treatment()))
                        .map(seeds -> seeds.firstEntry().getValue())
                        .map(steps -> new Planned(row, steps.subList(1, steps.size()))))
                .filter(list -> !list.steps.isEmpty())
                .findFirst();
        Map<Boolean, List<AdviceRow>> byMesh = others.stream()
                .filter(row -> !overlay.policy(row.treatment()).isMissingNode())
                .collect(Collectors.groupingBy(
                        row -> Treatment.isMesh(row.treatment().policy())));
        boolean adapts = overlay.facts().path("running").path("adapts").asBoolean(true);
        return new AdviceRows(
                new Advice(today, running, adapts, byMesh.getOrDefault(false, List.of())),
                byMesh.getOrDefault(true, List.of()).stream().limit(1).toList(),
                planned,
                overlay.facts());
    }

    private static Map<Treatment, AdviceRow> rows(ResultFolder folder, OverlayRows overlay) {
        Map<Treatment, List<ResultRows.Run>> runs = folder.runs().stream()
                .filter(run -> run.treatment().metric().equals("delay")
                        && overlay.links().containsKey(run.treatment()))
                .sorted(Comparator.comparingInt(ResultRows.Run::seed))
                .collect(Collectors.groupingBy(ResultRows.Run::treatment, LinkedHashMap::new, Collectors.toList()));
        // --until-ci may give some values of k more seeds than others.
        int seeds = runs.values().stream().mapToInt(List::size).min().orElse(0);
        Map<Treatment, AdviceRow> rows = new LinkedHashMap<>();
        runs.forEach((treatment, own) -> rows.put(
                treatment,
                new AdviceRow(
                        treatment,
                        own.subList(0, seeds),
                        overlay.policy(treatment).path("entry").asString(""),
                        overlay.policy(treatment).path("obstacle").asString(""))));
        return rows;
    }
}
