package egoist.node.transport.peer;

import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the overlay protocol's outgoing messages as frames and queues them for their receivers. Only the thread that
 * runs the protocol may send messages, because the encoder is not thread-safe.
 */
public final class MessageSender {
    private final LinkContext context;
    private final FrameLinks links;
    private final Outbound outbound;
    private final RosterSender roster;
    private final DatabaseTransfers snapshots;
    private final MessageCodec codec;
    private final byte[] joinRequest;

    public MessageSender(
            LinkContext context,
            FrameLinks links,
            Outbound outbound,
            AnnouncementGate gate,
            DatabaseTransfers snapshots,
            Consumer<FrameLinks.DialResult> findRoster) {
        this.context = context;
        this.links = links;
        this.outbound = outbound;
        this.roster = new RosterSender(context.directory(), findRoster, context::frameDropped);
        this.snapshots = snapshots;
        this.codec = new MessageCodec(
                context.directory(), gate.signer(), context.settings().peer().metric());
        this.joinRequest = codec.encode(new JoinRequest(true));
    }

    /** Asks a node for its members on behalf of the peer. Any thread may call it. */
    public void askForMembers(FrameLink link) {
        link.send(OutgoingFrame.of(joinRequest, "join_request"));
    }

    /** Called when a node without a connection has dialled this one. Any thread may call it. */
    public void connected(FrameLink link) {
        roster.connected(link);
    }

    public void sendToRoster(Message message) {
        roster.send(OutgoingFrame.ofLink(
                codec.encode(message), message.kind().name().toLowerCase(Locale.ROOT)));
    }

    /** Sends a message of the peer to a node. */
    public void send(int to, Message message) {
        List<OutgoingFrame> frames = frames(to, message);
        if (message instanceof DatabaseSync sync && sync.last() && !frames.isEmpty()) {
            int last = frames.size() - 1;
            frames.set(last, frames.get(last).then(() -> snapshots.sent(to)));
        }
        for (OutgoingFrame frame : frames) {
            outbound.sendFrame(to, frame);
        }
    }

    /** Sends a message when the connection to a node stands, however long its handshake takes. */
    public void sendOnceConnected(int to, Message message, Runnable ifUnreachable) {
        List<OutgoingFrame> frames = frames(to, message);
        outbound.verify(to, link -> {
            if (link == null) {
                ifUnreachable.run();
            } else {
                frames.forEach(frame -> outbound.sendFrame(to, frame));
            }
        });
    }

    private List<OutgoingFrame> frames(int to, Message message) {
        List<OutgoingFrame> frames = new ArrayList<>();
        FrameLink link = links.link(to);
        if (message instanceof JoinReply reply) {
            frames.addAll(owed(link, reply.members()));
        } else if (message instanceof DatabaseSync sync) {
            int[] origins = Arrays.stream(sync.announcements())
                    .mapToInt(Announcement::origin)
                    .toArray();
            frames.addAll(owed(link, origins));
        }
        String kind = message.kind().name().toLowerCase(Locale.ROOT);
        try {
            byte[] body = codec.encode(message);
            switch (message.kind()) {
                case ANNOUNCEMENT -> frames.add(OutgoingFrame.flood(body, kind, ((Announcement) message).origin()));
                case KEEP_ALIVE, LINK_OPEN, LINK_ACCEPT, LINK_CLOSE, LEAVE ->
                    frames.add(OutgoingFrame.ofLink(body, kind));
                default -> frames.add(OutgoingFrame.of(body, kind));
            }
        } catch (IllegalArgumentException e) {
            halves(to, message, frames);
        }
        return frames;
    }

    /**
     * Splits a database message that is too large for one frame into two. Other oversized messages are counted and
     * dropped.
     */
    private void halves(int to, Message message, List<OutgoingFrame> frames) {
        if (message instanceof DatabaseSync sync && sync.announcements().length > 1) {
            Announcement[] all = sync.announcements();
            int half = all.length / 2;
            frames.addAll(frames(to, new DatabaseSync(Arrays.copyOf(all, half), false)));
            frames.addAll(frames(to, new DatabaseSync(Arrays.copyOfRange(all, half, all.length), sync.last())));
        } else {
            context.counters().rejected("too-large-to-send");
        }
    }

    /** Returns frames with the records of these nodes that have not yet been sent on the connection. */
    private List<OutgoingFrame> owed(@Nullable FrameLink link, int[] ids) {
        List<KnownNode> owed = new ArrayList<>();
        for (int id : ids) {
            KnownNode node = context.directory().record(id);
            if (node != null && (link == null || link.owesRecord(id))) {
                owed.add(node);
            }
        }
        return LinkFrames.records(owed);
    }
}
