package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.udp.FlowFailure;
import egoist.node.transport.HopConnections;
import egoist.node.view.RouteTestResult;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Handles an operator's request to measure the routes to a member with {@code egoist node test}. Before the test, it
 * checks that the member can take part. Then it waits for the result, and turns a failure into a message for the
 * operator.
 */
final class RouteTestRequest {
    private final StreamContext context;
    private final GlobalId member;

    RouteTestRequest(StreamContext context, GlobalId member) {
        this.context = context;
        this.member = member;
    }

    /** Throws if the member's signed record shows that it would not answer a test. */
    void checkMember() throws IOException {
        String label = context.label(member);
        if (member.equals(context.self())) {
            throw new IOException(label + " is this node itself: name another member");
        }
        if ((context.hops().carriedBy(member) & HopConnections.TESTS) == 0) {
            throw new IOException(label + " does not allow tests: it needs " + advice());
        }
    }

    private String advice() {
        return "'allow-tests: " + context.selfName() + "' in its configuration";
    }

    /**
     * Returns the result for the operator. A thread of its own waits for the test, because the test ends under the lock
     * of the flows, where {@code ended} must not run.
     */
    CompletableFuture<RouteTestResult> await(CompletableFuture<RouteTestResult> running, Runnable ended)
            throws IOException {
        CompletableFuture<RouteTestResult> result = new CompletableFuture<>();
        boolean begun = context.threads().begin("route test", () -> {
            try {
                RouteTestResult measured = running.join();
                ended.run();
                result.complete(measured);
            } catch (CompletionException e) {
                ended.run();
                result.completeExceptionally(explain(e));
            }
        });
        if (!begun) {
            throw new IOException("this machine has no thread left");
        }
        return result;
    }

    private IOException explain(CompletionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return cause instanceof FlowFailure failure && failure.reason().equals(FlowFailure.NOT_EXPOSED)
                ? new IOException(context.label(member) + " does not allow tests by " + context.selfName()
                        + ": it needs " + advice())
                : new IOException(cause.getMessage(), cause);
    }
}
