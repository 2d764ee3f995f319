package egoist.node.address;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A snapshot of this machine's IP addresses, ranked by how likely it is that other nodes can reach them. The best
 * addresses are the source addresses that the kernel would use to reach the overlay's bootstrap nodes or the Internet.
 * The addresses of interfaces that lead only to local containers or virtual machines, such as a Docker bridge, rank
 * low.
 */
final class MachineAddresses {
    /** Matches the names of interfaces that lead only to this host's containers and virtual machines. */
    private static final Pattern INWARDS = Pattern.compile(
            "(docker|br-|veth|virbr|cni|flannel|cali|lxc|lxd|podman|vmnet|vboxnet|kube|nerdctl|incus).*");

    /**
     * Addresses reserved for documentation. No host has them, so looking up a route to them yields the default route.
     */
    private static final List<String> ANYWHERE = List.of("192.0.2.1", "2001:db8::1");

    private final Set<InetAddress> inwards = new LinkedHashSet<>();
    private final Set<InetAddress> outwards = new LinkedHashSet<>();
    private final Set<InetAddress> best = new LinkedHashSet<>();

    /**
     * Reads and ranks the addresses.
     *
     * @param others the addresses of the bootstrap nodes
     */
    MachineAddresses(LocalNetwork network, Collection<InetAddress> others) {
        for (LocalNetwork.Card card : network.cards()) {
            Set<InetAddress> kind = INWARDS.matcher(card.name()).matches() ? inwards : outwards;
            card.addresses().stream()
                    .filter(MachineAddresses::leadsHere)
                    .map(MachineAddresses::plain)
                    // IPv4 first, because most nodes have it
                    .sorted(Comparator.comparing(Inet6Address.class::isInstance))
                    .forEach(kind::add);
        }
        List<InetAddress> targets = new ArrayList<>(others);
        ANYWHERE.forEach(text -> targets.add(literal(text)));
        Set<InetAddress> routes = new LinkedHashSet<>();
        for (InetAddress target : targets) {
            InetAddress own = network.towards(target);
            if (own != null && leadsHere(own)) {
                routes.add(plain(own));
            }
        }
        best.addAll(routes);
        best.removeAll(inwards);
        if (best.isEmpty()) {
            best.addAll(outwards);
        }
        best.addAll(routes);
        if (best.isEmpty()) {
            best.addAll(inwards);
        }
        if (best.isEmpty()) {
            best.add(InetAddress.getLoopbackAddress());
        }
    }

    /**
     * Returns the addresses in order of preference: the source addresses of the routes to the bootstrap nodes, then
     * those of the default routes. Without any route, falls back to the interfaces' addresses and finally to loopback.
     */
    List<InetAddress> best() {
        return List.copyOf(best);
    }

    /** Returns whether one of this machine's interfaces has the address. */
    boolean has(InetAddress address) {
        return outwards.contains(address) || inwards.contains(address);
    }

    /**
     * Returns whether the address is on an interface that leads only to this host's containers or virtual machines.
     */
    boolean isInwards(InetAddress address) {
        return inwards.contains(address);
    }

    /**
     * Returns whether other machines could use the address: it is not a wildcard, loopback, link-local or multicast
     * address.
     */
    static boolean leadsHere(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress();
    }

    /** Removes the scope from an IPv6 address, because it is meaningless on other machines. */
    static InetAddress plain(InetAddress address) {
        if (!(address instanceof Inet6Address)) {
            return address;
        }
        try {
            return InetAddress.getByAddress(address.getAddress());
        } catch (UnknownHostException e) {
            return address;
        }
    }

    static InetAddress literal(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(text, e);
        }
    }
}
