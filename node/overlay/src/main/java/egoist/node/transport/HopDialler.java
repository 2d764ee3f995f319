package egoist.node.transport;

import egoist.node.Endpoint;
import egoist.node.Underlay;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.link.Connector;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.DiallablePairs;
import egoist.node.transport.member.KnownNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Opens the TCP connection to another member for a {@link HopConnection}. It dials the member if that is possible.
 * Otherwise, for example if the member is behind a NAT, it asks the member to connect back to this node.
 */
final class HopDialler {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LinkContext context;
    private final Reach reach;
    private final CallRequests calls;
    private final Connector connector;

    /**
     * The address that this node dials to reach its own services. The advertised address may work only from other
     * machines.
     */
    private final InetSocketAddress ownPort;

    private final boolean listensOnAll;

    HopDialler(LinkContext context, Reach reach, CallRequests calls, ServerSocket server) {
        InetAddress from = server.getInetAddress();
        this.context = context;
        this.reach = reach;
        this.calls = calls;
        this.connector = new Connector(context, from);
        this.listensOnAll = from.isAnyLocalAddress();
        this.ownPort =
                new InetSocketAddress(listensOnAll ? InetAddress.getLoopbackAddress() : from, server.getLocalPort());
    }

    Socket connect(KnownNode node) throws IOException, InterruptedException {
        DiallablePairs.Approach approach = reach.approach(node);
        try {
            return connect(node, approach);
        } catch (IOException e) {
            if (approach == DiallablePairs.Approach.DIAL && reach.mayCallBack(node, HopConnections.isNotListening(e))) {
                try {
                    return connect(node, DiallablePairs.Approach.CALL_BACK);
                } catch (IOException unanswered) {
                    e.addSuppressed(unanswered);
                }
            }
            throw e;
        }
    }

    Socket connect(KnownNode node, DiallablePairs.Approach approach) throws IOException, InterruptedException {
        if (approach == DiallablePairs.Approach.NONE) {
            reach.failed(node, approach);
            throw new DiallablePairs.NoDirectRoute();
        }
        try {
            if (approach == DiallablePairs.Approach.CALL_BACK) {
                Socket answer = calls.awaitHop(node.id());
                reach.tried(node, approach, true);
                // An emulated network delays the request and the TCP handshake elsewhere, but not the answering record.
                Endpoint self = context.directory().self().endpoint();
                TimeUnit.MICROSECONDS.sleep(context.settings().underlay().delayMicros(node.endpoint(), self));
                return answer;
            }
            Socket socket = dial(addresses(node), TIMEOUT);
            reach.accepted(node);
            return socket;
        } catch (IOException e) {
            reach.failed(node, approach);
            if (DiallablePairs.areHidden(context.directory().self(), node)) {
                throw new DiallablePairs.NoDirectRoute();
            }
            // A refusal may come from the member's NAT, so it does not show that the member has stopped.
            throw node.isHidden() && HopConnections.isNotListening(e)
                    ? new IOException("it is behind a NAT or firewall, and no member passes on requests to it yet", e)
                    : e;
        }
    }

    /** Returns the addresses at which to dial a node, as a modifiable list that is not empty. */
    List<InetSocketAddress> addresses(KnownNode node) throws IOException, InterruptedException {
        KnownNode own = context.directory().self();
        Endpoint self = own.endpoint();
        Underlay underlay = context.settings().underlay();
        if (!underlay.passes(self, node.endpoint()) || !underlay.dialsPass(self, node.endpoint())) {
            throw new IOException("cannot connect to " + node.endpoint());
        }
        List<InetSocketAddress> addresses = new ArrayList<>(
                node.id().equals(own.id())
                        ? List.of(ownPort)
                        : context.addresses().toCall(own, node));
        if (addresses.isEmpty()) {
            throw new IOException("unknown host " + node.endpoint().host());
        }
        // Two private networks may use the same addresses.
        if (!node.id().equals(own.id()) && addresses.removeIf(this::isOwn) && addresses.isEmpty()) {
            throw new IOException("its address " + node.endpoint() + " is also that of this node");
        }
        return addresses;
    }

    private boolean isOwn(InetSocketAddress address) {
        if (address.getPort() != ownPort.getPort() || address.isUnresolved()) {
            return false;
        }
        try {
            return address.equals(ownPort)
                    || (listensOnAll && NetworkInterface.getByInetAddress(address.getAddress()) != null);
        } catch (SocketException e) {
            return false; // the dial will show
        }
    }

    /** Connects to the first of the addresses that responds, and removes it and the failed ones from the list. */
    Socket dial(List<InetSocketAddress> addresses, Duration timeout) throws IOException {
        return connector.call(addresses, timeout);
    }
}
