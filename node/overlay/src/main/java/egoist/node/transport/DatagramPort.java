package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.probe.ProbeSocket;
import egoist.node.transport.socket.DatagramSizes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the UDP datagrams that the node forwards for applications. They use the same UDP port as the
 * node's pings, so a NAT needs only one mapping for both. Thread-safe; no method blocks.
 */
public final class DatagramPort {
    private final LinkContext context;
    private final DatagramSizes sizes;
    private final ProbeSocket probes;
    private volatile @Nullable Receiver receiver;

    /**
     * Receives datagrams on the socket's thread.
     */
    public interface Receiver {
        /** Handles a datagram, header included. Returns the reason if it is rejected, otherwise null. */
        @Nullable
        String receive(InetSocketAddress from, boolean toExit, byte[] bytes, int length);
    }

    DatagramPort(LinkContext context, ProbeSocket probes) {
        this.probes = probes;
        this.context = context;
        this.sizes = new DatagramSizes(DatagramSizes::interfaceMtu, context.clock()::nanos);
    }

    /** Sets the receiver. While it is null, datagrams are rejected. */
    public void listen(@Nullable Receiver by) {
        receiver = by;
    }

    @Nullable
    String receive(InetSocketAddress from, byte type, byte[] bytes, int length) {
        Receiver by = receiver;
        return by == null ? "flow-unknown-sender" : by.receive(from, type == ProbeSocket.TO_EXIT, bytes, length);
    }

    /** Writes the header into the first eight bytes and sends the datagram to a member, or drops it. */
    public void send(GlobalId member, InetSocketAddress address, boolean toExit, byte[] bytes, int length) {
        probes.sendFlow(member, address, toExit ? ProbeSocket.TO_EXIT : ProbeSocket.TO_ENTRY, bytes, length);
    }

    /** Returns the address at which a member answers pings if that is known, otherwise all its addresses. */
    public List<InetSocketAddress> addresses(GlobalId member) {
        KnownNode node = context.directory().record(member);
        if (node == null) {
            return List.of();
        }
        // Members behind different NATs often have the same private address.
        KnownNode self = context.directory().self();
        Set<InetSocketAddress> own =
                member.equals(self.id()) ? Set.of() : context.addresses().advertised(self);
        return context.addresses().forDatagrams(node).stream()
                .filter(address -> !own.contains(address))
                .toList();
    }

    /** Returns the addresses from which a member's datagrams may come. */
    public List<InetSocketAddress> sources(GlobalId member) {
        KnownNode node = context.directory().record(member);
        return node == null
                ? List.of()
                : Stream.concat(addresses(member).stream(), context.addresses().advertised(node).stream())
                        .toList();
    }

    /** Returns the other members that advertise {@link HopConnections#DATAGRAMS}. */
    public List<GlobalId> members() {
        return context.directory().others().stream()
                .filter(node -> (node.carries() & HopConnections.DATAGRAMS) != 0)
                .map(KnownNode::id)
                .toList();
    }

    /** Returns the cached addresses of a host, and starts a lookup if they are missing or stale. */
    public List<InetAddress> resolve(String host) {
        return context.addresses().names().known(host);
    }

    /** Returns the cached addresses like {@link #resolve}, or null while the host's first lookup is running. */
    public @Nullable List<InetAddress> resolveUnlessPending(String host) {
        return context.addresses().names().knownUnlessPending(host);
    }

    /** Returns the size of the longest datagram that leaves this machine for an address without being fragmented. */
    public int maxDatagram(InetSocketAddress address) {
        return sizes.maxDatagram(address.getAddress());
    }

    /** Counts and reports a member's input that was rejected. */
    public void reject(GlobalId member, String reason, String text) {
        context.refuse(member.toString(), reason, text);
    }
}
