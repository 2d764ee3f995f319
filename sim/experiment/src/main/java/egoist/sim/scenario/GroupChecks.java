package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.ConfigCodes;
import egoist.config.KeyPath;
import egoist.config.Nearest;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Source;
import egoist.sim.group.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks the {@code groups:} block of a scenario, which gives subsets of the peers their own settings. Each group needs
 * a valid name and exactly one key that selects its peers, except the group {@code others}, which gets the remaining
 * peers. The checks that need the simulated network are in {@link GroupNetworkChecks}.
 */
final class GroupChecks {
    /** Names appear in dotted keys and in assertions, where other characters have a meaning. */
    static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L}\\p{N}_-]{0,39}");

    private static final int MAX_GROUPS = 100;

    private final Section scenario;
    private final List<Problem> problems;

    private GroupChecks(Section scenario, List<Problem> problems) {
        this.scenario = scenario;
        this.problems = problems;
    }

    static void check(Section scenario, List<Problem> problems) {
        if (scenario.sound(GroupFormat.KEY)) {
            new GroupChecks(scenario, problems).check(scenario.sections(GroupFormat.KEY));
        }
    }

    /** Returns whether any group misbehaves. */
    static boolean anyMisbehaves(Section scenario) {
        return scenario.sound(GroupFormat.KEY)
                && scenario.sections(GroupFormat.KEY).values().stream()
                        .map(GroupFormat::misbehaviour)
                        .anyMatch(how -> how != null && how.happens());
    }

    private void check(Map<String, Section> groups) {
        if (groups.size() > MAX_GROUPS) {
            problems.add(scenario.problem(
                    ScenarioCodes.BAD_GROUP,
                    GroupFormat.KEY,
                    groups.size() + " groups; a scenario can have at most " + MAX_GROUPS));
            return;
        }
        groups.forEach((name, block) -> {
            if (!NAME.matcher(name).matches()) {
                problems.add(block.blockProblem(
                        ScenarioCodes.BAD_GROUP,
                        "the name of a group must be a letter followed by at most 39 letters, digits, '-' or '_'"));
            }
            selector(name, block);
        });
        if (scenario.sound("sweep")) {
            scenario.axes("sweep").forEach(axis -> sweptGroup(axis, groups));
        }
    }

    private void selector(String name, Section block) {
        List<String> given = GroupFormat.SELECTORS.stream().filter(block::has).toList();
        if (name.equals(Group.OTHERS) && !given.isEmpty()) {
            problems.add(block.problem(
                    ScenarioCodes.BAD_GROUP,
                    given.get(0),
                    "'others' has the peers that are in no other group, so it takes no '" + given.get(0) + "'",
                    "remove the key, or give the group another name"));
        } else if (!name.equals(Group.OTHERS) && given.isEmpty()) {
            problems.add(block.blockProblem(
                    ScenarioCodes.BAD_GROUP,
                    "the group '" + name + "' needs one of share, count, names, places and where",
                    "for example, 'share: 25%'"));
        } else if (given.size() > 1) {
            problems.add(block.problem(
                    ScenarioCodes.BAD_GROUP,
                    given.get(1),
                    "a group takes only one of share, count, names, places and where, not "
                            + String.join(" and ", given)));
        }
    }

    /** Rejects an axis whose name is taken, or that would create a group, which is what a misspelled name does. */
    private void sweptGroup(Axis axis, Map<String, Section> groups) {
        if (!groups.isEmpty() && axis.name().equals("group")) {
            problems.add(Problem.of(
                    ScenarioCodes.NO_SUCH_AXIS,
                    axis.origin(),
                    KeyPath.ROOT.child("sweep").child(axis.name()),
                    "'" + axis.name() + "' is already a column of groups.csv",
                    "give the axis another name"));
        }
        String[] parts = axis.key().split("\\.", -1);
        Section block = parts.length > 2 && parts[0].equals(GroupFormat.KEY) ? groups.get(parts[1]) : null;
        if (block == null || parts[1].equals(Group.OTHERS) || isDeclared(block)) {
            return;
        }
        List<String> declared = groups.entrySet().stream()
                .filter(group -> isDeclared(group.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        List<String> help = new ArrayList<>();
        Nearest.question(parts[1], declared).ifPresent(help::add);
        help.add(declared.isEmpty() ? "declare it under 'groups'" : "there are " + String.join(", ", declared));
        problems.add(Problem.of(
                ConfigCodes.UNKNOWN_KEY,
                axis.origin(),
                KeyPath.ROOT.child("sweep").child(axis.name()),
                "there is no group '" + parts[1] + "'",
                help.toArray(String[]::new)));
    }

    private static boolean isDeclared(Section group) {
        return group.origin().source().kind() != Source.Kind.FLAG;
    }
}
