package egoist.node.stream.udp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.stream.udp.ModelWorld.Datagram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forged, repeated and malformed input to the protocol of UDP flows. */
@Tag("slow")
class HostileFlowsTest extends ModelFlows {
    private static final InetSocketAddress STRANGER = ModelWorld.address(198, 99, 9);

    /** Returns the datagram in which the laptop sends some data, without delivering it. */
    private Datagram intercept() {
        world.passes = datagram -> false;
        forward.send(CLIENT, TEXT);
        world.passes = datagram -> true;
        return world.wire.get(world.wire.size() - 1);
    }

    private static String deliver(ModelNode to, InetSocketAddress from, byte[] bytes) {
        return to.flows.receive(from, true, bytes.clone(), bytes.length);
    }

    @Test
    void noPlainTextIsOnTheWire() {
        settle();
        longestGap(1000);
        assertTrue(world.wire.size() > 40);
        assertFalse(
                world.wire.stream().anyMatch(datagram -> new String(datagram.bytes(), ISO_8859_1).contains("PLAIN")));
    }

    @Test
    void aRepeatedDatagramIsDeliveredOnce() {
        settle();
        byte[] bytes = intercept().bytes();
        assertEquals(null, deliver(nas, laptop.outer, bytes));
        assertEquals("flow-replayed", deliver(nas, laptop.outer, bytes));
        assertEquals("flow-replayed", deliver(nas, STRANGER, bytes));
        assertEquals(2, nas.sockets.get(0).received);
    }

    @Test
    void aDatagramThatThousandsHaveOvertakenIsStillDelivered() {
        settle();
        byte[] tooLate = intercept().bytes();
        byte[] late = intercept().bytes();
        for (int i = 1; i < ReplayWindow.SIZE; i++) {
            assertEquals(null, deliver(nas, laptop.outer, intercept().bytes()));
        }
        assertEquals("flow-replayed", deliver(nas, laptop.outer, tooLate));
        assertEquals(null, deliver(nas, laptop.outer, late));
    }

    @Test
    void everyChangeToADatagramIsRejectedAndHarmsNothing() {
        settle();
        byte[] good = intercept().bytes();
        Set<String> reasons = new HashSet<>();
        for (int bit = 8 * Flows.NODE_HEADER; bit < 8 * good.length; bit++) {
            byte[] changed = good.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            reasons.add(deliver(nas, laptop.outer, changed));
        }
        for (int length = 0; length < good.length + 20; length++) {
            reasons.add(
                    length == good.length ? "flow-malformed" : deliver(nas, laptop.outer, Arrays.copyOf(good, length)));
        }
        assertEquals(Set.of("flow-unknown-sender", "flow-malformed", "flow-forged", "flow-replayed"), reasons);
        assertEquals(1, nas.sockets.get(0).received);
        assertEquals(null, deliver(nas, laptop.outer, good), "a forged sequence number has not moved the window");
    }

    @Test
    void aDatagramThatIsReflectedToItsSenderIsRejected() {
        settle();
        byte[] bytes = intercept().bytes();
        assertTrue(Set.of("flow-forged", "flow-replayed")
                .contains(laptop.flows.receive(nas.outer, false, bytes, bytes.length)));
    }

    @Test
    void aForgedSourceAddressGetsNoDataAndNoMoreBytesThanItSent() {
        settle();
        world.wire.clear();
        List<Datagram> diverted = new ArrayList<>();
        world.passes = datagram -> !(datagram.toExit() && diverted.add(datagram));
        longestGap(1200);
        diverted.forEach(datagram -> deliver(nas, STRANGER, datagram.bytes()));
        world.run(10);
        List<Integer> answers = world.wire.stream()
                .filter(datagram -> datagram.to().equals(STRANGER))
                .map(datagram -> datagram.bytes().length)
                .toList();
        List<Integer> pings = diverted.stream()
                .map(datagram -> datagram.bytes().length)
                .filter(length -> length != TEXT.length + 72)
                .toList();
        assertFalse(pings.isEmpty());
        assertEquals(pings.size(), answers.size());
        assertTrue(Collections.max(answers) <= Collections.min(pings), answers + " for " + pings);
    }

    @Test
    void aRelayPassesOnOnlyWhatComesFromTheMembersAddress() {
        world.delay(laptop, nas, 100);
        ModelNode relay = relay("r1", 5, 5);
        settle();
        byte[] bytes = intercept().bytes();
        world.wire.clear();
        assertEquals("flow-unknown-sender", deliver(relay, STRANGER, bytes));
        assertEquals(List.of(), world.wire);
        assertEquals(null, deliver(relay, laptop.outer, bytes));
        assertEquals(List.of(nas.outer), world.wire.stream().map(Datagram::to).toList());
    }

    @Test
    void aHandshakeWithAnotherMembersKeyGivesNoSession() throws Exception {
        DtlsHandshake client = new DtlsHandshake(ModelWorld.credentials("r1"), ModelWorld.OVERLAY, nas.id, 1, true);
        DtlsHandshake server =
                new DtlsHandshake(ModelWorld.credentials("nas"), ModelWorld.OVERLAY, laptop.id, 1, false);
        List<Message> flight = client.advance(ByteBuffer.allocate(0));
        for (DtlsHandshake next = server; !flight.isEmpty(); next = next == server ? client : server) {
            List<Message> answers = new ArrayList<>();
            for (Message message : flight) {
                answers.addAll(next.advance(((Message.Keys) message).records()));
            }
            flight = answers;
        }
        assertTrue(server.isFinished());
        assertTrue(assertThrows(SSLException.class, () -> server.session(0))
                .getMessage()
                .contains("answers instead of"));
    }

    private static void feed(Carrier carrier, Message... messages) {
        byte[] bytes = FuzzedFlows.framed(messages);
        carrier.receive(bytes, 0, bytes.length);
    }

    @Test
    void aMalformedMessageClosesItsCarrier() {
        Message data = new Message.Data(53, 1, ByteBuffer.wrap(TEXT));
        feed(nas.flows.accept(laptop.id), data, new Message.Hello(1), data);
        Carrier tooLong = nas.flows.accept(laptop.id);
        tooLong.receive(new byte[] {-1, -1}, 0, 2);
        feed(tooLong, new Message.Hello(2), data);
        assertEquals(List.of("flow-malformed", "flow-malformed"), nas.rejections);
        assertEquals(List.of(), nas.sockets);
        feed(nas.flows.accept(laptop.id), new Message.Hello(3), new Message.Unknown((byte) 99), data);
        assertEquals(1, nas.sockets.size(), "a message of a later version is ignored");
    }

    @Test
    void aMemberCannotKeepTheExitBusyWithHandshakesOrAssociations() {
        Carrier carrier = nas.flows.accept(laptop.id);
        feed(carrier, new Message.Hello(0));
        for (int session = 0; session < 10; session++) {
            feed(carrier, new Message.Keys(session, ByteBuffer.allocate(0)));
        }
        assertEquals(Collections.nCopies(9, "flow-handshake"), nas.rejections);
        for (int association = 1; association <= 20; association++) {
            feed(
                    nas.flows.accept(laptop.id),
                    new Message.Hello(association),
                    new Message.Data(53, 1, ByteBuffer.wrap(TEXT)));
        }
        assertEquals(16, nas.flows.snapshot().open().size());
    }

    /** Returns a handshake record of epoch 1, which the engine stores for later. */
    private static Message.Keys futureRecord(int number, int bytes) {
        ByteBuffer record = ByteBuffer.allocate(13 + bytes).put((byte) 22).putShort((short) 0xFEFD);
        return new Message.Keys(
                1, record.putLong(1L << 48 | number).putShort((short) bytes).rewind());
    }

    @Test
    void aHandshakeIsLimitedInBytes() {
        Carrier carrier = nas.flows.accept(laptop.id);
        feed(carrier, new Message.Hello(0));
        for (int number = 0; number < 3; number++) {
            feed(carrier, futureRecord(number, 15_000));
        }
        assertEquals(List.of(), nas.rejections);
        feed(carrier, futureRecord(3, 15_000));
        assertEquals(List.of("flow-handshake"), nas.rejections);
    }

    @Test
    void aHandshakeIsLimitedInTime() {
        Carrier carrier = nas.flows.accept(laptop.id);
        feed(carrier, new Message.Hello(0), futureRecord(0, 100));
        world.run(19_000);
        feed(carrier, futureRecord(1, 100));
        assertEquals(List.of(), nas.rejections);
        world.run(1000);
        feed(carrier, new Message.Unknown((byte) 99));
        assertEquals(List.of("flow-handshake"), nas.rejections);
    }

    @Test
    void anExitCannotMakeTheEntryPingStrangersUnasked() {
        settle();
        feed(laptop.carriers.get(0), new Message.Punch(STRANGER));
        world.passes = datagram -> false;
        world.run(4000);
        assertFalse(world.wire.stream().anyMatch(datagram -> datagram.to().equals(STRANGER)));
    }

    @Test
    void punchingSendsFewDatagramsToAnAddressThatTheEntryNames() {
        settle();
        for (int i = 0; i < 35; i++) {
            laptop.carriers.get(0).send(new Message.Punch(STRANGER));
            world.run(100);
        }
        assertEquals(
                Collections.nCopies(6, 66),
                world.wire.stream()
                        .filter(datagram -> datagram.to().equals(STRANGER))
                        .map(datagram -> datagram.bytes().length)
                        .toList());
    }

    @Test
    void theFlowsOfAMemberThatIsPutOnTheDenyListEnd(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("denied"), "");
        DenyList denied = DenyList.from(file);
        nas.flows = new Flows(
                nas, Credentials.insecure(ModelWorld.credentials("nas").identity(), denied), ModelWorld.OVERLAY);
        settle();
        byte[] bytes = intercept().bytes();
        Files.writeString(file, laptop.id + "\n");
        assertTrue(denied.reload());
        world.run(1000);
        assertEquals("denied", nas.accesses.get(0).outcome());
        assertEquals("flow-unknown-sender", deliver(nas, laptop.outer, bytes));
    }

    @Test
    void theWindowAgreesWithASetOfAllNumbers() {
        SplittableRandom random = new SplittableRandom(1);
        ReplayWindow window = new ReplayWindow();
        Set<Long> seen = new HashSet<>();
        long highest = -1;
        for (int i = 0; i < 200_000; i++) {
            int step = switch (random.nextInt(1000)) {
                case 0 -> random.nextInt(3 * ReplayWindow.SIZE);
                default -> random.nextBoolean() ? random.nextInt(-70, 10) : random.nextInt(-ReplayWindow.SIZE - 100, 0);
            };
            long sequence = Math.max(0, highest + step);
            boolean expected = highest - sequence < ReplayWindow.SIZE && seen.add(sequence);
            assertEquals(expected, window.isNew(sequence));
            if (expected) {
                window.add(sequence);
                highest = Math.max(highest, sequence);
            }
        }
    }
}
