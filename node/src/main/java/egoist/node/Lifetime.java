package egoist.node;

import egoist.node.transport.WallClock;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Owns the clock of one run (incarnation) of a node. The clock starts later than any time used by earlier runs, and
 * its value is saved periodically for the next run.
 */
final class Lifetime {
    private static final long REMEMBER_MILLIS = 20_000;
    private static final long DAY_MICROS = 86_400_000_000L;

    private final LifeFile file;
    private final WallClock clock;
    private final NodeThreads.Standing keeper;

    Lifetime(NodeSettings settings, Path data, NodeThreads threads, Announcer announcer) throws IOException {
        this.file = new LifeFile(data);
        this.clock = new WallClock(() -> settings.underlay().wallMillis(settings.listen()), file.earliestMicros());
        if (file.isDamaged()) {
            String text = "the file 'life' of the data directory was damaged and is replaced";
            announcer.happened(NodeEvent.Kind.WARNING, "", "file", text);
        }
        file.lived(clock.micros());
        this.keeper = threads.standing("life", "file", this::remember);
        long ahead = clock.formerLifeAheadMicros();
        if (ahead > DAY_MICROS) {
            announcer.happened(
                    NodeEvent.Kind.WARNING,
                    "",
                    "clock-behind",
                    "an earlier run of this node used times " + ahead / DAY_MICROS
                            + " days ahead of this machine's clock."
                            + " Other nodes reject times more than a day ahead. Set the clock, or remove the file"
                            + " 'life' from the data directory if the clock was wrong then");
        }
    }

    /** Sleeps, then saves the clock. Runs on its own thread, so that a slow disk cannot block the peer. */
    private void remember() throws IOException, InterruptedException {
        Thread.sleep(REMEMBER_MILLIS);
        file.lived(clock.micros());
    }

    WallClock clock() {
        return clock;
    }

    void begin() {
        keeper.start();
    }

    /** Stops saving and waits for a write in progress, because the data directory is unlocked next. */
    void end() {
        keeper.end();
        keeper.join();
    }
}
