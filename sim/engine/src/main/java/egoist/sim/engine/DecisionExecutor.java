package egoist.sim.engine;

import egoist.config.InvalidProgramException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Runs the neighbour selection policy ({@link WiringPolicy}) when a simulated peer has to choose its links, optionally
 * on worker threads. Such a decision takes some simulated time, so a worker can compute it while the simulation thread
 * handles other events. If no worker has started when the result is due, the simulation thread computes the decision
 * itself.
 *
 * <p>A policy is a pure function of its input, so the results are the same for any number of threads.
 */
final class DecisionExecutor implements AutoCloseable {
    private final WiringPolicy policy;
    private final @Nullable ExecutorService workers;
    private final DecisionTickets tickets;
    /**
     * The task of each pending decision, indexed by the decision's ticket (its reusable number); null for a ticket
     * that is not in use.
     */
    private final List<@Nullable FutureTask<Decision>> tasks = new ArrayList<>();

    /**
     * Creates the executor and restarts the decisions that are pending in {@code tickets}, as after loading a
     * checkpoint.
     *
     * @param threads number of threads that compute decisions, including the caller's; 1 starts no workers
     */
    DecisionExecutor(WiringPolicy policy, int threads, DecisionTickets tickets) {
        this.policy = policy;
        this.tickets = tickets;
        this.workers = threads == 1
                ? null
                : Executors.newFixedThreadPool(threads - 1, task -> {
                    Thread thread = new Thread(task, "decision");
                    thread.setDaemon(true);
                    return thread;
                });
        for (int ticket = 0; ticket < tickets.end(); ticket++) {
            WiringProblem problem = tickets.problem(ticket);
            tasks.add(problem == null ? null : task(problem));
        }
    }

    private FutureTask<Decision> task(WiringProblem problem) {
        FutureTask<Decision> task = new FutureTask<>(() -> Decision.of(policy, problem));
        if (workers != null) {
            workers.execute(task);
        }
        return task;
    }

    /** Submits a decision and returns the ticket to pass to {@link #take}. */
    int begin(WiringProblem problem, int peer, int incarnation) {
        int ticket = tickets.take(problem, peer, incarnation);
        if (ticket == tasks.size()) {
            tasks.add(task(problem));
        } else {
            tasks.set(ticket, task(problem));
        }
        return ticket;
    }

    /** Returns the peer that requested the decision. */
    int peer(int ticket) {
        return tickets.peer(ticket);
    }

    /**
     * Returns the incarnation number of the peer that requested the decision. The number grows each time the peer
     * joins.
     */
    int life(int ticket) {
        return tickets.life(ticket);
    }

    /** Returns the decision and frees the ticket. Computes it on this thread if no worker has started it. */
    Decision take(int ticket) {
        FutureTask<Decision> task = remove(ticket);
        task.run();
        computeOthersUntil(task);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidProgramException refusal) {
                throw refusal;
            }
            throw new IllegalStateException("the policy failed: " + e.getCause(), e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Runs other pending decisions on this thread until a worker has finished {@code task}. */
    private void computeOthersUntil(FutureTask<Decision> task) {
        for (int other = 0; other < tasks.size() && !task.isDone(); other++) {
            FutureTask<Decision> next = tasks.get(other);
            if (next != null) {
                next.run();
            }
        }
    }

    /** Cancels a decision that is no longer needed and frees its ticket. */
    void drop(int ticket) {
        remove(ticket).cancel(false);
    }

    @Override
    public void close() {
        if (workers != null) {
            workers.shutdownNow();
        }
    }

    private FutureTask<Decision> remove(int ticket) {
        FutureTask<Decision> task = tasks.set(ticket, null);
        if (task == null) {
            throw new IllegalStateException("decision " + ticket + " is not pending");
        }
        tickets.release(ticket);
        return task;
    }
}
