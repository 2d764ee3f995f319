package egoist.node.transport.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of a node's connections, both incoming and outgoing, in total and per IP address. An eighth of the
 * total is reserved for the connections that the node dials to its overlay neighbours. Incoming connections and
 * measurements therefore cannot cut the node off from the overlay.
 *
 * <p>Once the other end of a connection has proved that it is a member, the limit per address applies to its member id
 * instead, because any number of members may share the address of one NAT.
 */
public final class ConnectionQuota {
    private static final int RESERVED_DIVISOR = 8;

    private final int all;
    private final int reserved;
    private final int perAddress;

    /** The number of connections for each IP address or member id. */
    @GuardedBy("this")
    private final Map<Object, Integer> byAddress = new HashMap<>();

    @GuardedBy("this")
    private int taken;

    public ConnectionQuota(int all, int perAddress) {
        this.all = all;
        this.reserved = Math.max(1, all / RESERVED_DIVISOR);
        this.perAddress = perAddress;
    }

    /** Thrown when the connection limit for an IP address is reached. */
    public static final class AddressLimitException extends IOException {
        public AddressLimitException(InetAddress address) {
            super("the number of connections with " + address.getHostAddress() + " has reached limits.per-address");
        }
    }

    /**
     * Reserves a connection. Returns false if the limit is reached.
     *
     * @param ofLink whether this node dials the connection for an overlay link, and may use the reserved share
     */
    public synchronized boolean take(boolean ofLink) {
        if (taken >= (ofLink ? all : all - reserved)) {
            return false;
        }
        taken++;
        return true;
    }

    /** Releases a reservation made by {@link #take}. */
    public synchronized void release() {
        taken--;
    }

    /** Reserves a connection with an IP address or member id. Returns false if the limit for it is reached. */
    public synchronized boolean takeAt(Object address) {
        if (byAddress.getOrDefault(address, 0) >= perAddress) {
            return false;
        }
        byAddress.merge(address, 1, Integer::sum);
        return true;
    }

    /** Releases a reservation made by {@link #takeAt}. */
    public synchronized void releaseAt(Object address) {
        byAddress.computeIfPresent(address, (at, count) -> count == 1 ? null : count - 1);
    }

    /**
     * Moves a reservation from an address to the member that has proved its identity on the connection. If that member
     * has reached the limit, the reservation stays with the address.
     *
     * @return what to pass to {@link #releaseAt} when the connection ends
     */
    public synchronized Object proved(InetAddress address, GlobalId member) {
        if (!takeAt(member)) {
            return address;
        }
        releaseAt(address);
        return member;
    }
}
