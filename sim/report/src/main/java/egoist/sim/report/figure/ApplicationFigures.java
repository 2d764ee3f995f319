package egoist.sim.report.figure;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.report.Summary;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.MeasureMean;
import egoist.sim.report.results.ShareBasis;
import egoist.sim.result.OwnOutcome;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the charts that show how a simulated overlay performs in evaluations such as a broadcast or an analysis of its
 * graph. A scenario file calls these evaluations <em>applications</em>. A scenario can run one application with several
 * different settings, or publish several classes of messages. Each such variant has a label, and one instance of this
 * record builds the charts for one label.
 *
 * @param label empty for the applications without a label, and for messages without classes
 */
record ApplicationFigures(
        String label, PropagationFigures messages, PropagationFigures propagation, GraphFigures graph) {
    /** Returns the charts of each label of a run. */
    static List<ApplicationFigures> of(ResultFolder folder) {
        ShareBasis basis = ShareBasis.in(folder.manifest());
        ObservationTable seeds = ObservationTable.of(folder, false);
        List<ApplicationFigures> all = new ArrayList<>();
        Set<String> ofUser = OwnOutcome.in(folder.manifest()).keySet();
        List<MeasureMean> builtIn = folder.measureMeans().stream()
                .filter(mean -> !ofUser.contains(mean.measure()))
                .toList();
        Figures.groups(builtIn, mean -> MeasureLabels.label(mean.measure())).forEach((label, own) -> {
            List<MeasureMean> means = own.stream()
                    .filter(mean -> !mean.measure().endsWith("-ms")
                            || mean.value().count()
                                    >= seeds.planned(mean.treatment()).size())
                    .map(mean -> new MeasureMean(
                            mean.treatment(), MeasureLabels.plain(mean.measure()), mean.at(), mean.value()))
                    .toList();
            all.add(new ApplicationFigures(
                    label,
                    new PropagationFigures(PropagationFigures.Kind.MESSAGES, means, basis.whole()),
                    new PropagationFigures(PropagationFigures.Kind.APPLICATION, means, basis.ofPropagation(label)),
                    new GraphFigures(means)));
        });
        return all;
    }

    /** Returns the measures to plot against each variable of the run. */
    Stream<Subject> subjects(List<Summary.Row> rows) {
        return Stream.of(messages.subjects(rows), propagation.subjects(rows), graph.subjects(rows))
                .flatMap(List::stream)
                .map(subject -> new Subject(
                        MeasureLabels.labelled(label, subject.id()),
                        titled(subject.title()),
                        subject.caption(),
                        subject.label(),
                        subject.value()));
    }

    /** Returns the curves of each setting at a point of the sweep. */
    Stream<Figure> curves(Point point, List<Summary.Row> rows) {
        return Stream.of(messages.curves(point, rows), propagation.curves(point, rows), graph.curves(point, rows))
                .flatMap(List::stream)
                .map(this::labelled);
    }

    private Figure labelled(Figure figure) {
        Figure.Words words = figure.words();
        return new Figure(
                MeasureLabels.labelled(label, figure.id()),
                figure.kind(),
                new Figure.Words(titled(words.title()), words.caption(), words.xLabel(), words.yLabel()),
                figure.setting(),
                figure.categories(),
                figure.series());
    }

    private String titled(String title) {
        return label.isEmpty() ? title : title + " (" + label + ")";
    }
}
