package egoist.node;

import egoist.config.ErrorWording;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerStatus;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a node reports itself as ready, for example at the HTTP endpoint {@code /readyz}. A joining node
 * becomes ready when it has opened the configured number of links, and has measured the link cost, such as the delay,
 * to every member. Unresponsive members could delay that forever, and on a busy machine the measurements of a large
 * overlay trickle in for minutes. A node with at least one link therefore also becomes ready 15 seconds after it has
 * last come closer to the configured number of links.
 *
 * <p>A ready node stays ready as long as it has any link, and for ten seconds after losing the last one. Restarts of
 * other members therefore do not affect its readiness.
 */
final class Readiness {
    /** The time without a further link after which a joining node with a link counts as ready. */
    private static final long SETTLED_MICROS = 15_000_000;
    /** How long a ready node without any link stays ready, which gives it time to replace the lost links. */
    private static final long REPLACED_MICROS = 10_000_000;

    private boolean wasReady;
    private long progressMicros;
    private int mostLinks;
    private long linkedMicros;

    /**
     * Updates the readiness state.
     *
     * @param others the number of other live members that this node can ping, and that are not on the deny list
     * @param linkable the number of those that the operator has not excluded from links
     * @param config tells how many links the node opens, and whether incoming links carry its traffic too
     * @return the reason why the node is not ready, or an empty string
     */
    String judge(PeerStatus status, int others, int linkable, PeerConfig config, long nowMicros) {
        if (status.phase() == PeerStatus.Phase.GONE) {
            return "it has left";
        }
        if (status.phase() == PeerStatus.Phase.LEAVING) {
            return "it is leaving";
        }
        int links = links(status, config);
        int wanted = Math.min(config.degree(), linkable);
        String missing = "";
        if (others == 0) {
            missing = wasReady ? "it has lost all members it knew" : "it has not found a member yet";
        } else if (links < wanted) {
            missing = "it has " + links + " of " + wanted + " links";
        } else if (status.measured() < others && !config.viewing().partial()) {
            missing = "it has measured " + status.measured() + " of " + ErrorWording.count(others, "member");
        }
        if (links > 0 || (wanted == 0 && others > 0)) {
            linkedMicros = nowMicros;
        }
        if (missing.isEmpty()
                || (wasReady
                        ? nowMicros - linkedMicros < REPLACED_MICROS
                        : isSettled(Math.min(links, config.degree()), others, nowMicros))) {
            wasReady = true;
            return "";
        }
        return wasReady && others > 0 ? "it has lost all its links" : missing;
    }

    private static int links(PeerStatus status, PeerConfig config) {
        Wiring own = status.wiring();
        boolean bothWays = config.policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        return own.size()
                + (int) Arrays.stream(status.inLinks())
                        .filter(id -> bothWays && !own.contains(id))
                        .count();
    }

    private boolean isSettled(int links, int others, long nowMicros) {
        if (links > mostLinks) {
            mostLinks = links;
            progressMicros = nowMicros;
        }
        return others > 0 && links > 0 && nowMicros - progressMicros > SETTLED_MICROS;
    }

    /** Waits until a node is ready. Returns false on a timeout. */
    static boolean await(BooleanSupplier ready, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() - end < 0) {
            if (ready.getAsBoolean()) {
                return true;
            }
            Thread.sleep(20);
        }
        return false;
    }
}
