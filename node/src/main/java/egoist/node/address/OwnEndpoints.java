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
import org.jspecify.annotations.Nullable;

/**
 * The endpoints where others reach this node: configured ones, or those derived from the machine's addresses and from
 * observations of others. The first is the best guess for unknown nodes, and the only one that nodes of the first version read.
 */
public final class OwnEndpoints {
    /** Greatest number of announced endpoints. */
    public static final int MOST = 4;

    private static final int OBSERVERS = 64;
    private static final List<String> EVERY = List.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private final Endpoint listen;
    private final List<Endpoint> configured;
    private final LocalNetwork network;
    /** The address that each of the last observers saw. */
    private final Map<Object, Endpoint> seen = new LinkedHashMap<>();

    /** Observers that have said nothing since the machine's addresses were looked at. */
    private final Set<Object> earlier = new HashSet<>();

    private @Nullable MachineAddresses last;
    private List<Endpoint> before = List.of();

    /**
     * @param listen where it listens, with its actual port
     * @param configured where others reach it; none for automatic discovery
     */
    public OwnEndpoints(Endpoint listen, List<Endpoint> configured, LocalNetwork network) {
        this.listen = listen;
        this.configured = configured.stream()
                .map(one -> one.port() == 0 ? new Endpoint(one.host(), listen.port()) : one)
                .toList();
        this.network = network;
    }

    /** Whether that host stands for all addresses of a machine. */
    public static boolean isEvery(String host) {
        return EVERY.contains(host);
    }

    /** Whether the addresses of this machine count. */
    public boolean isFound() {
        return configured.isEmpty() && isEvery(listen.host());
    }

    /**
     * Records that another node sees this one at that address.
     *
     * @param observer only its newest observation counts
     * @param called whether the observer connected to this address. Otherwise a connection of this node came from there, and
     *     its port is meaningless
     */
    public synchronized void seen(Object observer, InetSocketAddress at, boolean called) {
        InetAddress address = at.getAddress();
        if (!isFound() || address == null || !MachineAddresses.leadsHere(address)) {
            return;
        }
        Endpoint now = Endpoint.of(MachineAddresses.plain(address), called ? at.getPort() : listen.port());
        Endpoint old = seen.remove(observer);
        if (old != null && !old.equals(now)) {
            seen.values().removeIf(old::equals); // the address changed, so other observations of it are outdated
        }
        seen.put(observer, now);
        earlier.remove(observer);
        if (seen.size() > OBSERVERS) {
            seen.remove(seen.keySet().iterator().next());
        }
    }

    /**
     * The endpoints where others reach it, the best first; at least one.
     *
     * @param others addresses of nodes it joins through
     */
    public synchronized List<Endpoint> now(Collection<InetAddress> others) {
        if (!isFound()) {
            return configured.isEmpty() ? List.of(listen) : configured;
        }
        MachineAddresses machine = new MachineAddresses(network, others);
        forgetOutdated(machine);
        List<Endpoint> voted = voted(machine);
        Set<Endpoint> all = new LinkedHashSet<>();
        voted.stream()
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
     * Forgets observations of addresses that the machine has lost, which would pass for translated ones. A translated address goes
     * with the one that it stood for.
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
     * The observed addresses, those with most observers first. One that this machine does not have belongs to an address
     * translation on the way.
     */
    private List<Endpoint> voted(MachineAddresses machine) {
        Map<Endpoint, Integer> votes = new TreeMap<>(Comparator.comparing(Endpoint::toString));
        seen.values().forEach(one -> votes.merge(one, 1, Integer::sum));
        // A single observer among several may be wrong, or lie to direct connections at a victim.
        int enough = seen.size() > 2 ? 2 : 1;
        return votes.entrySet().stream()
                .filter(one -> one.getValue() >= enough
                        || machine.has(MachineAddresses.literal(one.getKey().host())))
                .sorted(Comparator.comparingInt(one -> -one.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether more than half of the observers agree. For the present first address, half is enough. */
    private boolean isSeenByMost(Endpoint endpoint) {
        long votes = seen.values().stream().filter(endpoint::equals).count();
        boolean first = !before.isEmpty() && before.get(0).equals(endpoint);
        return first ? 2 * votes >= seen.size() : 2 * votes > seen.size();
    }
}
