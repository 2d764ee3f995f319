package egoist.sim.report.compare.internal;

import egoist.sim.check.Assertion;
import egoist.sim.check.internal.Doubts;
import egoist.sim.measure.internal.MeasureLabels;
import egoist.sim.report.Numbers;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.report.results.internal.ObservationTable;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.internal.Outcomes;
import egoist.sim.result.internal.Question;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds assertions to the rules of an answer: a mean proves nothing by missing seeds, by a deadline or by delivering less. */
public final class AssertionDoubts implements Doubts {
    private final ResultFolder folder;
    private @Nullable ObservationTable read;

    public AssertionDoubts(ResultFolder folder) {
        this.folder = folder;
    }

    @Override
    public Optional<Doubt> about(Term term, Collection<Term> others) {
        if (term.figure().startsWith("live-ratio")) {
            return Optional.empty();
        }
        Candidate own = candidate(term);
        String subject = term.figure() + " of "
                + (term.finding().policy() + " " + term.finding().group()).strip() + " ("
                + term.finding().setting() + ")";
        if (!term.finding().group().isEmpty()
                && name(term).endsWith("-ms")
                && Question.hasOnlyMessages(observations().names())) {
            return Optional.of(new Doubt(
                    subject
                            + " is the time of a message that nobody published; use a term like measure(messages-reception-p90-ms:group-"
                            + term.finding().group() + ")",
                    Double.NaN));
        }
        if (!own.values().isComplete()) {
            return Optional.of(new Doubt(subject + " lacks some seeds", Double.NaN));
        }
        ResultColumn outcome = Outcomes.column(name(term), false);
        Judge judge = new Judge(outcome, Ranking.LEVEL, 0, (treatment, seeds) -> Judge.Pairing.BY_SEED);
        if (others.stream()
                .anyMatch(other -> kind(other).equals(kind(term)) && judge.deliversLess(own, candidate(other)))) {
            double worst = Outcomes.moreIsBetter(outcome, own.treatment().metric())
                    ? Double.NEGATIVE_INFINITY
                    : Double.POSITIVE_INFINITY;
            return Optional.of(new Doubt(
                    subject + " covers only the " + Numbers.fixed(own.mean(Beside.DELIVERED), 2)
                            + " % that were delivered",
                    worst));
        }
        return Optional.of(new Doubt(subject + " was cut off by the deadline", Double.POSITIVE_INFINITY))
                .filter(doubt -> own.cutOff());
    }

    private static String name(Term term) {
        return term.figure().replaceFirst("^measure\\((.*)\\)$", "$1").replaceFirst("^ratio$", "cost");
    }

    /** Terms of one kind differ at most in their application, class or group. */
    private static String kind(Term term) {
        return MeasureLabels.plain(name(term)).replaceFirst(ObservationTable.OF_GROUP + ".*", "");
    }

    /** Most scenarios have no assertions, and need not read the table. */
    private ObservationTable observations() {
        read = read == null ? ObservationTable.of(folder, true) : read;
        return read;
    }

    private Candidate candidate(Term term) {
        ObservationTable observations = observations();
        Assertion.Setting at = term.finding().setting();
        Treatment treatment = new Treatment(term.finding().policy(), at.degree(), at.peers(), at.metric(), at.point());
        String name = name(term);
        if (!term.finding().group().isEmpty()) {
            name = MeasureLabels.labelled(name.endsWith("-ms") ? observations.labelOfGroupTimes(treatment) : "", name)
                    + ObservationTable.OF_GROUP
                    + term.finding().group();
        }
        String omits = Outcomes.find(name(term)).map(Outcomes.Declared::omits).orElse("");
        return new OutcomeValues(observations, treatment, name)
                .candidate(treatment, omits, "")
                .among(observations.planned(treatment));
    }
}
