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
    private static final long SAVE_PERIOD_MILLIS = 20_000;
    private static final long DAY_MICROS = 86_400_000_000L;

    private final IncarnationFile file;
    private final WallClock clock;
    private final NodeThreads.Standing saver;

    Lifetime(NodeSettings settings, Path data, NodeThreads threads, Announcer announcer) throws IOException {
        this.file = new IncarnationFile(data);
        this.clock = new WallClock(() -> settings.underlay().wallMillis(settings.listen()), file.earliestMicros());
        if (file.isDamaged()) {
            String text = "the file 'life' of the data directory was damaged and is replaced";
            announcer.happened(NodeEvent.Kind.WARNING, "", "file", text);
        }
        file.lived(clock.micros());
        this.saver = threads.standing("life", "file", this::save);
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

    /**
     * Sleeps, then saves the clock's value to disk. Runs on its own thread, so that a slow disk cannot block the peer.
     */
    private void save() throws IOException, InterruptedException {
        Thread.sleep(SAVE_PERIOD_MILLIS);
        file.lived(clock.micros());
    }

    WallClock clock() {
        return clock;
    }

    void begin() {
        saver.start();
    }

    /**
     * Stops saving the clock's value and waits for a write in progress. No write may follow, because the node then
     * releases its lock on the data directory.
     */
    void end() {
        saver.end();
        saver.join();
    }
}
