package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.PathRequest;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NamedPeers;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.wire.CertificateRenewal;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RelayedLetter;
import egoist.protocol.message.IdMap;
import egoist.protocol.message.Letter;
import egoist.protocol.message.MalformedMessageException;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.RttVector;
import egoist.protocol.message.RttVectorRequest;
import egoist.protocol.message.Signatures;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages that the policies (the algorithms that choose neighbours) of two nodes send to each other. The
 * code calls such a message a letter. If a member cannot be reached directly, this class also carries the node's other
 * requests to that member, such as those for link costs. Thread-safe.
 *
 * <p>Letters share a connection with the overlay protocol's keep-alives, and must not delay them. A letter is therefore
 * dropped if it exceeds a rate limit or if the connection's send queue is long.
 *
 * <p>If sender and receiver cannot connect, the letter is relayed along a path of overlay links. If there is no such
 * path, the sender picks one publicly reachable member as the relay. A relay can read the letter but cannot forge or
 * replay it, because the sender adds a serial number and a MAC. Sender and receiver share the MAC's key until one of
 * them restarts.
 */
final class LetterTransport {
    private static final String KIND = "letter";
    private static final int BURST_BYTES = 256 * 1024;

    private final Directory directory;
    private final ProbeKeys keys;
    private final FrameLinks links;
    private final CallRequests.FrameSender outbound;
    private final Predicate<KnownNode> needsRelay;
    private final DistantMembers distant;
    private final ObjIntConsumer<Message> delivery;
    private final LongSupplier nanoClock;
    private final TokenBucket bytes;
    private final Map<GlobalId, TokenBucket> rates = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<GlobalId, Latest> latest = new HashMap<>();

    /** Keeps the frames in the order of their numbers. */
    private final Object sending = new Object();

    @GuardedBy("sending")
    private long serial;

    /** Receives the frames of the renewal of certificates. */
    interface Renewals {
        void received(KnownNode from, CertificateRenewal message) throws CertificateException;
    }

    /** The greatest number that a sender has used with a key. */
    private record Latest(byte[] key, long serial) {}

    /** @param controlBitsPerSecond the limit on the other control traffic; letters may add half as much */
    LetterTransport(
            Directory directory,
            ProbeKeys keys,
            FrameLinks links,
            CallRequests.FrameSender outbound,
            Predicate<KnownNode> needsRelay,
            DistantMembers distant,
            ObjIntConsumer<Message> delivery,
            int controlBitsPerSecond,
            LongSupplier nanoClock) {
        this.directory = directory;
        this.keys = keys;
        this.links = links;
        this.outbound = outbound;
        this.needsRelay = needsRelay;
        this.distant = distant;
        this.delivery = delivery;
        this.nanoClock = nanoClock;
        this.bytes = new TokenBucket(controlBitsPerSecond / 2.0 / Byte.SIZE, BURST_BYTES, nanoClock);
    }

    /** Sends a letter. Like the other methods, it returns the reason why the letter was dropped, or null. */
    @Nullable
    String send(int to, Letter letter) {
        KnownNode node = directory.record(to);
        if (node != null && node.roster()) {
            return "letter-no-relay";
        }
        byte[] body = encode(letter);
        if (node == null || !needsRelay.test(node)) {
            return sendFrame(to, body);
        }
        List<GlobalId> relays = distant.relaysTo(node);
        KnownNode first = relays.isEmpty() ? relayTo(node) : directory.record(relays.get(0));
        if (first == null || keys.with(node) == null) {
            return node.isHidden() ? "letter-no-relay" : sendFrame(to, body);
        }
        return relay(node, first, relays, body);
    }

    /** Sends a request for link costs, or its answer, over a path of links if the receiver needs one. Returns whether it has. */
    boolean route(int to, Message message) {
        return route(to, () -> encode(message));
    }

    /** Sends a frame of the renewal of certificates to a member at any distance. */
    void sendRenewal(int to, OutgoingFrame renewal) {
        if (!route(to, () -> Arrays.copyOfRange(renewal.frame(), Frames.HEADER, renewal.frame().length))) {
            outbound.send(to, renewal);
        }
    }

    private boolean route(int to, Supplier<byte[]> body) {
        KnownNode node = directory.record(to);
        List<GlobalId> relays = distant.relaysTo(node);
        KnownNode first = relays.isEmpty() ? null : directory.record(relays.get(0));
        return node != null && first != null && relay(node, first, relays, body.get()) == null;
    }

    private byte[] encode(Message message) {
        return new MessageCodec(directory, Signatures.NONE).encode(message);
    }

    /** @param relays empty if {@code first} is the only one, and no path of links leads through it */
    private @Nullable String relay(KnownNode to, KnownNode first, List<GlobalId> relays, byte[] body) {
        byte[] key = keys.with(to);
        if (key == null) {
            return "letter-no-relay";
        }
        RelayedLetter.Builder relayed = RelayedLetter.newBuilder()
                .setFrom(ByteString.copyFrom(directory.self().id().bytes()))
                .setTo(ByteString.copyFrom(to.id().bytes()))
                .setLetter(ByteString.copyFrom(body));
        relays.forEach(relay -> relayed.addRelays(ByteString.copyFrom(relay.bytes())));
        synchronized (sending) {
            relayed.setSerial(++serial).setMac(ByteString.copyFrom(mac(relayed.build(), key)));
            return sendTo(first, relayed.build());
        }
    }

    /**
     * Chooses a single relay. It prefers the receiver's rendezvous peers, which stay connected to the receiver. Any
     * other reachable member must connect to the receiver first.
     */
    private @Nullable KnownNode relayTo(KnownNode node) {
        return Stream.concat(
                        node.reach().vias().stream(),
                        links.links().stream().map(link -> link.node().id()))
                .filter(id -> !id.equals(directory.self().id()))
                .map(directory::record)
                .filter(Objects::nonNull)
                .filter(other -> !other.roster() && !other.isHidden() && !needsRelay.test(other))
                .findFirst()
                .orElse(null);
    }

    private @Nullable String sendTo(KnownNode next, RelayedLetter relayed) {
        return sendFrame(
                directory.local(next.id()),
                LinkEnvelope.newBuilder().setRelayedLetter(relayed).build().toByteArray());
    }

    private @Nullable String sendFrame(int to, byte[] body) {
        FrameLink link = links.link(to);
        if ((link != null && link.isBacklogged()) || !bytes.tryTake(body.length)) {
            return "letter-rate";
        }
        outbound.send(to, OutgoingFrame.urgent(body, KIND));
        return null;
    }

    /** Handles a letter that has arrived on its sender's own connection. */
    @Nullable
    String receive(FrameLink from, Letter letter) {
        if (!isWithinRate(from)) {
            return "letter-rate";
        }
        delivery.accept(letter, from.local());
        return null;
    }

    /** Delivers a relayed letter, or forwards it one hop if it comes from the previous member of its path. */
    @Nullable
    String receive(FrameLink from, RelayedLetter relayed, Renewals renewals) {
        if (!isWithinRate(from)) {
            return "letter-rate";
        }
        if (relayed.getRelaysCount() > PathRequest.MAX_RELAYS
                || relayed.getRelaysList().stream().anyMatch(id -> id.size() != IdMap.GLOBAL_BYTES)) {
            return "malformed";
        }
        KnownNode sender = record(relayed.getFrom());
        KnownNode receiver = record(relayed.getTo());
        if (sender == null || receiver == null || receiver.roster()) {
            return "letter-no-relay";
        }
        GlobalId self = directory.self().id();
        List<GlobalId> relays = relayed.getRelaysList().stream()
                .map(id -> GlobalId.of(id.toByteArray()))
                .toList();
        if (receiver.id().equals(self)) {
            return deliver(sender, relays, relayed, renewals);
        }
        List<GlobalId> path = new ArrayList<>(relays.isEmpty() ? List.of(self) : relays);
        path.add(0, sender.id());
        path.add(receiver.id());
        // Only a member's first place on the path counts, so no frame can circle.
        int index = path.indexOf(self);
        if (index < 1 || !path.get(index - 1).equals(from.node().id())) {
            return "letter-forged";
        }
        KnownNode next = directory.record(path.get(index + 1));
        return next == null || next.roster() ? "letter-no-relay" : sendTo(next, relayed);
    }

    private @Nullable String deliver(
            KnownNode sender, List<GlobalId> relays, RelayedLetter relayed, Renewals renewals) {
        byte[] key = keys.with(sender);
        if (key == null
                || !MessageDigest.isEqual(mac(relayed, key), relayed.getMac().toByteArray())
                || !isNew(sender, key, relayed.getSerial())) {
            return "letter-forged";
        }
        if (!relays.isEmpty()) {
            List<GlobalId> back = new ArrayList<>(relays);
            Collections.reverse(back);
            distant.heard(sender.id(), back);
        }
        try {
            return open(sender, relayed.getLetter().toByteArray(), renewals);
        } catch (IOException | MalformedMessageException | CertificateException e) {
            return "malformed";
        }
    }

    private @Nullable String open(KnownNode sender, byte[] body, Renewals renewals)
            throws IOException, MalformedMessageException, CertificateException {
        if (LinkFrames.isLinkFrame(body)) {
            LinkEnvelope envelope = LinkEnvelope.parseFrom(body);
            if (envelope.hasCertificateRenewal()) {
                renewals.received(sender, envelope.getCertificateRenewal());
            }
            // An issuer may ask for the sender's record, which comes by the next refresh.
            return envelope.hasCertificateRenewal() || envelope.hasRecordRequest() ? null : "malformed";
        }
        NamedPeers named = new NamedPeers(directory, sender.id());
        Message message = new MessageCodec(named, Signatures.NONE).decode(body);
        if (!(message instanceof Letter || message instanceof RttVectorRequest || message instanceof RttVector)) {
            return "malformed";
        }
        if (named.isOverQuota()) {
            return NamedPeers.OVER_QUOTA;
        }
        delivery.accept(message, directory.local(sender.id()));
        return null;
    }

    private synchronized boolean isNew(KnownNode sender, byte[] key, long number) {
        Latest before = latest.get(sender.id());
        if (before != null && Arrays.equals(before.key, key) && number <= before.serial) {
            return false;
        }
        latest.put(sender.id(), new Latest(key, number));
        return true;
    }

    private boolean isWithinRate(FrameLink from) {
        return !from.node().roster()
                && rates.computeIfAbsent(
                                from.node().id(),
                                id -> new TokenBucket(PolicyMessaging.PER_SECOND, PolicyMessaging.BURST, nanoClock))
                        .tryTake(1);
    }

    private @Nullable KnownNode record(ByteString id) {
        return id.size() == IdMap.GLOBAL_BYTES ? directory.record(GlobalId.of(id.toByteArray())) : null;
    }

    /** Computes a letter's MAC. The prefix keeps it apart from the MACs of probes, which use the same key. */
    private static byte[] mac(RelayedLetter relayed, byte[] key) {
        byte[] covered = ByteString.copyFromUtf8(KIND)
                .concat(relayed.getFrom())
                .concat(relayed.getTo())
                .concat(ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES)
                        .putLong(relayed.getSerial())
                        .array()))
                .concat(relayed.getLetter())
                .toByteArray();
        return ProbeRecord.mac(covered, covered.length, key);
    }

    synchronized void forget(GlobalId id) {
        rates.remove(id);
        latest.remove(id);
    }
}
