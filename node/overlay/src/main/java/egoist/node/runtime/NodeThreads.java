package egoist.node.runtime;

import egoist.io.FileTrouble;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates the threads of a node, and keeps an exception from silently ending one. There are two kinds of thread.
 *
 * <p>A long-lived thread ({@link NodeThreads.Standing}) repeats a piece of work until it is stopped. If the work
 * throws, the error is reported, and the thread tries again after a pause that grows from 5 ms to 1 s. An error
 * therefore neither kills the thread nor makes it spin.
 *
 * <p>A <em>task</em> runs once, on a thread of its own. If the operating system cannot create another thread, the task
 * is rejected.
 */
public final class NodeThreads {
    /** The name of the counter of tasks that were rejected because no thread could be created. */
    public static final String NO_THREAD = "no-thread";

    private static final String FAILED = "thread-failed";
    private static final Backoff PAUSE_MILLIS = new Backoff(5, 1000);
    /** Long enough for a thread to be scheduled on an overloaded machine. */
    private static final long ENDING_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String name;
    private final NodeCounters counters;
    private final EventSink reporter;
    private final Set<Standing> standing = ConcurrentHashMap.newKeySet();

    /**
     * Creates the thread group of a node.
     *
     * @param name the node's name, which is included in the thread names
     */
    public NodeThreads(String name, NodeCounters counters, EventSink reporter) {
        this.name = name;
        this.counters = counters;
        this.reporter = reporter;
    }

    /**
     * One iteration of the loop of a long-lived (standing) thread.
     */
    @FunctionalInterface
    public interface Round {
        void run() throws IOException, InterruptedException;
    }

    /**
     * A long-lived thread that repeats a {@link Round} until it is stopped.
     */
    public final class Standing {
        private final String purpose;
        private final String failure;
        private final Round round;
        private final Thread thread;
        private volatile boolean ended;

        private Standing(String purpose, String failure, Round round) {
            this.purpose = purpose;
            this.failure = failure;
            this.round = round;
            this.thread = new Thread(this::repeat, title(purpose));
            thread.setDaemon(true);
        }

        public void start() {
            thread.start();
            standing.add(this);
        }

        private void repeat() {
            long pauseMillis = 0;
            while (!ended) {
                Throwable error = failure();
                if (error == null) {
                    pauseMillis = 0;
                } else if (!ended) {
                    tryToReport(error);
                    pauseMillis = PAUSE_MILLIS.after(pauseMillis);
                    pause(pauseMillis);
                }
            }
        }

        /**
         * Reports and counts an exception from one loop iteration. If reporting fails too, for example for lack of
         * memory, the exception is only counted.
         */
        private void tryToReport(Throwable error) {
            try {
                report(failure, purpose, error);
            } catch (RuntimeException | Error e) {
                counters.rejected(FAILED);
            }
        }

        private @Nullable Throwable failure() {
            try {
                round.run();
                return null;
            } catch (InterruptedException e) {
                return ended ? null : e;
            } catch (IOException | RuntimeException | Error e) {
                return e;
            }
        }

        /**
         * Stops the loop and interrupts the current round. If the round is blocked on a socket, the caller must close
         * that socket.
         */
        public void end() {
            ended = true;
            standing.remove(this);
            thread.interrupt();
        }

        /**
         * Waits up to ten seconds for the thread to end, even if the caller is interrupted. A port is released only
         * when no thread is blocked on its socket.
         */
        public void join() {
            long end = System.nanoTime() + ENDING_NANOS;
            boolean interrupted = false;
            while (thread.isAlive() && !thread.equals(Thread.currentThread()) && System.nanoTime() - end < 0) {
                try {
                    TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Creates a long-lived thread that repeats a round of work, without starting the thread. */
    public Standing standing(String purpose, Round round) {
        return standing(purpose, FAILED, round);
    }

    /**
     * Creates a long-lived thread that repeats a round of work, without starting the thread.
     *
     * @param failure the name of the counter of rounds that threw an exception
     */
    public Standing standing(String purpose, String failure, Round round) {
        return new Standing(purpose, failure, round);
    }

    /**
     * Starts a task on a new thread. If no thread can be created, counts and reports the failure and returns false.
     */
    public boolean begin(String purpose, Runnable task) {
        try {
            TaskThreads.of(title(purpose), () -> attempt(purpose, task)).start();
            return true;
        } catch (OutOfMemoryError e) {
            counters.rejected(NO_THREAD);
            reporter.rejected("", NO_THREAD, "this machine has no thread left for it (TasksMax, ulimit -u)");
            return false;
        }
    }

    private void attempt(String purpose, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            report(FAILED, purpose, e);
        }
    }

    private void report(String reason, String purpose, Throwable error) {
        counters.rejected(reason);
        StackTraceElement[] trace = error.getStackTrace();
        String where = error instanceof IOException || trace.length == 0 ? "" : " at " + trace[0];
        String what = error instanceof IOException io ? FileTrouble.text(io) : error.toString();
        reporter.warn(reason, purpose + ": " + what + where);
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            // The loop checks next whether the thread was stopped.
        }
    }

    private String title(String purpose) {
        return "egoist " + name + " " + purpose;
    }

    /** Returns a description of the job of each long-lived thread that has died without being stopped. */
    public List<String> missing() {
        return standing.stream()
                .filter(one -> !one.thread.isAlive())
                .map(one -> one.purpose)
                .sorted()
                .toList();
    }
}
