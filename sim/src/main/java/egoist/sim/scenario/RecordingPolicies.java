package egoist.sim.scenario;

import egoist.config.Nearest;
import egoist.config.Program;
import egoist.config.Selection;
import egoist.sim.result.internal.Outcomes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Guesses whether a name in a question is that of a record. Only the run can show that, but a misspelt figure should not cost a run. */
final class RecordingPolicies {
    private static final Pattern CALL = Pattern.compile("(\\.|::)record\\b");

    private RecordingPolicies() {}

    /** @param offered the names of Egoist's own results in this scenario */
    static boolean mayRecord(Scenario scenario, String name, Collection<String> offered) {
        boolean looksBuiltIn =
                Outcomes.find(name).isPresent() || Nearest.of(name, offered).isPresent();
        Stream<Selection> ofGroups = scenario.groups().all().stream()
                .flatMap(group -> Stream.ofNullable(group.policy()))
                .map(policy -> policy.selection());
        return Stream.concat(scenario.policies().stream().map(Scenario.Chosen::selection), ofGroups)
                .flatMap(selection -> Stream.ofNullable(selection.program()))
                .anyMatch(program -> !looksBuiltIn || mayCallRecord(program));
    }

    private static boolean mayCallRecord(Program program) {
        return !isSource(program.files().get(0))
                || program.files().stream().filter(RecordingPolicies::isSource).anyMatch(RecordingPolicies::hasCall);
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".py") || file.toString().endsWith(".java");
    }

    private static boolean hasCall(Path source) {
        try {
            return CALL.matcher(Files.readString(source, StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException e) {
            return true; // the run reports the file
        }
    }
}
