package egoist.node.transport.frame;

import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.Signing;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A signed request to open an encrypted channel from one node to another through one or more relaying nodes. The first
 * node of the path signs it, so that a relay can neither change the path nor make a request in another node's name. On
 * the wire, the request follows a header of type {@link ProbeRecord#PATH}, and each relay passes it on unchanged:
 *
 * <p>{@code number of nodes u8 | nonce u64 | id of each node on the path, 16 B each | signature 64 B}
 *
 * @param members the first node (entry), the relays and the last node (exit)
 */
public record PathRequest(List<GlobalId> members, long nonce, byte[] signature) {
    public static final int MAX_RELAYS = 16;

    private static final String PURPOSE = "path";
    private static final int ID_BYTES = 2 * Long.BYTES;

    public static PathRequest sign(Identity entry, String overlay, List<GlobalId> relays, GlobalId exit, long nonce) {
        List<GlobalId> members = new ArrayList<>(relays);
        members.add(0, entry.id());
        members.add(exit);
        return new PathRequest(List.copyOf(members), nonce, entry.sign(PURPOSE, overlay, payload(members, nonce)));
    }

    /**
     * Reads a request without checking its signature.
     *
     * @throws IOException also if the path has a loop or too many relays
     */
    public static PathRequest read(InputStream from) throws IOException {
        DataInputStream in = new DataInputStream(from);
        int count = in.readUnsignedByte();
        if (count < 3 || count > MAX_RELAYS + 2) {
            throw new IOException("a path that does not have 1 to " + MAX_RELAYS + " relays");
        }
        long nonce = in.readLong();
        List<GlobalId> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new GlobalId(in.readLong(), in.readLong()));
        }
        if (Set.copyOf(members).size() < count) {
            throw new IOException("a path with a loop");
        }
        byte[] signature = new byte[Signing.SIGNATURE_BYTES];
        in.readFully(signature);
        return new PathRequest(List.copyOf(members), nonce, signature);
    }

    private static byte[] payload(List<GlobalId> members, long nonce) {
        ByteBuffer bytes = ByteBuffer.allocate(1 + Long.BYTES + members.size() * ID_BYTES)
                .put((byte) members.size())
                .putLong(nonce);
        members.forEach(member -> bytes.put(member.bytes()));
        return bytes.array();
    }

    /** Returns the request after the record that precedes it. */
    public byte[] encodeAfter(byte[] record) {
        byte[] payload = payload(members, nonce);
        return ByteBuffer.allocate(record.length + payload.length + signature.length)
                .put(record)
                .put(payload)
                .put(signature)
                .array();
    }

    public boolean isSignedBy(byte[] publicKey, String overlay) {
        return Signing.verify(publicKey, PURPOSE, overlay, payload(members, nonce), signature);
    }

    public GlobalId entry() {
        return members.get(0);
    }

    public GlobalId exit() {
        return members.get(members.size() - 1);
    }

    public List<GlobalId> relays() {
        return members.subList(1, members.size() - 1);
    }

    /** Returns whether the path leads from the first member straight to the second. */
    public boolean hasStep(GlobalId from, GlobalId to) {
        int index = members.indexOf(to);
        return index > 0 && members.get(index - 1).equals(from);
    }

    /** Returns the member that follows the entry or a relay. */
    public GlobalId after(GlobalId member) {
        return members.get(members.indexOf(member) + 1);
    }
}
