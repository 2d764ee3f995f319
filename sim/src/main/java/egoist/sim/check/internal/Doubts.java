package egoist.sim.check.internal;

import egoist.sim.check.Assertion;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/** Tells when a mean that an assertion reads may be too good. The assertion must then also hold for its worst value. */
public interface Doubts {
    Doubts NONE = (term, others) -> Optional.empty();

    /** A figure, named as in an assertion, of one result. */
    record Term(String figure, Assertion.Finding finding) {}

    /** @param worst NaN if nothing can be said about the value */
    record Doubt(String reason, double worst) {}

    /** @param others all terms of the same assertion */
    Optional<Doubt> about(Term term, Collection<Term> others);

    /** Returns the percentage of pairs or messages that a term covers, if it leaves out a notable share. */
    default OptionalDouble delivered(Term term) {
        return OptionalDouble.empty();
    }

    /** Returns whether the seeds fail to show that a margin, which is a function of some terms' values, differs from 0. */
    default boolean isUnclear(Collection<Term> terms, ToDoubleFunction<ToDoubleFunction<Term>> margin) {
        return false;
    }
}
