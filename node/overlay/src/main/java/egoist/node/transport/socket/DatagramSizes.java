package egoist.node.transport.socket;

import egoist.node.address.LocalNetwork;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Computes the largest UDP payload that this machine can send to an address without fragmenting it. The result depends
 * only on the MTU of the outgoing interface, because Java 17 can neither forbid fragmentation nor read the MTU of a
 * path. Thread-safe.
 */
public final class DatagramSizes {
    private static final int IPV4_HEADERS = 20 + 8;
    private static final int IPV6_HEADERS = 40 + 8;
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ToIntFunction<InetAddress> mtus;
    private final LongSupplier nanoClock;
    private final Map<InetAddress, Integer> sizes = new HashMap<>();
    private long clearedNanos;

    /**
     * Creates an empty cache.
     *
     * @param mtus returns the MTU towards an address, or a negative number if it is unknown
     */
    public DatagramSizes(ToIntFunction<InetAddress> mtus, LongSupplier nanoClock) {
        this.mtus = mtus;
        this.nanoClock = nanoClock;
        this.clearedNanos = nanoClock.getAsLong();
    }

    /** Returns the MTU of the interface that has this machine's address towards another, or -1. */
    public static int interfaceMtu(InetAddress other) {
        InetAddress own = LocalNetwork.KERNEL.towards(other);
        try {
            NetworkInterface card = own == null ? null : NetworkInterface.getByInetAddress(own);
            return card == null ? -1 : card.getMTU();
        } catch (SocketException e) {
            return -1;
        }
    }

    public synchronized int maxDatagram(InetAddress to) {
        long now = nanoClock.getAsLong();
        if (now - clearedNanos >= VALID_NANOS) {
            clearedNanos = now;
            sizes.clear();
        }
        return sizes.computeIfAbsent(to, address -> {
            int mtu = mtus.applyAsInt(address);
            return mtu <= 0 ? Integer.MAX_VALUE : mtu - (address instanceof Inet4Address ? IPV4_HEADERS : IPV6_HEADERS);
        });
    }
}
