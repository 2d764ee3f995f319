package egoist.sim.scenario;

import egoist.config.KeyPath;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.sim.application.Application;
import egoist.sim.application.graph.GraphMeasures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that the results of a scenario's applications get valid and distinct names. An application is a workload or
 * analysis that is evaluated on the simulated overlay, such as a broadcast. If a scenario lists one application twice,
 * and both entries would report results of the same name, the two entries need different labels.
 */
final class ApplicationChecks {
    private static final String KEY = "applications";

    /** Labels appear in assertions and in {@code --measure}, where a slash, a colon and parentheses have a meaning. */
    private static final Pattern LABEL =
            Pattern.compile("[\\p{L}\\p{N}]([\\p{L}\\p{M}\\p{N} ._%-]{0,38}[\\p{L}\\p{M}\\p{N}%])?");

    private ApplicationChecks() {}

    static List<Problem> problems(Scenario scenario, Section section) {
        List<Problem> problems = new ArrayList<>();
        List<Selection> selections = section.selections(KEY);
        for (int i = 0; i < selections.size(); i++) {
            KeyPath path = KeyPath.ROOT.child(KEY).child(i);
            String name = selections.get(i).name();
            String label = scenario.applicationLabel(i);
            labelProblem(section, KEY, i, selections.get(i).label()).ifPresent(problems::add);
            for (int earlier = 0; earlier < i; earlier++) {
                if (selections.get(earlier).name().equals(name)
                        && scenario.applicationLabel(earlier).equals(label)
                        && !name.equals("none")
                        && overlap(
                                scenario.applications().get(earlier),
                                scenario.applications().get(i))) {
                    problems.add(Problem.of(
                            ScenarioCodes.SAME_LABEL,
                            section.origin(KEY, i),
                            path,
                            "its measures would have the same names as those of "
                                    + path.parent().child(earlier),
                            "give one of them a different label: {application: " + name + ", as: second, ...}",
                            "or list it once, and sweep the parameter that differs"));
                    break;
                }
            }
        }
        return problems;
    }

    /** Reports the label of an item of a list if it cannot precede the name of a measure. */
    static Optional<Problem> labelProblem(Section section, String key, int position, String label) {
        return LABEL.matcher(label).matches()
                ? Optional.empty()
                : Optional.of(Problem.of(
                        ScenarioCodes.BAD_LABEL,
                        section.origin(key, position, "as"),
                        KeyPath.ROOT.child(key).child(position).child("as"),
                        "the label of " + (key.equals(KEY) ? "an application" : "a measure")
                                + " must be 1 to 40 letters, digits, spaces, '.', '_', '%' or '-',"
                                + " begin with a letter or digit, and end with one or with '%'"));
    }

    private static boolean overlap(Application one, Application other) {
        return !(one instanceof GraphMeasures graph && other instanceof GraphMeasures next) || graph.overlaps(next);
    }
}
