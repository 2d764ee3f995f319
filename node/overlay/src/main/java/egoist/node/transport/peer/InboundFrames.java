package egoist.node.transport.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.PeerInput;
import egoist.node.runtime.TokenBucket;
import egoist.node.runtime.WallClock;
import egoist.node.transport.admission.JoinRateLimit;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.link.Handshake;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NamedPeers;
import egoist.node.transport.member.NodeRecords;
import egoist.node.view.NodeEvent;
import egoist.node.wire.CallMe;
import egoist.node.wire.CertificateRenewal;
import egoist.node.wire.Expiries;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RecordRequest;
import egoist.node.wire.Records;
import egoist.node.wire.Reject;
import egoist.node.wire.RelayedLetter;
import egoist.node.wire.RoundTripReply;
import egoist.node.wire.RoundTripRequest;
import egoist.node.wire.SignedRecord;
import egoist.node.wire.StreamPing;
import egoist.node.wire.StreamPong;
import egoist.protocol.Bootstrap;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.ChirpReport;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.IdMap;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.Letter;
import egoist.protocol.message.Limits;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.MalformedMessageException;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Nack;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.message.SyncRequest;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and validates every frame that arrives on a node's overlay connections. It delivers the overlay protocol's
 * messages to the protocol, and passes control frames, such as pings, to their handlers. If a frame cannot be verified
 * because it refers to an unknown node, this class requests that node's keys and holds the frame until they arrive.
 */
public final class InboundFrames implements LinkConnection.FrameReceiver {
    private static final int MAX_HELD = 64;
    private static final int MAX_HELD_BYTES = 256 * 1024;
    private static final double COPIES_PER_SECOND = 1;
    private static final double COPIES_BURST = 5;
    private static final long HELD_NANOS = 3_000_000_000L;

    private final LinkContext context;
    private final AnnouncementGate gate;
    private final PeerInput delivery;
    private final JoinRateLimit joins;
    private final DatabaseTransfers snapshots;
    private final Map<LinkConnection, Session> sessions = new ConcurrentHashMap<>();
    private final Hooks hooks;

    /** Callbacks through which other parts of the transport react to received frames. */
    public interface Hooks {
        /** Called when a new or newer record of another node has been stored. */
        void learned(KnownNode node);

        /** Called with the local ids of the live members that a reply to a join request lists. */
        void listed(int[] members);

        /** Called when a node reports the rate at which this node's train of bandwidth probes arrived. */
        void bandwidthReported(int local, ChirpReport report);

        /** Called when a node accepts a link of this one, or refuses or closes it for its policy or its limit. */
        void answered(KnownNode node, boolean accepts);

        /** Called when another node sends a record with this node's id. */
        void shown(KnownNode self);

        /** Called when the other end refuses this node after this node has finished the handshake. */
        void refused(LinkConnection from, Handshake.Refused refusal);

        /** Called with a revocation list in DER that has not been verified. */
        void revocationList(byte[] list) throws GeneralSecurityException;

        /** Called with a deployment that has not been verified. */
        void deployment(ByteString signed) throws GeneralSecurityException;

        void expiries(LinkConnection from, Expiries message) throws GeneralSecurityException;

        void renewal(LinkConnection from, CertificateRenewal message) throws GeneralSecurityException;

        void pinged(LinkConnection from, StreamPing ping);

        void ponged(LinkConnection from, StreamPong pong);

        /** Called for the reply to a ping that only checks the connection. */
        void keptAlive(LinkConnection from, StreamPong pong);

        void roundTripsRequested(LinkConnection from, RoundTripRequest request);

        void roundTripsReported(LinkConnection from, RoundTripReply reply);

        void calledFor(LinkConnection from, CallMe request);

        void letter(LinkConnection from, Letter letter);

        void relayed(LinkConnection from, RelayedLetter letter);

        /** Handles a frame that only nodes with partial views exchange. Returns false if it is malformed or unexpected. */
        boolean ofPartialView(LinkConnection from, LinkEnvelope frame);
    }

    /** The decoding state of one connection. */
    private static final class Session {
        private final AnnouncementGate.Check check;
        private final NamedPeers named;
        private final MessageCodec codec;
        private final List<Held> held = new ArrayList<>();
        private int heldBytes;
        /** Limits how often the other end may request the whole link-state database. */
        private final TokenBucket copies;

        private Session(AnnouncementGate.Check check, NamedPeers named, WallClock clock) {
            this.copies = new TokenBucket(COPIES_PER_SECOND, COPIES_BURST, clock::nanos);
            this.check = check;
            this.named = named;
            this.codec = new MessageCodec(named, check);
        }
    }

    /**
     * A frame that waits for missing records. Either the origins of its announcements are unknown, or it names more
     * unknown peers than the sender's quota allows.
     */
    private record Held(byte[] body, long sinceNanos, boolean overQuota) {}

    public InboundFrames(
            LinkContext context, AnnouncementGate gate, DatabaseTransfers snapshots, PeerInput delivery, Hooks hooks) {
        this.hooks = hooks;
        this.context = context;
        this.gate = gate;
        this.snapshots = snapshots;
        this.delivery = delivery;
        this.joins = new JoinRateLimit(context.settings().limits().joinsPerSecond(), context.clock()::nanos);
    }

    /** Discards the state of a connection that has ended. */
    public void forget(LinkConnection connection) {
        Session session = sessions.remove(connection);
        if (session != null) {
            session.held.forEach(frame -> context.counters().rejected("held-frames"));
        }
    }

    @Override
    public void frame(LinkConnection from, byte[] body) {
        Session session = sessions.computeIfAbsent(from, connection -> {
            AnnouncementGate.Check check = gate.check(connection);
            return new Session(
                    check, new NamedPeers(context.directory(), connection.node().id()), context.clock());
        });
        retryOld(from, session);
        take(from, session, body, false);
    }

    private void take(LinkConnection from, Session session, byte[] body, boolean lastTry) {
        try {
            if (LinkFrames.isLinkFrame(body)) {
                linkFrame(from, session, LinkEnvelope.parseFrom(body), body.length);
            } else {
                peerFrame(from, session, body, lastTry);
            }
        } catch (InvalidProtocolBufferException | MalformedMessageException e) {
            AnnouncementGate.Fault fault = session.check.fault();
            gate.refuse(from, fault == null ? new AnnouncementGate.Fault("malformed", 20) : fault);
            if (fault == null && from.malformed()) {
                from.close("malformed");
            }
        } catch (IOException e) {
            gate.refuse(from, new AnnouncementGate.Fault("malformed", 20));
        }
    }

    private void peerFrame(LinkConnection from, Session session, byte[] body, boolean lastTry)
            throws MalformedMessageException {
        session.check.reset();
        session.named.reset();
        Message message = session.codec.decode(body);
        if (message == null) {
            refuse(from, "unknown-message", "sent a message type unknown to this version");
            return;
        }
        context.counters().received(message.kind().name().toLowerCase(Locale.ROOT), body.length + (long) Frames.HEADER);
        // Only a list of members may be shortened. Other messages pair their peers with values.
        boolean overQuota = session.named.isOverQuota() && !(message instanceof JoinReply);
        if (!lastTry && (overQuota || !session.check.unknown().isEmpty())) {
            hold(from, session, new Held(body, context.clock().nanos(), overQuota));
        } else if (overQuota) {
            refuse(from, NamedPeers.OVER_QUOTA, "named too many peers whose address records are unknown");
        } else {
            if (!lastTry && !session.named.unknown().isEmpty()) {
                requestRecords(from, session); // each record frees a part of the quota
            }
            deliver(from, session, message, body);
        }
    }

    private void deliver(LinkConnection from, Session session, Message message, byte[] body) {
        int sender = from.node().roster() ? Bootstrap.ID : from.local();
        if (message instanceof Announcement announcement) {
            from.has(announcement.origin(), body);
            Announcement good = checked(from, session, announcement);
            if (good != null) {
                delivery.message(sender, good);
            }
        } else if (message instanceof DatabaseSync sync) {
            delivery.message(sender, checked(from, session, sync));
        } else if (message instanceof Ping || message instanceof Pong) {
            // Reject the message: a ping on a connection must be sent as a link-layer frame, not as a protocol
            // message.
            refuse(from, "ping-on-link", "sent a ping as a peer message instead of a link-layer frame");
        } else if (message instanceof JoinRequest join && join.newcomer()) {
            joinRequest(from, session, join);
        } else if (message instanceof SyncRequest sync) {
            syncRequest(from, session, sync);
        } else if (message instanceof Letter letter) {
            hooks.letter(from, letter);
        } else if (message instanceof JoinReply reply) {
            int[] members = NamedPeers.withoutPlaceholders(reply.members());
            hooks.listed(members);
            delivery.message(sender, new JoinReply(members));
        } else if (message instanceof ChirpReport report) {
            hooks.bandwidthReported(from.local(), report);
        } else {
            if (message instanceof LinkAccept || (message instanceof Nack no && no.reason() == Nack.Reason.FULL)) {
                hooks.answered(from.node(), message instanceof LinkAccept);
            }
            delivery.message(sender, message);
        }
    }

    private void joinRequest(LinkConnection from, Session session, JoinRequest join) {
        int waitMillis = joins.waitMillis(from.local());
        if (waitMillis == 0) {
            delivery.message(from.node().roster() ? Bootstrap.ID : from.local(), join);
            return;
        }
        if (joins.isExhausted()) {
            refuse(from, "join-rate", "join request deferred: the rate limit is reached");
        } else {
            context.counters().rejected("join-rate"); // a restarted node may ask twice at once
        }
        later(from, session, "too many join requests", waitMillis);
    }

    /**
     * Handles another node's request for link-state announcements. Requests whose reply needs more than one frame are
     * limited.
     */
    private void syncRequest(LinkConnection from, Session session, SyncRequest sync) {
        boolean copy = sync.origins().length == 0 || sync.origins().length > Limits.SYNC_PART;
        if (copy && !session.copies.tryTake(1)) {
            refuse(from, "sync-rate", "requests the whole database too often");
        } else if (snapshots.mayAsk(from.local(), copy)) {
            delivery.message(from.node().roster() ? Bootstrap.ID : from.local(), sync);
        } else {
            refuse(from, "snapshots-at-once", "database request deferred: too many are in progress");
            later(from, session, "too many database requests", DatabaseTransfers.RETRY_MILLIS);
        }
    }

    private static void later(LinkConnection from, Session session, String why, int waitMillis) {
        Nack later = new Nack(Nack.Reason.RETRY_AFTER, why, waitMillis);
        from.send(OutgoingFrame.of(session.codec.encode(later), "nack"));
    }

    private @Nullable Announcement checked(LinkConnection from, Session session, Announcement announcement) {
        GlobalId origin = context.directory().global(announcement.origin());
        if (session.check.unknown().contains(origin)) {
            refuse(
                    from,
                    "announcement-unknown-origin",
                    "sent an announcement of a node whose address record is unknown");
            return null;
        }
        if (session.check.tooOften(origin)) {
            refuse(from, "announcement-rate", "forwarded an announcement of a node that exceeds its rate limit");
            return null;
        }
        return gate.judge(from, announcement);
    }

    private DatabaseSync checked(LinkConnection from, Session session, DatabaseSync sync) {
        List<Announcement> good = new ArrayList<>();
        for (Announcement announcement : sync.announcements()) {
            Announcement checked = checked(from, session, announcement);
            if (checked != null) {
                good.add(checked);
            }
        }
        return new DatabaseSync(good.toArray(new Announcement[0]), sync.last());
    }

    private void hold(LinkConnection from, Session session, Held frame) {
        if (session.held.size() >= MAX_HELD || session.heldBytes + frame.body.length > MAX_HELD_BYTES) {
            refuse(from, "held-frames", "sent too many frames about nodes whose address records are unknown");
            return;
        }
        session.held.add(frame);
        session.heldBytes += frame.body.length;
        requestRecords(from, session);
    }

    private static void requestRecords(LinkConnection from, Session session) {
        from.send(LinkFrames.request(Stream.concat(session.check.unknown().stream(), session.named.unknown().stream())
                .distinct()
                .toList()));
    }

    /** Handles some of the held frames again. */
    private void retry(LinkConnection from, Session session, Predicate<Held> which, boolean lastTry) {
        List<Held> due = session.held.stream().filter(which).toList();
        session.held.removeAll(due);
        due.forEach(one -> session.heldBytes -= one.body.length);
        due.forEach(one -> take(from, session, one.body, lastTry));
    }

    private void retryOld(LinkConnection from, Session session) {
        if (!session.held.isEmpty()) {
            retry(from, session, one -> context.clock().nanos() - one.sinceNanos > HELD_NANOS, true);
        }
    }

    private void linkFrame(LinkConnection from, Session session, LinkEnvelope envelope, int length) {
        String kind = envelope.getBodyCase().name().toLowerCase(Locale.ROOT);
        if (!envelope.hasView()) { // that is counted by the kind of its message
            context.counters().received(kind, length + (long) Frames.HEADER);
        }
        switch (envelope.getBodyCase()) {
            case RECORDS -> {
                boolean learned = records(from, envelope.getRecords());
                retry(from, session, one -> !one.overQuota, true);
                if (learned) {
                    retry(from, session, Held::overQuota, false); // their records may take several replies
                }
            }
            case RECORD_REQUEST -> answer(from, envelope.getRecordRequest());
            case STREAM_PING -> {
                if (envelope.getStreamPing().getNonce() == 0) {
                    KnownNode node = context.directory().record(from.local());
                    boolean hidden = node != null && node.isHidden();
                    from.send(LinkFrames.keepAliveReply(
                            hidden && node != null ? context.addresses().confirmed(node) : null));
                } else {
                    hooks.pinged(from, envelope.getStreamPing());
                }
            }
            case STREAM_PONG -> {
                if (envelope.getStreamPong().getNonce() != 0) {
                    hooks.ponged(from, envelope.getStreamPong());
                } else {
                    hooks.keptAlive(from, envelope.getStreamPong());
                }
            }
            case ROUND_TRIP_REQUEST -> hooks.roundTripsRequested(from, envelope.getRoundTripRequest());
            case ROUND_TRIP_REPLY -> hooks.roundTripsReported(from, envelope.getRoundTripReply());
            case CALL_ME -> hooks.calledFor(from, envelope.getCallMe());
            case REVOCATION_LIST ->
                verify(
                        from,
                        "a revocation list that cannot be used",
                        () -> hooks.revocationList(envelope.getRevocationList().toByteArray()));
            case DEPLOYMENT ->
                verify(from, "a deployment that cannot be used", () -> hooks.deployment(envelope.getDeployment()));
            case CERTIFICATE_RENEWAL ->
                verify(from, "a malformed renewal", () -> hooks.renewal(from, envelope.getCertificateRenewal()));
            case EXPIRIES ->
                verify(from, "a malformed certificate", () -> hooks.expiries(from, envelope.getExpiries()));
            case RELAYED_LETTER -> hooks.relayed(from, envelope.getRelayedLetter());
            case VIEW, RECORD_DIGESTS, RECORD_OFFER -> {
                if (!hooks.ofPartialView(from, envelope)) {
                    gate.refuse(from, new AnnouncementGate.Fault("malformed", 20));
                }
            }
            case FAREWELL -> from.close(LinkConnection.IDLE);
            case REJECT -> rejected(from, envelope.getReject());
            case HELLO, ADMISSION, BODY_NOT_SET ->
                refuse(from, "unknown-message", "sent an unexpected or unknown link-layer frame");
        }
    }

    /**
     * Handles a refusal after the handshake. With certificates, the handshake does not wait for the other end's
     * verdict, so any refusal may come late. A refusal because another node has this node's key always comes late.
     */
    private void rejected(LinkConnection from, Reject reject) {
        hooks.refused(from, Handshake.Refused.of(reject));
        if (reject.getReason() == Reject.Reason.DUPLICATE_ID) {
            context.counters().rejected("refused-duplicate-id");
            context.reporter()
                    .happened(
                            new NodeEvent(
                                    NodeEvent.Kind.WARNING,
                                    from.node().id().toString(),
                                    "duplicate-id",
                                    "that member is connected to another machine with this node's key, and keeps that connection."
                                            + " If this machine is a copy, run 'egoist node join' here with a new name or token"));
        }
        from.close("refused");
    }

    private interface Verification {
        void run() throws GeneralSecurityException;
    }

    /** Handles a frame that needs a signature check. */
    private void verify(LinkConnection from, String fault, Verification handler) {
        if (!from.mayVerify()) {
            refuse(from, "verification-rate", "exceeded its rate limit for signature checks");
            return;
        }
        try {
            handler.run();
        } catch (GeneralSecurityException e) {
            refuse(from, "certificate", "sent " + fault + ": " + e.getMessage());
        }
    }

    private void refuse(LinkConnection from, String reason, String detail) {
        context.refuse(from.node().id().toString(), reason, detail);
    }

    /** Stores the valid records, and returns whether any was new. */
    private boolean records(LinkConnection from, Records records) {
        if (records.getRecordsCount() > LinkFrames.MAX_RECORDS) {
            gate.refuse(from, new AnnouncementGate.Fault("records", 20));
            return false;
        }
        boolean learned = false;
        for (SignedRecord signed : records.getRecordsList()) {
            if (context.directory().holds(signed)) {
                continue;
            }
            if (!from.mayVerify()) {
                refuse(from, "verification-rate", "exceeded its rate limit for signature checks");
                break;
            }
            try {
                KnownNode node =
                        context.verifier().check(signed, context.clock().latestMicros());
                if (context.directory().accept(node)) {
                    hooks.learned(node);
                    learned = true;
                } else if (node.id().equals(context.directory().self().id())) {
                    hooks.shown(node);
                }
            } catch (NodeRecords.BadRecord e) {
                refuse(from, "record", String.valueOf(e.getMessage()));
            }
        }
        return learned;
    }

    private void answer(LinkConnection from, RecordRequest request) {
        List<KnownNode> known = new ArrayList<>();
        for (int i = 0; i < request.getIdsCount(); i++) {
            ByteString wire = request.getIds(i);
            if (wire.size() == IdMap.GLOBAL_BYTES && known.size() < LinkFrames.MAX_RECORDS) {
                KnownNode node = context.directory().record(GlobalId.of(wire.toByteArray()));
                if (node != null
                        && (i >= request.getHeldMicrosCount() || node.issuedMicros() > request.getHeldMicros(i))) {
                    known.add(node);
                }
            }
        }
        LinkFrames.records(known).forEach(from::send);
    }
}
