package egoist.sim.game;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Uses several threads in mode {@code game} ({@link WiringGame}), although the peers must choose their links one after
 * another. It speculatively computes the choices of the next few peers in parallel, assuming that no links change in
 * between. When a peer does change its links, the choices computed for the peers after it are discarded. The result
 * therefore equals that of a single thread.
 *
 * <p>The longer no peer has changed its links, the more choices are computed in advance.
 */
final class TurnsAhead {
    private static final int MAX_TURNS_AHEAD = 64;

    /**
     * The problem of one turn and the wiring chosen for it.
     *
     * @param withoutRoom the number of further links that the peer would have opened if no peer were full
     * @param refused the full peers that the policy chose before it was asked again
     */
    record Turn(WiringProblem problem, Decision result, int withoutRoom, int... refused) {
        Wiring choice() {
            return result.links();
        }

        boolean rewires() {
            return !choice().equals(problem.current());
        }
    }

    private final IntSupplier threads;
    private final @Nullable Turn[] decided = new Turn[MAX_TURNS_AHEAD];
    private int first;
    private int end;
    private int quiet;

    /**
     * Creates the lookahead.
     *
     * @param threads supplies the number of threads that the game may use now, at least 1
     */
    TurnsAhead(IntSupplier threads) {
        this.threads = threads;
    }

    /**
     * Returns the decision of a turn, computing it and the following ones if necessary.
     *
     * @param turns the number of turns in the epoch
     * @param decide computes any turn's decision on the current links, or null for a skipped turn; must be thread-safe
     */
    @Nullable
    Turn take(int turn, int turns, IntFunction<@Nullable Turn> decide) {
        if (turn < first || turn >= end) {
            int workers = threads.getAsInt();
            int ahead = workers == 1 ? 1 : Math.min(1 + quiet, Math.min(MAX_TURNS_AHEAD, turns - turn));
            if (ahead == 1) {
                decided[0] = decide.apply(turn);
                first = turn;
                end = turn + 1;
            } else {
                decide(turn, turn + ahead, workers, decide);
            }
        }
        Turn decision = decided[turn - first];
        quiet++;
        if (decision != null && decision.rewires()) {
            discard();
        }
        return decision;
    }

    /** Forgets the decisions that were computed ahead, because links have changed. */
    void discard() {
        end = first;
        quiet = 0;
    }

    private void decide(int from, int until, int workers, IntFunction<@Nullable Turn> decide) {
        AtomicInteger next = new AtomicInteger(from);
        AtomicInteger last = new AtomicInteger(until);
        Runnable work = () -> {
            for (int turn = next.getAndIncrement(); turn < last.get(); turn = next.getAndIncrement()) {
                Turn decision = decide.apply(turn);
                decided[turn - from] = decision;
                if (decision != null && decision.rewires()) {
                    last.accumulateAndGet(turn + 1, Math::min);
                }
            }
        };
        IntStream.range(0, workers).parallel().forEach(worker -> work.run());
        first = from;
        end = last.get();
    }
}
