package egoist.node.transport.partial;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RecordDigests;
import egoist.node.wire.RecordRequest;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Keeps the records of the living members up to date. A changed record is offered once. A node that misses it, as in a
 * partition, would keep an old key or an expiring certificate for ever, because with a partial view the record's owner
 * may never ping it. Neighbours therefore compare digests of their records in turn, and request the later ones.
 */
public final class RecordComparison {
    private static final int POLLS_PER_COMPARISON = 15;
    private static final int GROUPS = 16;

    private final Directory directory;
    private final FrameLinks links;
    private final Predicate<GlobalId> alive;
    private int polls;

    public RecordComparison(Directory directory, FrameLinks links, Predicate<GlobalId> alive) {
        this.directory = directory;
        this.links = links;
        this.alive = alive;
    }

    /** Called once a second. */
    public void poll() {
        if (++polls % POLLS_PER_COMPARISON != 0) {
            return;
        }
        List<? extends FrameLink> open =
                links.links().stream().filter(link -> !link.node().roster()).toList();
        if (!open.isEmpty()) {
            RecordDigests.Builder digests = RecordDigests.newBuilder();
            Arrays.stream(digests(members())).forEach(digests::addGroups);
            open.get(Math.floorMod(polls / POLLS_PER_COMPARISON, open.size()))
                    .send(frame(LinkEnvelope.newBuilder().setRecordDigests(digests), "record_digests"));
        }
    }

    /** Requests later records of the groups in which a neighbour's digests differ. Returns false if they are malformed. */
    public boolean compare(FrameLink from, RecordDigests theirs) {
        if (theirs.getGroupsCount() != GROUPS) {
            return false;
        }
        List<GlobalId> members = members();
        int[] own = digests(members);
        List<GlobalId> doubtful = members.stream()
                .filter(id -> own[group(id)] != theirs.getGroups(group(id)))
                .toList();
        for (int first = 0; first < doubtful.size(); first += LinkFrames.MAX_RECORDS) {
            RecordRequest.Builder request = RecordRequest.newBuilder();
            for (GlobalId id : doubtful.subList(first, Math.min(doubtful.size(), first + LinkFrames.MAX_RECORDS))) {
                request.addIds(ByteString.copyFrom(id.bytes())).addHeldMicros(issuedMicros(id));
            }
            from.send(frame(LinkEnvelope.newBuilder().setRecordRequest(request), "record_request"));
        }
        return true;
    }

    private List<GlobalId> members() {
        return IntStream.range(0, directory.size())
                .mapToObj(directory::global)
                .filter(id -> id.equals(directory.self().id()) || alive.test(id))
                .toList();
    }

    private int[] digests(List<GlobalId> members) {
        int[] digests = new int[GROUPS];
        members.forEach(id -> digests[group(id)] += (int) SplitMix64.mix(id.high() + issuedMicros(id)));
        return digests;
    }

    private static int group(GlobalId id) {
        return Math.floorMod(id.low(), GROUPS);
    }

    /** Returns 0 if the record was dropped, for example because its certificate had expired. */
    private long issuedMicros(GlobalId id) {
        KnownNode node = directory.record(id);
        return node == null ? 0 : node.issuedMicros();
    }

    private static OutgoingFrame frame(LinkEnvelope.Builder envelope, String kind) {
        return OutgoingFrame.of(envelope.build().toByteArray(), kind);
    }
}
