package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of connections, in total and for each address, whichever end dialled. An eighth of the total is reserved
 * for connections that this node dials for its overlay links. So neither callers nor its own probes can cut it off from the
 * overlay.
 */
final class ConnectionQuota {
    private static final int KEPT_SHARE = 8;

    private final int all;
    private final int kept;
    private final int perAddress;

    @GuardedBy("this")
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();

    @GuardedBy("this")
    private int taken;

    ConnectionQuota(int all, int perAddress) {
        this.all = all;
        this.kept = Math.max(1, all / KEPT_SHARE);
        this.perAddress = perAddress;
    }

    /** The limit for an address is reached. */
    static final class NoPlace extends IOException {
        NoPlace(InetAddress address) {
            super("as many connections with " + address.getHostAddress() + " as there may be");
        }
    }

    /**
     * Reserves a connection. False if the limit is reached.
     *
     * @param ofLink whether this node dials it for an overlay link
     */
    synchronized boolean take(boolean ofLink) {
        if (taken >= (ofLink ? all : all - kept)) {
            return false;
        }
        taken++;
        return true;
    }

    /** Releases what {@link #take} reserved. */
    synchronized void giveBack() {
        taken--;
    }

    /** Reserves a connection with that address. False if the limit is reached. */
    synchronized boolean takeAt(InetAddress address) {
        if (byAddress.getOrDefault(address, 0) >= perAddress) {
            return false;
        }
        byAddress.merge(address, 1, Integer::sum);
        return true;
    }

    /** Releases what {@link #takeAt} reserved. */
    synchronized void giveBackAt(InetAddress address) {
        byAddress.computeIfPresent(address, (at, count) -> count == 1 ? null : count - 1);
    }

    /** Number of reserved connections, including those in their handshake. */
    synchronized int taken() {
        return taken;
    }
}
