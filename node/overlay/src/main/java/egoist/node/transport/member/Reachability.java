package egoist.node.transport.member;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.wire.NodeRecord;
import egoist.protocol.message.IdMap;
import java.util.List;

/**
 * What a node announces about whether other nodes can dial it. A node is either {@code OPEN}, which means that it
 * accepts incoming connections, or {@code HIDDEN} behind a NAT or firewall.
 *
 * @param vias the rendezvous peers of a node behind a NAT or firewall: the reachable members to which it stays
 *     connected, and which forward requests for it to connect back
 */
public record Reachability(Kind kind, List<GlobalId> vias) {
    public static final int MAX_VIAS = 2;
    public static final Reachability OPEN = new Reachability(Kind.OPEN, List.of());

    enum Kind {
        OPEN,
        HIDDEN
    }

    public static Reachability hidden(List<GlobalId> vias) {
        return new Reachability(Kind.HIDDEN, List.copyOf(vias));
    }

    /**
     * Reads the fields of a record. Malformed and surplus rendezvous peers are ignored, and an unknown kind counts as
     * open.
     */
    public static Reachability of(NodeRecord record) {
        return switch (record.getReach()) {
            case OPEN, REACH_UNSPECIFIED, UNRECOGNIZED -> OPEN;
            case HIDDEN ->
                hidden(record.getViaList().stream()
                        .filter(id -> id.size() == IdMap.GLOBAL_BYTES)
                        .map(id -> GlobalId.of(id.toByteArray()))
                        .distinct()
                        .limit(MAX_VIAS)
                        .toList());
        };
    }

    public NodeRecord.Builder writeTo(NodeRecord.Builder record) {
        vias.forEach(via -> record.addVia(ByteString.copyFrom(via.bytes())));
        return record.setReach(
                switch (kind) {
                    case OPEN -> NodeRecord.Reach.OPEN;
                    case HIDDEN -> NodeRecord.Reach.HIDDEN;
                });
    }
}
