package egoist.node;

import egoist.node.transport.WallClock;
import egoist.node.view.NodeEvent;
import java.io.IOException;
import java.nio.file.Path;

/** The clock of one run of a node. It starts later than all clocks of previous runs, and stores its time for the next one. */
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

    /** Writes on a thread of its own, because a slow disk would block the peer's thread. */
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

    /** Waits for a write under way, because the data directory is given up next. */
    void end() {
        keeper.end();
        keeper.join();
    }
}
