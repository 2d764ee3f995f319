package egoist.node.transport.member;

import egoist.node.Endpoint;
import egoist.node.address.DnsCache;
import egoist.node.identity.GlobalId;
import egoist.node.transport.socket.ProxyConnector;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers, for each other node, the address at which that node has answered. Datagrams go only to that address, and
 * dials try it first. If the address fails, all of that node's addresses are tried again. Thread-safe.
 */
public final class AddressBook implements AutoCloseable {
    /** The maximum number of addresses tried for one node. */
    public static final int MAX_ADDRESSES = 8;

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

    private final DnsCache names;
    private final @Nullable ProxyConnector proxy;
    private final Map<GlobalId, Good> good = new ConcurrentHashMap<>();

    /** The address from which each node's latest authentic datagram came, which may be a mapping of its NAT. */
    private final Map<GlobalId, InetSocketAddress> sources = new ConcurrentHashMap<>();

    /**
     * A working address.
     *
     * @param of the node's endpoints when the address was found; the address is discarded if a later record lists
     *     different ones
     * @param advertised whether the node's record lists the address; only such an address is ever dialled
     */
    private record Good(InetSocketAddress address, List<Endpoint> of, boolean advertised) {}

    public AddressBook(DnsCache names, @Nullable ProxyConnector proxy) {
        this.names = names;
        this.proxy = proxy;
    }

    /** Returns the connector of the node's HTTP proxy, or null if it has none. */
    @Nullable
    public ProxyConnector proxy() {
        return proxy;
    }

    public DnsCache names() {
        return names;
    }

    /** Returns the address at which the node has answered, or null. */
    @Nullable
    public InetSocketAddress confirmed(KnownNode node) {
        Good known = good.get(node.id());
        return known != null && known.of.equals(node.endpoints()) ? known.address : null;
    }

    /**
     * Returns the addresses to send datagrams to: the working one if known, otherwise all candidates. Does not wait
     * for DNS.
     */
    public List<InetSocketAddress> forDatagrams(KnownNode node) {
        InetSocketAddress one = confirmed(node);
        if (one != null) {
            return List.of(one);
        }
        return Stream.concat(Stream.ofNullable(sources.get(node.id())), advertised(node).stream())
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
    }

    /** Returns the addresses in a node's record. Does not wait for DNS. */
    public Set<InetSocketAddress> advertised(KnownNode node) {
        return inTurn(node.endpoints().stream().map(this::cached).toList());
    }

    private List<InetSocketAddress> cached(Endpoint endpoint) {
        return withPort(names.known(endpoint.host()), endpoint);
    }

    /** Alternates between IPv4 and IPv6, so that a limit on the number of addresses leaves some of each. */
    private static List<InetSocketAddress> withPort(List<InetAddress> addresses, Endpoint endpoint) {
        Map<Integer, List<InetSocketAddress>> families = new LinkedHashMap<>();
        for (InetAddress address : addresses) {
            families.computeIfAbsent(address.getAddress().length, length -> new ArrayList<>())
                    .add(new InetSocketAddress(address, endpoint.port()));
        }
        return List.copyOf(inTurn(List.copyOf(families.values())));
    }

    /** Takes one address from each list in turn, so that a name with many addresses does not crowd out the others. */
    private static Set<InetSocketAddress> inTurn(List<List<InetSocketAddress>> lists) {
        Set<InetSocketAddress> all = new LinkedHashSet<>();
        int longest = lists.stream().mapToInt(List::size).max().orElse(0);
        for (int i = 0; i < longest; i++) {
            for (List<InetSocketAddress> list : lists) {
                if (i < list.size()) {
                    all.add(list.get(i));
                }
            }
        }
        return all;
    }

    /**
     * Makes the source of an authentic datagram a candidate for the node's address. Datagrams can be replayed from
     * anywhere, so the candidate becomes the working address only when a ping to it is answered.
     */
    public void heardFrom(KnownNode node, InetSocketAddress source) {
        sources.put(node.id(), source);
    }

    /**
     * Returns the addresses that {@code self} dials to reach a node, as a modifiable list. Nodes behind NAT often
     * advertise the same address, their NAT's or a private one, and that address does not lead to the other.
     */
    public List<InetSocketAddress> toCall(KnownNode self, KnownNode node) throws InterruptedException {
        List<InetSocketAddress> all = new ArrayList<>(toCall(node));
        Set<InetSocketAddress> own = advertised(self);
        if (DiallablePairs.areHidden(self, node) || !own.containsAll(all)) {
            all.removeAll(own);
        }
        return all;
    }

    /** Returns the addresses to dial, the working one first. Waits briefly for DNS lookups. */
    public List<InetSocketAddress> toCall(KnownNode node) throws InterruptedException {
        // Start all lookups together, so that their timeouts do not add up.
        node.endpoints().stream().filter(one -> !isProxied(one)).forEach(one -> names.known(one.host()));
        List<List<InetSocketAddress>> lists = new ArrayList<>();
        for (Endpoint endpoint : node.endpoints()) {
            lists.add(toCall(endpoint));
        }
        Set<InetSocketAddress> all = inTurn(lists);
        Good known = good.get(node.id());
        boolean works = known != null && known.advertised && known.of.equals(node.endpoints());
        // Datagrams may pass to an address that must be dialled through the proxy.
        Stream<InetSocketAddress> first = known != null && works && (proxy == null || all.contains(known.address))
                ? Stream.of(known.address)
                : Stream.empty();
        return Stream.concat(first, all.stream())
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
    }

    /**
     * Returns all addresses of an endpoint, or none if its host is unknown. Waits for DNS only if no address is
     * cached. An endpoint behind the HTTP proxy stays unresolved, because the proxy resolves it.
     */
    public List<InetSocketAddress> toCall(Endpoint endpoint) throws InterruptedException {
        if (isProxied(endpoint)) {
            return List.of(InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port()));
        }
        List<InetSocketAddress> known = cached(endpoint);
        return known.isEmpty() ? withPort(names.await(endpoint.host(), LOOKUP_TIMEOUT), endpoint) : known;
    }

    /**
     * Returns an endpoint for each cached address of a host name. Returns the endpoint itself if there is none, or if the
     * HTTP proxy would carry the name or an address, because its rules tell them apart.
     *
     * @param doubtful whether to look the name up again soon
     */
    public List<Endpoint> expand(Endpoint endpoint, boolean doubtful) {
        if (Endpoint.isNumeric(endpoint.host()) || isProxied(endpoint)) {
            return List.of(endpoint);
        }
        if (doubtful) {
            names.refreshSoon(endpoint.host());
        }
        List<Endpoint> all = cached(endpoint).stream()
                .map(one -> Endpoint.of(one.getAddress(), one.getPort()))
                .toList();
        return all.isEmpty() || all.stream().anyMatch(this::isProxied) ? List.of(endpoint) : all;
    }

    /** Returns whether this node has to look up an endpoint's host name, and no lookup has found an address. */
    public boolean isUnknown(Endpoint endpoint) {
        return !isProxied(endpoint) && List.of().equals(names.knownUnlessPending(endpoint.host()));
    }

    private boolean isProxied(Endpoint endpoint) {
        return proxy != null && proxy.carries(endpoint);
    }

    /** Records that the node answered a datagram at that address, which makes it the working address. */
    public void answered(KnownNode node, InetSocketAddress address) {
        if (!address.equals(confirmed(node))) {
            good.put(
                    node.id(),
                    new Good(address, node.endpoints(), advertised(node).contains(address)));
        }
    }

    /**
     * Records a successful dial. The address is remembered as the node's working address only if no other is known.
     */
    public void called(KnownNode node, InetSocketAddress address) {
        if (confirmed(node) == null) {
            answered(node, address);
        }
    }

    /** Records that dialling the target failed, so that its addresses are resolved and tried again. */
    public void fails(Callee callee) {
        KnownNode node = callee.node();
        if (node == null) {
            names.refreshSoon(callee.endpoint().host());
        } else {
            fails(node);
        }
    }

    /** Forgets a node's working address because the node no longer answers there. */
    public void fails(KnownNode node) {
        good.remove(node.id());
        node.endpoints().forEach(endpoint -> names.refreshSoon(endpoint.host()));
    }

    /**
     * Discards the working address of a node, because its local id (its number at this node) is being given to another
     * node.
     */
    public void forget(GlobalId id) {
        good.remove(id);
        sources.remove(id);
    }

    @Override
    public void close() {
        names.close();
    }
}
