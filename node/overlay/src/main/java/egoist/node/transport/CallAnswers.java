package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.Deadlines;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.socket.ProxyException;
import egoist.node.transport.socket.Sockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects back to a node that has asked this node to do so. A node asks for a call-back when it cannot dial this node,
 * or when it wants to test whether others can dial it. This class dials only the addresses that the asking node has
 * signed and published.
 */
final class CallAnswers implements CallReceiver.Handler {
    /** The byte with which a node confirms that the connection of a check has reached it. */
    static final int CHECK_CONFIRMED = ProbeRecord.MAGIC_FIRST;

    /** The connection timeout of a check. It covers two retransmissions of the SYN, after 1 s and 3 s. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(4);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LinkContext context;
    private final FrameLinks links;
    private final HopConnections hops;
    private final CallRequests requests;

    /**
     * Creates the answering side.
     *
     * @param links dials without asking for a call-back in turn
     */
    CallAnswers(LinkContext context, FrameLinks links, HopConnections hops, CallRequests requests) {
        this.context = context;
        this.links = links;
        this.hops = hops;
        this.requests = requests;
    }

    @Override
    public void call(KnownNode caller, ProbeRecord request, Runnable done) {
        boolean started = switch (request.type()) {
            case ProbeRecord.CALL_FOR_LINK -> links.dial(Callee.of(caller), false, link -> done.run());
            case ProbeRecord.CALL_FOR_HOP ->
                hops.isTaking() && context.threads().begin("call back", () -> hop(caller, request, done));
            default -> context.threads().begin("check", () -> check(caller, request, done));
        };
        if (!started) {
            done.run();
        }
    }

    @Override
    public void checkFailed(ProbeRecord report) {
        requests.failed(report);
    }

    /** Dials a stream connection, and then serves it as if the caller had dialled it. */
    private void hop(KnownNode caller, ProbeRecord request, Runnable done) {
        Socket socket = null;
        try {
            socket = answer(caller, request, hops.dialler().addresses(caller), TIMEOUT);
        } catch (IOException e) {
            context.refuse(caller.id().toString(), "call-failed", "cannot be called back: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            done.run();
        }
        if (socket != null) {
            hops.serve(socket);
        }
    }

    /** Dials a node that wants to know whether it can be dialled, and reports a failure to it. */
    private void check(KnownNode caller, ProbeRecord request, Runnable done) {
        long beganNanos = context.clock().nanos();
        try {
            Sockets.close(answer(caller, request, hops.dialler().addresses(caller), CHECK_TIMEOUT));
        } catch (IOException e) {
            FrameLink link = links.link(context.directory().local(caller.id()));
            // A later failure means that one of the two processes was stalled, and is no evidence about the network.
            // Neither is a failure of the proxy, whose rules apply only to this node.
            if (link != null
                    && !(e instanceof ProxyException)
                    && context.clock().nanos() - beganNanos < TIMEOUT.toNanos()) {
                requests.frames(caller, ProbeRecord.CHECK_FAILED, request.t1()).forEach(link::send);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            done.run();
        }
    }

    /**
     * Dials the addresses until the caller replies at one. Another machine may accept the connection, because private
     * addresses are not unique.
     *
     * @return a socket from which the first byte of the caller's reply has been read
     */
    private Socket answer(KnownNode caller, ProbeRecord request, List<InetSocketAddress> addresses, Duration timeout)
            throws IOException {
        long endNanos = context.clock().nanos() + timeout.toNanos();
        for (long left = timeout.toNanos();
                !addresses.isEmpty() && left > Duration.ofMillis(1).toNanos();
                left = endNanos - context.clock().nanos()) {
            Socket socket = greet(hops.dialler().dial(addresses, Duration.ofNanos(left)), caller, request);
            if (socket != null) {
                return socket;
            }
        }
        throw new IOException("it did not take the connection");
    }

    private @Nullable Socket greet(Socket socket, KnownNode caller, ProbeRecord request) {
        Deadlines.Guard guard = context.deadlines().guard(() -> Sockets.close(socket));
        guard.within(TIMEOUT);
        try {
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(hops.record(caller, ProbeRecord.ANSWER, new GlobalId(request.t1(), 0)));
            if (socket.getInputStream().read() == ProbeRecord.MAGIC_FIRST) {
                return socket;
            }
        } catch (IOException e) {
            // The next address is tried.
        } finally {
            guard.end();
        }
        Sockets.close(socket);
        return null;
    }
}
