package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.wire.CallMe;
import egoist.protocol.message.IdMap;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the call-back requests that arrive at this node. With a call-back request, one node asks another to open a
 * connection to it, for example because a NAT blocks the opposite direction. If a request is for a member to which this
 * node is connected, this class forwards it. If a request is for this node, this class authenticates it and limits its
 * rate. Thread-safe.
 *
 * <p>A node behind a NAT stays connected to a reachable member, which forwards requests to it. A call-back takes these
 * steps:
 *
 * <ol>
 *   <li>The requester sends its request to that reachable member, which forwards it unchanged.
 *   <li>The node behind the NAT checks the request's message authentication code and nonce.
 *   <li>That node dials the addresses that the requester has published. If the connection will carry application data,
 *       the node first says which request it answers. The requester then starts the TLS handshake, as if it had dialled
 *       the connection itself.
 * </ol>
 */
final class CallReceiver {
    /** The maximum number of call-backs in progress for one caller. */
    static final int MAX_PENDING = 32;

    private static final double PER_SECOND = 100;
    private static final double BURST = 200;

    private final Directory directory;
    private final ProbeKeys keys;
    private final int tag;
    private final FrameLinks links;
    private final Handler handler;
    private final LongSupplier nanoClock;
    private final SeenNumbers nonces;
    private final SeenNumbers requests;

    @GuardedBy("this")
    private final Map<GlobalId, Caller> callers = new HashMap<>();

    /** Acts on authenticated records. No method may block. */
    interface Handler {
        /**
         * Starts to call a node back.
         *
         * @param done must be run once, when the call has succeeded or failed
         */
        void call(KnownNode caller, ProbeRecord request, Runnable done);

        /** Receives a report that its sender cannot dial this node. */
        void checkFailed(ProbeRecord report);
    }

    private static final class Caller {
        private final TokenBucket rate;
        private int pending;

        private Caller(LongSupplier nanoClock) {
            this.rate = new TokenBucket(PER_SECOND, BURST, nanoClock);
        }
    }

    CallReceiver(
            Directory directory, ProbeKeys keys, int tag, FrameLinks links, Handler handler, LongSupplier nanoClock) {
        this.directory = directory;
        this.keys = keys;
        this.tag = tag;
        this.links = links;
        this.handler = handler;
        this.nanoClock = nanoClock;
        this.nonces = new SeenNumbers(Duration.ofHours(1), nanoClock);
        this.requests = new SeenNumbers(Duration.ofMinutes(1), nanoClock);
    }

    /** Handles one frame. Returns the reason why it was rejected, or null if it was accepted. */
    @Nullable
    String take(FrameLink from, CallMe frame) {
        byte[] bytes = frame.getRecord().toByteArray();
        ProbeRecord record = bytes.length == ProbeRecord.BYTES ? ProbeRecord.decode(bytes, bytes.length, tag) : null;
        if (record == null || frame.getTo().size() != IdMap.GLOBAL_BYTES || !isKnown(record.type())) {
            return "call-malformed";
        }
        GlobalId to = GlobalId.of(frame.getTo().toByteArray());
        return to.equals(directory.self().id()) ? answer(from, record, bytes) : forward(from, to, record, bytes);
    }

    private static boolean isKnown(byte type) {
        return switch (type) {
            case ProbeRecord.CALL_FOR_LINK,
                    ProbeRecord.CALL_FOR_HOP,
                    ProbeRecord.CALL_FOR_CHECK,
                    ProbeRecord.CHECK_FAILED -> true;
            default -> false;
        };
    }

    /** Forwards a request one hop, only from its author, and only over a connection that is already open. */
    private @Nullable String forward(FrameLink from, GlobalId to, ProbeRecord record, byte[] bytes) {
        KnownNode caller = directory.record(record.from());
        if (caller == null || !caller.id().equals(from.node().id())) {
            return "call-forged";
        }
        if (!caller(caller.id()).rate.tryTake(1)) {
            return "call-rate";
        }
        KnownNode callee = directory.record(to);
        FrameLink link = callee == null ? null : links.link(directory.local(to));
        if (link == null) {
            // Only a rendezvous peer is expected to be connected to the callee. Callers also ask other members, in case
            // one of them is.
            boolean isVia = callee != null
                    && callee.reach().vias().contains(directory.self().id());
            return isVia ? "call-no-connection" : null;
        }
        if (link.owesRecord(from.local())) {
            // The callee needs the caller's key and addresses, and may not have met a caller that has just joined.
            LinkFrames.records(List.of(caller)).forEach(link::send);
        }
        link.send(LinkFrames.callMe(to, bytes));
        return null;
    }

    private @Nullable String answer(FrameLink from, ProbeRecord record, byte[] bytes) {
        KnownNode caller = directory.record(record.from());
        boolean other = caller != null && !caller.id().equals(directory.self().id());
        byte[] key = other && caller != null ? keys.with(caller) : null;
        if (caller == null || key == null || !ProbeRecord.authentic(bytes, key)) {
            // The caller may have restarted with another key. With its new record, its next attempt succeeds.
            from.send(LinkFrames.request(List.of(record.from())));
            return "call-forged";
        }
        return takeAuthentic(caller, record);
    }

    /** Handles an authenticated record for this node. Returns the reason why it was rejected, or null. */
    @Nullable
    String takeAuthentic(KnownNode caller, ProbeRecord record) {
        Caller state = caller(caller.id());
        // The nonce is stored only within the rate limit, so that a flood cannot push other members' nonces out.
        if (!state.rate.tryTake(1)) {
            return "call-rate";
        }
        if (!nonces.isNew(caller.id(), record.nonce())) {
            return "call-repeated";
        }
        if (record.type() == ProbeRecord.CHECK_FAILED) {
            handler.checkFailed(record);
            return null;
        }
        synchronized (this) {
            if (state.pending >= MAX_PENDING) {
                return "call-rate";
            }
            if (!requests.isNew(caller.id(), record.t1())) {
                return null; // a copy that took another path
            }
            state.pending++;
        }
        handler.call(caller, record, () -> release(state));
        return null;
    }

    private synchronized Caller caller(GlobalId id) {
        return callers.computeIfAbsent(id, key -> new Caller(nanoClock));
    }

    private synchronized void release(Caller state) {
        state.pending--;
    }

    synchronized void forget(GlobalId id) {
        callers.remove(id);
    }
}
