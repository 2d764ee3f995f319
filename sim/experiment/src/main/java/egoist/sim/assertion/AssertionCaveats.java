package egoist.sim.assertion;

import java.util.Collection;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * Reports reasons to distrust a mean result of a simulation, for the code that checks a user's assertions about the
 * results. For example, a mean delivery time looks too good if it omits the messages that never arrived. In such a
 * case, this interface also estimates how bad the true mean could be. The assertion passes only if it holds for that
 * worst case too.
 */
public interface AssertionCaveats {
    AssertionCaveats NONE = (term, others) -> Optional.empty();

    /**
     * Identifies one mean that an assertion reads. {@code figure} is the result's name, and {@code group} is empty for
     * all peers.
     */
    record Term(String figure, String policy, String group, Assertion.Setting setting) {}

    /**
     * A reason why a mean may look too good.
     *
     * @param worst the worst value that the mean could have; NaN if that is unknown
     */
    record Caveat(String reason, double worst) {}

    /**
     * Returns why a term's value may look too good; empty if it can be trusted.
     *
     * @param others all terms of the same assertion
     */
    Optional<Caveat> about(Term term, Collection<Term> others);

    /** Returns the percentage of pairs or messages that a term covers, if it leaves out a notable share. */
    default OptionalDouble delivered(Term term) {
        return OptionalDouble.empty();
    }

    /** Returns whether a term rests on a single seed, which allows no test. */
    default boolean hasOneSeed(Term term) {
        return false;
    }

    /** Returns whether the seeds fail to show that a margin, which is a function of some terms' values, differs from 0. */
    default boolean isUnclear(Collection<Term> terms, ToDoubleFunction<ToDoubleFunction<Term>> margin) {
        return false;
    }
}
