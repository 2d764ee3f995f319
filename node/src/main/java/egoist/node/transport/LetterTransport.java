package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.transport.internal.TokenBucket;
import egoist.node.transport.internal.call.CallRequests;
import egoist.node.transport.internal.frame.FrameLink;
import egoist.node.transport.internal.frame.FrameLinks;
import egoist.node.transport.internal.frame.Outgoing;
import egoist.node.transport.internal.frame.ProbeRecord;
import egoist.node.transport.internal.member.Directory;
import egoist.node.transport.internal.member.KnownNode;
import egoist.node.transport.internal.member.NamedPeers;
import egoist.node.transport.internal.member.ProbeKeys;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RelayedLetter;
import egoist.protocol.message.IdMap;
import egoist.protocol.message.Letter;
import egoist.protocol.message.MalformedMessageException;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.Signatures;
import egoist.protocol.policy.internal.Talk;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the letters of talking policies over the connections of the protocol. Thread-safe, except that only the peer's thread
 * may {@link #send}.
 *
 * <p>A letter that exceeds a rate or finds a long queue is dropped. If it waited, it would hold up the keep-alives behind it.
 *
 * <p>Between two members that cannot connect, a third one relays the letter. The relay can read it, but cannot forge or repeat it: the
 * sender numbers it, and authenticates it with the key that the two ends share until either restarts.
 */
final class LetterTransport {
    private static final String KIND = "letter";
    private static final int BURST_BYTES = 256 * 1024;

    private final Directory directory;
    private final ProbeKeys keys;
    private final FrameLinks links;
    private final CallRequests.FrameSender outbound;
    private final Predicate<KnownNode> needsRelay;
    private final ObjIntConsumer<Letter> delivery;
    private final LongSupplier nanoClock;
    private final TokenBucket bytes;
    private final Map<GlobalId, TokenBucket> rates = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<GlobalId, Latest> latest = new HashMap<>();

    private long serial;

    /** The greatest number that a sender has used with a key. */
    private record Latest(byte[] key, long serial) {}

    /** @param controlBitsPerSecond the limit on the other control traffic; letters may add half as much */
    LetterTransport(
            Directory directory,
            ProbeKeys keys,
            FrameLinks links,
            CallRequests.FrameSender outbound,
            Predicate<KnownNode> needsRelay,
            ObjIntConsumer<Letter> delivery,
            int controlBitsPerSecond,
            LongSupplier nanoClock) {
        this.directory = directory;
        this.keys = keys;
        this.links = links;
        this.outbound = outbound;
        this.needsRelay = needsRelay;
        this.delivery = delivery;
        this.nanoClock = nanoClock;
        this.bytes = new TokenBucket(controlBitsPerSecond / 2.0 / Byte.SIZE, BURST_BYTES, nanoClock);
    }

    /** Sends a letter. Like the other methods, it returns the reason why the letter was dropped, or null. */
    @Nullable
    String send(int to, Letter letter) {
        KnownNode node = directory.record(to);
        if (node != null && !node.takesLetters()) {
            return "letter-version";
        }
        byte[] body = new MessageCodec(directory, Signatures.NONE).encode(letter);
        if (node == null || !needsRelay.test(node)) {
            return sendFrame(to, body);
        }
        KnownNode relay = relayTo(node);
        byte[] key = keys.with(node);
        if (relay == null || key == null) {
            return node.isHidden() ? "letter-no-relay" : sendFrame(to, body);
        }
        RelayedLetter.Builder relayed = RelayedLetter.newBuilder()
                .setFrom(ByteString.copyFrom(directory.self().id().bytes()))
                .setTo(ByteString.copyFrom(node.id().bytes()))
                .setSerial(++serial)
                .setLetter(ByteString.copyFrom(body));
        return sendTo(
                relay,
                relayed.setMac(ByteString.copyFrom(mac(relayed.build(), key))).build());
    }

    /** Prefers the receiver's vias, which stay connected to it. Any other open member must connect to it first. */
    private @Nullable KnownNode relayTo(KnownNode node) {
        return Stream.concat(
                        node.reach().vias().stream(),
                        links.links().stream().map(link -> link.node().id()))
                .filter(id -> !id.equals(directory.self().id()))
                .map(directory::record)
                .filter(Objects::nonNull)
                .filter(other -> other.takesLetters() && !other.isHidden() && !needsRelay.test(other))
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
        outbound.send(to, Outgoing.urgent(body, KIND));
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

    /** Delivers a relayed letter, or forwards it one hop if it comes from its sender. */
    @Nullable
    String receive(FrameLink from, RelayedLetter relayed) {
        if (!isWithinRate(from)) {
            return "letter-rate";
        }
        KnownNode sender = record(relayed.getFrom());
        KnownNode receiver = record(relayed.getTo());
        if (sender == null || receiver == null || !receiver.takesLetters()) {
            return "letter-no-relay";
        }
        if (receiver.id().equals(directory.self().id())) {
            return deliver(sender, relayed);
        }
        return sender.id().equals(from.node().id()) ? sendTo(receiver, relayed) : "letter-forged";
    }

    private @Nullable String deliver(KnownNode sender, RelayedLetter relayed) {
        byte[] key = keys.with(sender);
        if (key == null
                || !MessageDigest.isEqual(mac(relayed, key), relayed.getMac().toByteArray())
                || !isNew(sender, key, relayed.getSerial())) {
            return "letter-forged";
        }
        NamedPeers named = new NamedPeers(directory, sender.id());
        try {
            if (new MessageCodec(named, Signatures.NONE)
                            .decode(relayed.getLetter().toByteArray())
                    instanceof Letter letter) {
                if (named.isOverQuota()) {
                    return NamedPeers.OVER_QUOTA;
                }
                delivery.accept(letter, directory.local(sender.id()));
                return null;
            }
            return "malformed";
        } catch (MalformedMessageException e) {
            return "malformed";
        }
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
                                from.node().id(), id -> new TokenBucket(Talk.PER_SECOND, Talk.BURST, nanoClock))
                        .tryTake(1);
    }

    private @Nullable KnownNode record(ByteString id) {
        return id.size() == IdMap.GLOBAL_BYTES ? directory.record(GlobalId.of(id.toByteArray())) : null;
    }

    /** The first bytes keep these codes apart from those of probes, which have the same key. */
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
