package egoist.sim.scenario;

import egoist.protocol.parameter.Percentages;
import egoist.sim.result.internal.Note;
import egoist.sim.result.internal.NoteKind;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the shares that are written as a bare number of 1 or more, and so may have meant per cent. */
final class BareShares {
    /**
     * The shares that may exceed 1, and those for which 1 % is far more usual than 100 %. All others refuse a number above 1, and
     * for them 1 is an ordinary value.
     */
    static final Pattern KEYS = Pattern.compile(
            "network\\.jitter\\.(shift-size|(message-)?(median|p90|p99))|protocol\\.announce-change|.*\\.(loss|epsilon|redundancy)");

    /** An assertion that limits a single share by a number. */
    private static final Pattern LIMIT = Pattern.compile(
            "(?:measure\\()?[\\w-]+[-_]share[^\\s*/+<>]* *<=? *([1-9]\\d{0,8}(?:\\.\\d+)?)(?: +where .*)?");

    private BareShares() {}

    static Stream<Note> notes(Scenario scenario) {
        Stream<String> keys = scenario.settings().stream()
                .filter(setting -> KEYS.matcher(setting.path()).matches())
                .flatMap(setting -> Percentages.ambiguity(setting.path(), setting.value()).stream());
        Stream<String> limits = scenario.assertions().stream()
                .map(assertion -> LIMIT.matcher(assertion.toString()))
                .filter(Matcher::matches)
                .filter(limit -> Double.parseDouble(limit.group(1)) > 1)
                .map(limit -> "'" + limit.group() + "' cannot fail, because a share is at most 1; write 5 % as 0.05");
        return Stream.concat(keys, limits).map(NoteKind.BARE_SHARE::note);
    }
}
