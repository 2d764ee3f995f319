package egoist.node.transport.link;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.Nonces;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.ProbeKeys;
import egoist.node.transport.socket.Sockets;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks another node to open a connection to this node (a call-back), and matches the incoming connection to the
 * request. This is how a node reaches a member behind a NAT or firewall. Thread-safe.
 *
 * <p>A request travels over an existing connection to the member, or else through the member's rendezvous peers, which
 * are reachable nodes that stay connected to it. The request is repeated each second on all these paths, because a NAT
 * may have dropped a connection that still looks open. All copies have the same request number but different nonces, so
 * the member can tell a copy from a replay.
 *
 * <p>A member may have no rendezvous peers, or they may be unreachable. In these cases the request is also sent as a
 * UDP datagram, and through three other nodes that may be connected to the member. Those three are drawn again for each
 * repetition.
 */
public final class CallRequests {
    private static final int ATTEMPTS = 5;
    private static final long ATTEMPT_MILLIS = 1000;
    private static final int FORWARDERS_PER_ATTEMPT = 3;

    private final Directory directory;
    private final ProbeKeys keys;
    private final int tag;
    private final FrameLinks links;
    private final FrameSender outbound;
    private final BiConsumer<KnownNode, ProbeRecord> datagrams;
    private final Nonces nonces = new Nonces();
    private final Map<Long, Request> pending = new ConcurrentHashMap<>();

    /** Sends a frame to a node over its connection, which is opened if necessary. */
    public interface FrameSender {
        void send(int local, OutgoingFrame frame);
    }

    /** The progress of a request. */
    enum State {
        WAITING,
        ANSWERED,
        /** The callee reported that it cannot dial this node. */
        FAILED,
        CLOSED
    }

    /** A request that awaits its answer. */
    public final class Request implements AutoCloseable {
        private final long number = nonces.next();
        private final GlobalId callee;
        private final byte type;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile State state = State.WAITING;
        private volatile @Nullable Socket socket;

        private Request(GlobalId callee, byte type) {
            this.callee = callee;
            this.type = type;
        }

        State state() {
            return state;
        }

        public boolean isCheck() {
            return type == ProbeRecord.CALL_FOR_CHECK;
        }

        /** Passes the callee's connection to the waiting thread. Returns false if the request has already ended. */
        public boolean answer(@Nullable Socket connection) {
            return end(State.ANSWERED, connection);
        }

        private synchronized boolean end(State result, @Nullable Socket connection) {
            if (state != State.WAITING) {
                return false;
            }
            socket = connection;
            state = result;
            pending.remove(number);
            ended.countDown();
            return true;
        }

        /**
         * Sends a copy of the request. It goes through the rendezvous peers only if there is no connection or
         * {@code again} is true.
         */
        public void send(boolean again) {
            KnownNode node = directory.record(callee);
            if (node == null) {
                return;
            }
            FrameLink link = links.link(directory.local(callee));
            if (link != null) {
                frames(node, type, number).forEach(link::send);
            }
            if (link != null && !again) {
                return;
            }
            for (GlobalId via : node.reach().vias()) {
                int local = directory.local(via);
                if (local > Directory.SELF && mayBeVia(via)) {
                    frames(node, type, number).forEach(frame -> outbound.send(local, frame));
                }
            }
            if (!isCheck() && (again || node.reach().vias().isEmpty())) {
                sendWithoutVias(node);
            }
        }

        private void sendWithoutVias(KnownNode node) {
            datagrams.accept(node, record(type, number));
            List<FrameLink> others = new ArrayList<>(links.links());
            others.removeIf(link -> link.node().id().equals(callee)
                    || node.reach().vias().contains(link.node().id()));
            Collections.shuffle(others);
            others.stream()
                    .limit(FORWARDERS_PER_ATTEMPT)
                    .forEach(link -> frames(node, type, number).forEach(link::send));
        }

        private void await() throws InterruptedException {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                send(attempt > 0);
                if (ended.await(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        }

        @Override
        public void close() {
            end(State.CLOSED, null);
        }
    }

    /**
     * Creates the calling side.
     *
     * @param outbound sends a frame to a rendezvous peer, and dials that peer if necessary
     */
    public CallRequests(
            Directory directory,
            ProbeKeys keys,
            int tag,
            FrameLinks links,
            FrameSender outbound,
            BiConsumer<KnownNode, ProbeRecord> datagrams) {
        this.datagrams = datagrams;
        this.directory = directory;
        this.keys = keys;
        this.tag = tag;
        this.links = links;
        this.outbound = outbound;
    }

    /** Returns false for a node that is itself behind a NAT or firewall, so that one request never causes another. */
    private boolean mayBeVia(GlobalId id) {
        KnownNode via = directory.record(id);
        return via == null || !via.isHidden();
    }

    /** Returns the frame that carries a record of that type to a node, or no frame if the node has no valid key. */
    public List<OutgoingFrame> frames(KnownNode to, byte type, long number) {
        byte[] key = keys.with(to);
        return key == null
                ? List.of()
                : List.of(LinkFrames.callMe(to.id(), record(type, number).encode(tag, key)));
    }

    private ProbeRecord record(byte type, long number) {
        return new ProbeRecord(type, directory.self().id(), nonces.next(), number, 0);
    }

    /** Registers a request without sending it. The caller must close it. */
    public Request open(GlobalId callee, byte type) {
        Request request = new Request(callee, type);
        pending.put(request.number, request);
        return request;
    }

    /** Asks a node for a stream connection, and returns the socket on which it called back. */
    public Socket awaitHop(GlobalId callee) throws IOException, InterruptedException {
        Request request = open(callee, ProbeRecord.CALL_FOR_HOP);
        try (request) {
            request.await();
        } catch (InterruptedException e) {
            Socket late = request.socket;
            if (late != null) {
                Sockets.close(late);
            }
            throw e;
        }
        Socket socket = request.socket;
        if (socket == null) {
            throw new SocketTimeoutException("it cannot be dialled and did not call back");
        }
        return socket;
    }

    /** Asks a node for a link connection. Returns the connection, or null if none arrived in time. */
    @Nullable
    public FrameLink awaitLink(GlobalId callee) throws InterruptedException {
        int local = directory.local(callee);
        try (Request request = open(callee, ProbeRecord.CALL_FOR_LINK)) {
            if (links.link(local) == null) {
                request.await();
            }
        }
        return links.link(local);
    }

    /** Asks a node to dial this one, even if the two are connected, and returns whether it did. */
    public boolean callsBack(GlobalId callee) throws InterruptedException {
        boolean connected = links.link(directory.local(callee)) != null;
        try (Request request = open(callee, connected ? ProbeRecord.CALL_FOR_CHECK : ProbeRecord.CALL_FOR_LINK)) {
            request.await();
            return request.state == State.ANSWERED;
        }
    }

    /** Ends the requests for a link connection to a node that has just connected. */
    public void connected(GlobalId node) {
        for (Request request : pending.values()) {
            if (request.type == ProbeRecord.CALL_FOR_LINK && request.callee.equals(node)) {
                request.answer(null);
            }
        }
    }

    /** Returns whether an incoming connection may be the answer to a request. */
    public boolean expectsAnswer() {
        return !pending.isEmpty();
    }

    /** Returns the waiting request that an authenticated answer or report refers to, or null. */
    @Nullable
    public Request requestOf(ProbeRecord answer) {
        Request request = pending.get(answer.t1());
        boolean matches = request != null && request.callee.equals(answer.from());
        return matches && request != null && request.type != ProbeRecord.CALL_FOR_LINK ? request : null;
    }

    /** Handles an authenticated report that its sender cannot dial this node. */
    public void failed(ProbeRecord report) {
        Request request = requestOf(report);
        if (request != null && request.isCheck()) {
            request.end(State.FAILED, null);
        }
    }
}
