package egoist.node.transport.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PathRequestTest {
    private static final GlobalId EXIT = new GlobalId(99, 99);

    private final Identity entry = Identity.selfSigned("n1", "test");

    PathRequestTest() throws GeneralSecurityException {}

    private static List<GlobalId> relays(int count) {
        return IntStream.range(0, count).mapToObj(i -> new GlobalId(i, i)).toList();
    }

    private byte[] encode(List<GlobalId> relays) {
        return PathRequest.sign(entry, "test", relays, EXIT, 7).encodeAfter(new byte[0]);
    }

    private static PathRequest read(byte[] bytes) throws IOException {
        return PathRequest.read(new ByteArrayInputStream(bytes));
    }

    @Test
    void aRequestHasOneToSixteenRelaysAndNoLoop() throws IOException {
        assertEquals(relays(16), read(encode(relays(16))).relays());
        GlobalId relay = new GlobalId(1, 1);
        for (List<GlobalId> wrong : List.of(
                relays(0), relays(17), List.of(relay, relay), List.of(relay, entry.id()), List.of(EXIT, relay))) {
            assertThrows(IOException.class, () -> read(encode(wrong)), wrong.toString());
        }
    }

    @Test
    void theSignatureCoversEveryByteAndTheOverlay() throws IOException {
        byte[] bytes = encode(relays(2));
        assertTrue(read(bytes).isSignedBy(entry.publicKey(), "test"));
        assertFalse(read(bytes).isSignedBy(entry.publicKey(), "other"));
        for (int i = 1; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 0x40;
            assertFalse(read(changed).isSignedBy(entry.publicKey(), "test"), "byte " + i);
        }
    }

    @Test
    void aMemberAcceptsARequestOnlyFromItsPredecessor() throws IOException {
        List<GlobalId> relays = relays(2);
        PathRequest path = read(encode(relays));
        assertTrue(path.hasStep(entry.id(), relays.get(0)) && path.hasStep(relays.get(1), EXIT));
        assertFalse(path.hasStep(entry.id(), relays.get(1)));
        assertFalse(path.hasStep(relays.get(1), relays.get(0)));
        assertFalse(path.hasStep(EXIT, entry.id()));
        assertFalse(path.hasStep(EXIT, new GlobalId(50, 50)));
    }
}
