package egoist.sim.report;

import egoist.protocol.annotation.Internal;
import egoist.sim.check.Assertion;
import egoist.sim.check.Assertion.Finding;
import egoist.sim.check.Assertion.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a scenario's assertions against the summary of its run.
 *
 * @hidden
 */
@Internal
public final class Findings {
    private Findings() {}

    /** Returns the outcome of each assertion, in the order given. */
    public static List<Assertion.Outcome> check(List<Assertion> assertions, List<Summary.Row> rows) {
        List<Finding> findings = rows.stream().map(Findings::of).toList();
        return assertions.stream().map(assertion -> assertion.check(findings)).toList();
    }

    private static Finding of(Summary.Row row) {
        Map<String, Double> figures = new HashMap<>();
        figures.put("cost", row.cost().mean());
        figures.put("ratio", row.ratio().mean());
        row.figures().forEach((column, value) -> figures.put(column.name(), value.mean()));
        return new Finding(row.policy(), new Setting(row.metric(), row.peers(), row.degree(), row.point()), figures);
    }
}
