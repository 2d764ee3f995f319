package egoist.sim.report.plot;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.report.Treatment;
import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads the overlays that the user has selected for {@code egoist sim plot} to draw or export. It tells the user about
 * each selected overlay that is left out, for example because its links were not recorded at the requested time.
 */
record SelectedLinks(ResultFolder folder, PlotFiles.Choice choice, Consumer<String> notes) {
    /** Returns the overlay of every simulation. */
    List<OverlayLinks> toExport() {
        List<OverlayLinks> all = OverlayLinks.all(folder, choice.at());
        Set<Treatment> found = all.stream().map(OverlayLinks::treatment).collect(Collectors.toSet());
        note(
                selected().stream().filter(each -> !found.contains(each)).toList(),
                "are left out, because they are a full mesh or are not in wirings.csv; a full mesh is exported if k is the number of peers minus 1");
        List<OverlayLinks> known = atEpoch(all);
        note(
                treatments(known, OverlayLinks::isFromHistory),
                "come from history.csv.gz, so their edges lack 'cost' and 'donated'");
        if (known.isEmpty()) {
            throw new RefusalException("there are no links to export");
        }
        return known;
    }

    /** Returns the overlay of each treatment's first seed. */
    List<OverlayLinks> toDraw() {
        note(
                selected().stream()
                        .filter(each -> !choice.few() && !OverlayLinks.isPlottable(each))
                        .toList(),
                "are too many for a map; --format graphml exports them");
        return atEpoch(OverlayLinks.of(folder, choice.at(), OverlayLinks::isPlottable));
    }

    private List<Treatment> selected() {
        return folder.runs().stream()
                .map(ResultRows.Run::treatment)
                .filter(each -> choice.at().test(each.point()))
                .toList();
    }

    private List<OverlayLinks> atEpoch(List<OverlayLinks> topologies) {
        int epoch = choice.epoch();
        if (epoch == PlotFiles.Choice.END) {
            return topologies;
        }
        Map<List<Object>, Integer> lastEpochs = new HashMap<>();
        folder.samples().forEach(sample -> lastEpochs.put(List.of(sample.treatment(), sample.seed()), sample.epoch()));
        Predicate<OverlayLinks> ended = each -> epoch
                > lastEpochs.getOrDefault(
                        List.of(each.treatment(), each.placement().seed()), epoch);
        Predicate<OverlayLinks> known = ended.or(each -> !each.log().isEmpty());
        List<OverlayLinks> all = OverlayLinks.withHistory(folder, topologies, epoch, 1);
        note(treatments(all, ended), "are the final ones, because these simulations ended before epoch " + epoch);
        note(
                treatments(all, known.negate()),
                "are left out, because epoch " + epoch
                        + " was not recorded; a finished run with 'history: true' has every epoch of every simulation");
        return all.stream().filter(known).toList();
    }

    private static List<Treatment> treatments(List<OverlayLinks> topologies, Predicate<OverlayLinks> which) {
        return topologies.stream().filter(which).map(OverlayLinks::treatment).toList();
    }

    private void note(List<Treatment> simulations, String predicate) {
        if (!simulations.isEmpty()) {
            String policies =
                    simulations.stream().map(Treatment::policy).distinct().collect(Collectors.joining(", "));
            notes.accept("the links of " + simulations.size()
                    + (simulations.size() == 1 ? " simulation (" : " simulations (") + policies + ") " + predicate);
        }
    }
}
