package egoist.sim.report.compare;

import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.MessageAdvice;
import java.util.Map;
import java.util.Set;

/** Builds the candidates of a ranking in tests. */
final class BareCandidates {
    private BareCandidates() {}

    /** Returns a candidate of which only the value of each seed is known. */
    static Candidate of(Treatment treatment, Map<Integer, Double> values) {
        return new Candidate(
                treatment,
                new SeedValues(values),
                Set.of(),
                Map.of(),
                WorstCaseEstimate.UNKNOWN,
                false,
                "",
                Map.of(),
                Candidate.Paths.UNKNOWN,
                MessageAdvice.UNKNOWN);
    }
}
