package egoist.node.driver;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.WiringProblem;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Asks this node's neighbour selection policy whether to accept a link that another node wants to open. It is used only
 * if the policy has its own check for incoming links ({@link InLinkRule}). The check may be a user's code, so it runs
 * on a thread of its own.
 *
 * <p>If the check throws or has not answered within 250 ms, the request is decided only by the limit on the number of
 * links. A slow or broken check therefore cannot delay a new link for longer than that.
 */
final class LinkScreen {
    /** Well below the time after which a peer repeats its request. */
    private static final long DEADLINE_MILLIS = 250;

    /** Beyond this many waiting requests, the rule is not asked. */
    private static final int MAX_WAITING = 32;

    private final InLinkRule rule;
    private final LongSupplier micros;
    private final BiConsumer<Integer, Wiring> answers;
    private final Consumer<RuntimeException> failed;
    private final BlockingQueue<Request> requests = new ArrayBlockingQueue<>(MAX_WAITING);
    private final DecisionHealth health =
            new DecisionHealth("the policy's check of incoming links", "only the limit decides about new ones");

    /**
     * @param answered completes with the rule's result, or with an empty result at the deadline
     */
    private record Request(WiringProblem problem, int requester, CompletableFuture<Wiring> answered) {}

    /** @param answers receives the requester and the in-links to close; called twice if the rule is late */
    LinkScreen(
            InLinkRule rule,
            LongSupplier micros,
            BiConsumer<Integer, Wiring> answers,
            Consumer<RuntimeException> failed) {
        this.rule = rule;
        this.micros = micros;
        this.answers = answers;
        this.failed = failed;
    }

    /** Queues a request without blocking. */
    void ask(WiringProblem problem, int requester) {
        CompletableFuture<Wiring> answered = new CompletableFuture<>();
        var unused = answered.completeOnTimeout(Wiring.EMPTY, DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
                .thenAccept(closed -> answers.accept(requester, closed));
        if (!requests.offer(new Request(problem, requester, answered))) {
            answered.complete(Wiring.EMPTY);
        }
    }

    /** Waits for the next request, and runs the rule on it. */
    void runOnce() throws InterruptedException {
        Request request = requests.take();
        try {
            health.began(micros.getAsLong());
            Wiring closed = Wiring.of(rule.close(request.problem, request.requester));
            health.succeeded();
            if (!request.answered.complete(closed)) {
                answers.accept(request.requester, closed);
            }
        } catch (RuntimeException e) {
            health.failed(e);
            request.answered.complete(Wiring.EMPTY);
            failed.accept(e);
        }
    }

    /** Returns why the rule does not decide at present, or an empty string if it does. */
    String warning() {
        return health.warning(micros.getAsLong());
    }
}
