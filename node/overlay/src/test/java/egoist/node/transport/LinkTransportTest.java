package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.NodeSettings;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.rig.Loopback;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.wire.LinkEnvelope;
import egoist.protocol.PeerRecipe;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the order of events when a connection opens and closes. */
class LinkTransportTest {
    @TempDir
    private Path directory;

    private final class End implements AutoCloseable {
        private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
        private final LinkContext context;
        private final LinkTransport transport;

        private End(String name) throws Exception {
            Endpoint listen = new Endpoint(Loopback.HOST, 0);
            Credentials credentials = Credentials.insecure(Identity.selfSigned(name, "test"), DenyList.empty());
            NodeCounters counters = new NodeCounters();
            ServerSocket server = LinkTransport.bind(listen);
            context = LinkContext.of(
                    NodeSettings.of("test", listen, directory, credentials, PeerRecipe.bestResponse(2)),
                    counters,
                    new NodeThreads(name, counters, event -> {}),
                    TestClock.of(System::currentTimeMillis, 0, () -> 0), // no deadline ever passes
                    event -> {},
                    new ProbeKeys(),
                    server);
            transport = new LinkTransport(context, server);
            transport.start((from, body) -> received.add(body), new LinkTransport.Watcher() {});
        }

        @Override
        public void close() {
            transport.close();
            context.deadlines().close();
            context.addresses().close();
        }
    }

    @Test
    void aDialIsReportedAfterItsConnectionIsRegisteredAndTheFarewellComesLast() throws Exception {
        try (End caller = new End("caller");
                End callee = new End("callee")) {
            FrameLinks links = caller.transport;
            CompletableFuture<Boolean> registered = new CompletableFuture<>();
            links.dial(
                    Callee.of(callee.context.directory().self()),
                    true,
                    link -> registered.complete(link != null && links.link(link.local()) == link));
            assertTrue(registered.get(60, TimeUnit.SECONDS));

            LinkConnection connection = caller.transport.links().get(0);
            for (int number = 0; number < 100; number++) {
                connection.send(OutgoingFrame.urgent(new byte[] {(byte) number}, "test"));
            }
            connection.hangUp();
            for (int number = 0; number < 100; number++) {
                assertEquals(number, callee.received.poll(60, TimeUnit.SECONDS)[0]);
            }
            byte[] last = callee.received.poll(60, TimeUnit.SECONDS);
            assertTrue(LinkEnvelope.parseFrom(last).hasFarewell());
        }
    }
}
