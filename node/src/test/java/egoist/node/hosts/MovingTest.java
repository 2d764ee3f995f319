package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests hosts that get their addresses late, change them, or have host names that resolve elsewhere. No node is
 * restarted or reconfigured.
 */
@Tag("live")
@Timeout(300)
class MovingTest {
    private static final Map<String, String> BOTH_BY_UDP = Map.of("n1", "udp", "n3", "udp");
    private static final int SOON = 30;
    /**
     * The time in milliseconds after which both ends have closed a connection that went silent because one end's
     * address no longer exists.
     */
    private static final int SILENCE_MILLIS = 18_000;

    @TempDir
    private Path directory;

    private Hosts hosts;

    @BeforeEach
    void begin() throws Exception {
        hosts = Hosts.begin(directory);
    }

    @AfterEach
    void end() throws Exception {
        if (hosts != null) {
            hosts.close();
        }
    }

    /** Starts three nodes: n1, which the others join through, n2, whose network the test changes, and n3. */
    private List<HostNode> three(String second, String through) throws Exception {
        List<HostNode> nodes = prepareThree(second, through);
        for (HostNode node : nodes) {
            node.start();
        }
        return nodes;
    }

    private List<HostNode> prepareThree(String second, String through) throws Exception {
        HostNode n1 = hosts.node(hosts.host("a", "10.2.0.1/24", "fd00:2::1/64"), "n1", "");
        HostNode n2 = hosts.node(second, "n2", through);
        HostNode n3 = hosts.node(hosts.host("c", "10.2.0.3/24", "fd00:2::3/64"), "n3", "10.2.0.1:61223");
        return List.of(n1, n2, n3);
    }

    @Test
    void machinesWithContainersReachEachOther() throws Exception {
        List<HostNode> nodes = prepareThree(hosts.host("b", "10.2.0.2/24"), "10.2.0.1:61223");
        for (String host : List.of("a", "b", "c")) {
            hosts.containers(hosts.namespace(host));
        }
        for (HostNode node : nodes) {
            node.start();
        }
        hosts.await("each by UDP", 60, () -> nodes.get(1).reached().equals(BOTH_BY_UDP));
        assertEquals("10.2.0.1:61223", nodes.get(0).address());
        assertEquals("10.2.0.2:61223", nodes.get(1).address());
    }

    @Test
    void containersThatComeLaterChangeNothing() throws Exception {
        List<HostNode> nodes = three(hosts.host("b", "10.2.0.2/24"), "10.2.0.1:61223");
        hosts.await("joining", 60, () -> nodes.get(1).reached().equals(BOTH_BY_UDP));
        hosts.containers(hosts.namespace("b"));
        Thread.sleep(8000);
        assertEquals("10.2.0.2:61223", nodes.get(1).address());
        assertFalse(nodes.get(1).log().contains("address:"), nodes.get(1).log());
    }

    @Test
    void aNetworkThatComesUpLaterIsUsed() throws Exception {
        String late = hosts.host("b");
        List<HostNode> nodes = three(late, "10.2.0.1:61223");
        hosts.await("a warning", 60, () -> nodes.get(1).log().contains("no address but loopback"));
        hosts.await("its address", 60, () -> nodes.get(1).log().contains("advertised as 127.0.0.1:"));
        hosts.plug(late);
        hosts.address(late, "10.2.0.2/24");
        hosts.await(
                "joining once the network is up",
                SOON,
                () -> nodes.get(1).reached().equals(BOTH_BY_UDP));
        hosts.await("its new address", SOON, () -> nodes.get(1).address().equals("10.2.0.2:61223"));
    }

    @Test
    void aMachineThatGetsAnotherAddressIsFoundThere() throws Exception {
        String roaming = hosts.host("b", "10.2.0.2/24");
        List<HostNode> nodes = three(roaming, "10.2.0.1:61223");
        hosts.await("joining", 60, () -> nodes.get(1).reached().equals(BOTH_BY_UDP));
        // A link that fails while it is being opened is chosen again only in a later epoch.
        hosts.await(
                "links at the old address",
                90,
                () -> nodes.get(1).linkedWith("n1") && nodes.get(1).linkedWith("n3"));
        hosts.noAddress(roaming, "10.2.0.2/24");
        hosts.address(roaming, "10.2.0.77/24");
        hosts.await(
                "the others know its new address",
                SOON,
                () -> nodes.get(0).get("/v1/members").toString().contains("10.2.0.77:61223")
                        && nodes.get(2).get("/v1/members").toString().contains("10.2.0.77:61223"));
        hosts.await(
                "links with it",
                SOON,
                () -> nodes.get(1).linkedWith("n1") && nodes.get(1).linkedWith("n3"));
        assertTrue(nodes.get(0).ready() && nodes.get(2).ready(), "the others stayed ready");
    }

    @Test
    void ipv6TakesOverWhenIpv4IsLost() throws Exception {
        String both = hosts.host("b", "10.2.0.2/24");
        List<HostNode> nodes = prepareThree(both, "10.2.0.1:61223");
        // Without a route, n3 would not advertise its IPv6 address, and n2 could not dial it.
        hosts.defaultRoute(hosts.namespace("c"), "fd00:2::1");
        for (HostNode node : nodes) {
            node.start();
        }
        hosts.await("joining", 60, () -> nodes.get(1).reached().equals(BOTH_BY_UDP));
        assertEquals("10.2.0.2:61223", nodes.get(1).address());
        hosts.await(
                "links by IPv4",
                90,
                () -> nodes.get(1).linkedWith("n1") && nodes.get(1).linkedWith("n3"));
        // A node dials the address that answered its pings, so with both families it might have linked by IPv6.
        hosts.address(both, "fd00:2::2/64");
        hosts.noAddress(both, "10.2.0.2/24");
        hosts.await("IPv6 is announced", SOON, () -> nodes.get(1).address().equals("[fd00:2::2]:61223"));
        hosts.await(
                "links by IPv6",
                SOON,
                () -> nodes.get(1).linkedWith("n1") && nodes.get(1).linkedWith("n3"));
    }

    @Test
    void aNameServerOutageBlocksNoNode() throws Exception {
        Path answers = directory.resolve("answers");
        for (String name : List.of("a", "b", "c")) {
            hosts.nameServer(hosts.namespace(name), "10.2.0.9");
        }
        hosts.serve(hosts.host("dns", "10.2.0.9/24"), NameServer.class, "10.2.0.9", answers.toString());
        String named = hosts.host("b", "10.2.0.2/24");
        HostNode n1 = hosts.node(hosts.host("a", "10.2.0.1/24"), "n1", "").start();
        HostNode n2 = hosts.node(named, "n2", "n1.example:61223").start();
        hosts.await("a node without a name server", 60, () -> n2.log().contains("unknown host"));
        Files.writeString(answers, "10.2.0.1\n");
        hosts.await(
                "joining by a name that is known at last",
                60,
                () -> n2.reached().containsKey("n1"));
        n2.close();
        Files.writeString(answers, "10.2.0.200\n10.2.0.2\n");
        hosts.node(named, "n2", "10.2.0.1:61223")
                .with("advertise", "n2.example")
                .start();
        HostNode n3 = hosts.node(hosts.host("c", "10.2.0.3/24"), "n3", "10.2.0.1:61223")
                .start();
        hosts.await("the second address of a name", 60, () -> n3.reached().equals(Map.of("n1", "udp", "n2", "udp")));
        Files.delete(answers);
        double worst = 0;
        for (int i = 0; i < 30; i++) {
            Thread.sleep(1000);
            worst = Math.max(worst, n1.metric("egoist_turn_age_seconds"));
        }
        assertTrue(worst < 2, "the thread of the peer stood still for " + worst + " s");
        assertEquals("udp", n3.reached().get("n2"), "by the last good address");
        hosts.noAddress(named, "10.2.0.2/24");
        hosts.address(named, "10.2.0.22/24");
        Files.writeString(answers, "10.2.0.22\n");
        Thread.sleep(SILENCE_MILLIS);
        hosts.await("a name that leads elsewhere", 90, () -> n3.linkedWith("n2") && n1.linkedWith("n2"));
    }
}
