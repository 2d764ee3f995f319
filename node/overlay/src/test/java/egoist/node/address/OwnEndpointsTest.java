package egoist.node.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which endpoints a node advertises on typical machine setups. */
class OwnEndpointsTest {
    private static final Endpoint EVERYWHERE = new Endpoint("0.0.0.0", 61223);

    /** A fake machine with interfaces, oldest first, and routes keyed by address prefix. */
    private static final class Machine implements LocalNetwork {
        private final Map<String, List<InetAddress>> cards = new LinkedHashMap<>();
        private final Map<String, String> routes = new LinkedHashMap<>();

        Machine card(String name, String... addresses) {
            cards.put(
                    name,
                    List.of(addresses).stream().map(MachineAddresses::literal).toList());
            return this;
        }

        Machine route(String to, String from) {
            routes.put(to, from);
            return this;
        }

        @Override
        public InetAddress towards(InetAddress other) {
            boolean four = other.getAddress().length == 4;
            return routes.entrySet().stream()
                    .filter(route -> other.getHostAddress().startsWith(route.getKey())
                            && (route.getValue().indexOf(':') < 0) == four)
                    .map(route -> MachineAddresses.literal(route.getValue()))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public List<Card> cards() {
            List<Card> all = new ArrayList<>();
            cards.forEach((name, addresses) -> all.add(new Card(name, all.size() + 1, addresses)));
            return all;
        }
    }

    private static OwnEndpoints found(Machine machine) {
        return new OwnEndpoints(EVERYWHERE, List.of(), machine);
    }

    private static String now(OwnEndpoints own, String... others) {
        List<InetAddress> through =
                List.of(others).stream().map(MachineAddresses::literal).toList();
        return String.join(
                " ", own.now(through).stream().map(Endpoint::toString).toList());
    }

    private static InetSocketAddress at(String host, int port) {
        return new InetSocketAddress(host, port);
    }

    @Test
    void aContainerBridgeIsNotAdvertised() {
        Machine host = new Machine()
                .card("lo", "127.0.0.1", "::1")
                .card("eth0", "10.2.0.2", "fe80::2")
                .card("docker0", "172.17.0.1")
                .card("br-5f2a", "172.18.0.1");
        assertEquals("10.2.0.2:61223", now(found(host)));
        host.route("10.2.", "10.2.0.2").route("172.17.", "172.17.0.1");
        assertEquals("10.2.0.2:61223", now(found(host), "10.2.0.1"));
        assertEquals("10.2.0.2:61223 172.17.0.1:61223", now(found(host), "172.17.0.5"), "a bootstrap in a container");
    }

    @Test
    void theRouteToTheBootstrapComesBeforeTheDefaultRoute() {
        Machine office = new Machine()
                .card("eth0", "198.51.100.4")
                .card("eth1", "10.0.0.4")
                .route("10.0.", "10.0.0.4")
                .route("", "198.51.100.4");
        assertEquals("198.51.100.4:61223", now(found(office)));
        assertEquals("10.0.0.4:61223 198.51.100.4:61223", now(found(office), "10.0.0.1"));
    }

    @Test
    void ipv6AloneIsEnoughAndLoopbackTheLastResort() {
        Machine late = new Machine().card("lo", "127.0.0.1", "::1");
        OwnEndpoints own = found(late);
        assertEquals("127.0.0.1:61223", now(own));
        late.card("eth0", "fe80::5", "fd00:1::5");
        assertEquals("[fd00:1::5]:61223", now(own), "the network came up");
        late.card("eth0", "fd00:1::5", "192.0.2.8").route("", "192.0.2.8");
        assertEquals("192.0.2.8:61223", now(own), "and changed");
    }

    @Test
    void theAddressThatMostObserversReportComesFirst() {
        Machine cloud = new Machine().card("eth0", "10.0.0.5").route("", "10.0.0.5");
        OwnEndpoints own = found(cloud);
        own.seen("a", at("10.0.0.5", 40000), false);
        assertEquals("10.0.0.5:61223", now(own));
        own.seen("b", at("203.0.113.7", 40001), false);
        assertEquals("10.0.0.5:61223 203.0.113.7:61223", now(own), "one of two");
        own.seen("c", at("203.0.113.7", 40002), false);
        assertEquals("203.0.113.7:61223 10.0.0.5:61223", now(own));
        own.seen("d", at("10.0.0.5", 61223), true);
        assertEquals("203.0.113.7:61223 10.0.0.5:61223", now(own), "half of them do not change it back");
        own.seen("c", at("203.0.113.99", 40003), false);
        own.seen("b", at("203.0.113.99", 40004), false);
        own.seen("e", at("203.0.113.99", 40005), false);
        assertEquals("203.0.113.99:61223 10.0.0.5:61223", now(own), "the provider gave it another address");
    }

    @Test
    void aLostAddressIsNotAdvertisedDespiteOldReports() {
        Machine host = new Machine().card("eth0", "10.0.0.5", "fd00::5");
        OwnEndpoints own = found(host);
        assertEquals("10.0.0.5:61223 [fd00::5]:61223", now(own));
        own.seen("a", at("10.0.0.5", 40000), false);
        own.seen("b", at("10.0.0.5", 61223), true);
        host.card("eth0", "fd00::5");
        assertEquals("[fd00::5]:61223", now(own));
    }

    @Test
    void aNatAddressIsDroppedAfterChangingNetworks() {
        Machine laptop = new Machine().card("eth0", "192.168.1.5", "fd00::5");
        OwnEndpoints own = found(laptop);
        own.seen("a", at("203.0.113.7", 40000), false);
        own.seen("b", at("203.0.113.7", 40001), false);
        assertEquals("203.0.113.7:61223 192.168.1.5:61223 [fd00::5]:61223", now(own));
        laptop.card("eth0", "192.168.1.5");
        assertEquals("203.0.113.7:61223 192.168.1.5:61223", now(own), "IPv6 has nothing to do with it");
        laptop.card("eth0", "10.0.0.5");
        own.seen("c", at("198.51.100.3", 40002), false);
        assertEquals("198.51.100.3:61223 10.0.0.5:61223", now(own));
    }

    @Test
    void aForwardedPortIsLearnedFromIncomingConnections() {
        Machine home = new Machine().card("eth0", "192.168.1.5").route("", "192.168.1.5");
        OwnEndpoints own = found(home);
        own.seen("a", at("203.0.113.7", 7000), true);
        assertEquals("203.0.113.7:7000 192.168.1.5:61223", now(own));
    }

    @Test
    void oneLiarAmongSeveralDoesNotSendOthersElsewhere() {
        Machine host = new Machine().card("eth0", "10.0.0.5").route("", "10.0.0.5");
        OwnEndpoints own = found(host);
        for (int i = 0; i < 4; i++) {
            own.seen("honest " + i, at("10.0.0.5", 40000 + i), false);
        }
        own.seen("liar", at("198.51.100.66", 443), true);
        own.seen("near", at("127.0.0.1", 61223), true);
        assertEquals("10.0.0.5:61223", now(own));
    }

    @Test
    void configuredEndpointsTakePrecedence() {
        Machine host = new Machine().card("eth0", "10.0.0.5");
        List<Endpoint> both = List.of(Endpoint.parse("n1.example:7000"), Endpoint.parse("10.0.0.5:0"));
        OwnEndpoints own = new OwnEndpoints(EVERYWHERE, both, host);
        own.seen("a", at("203.0.113.7", 7000), true);
        assertEquals("n1.example:7000 10.0.0.5:61223", now(own));
        Endpoint one = new Endpoint("10.0.0.5", 7001);
        assertEquals("10.0.0.5:7001", now(new OwnEndpoints(one, List.of(), host)));
    }

    @Test
    void aSeedThatLeadsHereComesLastAndIsDroppedOnceItAlsoLeadsElsewhere() {
        OwnEndpoints own = found(new Machine().card("eth0", "10.0.0.5").route("", "10.0.0.5"));
        own.seen("a", at("10.9.0.99", 61223), true);
        own.answeredByOther(at("10.9.0.99", 7000));
        assertEquals("10.0.0.5:61223 10.9.0.99:61223", now(own, "10.9.0.99"));
        own.answeredByOther(at("10.9.0.99", 61223));
        assertEquals("10.0.0.5:61223", now(own, "10.9.0.99"));
        own.seen("b", at("10.9.0.99", 61223), true);
        assertEquals("10.0.0.5:61223", now(own, "10.9.0.99"));
    }

    @Test
    void aSeedFromWhichThisNodeConnectsIsItsNat() {
        OwnEndpoints own = found(new Machine().card("eth0", "10.0.0.5").route("", "10.0.0.5"));
        own.seen("a", at("203.0.113.7", 40000), false);
        own.seen("a", at("203.0.113.7", 61223), true);
        assertEquals("203.0.113.7:61223 10.0.0.5:61223", now(own, "203.0.113.7"));
    }
}
