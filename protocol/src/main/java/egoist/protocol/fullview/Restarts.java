package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Leaving;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Remembers which members have announced that they are restarting, so that the failure detector does not declare them
 * dead in the meantime. For one minute, this peer neither pings such a member nor suspects it of having failed. If the
 * member has sent no new link-state announcement by then, it is treated like any other member that does not respond.
 */
final class Restarts {
    private static final long WAIT_MICROS = 60_000_000;
    private static final int MAX_ENTRIES = 1024;

    private final Environment environment;
    private final List<Restart> restarts = new ArrayList<>(0);

    private record Restart(int id, long untilMicros) {}

    Restarts(Environment environment) {
        this.environment = environment;
    }

    /**
     * Handles a new announcement. Repeating a restart notice does not extend the grace period, during which the
     * restarting member is neither pinged nor suspected.
     */
    void announced(Announcement announcement) {
        int id = announcement.origin();
        if (announcement.leaving() != Leaving.RESTARTS) {
            forget(id);
        } else if (restarts.size() < MAX_ENTRIES && !noted(id)) {
            environment.pings().irregular(id);
            restarts.add(new Restart(id, environment.nowMicros() + WAIT_MICROS));
        }
    }

    /** Stops waiting for a restarting peer because it has returned or left. */
    void forget(int id) {
        if (!restarts.isEmpty()) {
            restarts.removeIf(restart -> restart.id == id);
        }
    }

    /** Returns whether the peer's latest announcement is a restart notice, even if the grace period is over. */
    boolean noted(int id) {
        return !restarts.isEmpty() && restarts.stream().anyMatch(restart -> restart.id == id);
    }

    /** Returns the peers that are {@link #awaited(int)}. */
    IntStream awaited() {
        return restarts.stream().mapToInt(Restart::id).filter(this::awaited);
    }

    /**
     * Returns whether the peer announced a restart so recently that it is still neither pinged nor suspected. The list
     * of such peers is short, so it is searched linearly.
     */
    boolean awaited(int id) {
        for (int i = 0; i < restarts.size(); i++) {
            if (restarts.get(i).id == id) {
                return environment.nowMicros() < restarts.get(i).untilMicros;
            }
        }
        return false;
    }
}
