package egoist.node.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Judges one deployment by the mean cost of the overlay's paths. The verdict follows the samples until the new policy has
 * had its epochs, and is final from then on. If members come or go before, it stays at the last sample that they cannot
 * have affected. Not thread-safe.
 */
final class Verdict {
    /** A crash can change the cost this long before the member counts as failed. */
    static final long DETECTION_MILLIS = 45_000;

    private record Sample(long millis, long cost, boolean settled) {}

    /** The samples that a crash may yet turn out to have affected. */
    private final Deque<Sample> recent = new ArrayDeque<>();

    private OptionalLong safeCost = OptionalLong.empty();
    private boolean isFinal;
    private boolean interrupted;

    /** @param settled whether the policy has had its epochs */
    void sampled(long nowMillis, long cost, boolean settled) {
        if (!isFinal && !interrupted) {
            recent.add(new Sample(nowMillis, cost, settled));
        }
    }

    /** Notes that the members are still the same. */
    void passed(long nowMillis) {
        while (!recent.isEmpty() && nowMillis - recent.element().millis >= DETECTION_MILLIS) {
            Sample safe = recent.remove();
            safeCost = OptionalLong.of(safe.cost);
            isFinal = safe.settled;
            if (isFinal) {
                recent.clear();
            }
        }
    }

    void membersChanged() {
        interrupted = !isFinal;
        recent.clear();
    }

    boolean isFinal() {
        return isFinal;
    }

    /** Returns whether members came or went before the verdict was final. */
    boolean isInterrupted() {
        return interrupted;
    }

    OptionalLong cost() {
        return recent.isEmpty() ? safeCost : OptionalLong.of(recent.getLast().cost);
    }
}
