package egoist.node.transport.link;

import egoist.node.Endpoint;
import egoist.node.transport.socket.FirstToAnswer;
import egoist.node.transport.socket.ProxyConnector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens a TCP connection to one of another node's addresses, either directly or through the configured HTTP proxy.
 * Resolved addresses are dialled directly, and are tried first. An unresolved address means that the destination must
 * be reached through the proxy.
 */
public final class Connector {
    /** Direct addresses get this fraction of the timeout if the proxy can be tried after them. */
    private static final int DIRECT_DIVISOR = 4;

    private final @Nullable ProxyConnector proxy;
    private final LongSupplier nanoClock;
    private final InetAddress from;

    /**
     * Creates a connector.
     *
     * @param from the local address to dial from; the system chooses one if this is the wildcard address
     */
    public Connector(LinkContext context, InetAddress from) {
        this(context.addresses().proxy(), context.clock()::nanos, from);
    }

    /** Creates a connector for a command, which runs no node. */
    public Connector(@Nullable ProxyConnector proxy, LongSupplier nanoClock, InetAddress from) {
        this.proxy = proxy;
        this.nanoClock = nanoClock;
        this.from = from;
    }

    /** Connects to the first of the addresses that responds, and removes it and the failed ones from the list. */
    public Socket call(List<InetSocketAddress> addresses, Duration timeout) throws IOException {
        if (proxy == null || addresses.stream().noneMatch(InetSocketAddress::isUnresolved)) {
            return new FirstToAnswer(from, timeout, nanoClock).call(addresses);
        }
        List<InetSocketAddress> direct = new ArrayList<>(addresses);
        direct.removeIf(InetSocketAddress::isUnresolved);
        if (!direct.isEmpty()) {
            try {
                return call(direct, timeout.dividedBy(DIRECT_DIVISOR));
            } catch (IOException e) {
                direct.clear();
            } finally {
                addresses.removeIf(address -> !address.isUnresolved() && !direct.contains(address));
            }
        }
        List<Endpoint> targets =
                new ArrayList<>(addresses.stream().map(Connector::endpoint).toList());
        try {
            return proxy.call(targets, from, timeout);
        } finally {
            addresses.removeIf(address -> !targets.contains(endpoint(address)));
        }
    }

    private static Endpoint endpoint(InetSocketAddress address) {
        return new Endpoint(address.getHostString(), address.getPort());
    }
}
