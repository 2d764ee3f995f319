package egoist.sim.run.check;

import egoist.cli.UserError;
import egoist.config.InvalidProgramException;
import egoist.program.ScriptDebugger;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code egoist sim debug}, which lets users step through their own policy script. It runs a simulation on
 * one thread until a chosen peer makes a chosen decision, or by default until the script first fails. It then runs that
 * call of the script in the user's debugger.
 */
public final class DecisionTrap {
    private final @Nullable Integer peer;
    private final int decision;
    private final boolean ofLetters;
    private final PrintWriter out;
    private final Consumer<String> notes;

    /** For each peer, the number of its decisions, and the seed of the last one. Some are made twice, to check the policy. */
    private final Map<Long, Integer> counts = new HashMap<>();

    private final Map<Long, Long> seeds = new HashMap<>();
    private boolean sprung;

    /**
     * Sets the trap.
     *
     * @param peer null for the first decision that fails
     * @param decision the number of that peer's decision, from 1
     * @param ofLetters whether to count the messages that the peer's policy receives from other peers, instead of its
     *     decisions
     */
    public DecisionTrap(
            @Nullable Integer peer, int decision, boolean ofLetters, PrintWriter out, Consumer<String> notes) {
        this.peer = peer;
        this.decision = decision;
        this.ofLetters = ofLetters;
        this.out = out;
        this.notes = notes;
    }

    /** Returns a policy whose decisions this trap sees, or the same one if it is no script. */
    public WiringPolicy watch(WiringPolicy policy) {
        return policy instanceof ScriptDebugger.Target ? new Watched(policy) : policy;
    }

    /** @throws UserError if the simulation has no such decision */
    public void run(Grid grid, Simulation simulation) {
        try {
            new Experiment(grid, List.of(simulation)).run(simulation, () -> sprung);
        } catch (IllegalArgumentException e) {
            if (!sprung) {
                RefusalException.rethrowIfBug(e);
                throw new UserError(simulation + " failed before that decision: " + e.getMessage(), e);
            }
        }
        if (!sprung) {
            throw new UserError(
                    peer == null
                            ? "no decision fails in " + simulation + "; choose one with --peer and --decision"
                            : (ofLetters ? "a script receives " : "a script makes ")
                                    + counts.getOrDefault((long) peer, 0) + (ofLetters ? " letters" : " decisions")
                                    + " for peer " + peer + " in " + simulation);
        }
    }

    private final class Watched implements PolicyDecorator {
        private final WiringPolicy policy;

        Watched(WiringPolicy policy) {
            this.policy = policy;
        }

        @Override
        public WiringPolicy policy() {
            return policy;
        }

        @Override
        public WiringPolicy around(WiringPolicy other) {
            return new Watched(other);
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            return decide(problem).links();
        }

        @Override
        public Decision decide(WiringProblem problem) {
            long number = problem.peerNumber();
            if ((PolicyMessaging.letterOf(problem) != null) != ofLetters) {
                return springOnFailure(
                        problem, null, "a letter to peer " + number + ":", () -> Decision.of(policy, problem));
            }
            boolean repeated = Objects.equals(seeds.put(number, problem.seed()), problem.seed());
            int count = counts.merge(number, repeated ? 0 : 1, Integer::sum);
            String what = (ofLetters ? "letter " : "decision ") + count + " of peer " + number + ":";
            if (peer != null && peer == number && count == decision) {
                throw spring(problem, null, what);
            }
            return springOnFailure(problem, null, what, () -> Decision.of(policy, problem));
        }

        @Override
        public @Nullable InLinkRule inLinkRule() {
            InLinkRule rule = policy.inLinkRule();
            return rule == null
                    ? null
                    : (problem, requester) -> springOnFailure(
                            problem, requester, "its decision about in-links:", () -> rule.close(problem, requester));
        }

        private <T> T springOnFailure(
                WiringProblem problem, @Nullable Integer requester, String what, Supplier<T> work) {
            try {
                return work.get();
            } catch (InvalidProgramException e) {
                if (peer != null) {
                    throw e;
                }
                notes.accept(String.valueOf(e.getMessage()));
                throw spring(problem, requester, what);
            }
        }

        /** Runs the debugger, and returns an exception that ends the simulation. */
        private InvalidProgramException spring(WiringProblem problem, @Nullable Integer requester, String what) {
            notes.accept(what);
            try {
                ((ScriptDebugger.Target) policy).debug(problem, requester, out);
                out.flush();
            } catch (IOException e) {
                return new InvalidProgramException("the debugger cannot be started: " + e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            sprung = true;
            return new InvalidProgramException("the decision has been debugged");
        }
    }
}
