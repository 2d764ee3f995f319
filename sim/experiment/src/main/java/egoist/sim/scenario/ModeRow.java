package egoist.sim.scenario;

import static egoist.sim.scenario.RunKind.PARTIAL;
import static egoist.sim.scenario.RunKind.SOCKETS;

import egoist.config.Code;
import egoist.config.Problem;
import egoist.sim.scenario.SettingUses.Use;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One row of {@link ModeSupport}: a setting, and the kinds of run in which it does not work. */
final class ModeRow {
    /** The setting as the manual names it. */
    final String title;
    /** The reason for each refusal. */
    final Map<RunKind, String> refusals = new EnumMap<>(RunKind.class);

    final Map<RunKind, UnusedRules.Rule> notes = new EnumMap<>(RunKind.class);
    private final Function<SettingUses, Stream<Use>> uses;
    /** The scenarios to which its notes apply. */
    Predicate<Scenario> noted = scenario -> true;

    @Nullable
    ModeRow general;

    private @Nullable Code code;
    private @Nullable Function<SettingUses, String> advice;

    ModeRow(String title, Function<SettingUses, Stream<Use>> uses) {
        this.title = title;
        this.uses = uses;
    }

    /** An empty reason refuses nothing. */
    ModeRow refused(String reason, RunKind... kinds) {
        withSockets(kinds).filter(kind -> !reason.isEmpty()).forEach(kind -> refusals.put(kind, reason));
        return this;
    }

    ModeRow ignored(String keys, String advice, RunKind... kinds) {
        withSockets(kinds)
                .forEach(kind ->
                        notes.put(kind, new UnusedRules.Rule(UnusedRules.below(keys), kind.text, advice, true)));
        return this;
    }

    /** Peers with partial views have the same limits on sockets as in the simulator. */
    private static Stream<RunKind> withSockets(RunKind... kinds) {
        return Stream.of(kinds).flatMap(kind -> kind == PARTIAL ? Stream.of(PARTIAL, SOCKETS) : Stream.of(kind));
    }

    ModeRow onlyIf(Predicate<Scenario> condition) {
        noted = condition;
        return this;
    }

    /** Makes this row a special case of another, whose errors and notes cover it too. */
    ModeRow within(ModeRow other) {
        general = other;
        return this;
    }

    /** Replaces the advice to choose another kind of run, for a setting that works in none. */
    ModeRow advice(String own) {
        return advice(uses -> own);
    }

    ModeRow advice(Function<SettingUses, String> own) {
        advice = own;
        return this;
    }

    ModeRow code(Code own) {
        code = own;
        return this;
    }

    Stream<Problem> problems(RunKind kind, SettingUses scenario) {
        // Advising mode protocol would not help if partial views refuse the setting there too.
        RunKind cause = kind == SOCKETS && refusals.containsKey(PARTIAL) ? PARTIAL : kind;
        String usual =
                cause.alternative(scenario.scenario()) + ", change this setting, or leave out these runs with 'where'";
        return uses.apply(scenario)
                .map(use -> new Problem(
                        code == null ? cause.code : code,
                        use.origin(),
                        use.path(),
                        use.subject() + " cannot run in " + kind.text + ": " + refusals.get(kind),
                        List.of(advice == null ? usual : advice.apply(scenario))));
    }
}
