package egoist.node.transport.partial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.Endpoint;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.rig.LocalOverlay;
import egoist.node.transport.frame.FakeLinks;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RecordOffer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node with two neighbours, which offer it the records of a third member. */
class RecordOffersTest {
    private final NodeRecords member = signer("member");
    private final Directory directory = new Directory(record(signer("self"), 1), 16);
    private final FakeLinks links = new FakeLinks();
    private final FakeLinks.Link first = links.connect(1, record(signer("first"), 1));
    private final FakeLinks.Link second = links.connect(2, record(signer("second"), 1));
    private final RecordOffers offers = new RecordOffers(directory, links);

    RecordOffersTest() throws GeneralSecurityException {}

    private static NodeRecords signer(String name) throws GeneralSecurityException {
        Identity identity = Identity.selfSigned(name, "test");
        return new NodeRecords(Credentials.sharedKey(identity, LocalOverlay.KEY, DenyList.empty()), "test", null);
    }

    private static KnownNode record(NodeRecords signer, long issuedMicros) {
        return signer.own(new byte[32], List.of(new Endpoint("127.0.0.1", 1)), false, issuedMicros);
    }

    private RecordOffer offer(long issuedMicros) {
        return RecordOffer.newBuilder()
                .setId(ByteString.copyFrom(member.credentials().identity().id().bytes()))
                .setIssuedMicros(issuedMicros)
                .build();
    }

    @Test
    void aNewRecordIsOfferedToAllNeighboursInPlaceOfItself() throws Exception {
        offers.offer(record(member, 7));
        for (FakeLinks.Link link : List.of(first, second)) {
            assertEquals(List.of("record_offer"), link.sent());
            ByteBuffer body = ByteBuffer.wrap(link.frames().get(0).frame()).position(Frames.HEADER);
            assertEquals(offer(7), LinkEnvelope.parseFrom(body).getRecordOffer());
        }
    }

    @Test
    void onlyANewerRecordIsRequestedAndOnlyFromTheFirstThatOffersIt() {
        directory.accept(record(member, 7));
        for (long issuedMicros : List.of(6L, 7L, 8L)) {
            assertTrue(offers.received(first, offer(issuedMicros)));
            assertTrue(offers.received(second, offer(issuedMicros)));
        }
        assertEquals(List.of("record_request"), first.sent());
        assertEquals(List.of(), second.sent());
    }

    @Test
    void offersOfInventedRecordsHideNoRealOneAndFillNoMemory() {
        for (int invented = 0; invented <= RecordOffers.REMEMBERED; invented++) {
            offers.received(first, offer(100 + invented));
        }
        offers.received(second, offer(8));
        offers.received(second, offer(100));
        assertEquals(List.of("record_request", "record_request"), second.sent());
        assertFalse(offers.received(
                first, offer(9).toBuilder().setId(ByteString.EMPTY).build()));
    }
}
