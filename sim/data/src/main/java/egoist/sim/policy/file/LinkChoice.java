package egoist.sim.policy.file;

import egoist.sim.data.AxisColumns;
import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Selects the links for one simulation from a file that lists the links of several overlays, such as the {@code
 * wirings.csv} of an earlier experiment. It keeps the rows whose policy, random seed, number of peers and other
 * settings match.
 */
final class LinkChoice {
    private final LinkFile file;
    private Map<List<String>, List<Ends>> left;

    private LinkChoice(LinkFile file) {
        this.file = file;
        this.left = file.links();
    }

    /**
     * Returns the links of one simulation.
     *
     * @param of the policy whose links to use; empty if the file must have only one
     * @param run the simulation's metric, n, k and seed and its value on each axis of its sweep, by name
     * @throws DataException if the file has no such links, or several overlays fit
     */
    static List<Ends> of(LinkFile file, String of, Map<String, String> run) {
        LinkChoice choice = new LinkChoice(file);
        for (int column = 1; column < LinkFile.SETTING.size(); column++) {
            String name = LinkFile.SETTING.get(column);
            if (file.columns().contains(name)) {
                choice.keep(column, run.getOrDefault(name, ""), name + " = ");
            }
        }
        if (!of.isEmpty()) {
            choice.keep(0, of, "policy ");
        } else if (choice.values(0).size() > 1) {
            throw DataException.in(
                    file.file(),
                    "has links of several policies: select one with 'of' from " + String.join(", ", choice.values(0)));
        }
        for (int axis = 0; axis < file.axes().size(); axis++) {
            choice.axis(LinkFile.SETTING.size() + axis, file.axes().get(axis), run);
        }
        return choice.left.values().iterator().next();
    }

    private void axis(int column, String name, Map<String, String> run) {
        Set<String> values = values(column);
        String value = run.keySet().stream()
                .filter(axis ->
                        AxisColumns.find(axis, run.keySet(), file.axes()).equals(name))
                .findAny()
                .map(run::get)
                .orElse(null);
        if (values.size() > 1 && value == null) {
            throw DataException.in(
                    file.file(),
                    "has links for several values of " + name + " (" + String.join(", ", values)
                            + "); sweep the same setting, or select one with 'where: " + name + "="
                            + values.iterator().next() + "'");
        }
        if (values.size() > 1 && value != null) {
            keep(column, value, name + " = ");
        }
    }

    private void keep(int column, String value, String what) {
        Map<List<String>, List<Ends>> found = new LinkedHashMap<>(left);
        found.keySet().removeIf(key -> !key.get(column).equalsIgnoreCase(value));
        if (found.isEmpty()) {
            throw DataException.in(
                    file.file(), "has no links of " + what + value + ", only of " + String.join(", ", values(column)));
        }
        left = found;
    }

    private Set<String> values(int column) {
        return left.keySet().stream().map(key -> key.get(column)).collect(Collectors.toCollection(TreeSet::new));
    }
}
