package egoist.node.transport.partial;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RecordOffer;
import egoist.protocol.message.IdMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Spreads the members' changed records, so that each node receives each only once. Every restart changes a record, and
 * in a large overlay a flood of them would be most of a node's traffic. A node offers a new record to its neighbours,
 * which request it from the first that offers it. If that one does not deliver, {@link RecordComparison} brings it later.
 */
public final class RecordOffers {
    /** So many requests are remembered. A forgotten one only costs a second copy of its record. */
    static final int REMEMBERED = 1024;

    private final Directory directory;
    private final FrameLinks links;

    /** The offers that this node has taken, the oldest first. */
    @GuardedBy("this")
    private final Set<Version> requested = new LinkedHashSet<>();

    private record Version(GlobalId id, long issuedMicros) {}

    public RecordOffers(Directory directory, FrameLinks links) {
        this.directory = directory;
        this.links = links;
    }

    /** Offers another node's new record on all connections. */
    public void offer(KnownNode node) {
        RecordOffer.Builder offer = RecordOffer.newBuilder()
                .setId(ByteString.copyFrom(node.id().bytes()))
                .setIssuedMicros(node.issuedMicros());
        byte[] frame = LinkEnvelope.newBuilder().setRecordOffer(offer).build().toByteArray();
        int local = directory.local(node.id());
        for (FrameLink link : links.links()) {
            link.send(OutgoingFrame.of(frame, "record_offer"));
            // The record need no longer precede the entry with which a restarted member announces itself.
            if (local >= 0) {
                link.owesRecord(local);
            }
        }
    }

    /** Requests an offered record, unless it is known or has been requested. Returns false if the offer is malformed. */
    public boolean received(FrameLink from, RecordOffer offer) {
        if (offer.getId().size() != IdMap.GLOBAL_BYTES) {
            return false;
        }
        GlobalId id = GlobalId.of(offer.getId().toByteArray());
        KnownNode known = directory.record(id);
        boolean isNew = known == null || known.issuedMicros() < offer.getIssuedMicros();
        if (isNew && isFirst(new Version(id, offer.getIssuedMicros()))) {
            from.send(LinkFrames.request(List.of(id)));
        }
        return true;
    }

    private synchronized boolean isFirst(Version version) {
        boolean first = requested.add(version);
        if (requested.size() > REMEMBERED) {
            requested.remove(requested.iterator().next());
        }
        return first;
    }
}
