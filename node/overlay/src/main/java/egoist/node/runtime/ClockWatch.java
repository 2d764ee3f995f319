package egoist.node.runtime;

import org.jspecify.annotations.Nullable;

/**
 * Detects that a node's machine was suspended or that its clock was set, by comparing the wall clock with a monotonic
 * clock. After either event, other nodes may have dropped their connections to this node, so the node must check them
 * all. A mere pause of the process advances both clocks equally and is not reported, so an overloaded machine does not
 * trigger needless checks.
 */
public final class ClockWatch {
    private static final long JUMP_MILLIS = 5000;

    private final WallClock clock;
    private long setMillis;

    public ClockWatch(WallClock clock) {
        this.clock = clock;
        this.setMillis = clock.setMillis();
    }

    /** Describes the clock jump since the last reported one, or returns null if there is none. */
    @Nullable
    public String poll() {
        long set = clock.setMillis();
        long moved = set - setMillis;
        if (Math.abs(moved) <= JUMP_MILLIS) {
            return null; // keep the previous readings as the baseline, so that small clock corrections add up
        }
        setMillis = set;
        return moved > 0
                ? "the machine slept, or its clock was set forward: by " + moved / 1000 + " s"
                : "the machine's clock was set back by " + -moved / 1000 + " s";
    }
}
