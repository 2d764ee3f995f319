package egoist.sim.scenario;

import egoist.config.Nearest;
import egoist.config.Selection;
import egoist.config.UserProgram;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Outcomes;
import egoist.sim.result.RecordNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses before an experiment which of the user's neighbour selection policies will report custom statistics. It
 * searches their source code for calls of {@code record}, the method that reports a statistic.
 *
 * <p>The guess helps to catch misspelt names early. A scenario can refer to a statistic by name, for example to rank
 * the policies, but the names of custom statistics are known only after the simulations have run. If no policy seems to
 * call {@code record}, a misspelt name of a built-in statistic can be rejected at once.
 */
public final class RecordingPolicies {
    private static final Pattern CALL = Pattern.compile("(\\.|::)record\\b");

    private RecordingPolicies() {}

    /**
     * Guesses whether a name is that of a number which a user's policy reports. Only the run can show that, but a
     * misspelt name of a built-in result should not cost a run.
     *
     * @param offered the names of Egoist's own results in this scenario
     */
    static boolean mayRecord(Scenario scenario, String name, Collection<String> offered) {
        boolean looksBuiltIn =
                Outcomes.find(name).isPresent() || Nearest.of(name, offered).isPresent();
        return programs(scenario, scenario.policies()).anyMatch(program -> !looksBuiltIn || mayCallRecord(program));
    }

    /** Returns the labels of the policies in whose simulations a user's policy runs, if only in a group. */
    public static List<String> withPrograms(Scenario scenario) {
        return labels(List.of(scenario), program -> true);
    }

    /**
     * Returns the labels of the policies that may report numbers. A policy that reports nothing must not win with a
     * count of 0.
     */
    public static List<String> labels(Collection<Scenario> scenarios) {
        IdentityHashMap<UserProgram, Boolean> read = new IdentityHashMap<>();
        return labels(scenarios, program -> read.computeIfAbsent(program, RecordingPolicies::mayCallRecord));
    }

    private static List<String> labels(Collection<Scenario> scenarios, Predicate<UserProgram> wanted) {
        return scenarios.stream()
                .flatMap(scenario -> scenario.policies().stream()
                        .filter(policy -> programs(scenario, List.of(policy)).anyMatch(wanted)))
                .map(Scenario.Chosen::label)
                .distinct()
                .toList();
    }

    /**
     * Returns the names in {@code compare.by} and in the assertions that could be those of numbers which policies
     * report.
     */
    public static Stream<String> asked(Scenario scenario) {
        return Stream.concat(
                        Stream.of(scenario.setting(ComparisonSettings.KEY + ".by")),
                        scenario.assertions().stream().flatMap(assertion -> assertion.measures().stream()))
                .filter(name -> !RecordNames.isReserved(name.split(":", 2)[0]));
    }

    /**
     * Returns whether a policy's source contains a name in quotes. This distinguishes an event that never happened from
     * a misspelt name.
     */
    public static boolean mentions(Scenario scenario, String name) {
        Pattern quoted = Pattern.compile("[\"']" + Pattern.quote(name) + "[\"']");
        return programs(scenario, scenario.policies())
                .anyMatch(program -> sourceHas(program, CALL) && sourceHas(program, quoted));
    }

    private static Stream<UserProgram> programs(Scenario scenario, List<Scenario.Chosen<WiringPolicy>> policies) {
        Stream<Selection> ofGroups = scenario.groups().all().stream()
                .flatMap(group -> Stream.ofNullable(group.policy()))
                .map(policy -> policy.selection());
        return Stream.concat(policies.stream().map(Scenario.Chosen::selection), ofGroups)
                .flatMap(selection -> Stream.ofNullable(selection.program()));
    }

    private static boolean mayCallRecord(UserProgram program) {
        return !isSource(program.files().get(0)) || sourceHas(program, CALL);
    }

    private static boolean sourceHas(UserProgram program, Pattern text) {
        return program.files().stream().anyMatch(file -> isSource(file) && has(file, text));
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".py") || file.toString().endsWith(".java");
    }

    private static boolean has(Path source, Pattern text) {
        try {
            return text.matcher(Files.readString(source, StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException e) {
            return true; // the run reports the file
        }
    }
}
