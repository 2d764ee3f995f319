package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.ReceivedItems;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestProxy;
import egoist.node.rig.TestService;
import egoist.node.state.DataDirectory;
import egoist.node.stream.StreamProbes;
import egoist.node.stream.rule.StreamRules;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that has neither DNS nor UDP, and reaches the founder only through an HTTP proxy. */
@Tag("slow")
class ProxiedMemberTest {
    private static void assertEchoes(int port) throws IOException {
        try (Socket socket = StreamOverlay.connect(port)) {
            StreamOverlay.echoMillis(socket);
        }
    }

    @Test
    void streamsAndMessagesPassInBothDirectionsAlsoAfterTheFounderRestarts(@TempDir Path directory) throws Exception {
        try (LocalOverlay overlay = new LocalOverlay(directory, LocalOverlay.fast(2));
                TestService echo = new TestService(TestService.Work::echo);
                TestProxy proxy = new TestProxy(request -> TestProxy.OPEN)) {
            overlay.datagrams = false;
            List<Endpoint> name =
                    List.of(new Endpoint("founder.example", overlay.endpoint(1).port()));
            int inwards = Loopback.freePort();
            int outwards = Loopback.freePort();
            StreamRules rules = StreamOverlay.rules("7=" + echo.port() + " to n2", inwards + " -> n2:7", "");
            NodeSettings settings = overlay.settings(1)
                    .withAdvertised(name)
                    .withBootstraps(List.of())
                    .withHidden(NodeSettings.Hidden.FALSE);
            Node founder = overlay.start(settings);
            founder.streams().follow(rules);
            Node member = overlay.start(overlay.settings(2)
                    .withBootstraps(name)
                    .withHttpProxy(new HttpProxy(proxy.address(), null, List.of())));
            member.streams().follow(StreamOverlay.rules("7=" + echo.port() + " to n1", outwards + " -> n1:7", ""));
            overlay.await(
                    "joining", Await.DEADLINE, () -> overlay.whole() && StreamProbes.isCarriedBy(founder, member.id()));
            assertTrue(member.members().get(0).hidden());
            assertEchoes(outwards);
            assertEchoes(inwards);
            ReceivedItems behindProxy = ReceivedItems.of(member);
            ReceivedItems.publish(founder, "inwards");
            behindProxy.expect(founder, "inwards");

            overlay.crash(founder);
            try (DataDirectory data = DataDirectory.open(settings.dataDirectory());
                    Node restarted = Node.startOn(data, settings, StoreLimits.DEFAULT, event -> {}, rules, List.of())) {
                restarted.streams().follow(rules);
                assertEchoes(outwards);
                assertEchoes(inwards);
                ReceivedItems outside = ReceivedItems.of(restarted);
                ReceivedItems.publish(member, "outwards");
                outside.expect(member, "outwards");
                assertEquals(List.of(), StreamProbes.failures(restarted));
            }
            assertTrue(proxy.requests.stream().allMatch(request -> request.startsWith("CONNECT " + name.get(0) + " ")));
        }
    }
}
