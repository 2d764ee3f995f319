package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Setting;
import egoist.protocol.parameter.Percentages;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rejects ambiguous fractions in a scenario file. For example, {@code loss: 1} means 100 %, but its author has probably
 * meant 1 %. For the settings in {@link #KEYS}, a value of 1 or more must therefore have a percent sign.
 *
 * <p>This class also checks the scenario's assertions, which are conditions that the results must meet. It rejects an
 * assertion such as "the share of lost messages is below 5", which could never fail because a share is at most 1.
 */
final class BareShares {
    /**
     * The shares that may exceed 1, and those for which 1 % is far more usual than 100 %. All others refuse a number above 1, and
     * for them 1 is an ordinary value.
     */
    static final Pattern KEYS = Pattern.compile(
            "network\\.jitter\\.(shift-size|(message-)?(median|p90|p99))|protocol\\.announce-change"
                    + "|(network|misbehaviour|groups\\.[^.]+)\\.(loss|share)|(policies\\[\\d+]|groups\\.[^.]+\\.policy)\\.(epsilon|redundancy)");

    /** An assertion that limits a single share by a number. */
    private static final Pattern LIMIT = Pattern.compile(
            "(?:measure\\()?[\\w-]+[-_]share[^\\s*/+<>]* *<=? *([1-9]\\d{0,8}(?:\\.\\d+)?)(?: +where .*)?");

    private BareShares() {}

    static Stream<Problem> problems(Scenario scenario) {
        return scenario.settings().stream()
                .filter(setting -> !setting.origin().isDefault())
                .flatMap(setting -> reasons(setting, scenario)
                        .map(reason -> new Problem(
                                ConfigCodes.NOT_ALLOWED, setting.origin(), setting.path(), reason, List.of())));
    }

    private static Stream<String> reasons(Setting setting, Scenario scenario) {
        // A parameter of the user's own program may have such a name without being a share.
        String policy = scenario.setting(setting.path().replaceFirst("[^.]+$", "policy"));
        if (KEYS.matcher(setting.path()).matches() && !policy.matches(".*[./].*")) {
            return Percentages.ambiguity(setting.path(), setting.value()).stream();
        }
        return scenario.assertions().stream()
                .filter(assertion -> setting.path().equals("assert"))
                .map(assertion -> LIMIT.matcher(assertion.toString()))
                .filter(Matcher::matches)
                .filter(limit -> Double.parseDouble(limit.group(1)) > 1)
                .map(limit -> "'" + limit.group() + "' cannot fail, because a share is at most 1; write 5 % as 0.05");
    }
}
