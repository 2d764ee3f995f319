package egoist.node.stream;

import static egoist.node.rig.StreamOverlay.connect;
import static egoist.node.rig.StreamOverlay.rules;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.Loopback;
import egoist.node.rig.StreamOverlay;
import egoist.node.rig.TestService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests port ranges, Unix sockets and fallbacks between running nodes. */
@Timeout(600)
@Tag("slow")
class ServiceKindsTest {
    private static StreamOverlay streams;

    @TempDir
    private Path sockets;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        streams = new StreamOverlay(directory, 3);
    }

    @AfterAll
    static void stop() {
        streams.close();
    }

    private static void expose(int member, String rule) throws InterruptedException {
        streams.follow(member, rules(rule, "", ""));
        streams.awaitCarried(member);
    }

    /** Starts a service that answers with its label and everything that it has received. */
    private static TestService labelled(String label) throws IOException {
        return new TestService(socket -> {
            byte[] request = socket.getInputStream().readAllBytes();
            socket.getOutputStream().write(label.getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().write(request);
        });
    }

    private static String ask(int port) throws IOException {
        try (Socket socket = connect(port)) {
            socket.getOutputStream().write('?');
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static ServerSocketChannel listen(Path path) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
    }

    private static List<String> forward(String rule) {
        return streams.node(1).streams().follow(rules("", rule, "nobody"));
    }

    private static String lastFailure() {
        List<String> failures = StreamProbes.failures(streams.node(1));
        return failures.isEmpty() ? "" : failures.get(failures.size() - 1);
    }

    @Test
    void eachPortOfARangeReachesItsCounterpart() throws Exception {
        try (TestService service = labelled("middle")) {
            expose(2, "10-12=" + (service.port() - 1) + "-" + (service.port() + 1) + " to n1");
            int[] port = new int[1];
            // Only one port is known to be free, so try until the one before it is free as well.
            Await.until(
                    "two free ports",
                    () -> {
                        port[0] = Loopback.freePort();
                        return forward(port[0] - 1 + "-" + port[0] + " -> n2:10-11")
                                .isEmpty();
                    },
                    () -> "");
            assertEquals("middle?", ask(port[0]));
            int outside = streams.forward("n2:13");
            assertThrows(IOException.class, () -> ask(outside));
        }
    }

    @Test
    void aRuleForUdpDoesNotOpenTheTcpPort() throws Exception {
        try (TestService service = labelled("secret")) {
            expose(2, service.port() + "/udp to all");
            int port = streams.forward("n2:" + service.port());
            assertThrows(IOException.class, () -> ask(port));
            assertTrue(lastFailure().startsWith("not-exposed"), lastFailure());
            assertEquals(0, service.served.get());
        }
    }

    /** The data exceed the sockets' buffers, and the answer starts only after the request has ended. */
    @Test
    void unixSocketsCarryDataAndHalfClosesAtBothEnds() throws Exception {
        byte[] data = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(data);
        Path local = sockets.resolve("c");
        try (ServerSocketChannel server = listen(sockets.resolve("s"))) {
            CompletableFuture<Void> served =
                    CompletableFuture.runAsync(() -> echoAfterEnd(server), task -> new Thread(task).start());
            expose(2, "80=" + sockets.resolve("s") + " to n1");
            assertEquals(List.of(), forward(local + " -> n2:81 or n2:80"));
            try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(local))) {
                Channels.newOutputStream(client).write(data); // a channel may write only a part
                client.shutdownOutput();
                assertArrayEquals(data, Channels.newInputStream(client).readAllBytes());
            }
            served.get();
        }
        int port = streams.forward("n2:80");
        assertThrows(IOException.class, () -> ask(port));
        assertTrue(lastFailure().contains("refused at " + sockets.resolve("s")), lastFailure());
    }

    private static void echoAfterEnd(ServerSocketChannel server) {
        try (SocketChannel connection = server.accept()) {
            Channels.newOutputStream(connection)
                    .write(Channels.newInputStream(connection).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aSocketFileFollowsItsRule() throws Exception {
        Path path = sockets.resolve("c");
        listen(path).close(); // leaves a stale file, like a killed node
        try (TestService echo = new TestService(TestService.Work::echo)) {
            streams.expose(2, 7, echo.port());
            assertEquals(List.of(), forward(path + " -> n2:7"));
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
            assertEquals(List.of(), forward(path + " mode=660 -> n2:7"));
            assertEquals("rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
            try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
                client.write(ByteBuffer.allocate(1));
                assertEquals(1, client.read(ByteBuffer.allocate(1)));
                forward("");
                assertEquals(-1, client.read(ByteBuffer.allocate(1)), "the connection ends with its rule");
            }
        }
        try (Stream<Path> left = Files.list(sockets)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void otherFilesAndLiveSocketsAreNeverReplaced() throws Exception {
        Path file = Files.writeString(sockets.resolve("f"), "data");
        assertTrue(forward(file + " -> n2:7").get(0).contains("is not a socket"));
        assertEquals("data", Files.readString(file));
        assertTrue(forward(sockets.resolve("no/s") + " -> n2:7").get(0).contains("directory does not exist"));
        Path live = sockets.resolve("l");
        try (ServerSocketChannel other = listen(live)) {
            assertTrue(forward(live + " -> n2:7").get(0).contains("another program listens"));
            assertTrue(other.isOpen());
        }
        assertEquals(List.of(), forward(live + " -> n2:7"), "a reload retries");
        Files.delete(live);
        Files.writeString(live, "data");
        forward("");
        assertTrue(Files.exists(live));
    }

    @Test
    void aForwardUsesTheFirstMemberThatWorks() throws Exception {
        try (TestService first = labelled("first");
                TestService second = labelled("second")) {
            expose(2, "80=" + Loopback.freePort() + " to all");
            streams.expose(3, 80, second.port());
            int port = streams.forward("absent:80 or n2:81 or n2:80 or n3:80");
            assertEquals("second?", ask(port), "an unknown member, a refusal and a dead service lose no data");
            streams.expose(2, 80, first.port());
            assertEquals("first?", ask(port));
            int hopeless = streams.forward("n2:81 or n3:81");
            assertThrows(IOException.class, () -> ask(hopeless));
            assertFalse(lastFailure().contains("trying the next"), lastFailure());
        }
    }

    @Test
    @Tag("live")
    @Tag("alone")
    void aSilentMemberDelaysOnlyOneConnection(@TempDir Path directory) throws Exception {
        try (StreamOverlay own = new StreamOverlay(new LocalOverlay(directory, LocalOverlay.quick(2)), 3);
                TestService first = labelled("first");
                TestService second = labelled("second")) {
            own.expose(2, 80, first.port());
            own.expose(3, 80, second.port());
            int port = own.forward("n2:80 or n3:80");
            assertEquals("first?", ask(port));
            own.overlay.cut(own.overlay.endpoint(1), own.overlay.endpoint(2));
            for (long limitMillis : new long[] {7000, 1000}) {
                long began = System.nanoTime();
                assertEquals("second?", ask(port));
                long millis = (System.nanoTime() - began) / 1_000_000;
                assertTrue(millis < limitMillis, millis + " ms");
            }
        }
    }
}
