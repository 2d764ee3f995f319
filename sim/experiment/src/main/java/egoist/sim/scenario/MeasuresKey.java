package egoist.sim.scenario;

import egoist.config.Key;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Shape;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.sim.history.Measure;
import egoist.sim.program.OwnPrograms;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Declares and reads two scenario keys that concern a simulation's log of joins, departures and link changes. The key
 * {@code history} writes this log to a file. The key {@code measures} lists the user's own programs that compute
 * results from the log.
 */
final class MeasuresKey {
    static final String NAME = "measures";
    static final String HISTORY = "history";

    private MeasuresKey() {}

    static List<Key> keys(OwnPrograms programs) {
        Shape.Selected measure = new Shape.Selected(
                new Registry<Measure>("measure"),
                "measure",
                List.of(Parameter.text(
                        "as", null, "label that precedes the names of its results; needed to list a measure twice")),
                programs.of(Measure.class));
        return List.of(
                new Key(
                        NAME,
                        new Shape.Several(measure, NAME),
                        null,
                        false,
                        "your own measures of the overlay's joins, departures and changes of links, in Python or Java; results go to measures.csv"),
                Key.of(Parameter.flag(
                        HISTORY,
                        false,
                        "whether to write every join, departure and change of a link to history.csv.gz")));
    }

    /** Returns the measures. Only a label that is given is kept. */
    static List<Selection> read(Section section) {
        List<Selection> listed = section.has(NAME) ? section.selections(NAME) : List.of();
        List<Selection> measures = new ArrayList<>();
        for (Selection each : listed) {
            boolean labelled = section.item(NAME, measures.size()).has("as");
            measures.add(new Selection(
                    each.name(), labelled ? each.label() : "", each.values(), Objects.requireNonNull(each.program())));
        }
        return measures;
    }

    /** Reports labels that cannot be part of a name. */
    static List<Problem> problems(Scenario scenario, Section section) {
        List<Selection> measures = scenario.measures();
        return IntStream.range(0, measures.size())
                .filter(i -> !measures.get(i).label().isEmpty())
                .boxed()
                .flatMap(i -> ApplicationChecks.labelProblem(
                        section, NAME, i, measures.get(i).label())
                        .stream())
                .toList();
    }
}
