package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.sim.data.FileSummary;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An experiment that varies some settings, expanded into one {@link Scenario} for each combination of their values. A
 * varied setting is called an <em>axis</em>, and a combination of values is called a <em>point</em>.
 *
 * @param base the scenario before the axes are applied
 * @param scenarios the scenario at each point, with the last axis changing fastest; a single entry if there are no axes
 */
public record Sweep(Scenario base, Map<Point, Scenario> scenarios) {
    public Sweep {
        scenarios = Collections.unmodifiableMap(new LinkedHashMap<>(scenarios));
    }

    /** Returns the names of the axes. */
    public List<String> axes() {
        return base.axes().stream().map(Axis::name).toList();
    }

    /** Returns the axes that vary a policy or a forwarding rule. The others describe the problem, or have a price, as k does. */
    public List<String> choices() {
        return base.axes().stream()
                .filter(axis ->
                        axis.key().matches("(policies|groups\\.[^.]+\\.policy|messages.*\\.forwarding)([.\\[].*)?"))
                .map(Axis::name)
                .toList();
    }

    /** Returns what the scenario compares, if it says so. */
    public Optional<ComparisonSettings> comparison() {
        return new CompareBlock(this).comparison();
    }

    /** Returns a note for each part of the {@code compare} block that overrides have made meaningless. */
    public List<String> comparisonNotes() {
        return new CompareBlock(this).notes();
    }

    /** Returns why the study lacks the row {@code today} although it asks for it, and what would add it. */
    public Optional<String> whyNoPresentLinks() {
        return TodaysLinks.whyLeftOut(base);
    }

    /** Returns warnings about what limits the conclusions from a run, as far as the scenario shows it. */
    public List<Note> notes() {
        return ComparisonLimits.of(this);
    }

    /** Returns what each timed fault does at each point. */
    public List<Note> faultEffects() {
        return FaultNotes.effects(this);
    }

    /** Returns whether any point has the mode. */
    public boolean has(Mode mode) {
        return scenarios.values().stream().anyMatch(scenario -> scenario.mode() == mode);
    }

    /** Returns whether the peers form groups at any point. */
    public boolean hasGroups() {
        return scenarios.values().stream()
                .anyMatch(scenario -> !scenario.groups().isEmpty());
    }

    /** Returns how the data files of all points were read, once per file. */
    public List<FileSummary> data() {
        return scenarios.values().stream()
                .flatMap(scenario -> scenario.data().stream())
                .distinct()
                .toList();
    }

    /** Returns the first point of the sweep, at which every swept setting has its first value. */
    static Point first(List<Axis> axes) {
        Map<String, String> values = new LinkedHashMap<>();
        axes.forEach(axis -> values.put(axis.name(), axis.values().get(0)));
        return new Point(values);
    }

    static List<Point> points(List<Axis> axes) {
        List<Point> points = List.of(Point.NONE);
        for (Axis axis : axes) {
            List<Point> longer = new ArrayList<>();
            for (Point point : points) {
                for (String value : axis.values()) {
                    Map<String, String> values = new LinkedHashMap<>(point.values());
                    values.put(axis.name(), value);
                    longer.add(new Point(values));
                }
            }
            points = longer;
        }
        return points;
    }

    /** Returns the points whose links carry data only to the peers that chose them. */
    public Set<Point> pulling() {
        return scenarios.entrySet().stream()
                .filter(at -> at.getValue().pulls())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
