package example;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;

/** A user's policy, outside Egoist's packages, that draws its links anew at every second decision. */
public record Counting() implements WiringPolicy {
    private record Turns(int count, String note, long[] seeds) implements Memory {}

    private static int turns(WiringProblem problem) {
        return problem.memory() instanceof Turns turns ? turns.count() : 0;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return new KRandom().choose(turns(problem) % 2 == 0 ? problem.after(Wiring.EMPTY, Memory.NONE) : problem);
    }

    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        return new Turns(turns(problem) + 1, chosen.toString(), new long[] {problem.seed()});
    }
}
