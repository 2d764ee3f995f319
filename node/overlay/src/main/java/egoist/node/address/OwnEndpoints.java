package egoist.node.address;

import egoist.node.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the addresses and ports that this node advertises, so that other nodes can connect to it. If the operator
 * has configured addresses, those are used. Otherwise this class combines the machine's own addresses with the
 * addresses at which other nodes report seeing this node, which reveal the public address of a NAT. The result is
 * sorted so that the address most likely to work comes first.
 */
public final class OwnEndpoints {
    /** The maximum number of configured endpoints, and of detected ones. */
    public static final int MOST = 4;

    /** Stands for the detected endpoints in a list of configured ones. Users write it as {@code auto}. */
    public static final Endpoint DETECTED = new Endpoint("auto", Endpoint.DEFAULT_PORT);

    private static final int MAX_OBSERVERS = 64;
    private static final List<String> WILDCARDS = List.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private final Endpoint listen;
    private final LocalNetwork network;
    /** The address at which each other node (observer) recently reported seeing this node. */
    private final Map<Object, Endpoint> seen = new LinkedHashMap<>();

    /**
     * The other nodes whose report of this node's address is older than the last reading of the machine's addresses.
     */
    private final Set<Object> earlier = new HashSet<>();

    /**
     * The addresses at which another node has answered. Each detection keeps only the bootstrap addresses among them.
     */
    private final Set<Endpoint> sharedSeeds = new HashSet<>();

    /** The reported endpoints that an observer has seen as the source of a connection, and has not merely dialled. */
    private final Set<Endpoint> sources = new HashSet<>();

    private List<Endpoint> configured;
    private @Nullable MachineAddresses last;
    private List<Endpoint> before = List.of();

    /**
     * Creates the endpoint selection.
     *
     * @param listen the listening address, with the actual port
     * @param configured the configured advertised endpoints; empty to detect them
     */
    public OwnEndpoints(Endpoint listen, List<Endpoint> configured, LocalNetwork network) {
        this.listen = listen;
        this.configured = withPorts(configured, listen);
        this.network = network;
    }

    private static List<Endpoint> withPorts(List<Endpoint> configured, Endpoint listen) {
        return configured.isEmpty()
                ? List.of(DETECTED)
                : configured.stream()
                        .map(one -> one.port() == 0 ? new Endpoint(one.host(), listen.port()) : one)
                        .toList();
    }

    /** Replaces the configured endpoints. With an empty list, the endpoints are detected. */
    public synchronized void configure(List<Endpoint> endpoints) {
        configured = withPorts(endpoints, listen);
    }

    /** Returns whether the host is a wildcard address, such as {@code 0.0.0.0}. */
    public static boolean isEvery(String host) {
        return WILDCARDS.contains(host);
    }

    /**
     * Returns whether endpoints are detected, which is the case if the node listens on a wildcard address, and either
     * none are configured or {@link #DETECTED} is among them.
     */
    public synchronized boolean isFound() {
        return configured.contains(DETECTED) && isEvery(listen.host());
    }

    /**
     * Records the address at which another node sees this one.
     *
     * @param observer identifies the other node; only its latest report counts
     * @param called true if the observer dialled this address; false if it is the source of an outgoing connection,
     *     whose port is meaningless
     */
    public synchronized void seen(Object observer, InetSocketAddress at, boolean called) {
        InetAddress address = at.getAddress();
        if (!isFound() || address == null || !MachineAddresses.leadsHere(address)) {
            return;
        }
        Endpoint now = Endpoint.of(MachineAddresses.plain(address), called ? at.getPort() : listen.port());
        Endpoint old = seen.remove(observer);
        if (old != null && !old.equals(now)) {
            // The reporting node sees this node at a new address, so other nodes' reports of the old address are
            // stale.
            seen.values().removeIf(old::equals);
        }
        seen.put(observer, now);
        earlier.remove(observer);
        if (seen.size() > MAX_OBSERVERS) {
            seen.remove(seen.keySet().iterator().next());
        }
        if (!called) {
            sources.add(now);
        }
        sources.retainAll(seen.values());
    }

    /** Records that another node has answered at an address, which therefore does not lead to this node alone. */
    public synchronized void answeredByOther(InetSocketAddress at) {
        if (isFound()) {
            sharedSeeds.add(Endpoint.of(MachineAddresses.plain(at.getAddress()), at.getPort()));
        }
    }

    /**
     * Returns the endpoints to advertise in order of preference; never empty.
     *
     * @param others the addresses of the bootstrap nodes
     */
    public synchronized List<Endpoint> now(Collection<InetAddress> others) {
        List<Endpoint> detected = isFound() ? detected(others) : List.of(listen);
        return configured.stream()
                .flatMap(one -> one.equals(DETECTED) ? detected.stream() : Stream.of(one))
                .distinct()
                .toList();
    }

    private List<Endpoint> detected(Collection<InetAddress> others) {
        MachineAddresses machine = new MachineAddresses(network, others);
        forgetOutdated(machine);
        // A bootstrap address that leads to this node is a forwarded port or a shared load balancer. It comes last
        // until it is known which of the two.
        Predicate<Endpoint> isSeed = one -> others.contains(MachineAddresses.literal(one.host()));
        Predicate<Endpoint> doubtful =
                isSeed.and(one -> !sources.contains(one) && !machine.has(MachineAddresses.literal(one.host())));
        sharedSeeds.removeIf(isSeed.negate());
        seen.values().removeIf(doubtful.and(sharedSeeds::contains));
        List<Endpoint> voted = voted(machine);
        Set<Endpoint> all = new LinkedHashSet<>();
        voted.stream()
                .filter(doubtful.negate())
                .filter(one -> isSeenByMost(one) && !machine.isInwards(MachineAddresses.literal(one.host())))
                .forEach(all::add);
        machine.best().stream()
                .limit(MOST - 1L)
                .map(address -> Endpoint.of(address, listen.port()))
                .forEach(all::add);
        all.addAll(voted);
        before = all.stream().limit(MOST).toList();
        return before;
    }

    /**
     * Drops reports of addresses that the machine no longer has, which would otherwise be mistaken for NAT addresses.
     * Earlier reports of NAT addresses are dropped too when the machine loses a preferred address of the same family.
     */
    private void forgetOutdated(MachineAddresses machine) {
        MachineAddresses former = last == null ? machine : last;
        List<InetAddress> lost = former.best().stream()
                .filter(address -> former.has(address) && !machine.has(address))
                .toList();
        seen.entrySet().removeIf(observation -> {
            InetAddress address =
                    MachineAddresses.literal(observation.getValue().host());
            boolean moved = earlier.contains(observation.getKey())
                    && lost.stream().anyMatch(one -> one.getClass() == address.getClass());
            return !machine.has(address) && (former.has(address) || moved);
        });
        earlier.clear();
        earlier.addAll(seen.keySet());
        last = machine;
    }

    /**
     * Returns the reported addresses, most reported first. An address that this machine does not have is that of a
     * NAT.
     */
    private List<Endpoint> voted(MachineAddresses machine) {
        Map<Endpoint, Integer> votes = new TreeMap<>(Comparator.comparing(Endpoint::toString));
        seen.values().forEach(one -> votes.merge(one, 1, Integer::sum));
        // Require two reports where possible: a single observer may be wrong, or may lie to direct connections at a
        // victim.
        int enough = seen.size() > 2 ? 2 : 1;
        return votes.entrySet().stream()
                .filter(one -> one.getValue() >= enough
                        || machine.has(MachineAddresses.literal(one.getKey().host())))
                .sorted(Comparator.comparingInt(one -> -one.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns whether more than half of the reporting nodes see this node at the endpoint. Exactly half is enough for
     * the endpoint that is currently advertised first, which prevents flapping.
     */
    private boolean isSeenByMost(Endpoint endpoint) {
        long votes = seen.values().stream().filter(endpoint::equals).count();
        boolean first = !before.isEmpty() && before.get(0).equals(endpoint);
        return first ? 2 * votes >= seen.size() : 2 * votes > seen.size();
    }
}
