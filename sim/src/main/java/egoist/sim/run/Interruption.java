package egoist.sim.run;

import egoist.cli.ExitCodes;
import egoist.cli.Signals;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ctrl-C asks the engine to stop, and the results of what is finished are written; a second one ends the process at once. SIGTERM
 * does the same as the first and holds the process until the results are written, but no longer than a while.
 */
public final class Interruption {
    private static final long PATIENCE_SECONDS = 60;

    private final Engine engine;
    private final AtomicBoolean happened = new AtomicBoolean();
    private final CountDownLatch written = new CountDownLatch(1);
    private Runnable formerWay = () -> {};

    private Interruption(Engine engine) {
        this.engine = engine;
    }

    public static Interruption stops(Engine engine) {
        Interruption interruption = new Interruption(engine);
        Runtime.getRuntime().addShutdownHook(new Thread(interruption::terminated, "interruption"));
        interruption.formerWay = Signals.onInterrupt(interruption::pressed);
        return interruption;
    }

    /** Ctrl-C. */
    private void pressed() {
        if (happened.getAndSet(true)) {
            System.err.println("egoist sim: aborted; finished cells are kept, and the same command resumes the run");
            Runtime.getRuntime().halt(ExitCodes.INTERRUPTED);
        }
        System.err.println("egoist sim: writing the finished results; press Ctrl-C again to abort");
        engine.stop();
    }

    /** The process is about to end, by a signal or by itself. */
    private void terminated() {
        if (written.getCount() == 0) {
            return;
        }
        happened.set(true);
        engine.stop();
        try {
            if (!written.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("egoist sim: gave up waiting for a cell; its results are missing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public boolean happened() {
        return happened.get();
    }

    /** The results are written: the process may end. */
    public void allowExit() {
        written.countDown();
        formerWay.run();
    }
}
