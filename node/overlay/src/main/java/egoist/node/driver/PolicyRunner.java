package egoist.node.driver;

import egoist.node.runtime.NodeThreads;
import egoist.node.runtime.WallClock;
import egoist.protocol.StateMachine;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's neighbour selection policy ({@link WiringPolicy}) on background threads, so that a slow policy cannot
 * block the event loop ({@link PeerDriver}). The event loop asks this class for a choice of links, and later receives
 * the result as an event.
 *
 * <p>If the policy throws an exception, the node keeps its current links and asks again later. This class also produces
 * the warning for the node's status when the policy fails or hangs.
 */
final class PolicyRunner {
    private static final long SLOW_RECEIVE_MICROS = 2_000_000;

    final WiringPolicy policy;
    final DecisionHealth decisions = new DecisionHealth();
    private final LetterFailures letterFailures;

    private final WallClock clock;
    private final PeerOutputs outputs;
    private final Consumer<Consumer<StateMachine>> inputs;
    private final LinkedBlockingQueue<WiringProblem> problems = new LinkedBlockingQueue<>();
    private final DecisionHealth letters =
            new DecisionHealth("the policy's receive", "messages to the policy go unanswered");
    private final NodeThreads.Standing solver;

    /** Both are null unless the policy has a rule for in-links. */
    private final @Nullable LinkScreen screen;

    private final NodeThreads.@Nullable Standing screener;

    /** The duration of the policy's latest call for a message from another node's policy. */
    private volatile long receiveMicros;

    private volatile boolean closed;

    /** @param inputs queues an input for the peer */
    PolicyRunner(
            WiringPolicy policy,
            NodeThreads threads,
            WallClock clock,
            PeerOutputs outputs,
            LetterFailures letterFailures,
            Consumer<Consumer<StateMachine>> inputs) {
        this.policy = policy;
        this.clock = clock;
        this.outputs = outputs;
        this.letterFailures = letterFailures;
        this.inputs = inputs;
        this.solver = threads.standing("decisions", this::solveNext);
        InLinkRule rule = PolicyHooks.forPeer(policy, 0).inLinkRule();
        this.screen = rule == null ? null : new LinkScreen(rule, clock::micros, this::screened, this::failed);
        this.screener = screen == null ? null : threads.standing("in-links", screen::runOnce);
    }

    void start() {
        solver.start();
        if (screener != null) {
            screener.start();
        }
    }

    void solve(WiringProblem problem) {
        problems.add(problem);
    }

    /**
     * Runs the policy on the next problem. If it fails, the peer keeps its links and asks again at its next choice of
     * links.
     */
    private void solveNext() throws InterruptedException {
        WiringProblem problem = problems.take();
        Envelope letter = PolicyMessaging.letterOf(problem);
        DecisionHealth health = letter != null ? letters : decisions;
        Consumer<StateMachine> answer = machine -> machine.decisionFailed(problem.current());
        try {
            long beganNanos = System.nanoTime();
            health.began(clock.micros());
            Decision decision = Decision.of(policy, problem);
            answer = machine -> machine.decided(decision);
            health.succeeded();
            long micros = (System.nanoTime() - beganNanos) / 1000;
            if (letter != null) {
                receiveMicros = micros;
            } else {
                outputs.decided().accept(micros);
            }
        } catch (RuntimeException e) {
            if (letter == null) {
                health.failed(e);
                failed(e);
            } else {
                health.ended();
                failed(letterFailures.failed(problem.self(), letter.peer(), e, clock.micros()));
            }
        } finally {
            deliver(answer);
        }
    }

    /** Queues a result for the peer. The result is dropped if the policy is replaced while it waits in the queue. */
    private void deliver(Consumer<StateMachine> answer) {
        inputs.accept(machine -> {
            if (!closed) {
                answer.accept(machine);
            }
        });
    }

    private void failed(RuntimeException failure) {
        if (!closed) {
            outputs.failed().accept(failure);
        }
    }

    /** Passes a request for a link to the policy's rule, and returns whether it has one. */
    boolean screen(WiringProblem problem, int requester) {
        if (screen != null) {
            screen.ask(problem, requester);
        }
        return screen != null;
    }

    /** A request needs its answer even if the rule has been replaced, but that rule closes no more links. */
    private void screened(int requester, Wiring links) {
        inputs.accept(machine -> machine.screened(requester, closed ? Wiring.EMPTY : links));
    }

    /** Returns why the policy does not choose links at present, or an empty string if it does. */
    String warning() {
        String warning = decisions.warning(clock.micros());
        warning = warning.isEmpty() ? letters.warning(clock.micros()) : warning;
        warning = warning.isEmpty() ? letterFailures.warning(clock.micros()) : warning;
        if (warning.isEmpty() && receiveMicros >= SLOW_RECEIVE_MICROS) {
            return "the policy's receive took " + receiveMicros / 1_000_000
                    + " s, so the policy's other messages and decisions wait";
        }
        return warning.isEmpty() && screen != null ? screen.warning() : warning;
    }

    void close() {
        closed = true;
        solver.end();
        if (screener != null) {
            screener.end();
        }
    }
}
