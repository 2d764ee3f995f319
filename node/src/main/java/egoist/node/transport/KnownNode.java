package egoist.node.transport;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.SignedRecord;
import java.util.List;

/**
 * The checked record of a node: its addresses and its keys.
 *
 * @param id hash of its key
 * @param publicKey Ed25519 key for its announcements
 * @param probeKey X25519 key for its probes, new at each start
 * @param name its name for people
 * @param endpoints where others reach it, at least one, the best for unknown nodes first
 * @param issuedMicros time of its start; the later of two records is valid
 * @param roster whether it keeps the roster and is not a member
 * @param signed the received record, for forwarding
 */
record KnownNode(
        GlobalId id,
        byte[] publicKey,
        byte[] probeKey,
        String name,
        List<Endpoint> endpoints,
        long issuedMicros,
        boolean roster,
        SignedRecord signed) {
    KnownNode(
            GlobalId id,
            byte[] publicKey,
            byte[] probeKey,
            String name,
            Endpoint endpoint,
            long issuedMicros,
            boolean roster,
            SignedRecord signed) {
        this(id, publicKey, probeKey, name, List.of(endpoint), issuedMicros, roster, signed);
    }

    /** The streams that it carries for others, see {@link Legs}; 0 for none. */
    int carries() {
        try {
            return NodeRecord.parseFrom(signed.getPayload()).getCarries();
        } catch (InvalidProtocolBufferException e) {
            return 0;
        }
    }

    /** The endpoint to try first. */
    Endpoint endpoint() {
        return endpoints.get(0);
    }
}
