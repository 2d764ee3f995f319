package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.Deadlines;
import egoist.node.transport.frame.PathRequest;
import egoist.node.transport.frame.ProbeRecord;
import egoist.node.transport.link.HopSocket;
import egoist.node.transport.socket.Sockets;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection between two nodes that carries application data. It is usually one hop of a circuit, which is an
 * encrypted channel that may lead through relaying nodes. The connection begins with an authenticated header, and the
 * TLS bytes of the circuit follow. The code that uses the connection must call {@link #settled} once the TLS handshake
 * has succeeded. Without that call, the connection is closed after a timeout.
 */
public final class HopConnection implements AutoCloseable {
    private final HopSocket socket;
    private final GlobalId next;
    private final Errand errand;
    private final Deadlines.Guard guard;
    private final Answers answers;
    private @Nullable PathRequest path;
    private volatile Runnable ifUnsettled = () -> {};

    /**
     * The purpose of a connection, which determines the type of its first record.
     */
    public enum Errand {
        /** The called node is the last node (exit) of a direct circuit that begins at the caller. */
        CALL(ProbeRecord.CALL),
        /** The connection is not part of a circuit, and carries published messages between its two ends. */
        MESSAGES(ProbeRecord.MESSAGES),
        /** The called node is a relay or the exit of the {@link HopConnection#path}. */
        PATH(ProbeRecord.PATH);

        private final byte type;

        Errand(byte type) {
            this.type = type;
        }

        byte type() {
            return type;
        }

        /** Returns the purpose that a first record of this type states, or null if it begins no connection. */
        static @Nullable Errand of(byte type) {
            return Arrays.stream(values())
                    .filter(one -> one.type == type)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** Sends a refusal to the caller. */
    interface Answers {
        void refuse(HopRefused.Reason reason, GlobalId cause) throws IOException;
    }

    HopConnection(HopSocket socket, GlobalId next, Errand errand, Deadlines.Guard guard, Answers answers) {
        this.socket = socket;
        this.next = next;
        this.errand = errand;
        this.guard = guard;
        this.answers = answers;
    }

    /** Returns the socket. At the calling end, a read throws {@link HopRefused} if the callee refused. */
    public Socket socket() {
        return socket;
    }

    /** Buffers all further output, so that writes never block. {@link #flushOutput} sends the buffered bytes. */
    public void holdOutput() {
        socket.getOutputStream().hold();
    }

    /** Sends the collected output and goes on collecting. Only one thread at a time may call it. */
    public void flushOutput() throws IOException {
        socket.getOutputStream().send();
    }

    /** Returns the number of received bytes that wait in this process. Only the reading thread may call it. */
    public int bufferedInput() {
        return socket.getInputStream().buffered();
    }

    /** Returns whether any bytes have been read from the network since the previous call. */
    public boolean pollArrival() {
        return socket.getInputStream().pollArrival();
    }

    /** Returns whether this is one of the limited number of connections that currently read into a large buffer. */
    public boolean readsBulk() {
        return socket.getInputStream().isLarge();
    }

    /** Returns the id of the node at the other end of this connection. */
    public GlobalId next() {
        return next;
    }

    Errand errand() {
        return errand;
    }

    /** Returns the verified request of an incoming connection for {@link Errand#PATH}, and otherwise null. */
    public @Nullable PathRequest path() {
        return path;
    }

    HopConnection along(@Nullable PathRequest request) {
        path = request;
        return this;
    }

    /** Returns the entry, the node at which the circuit of an incoming connection begins. */
    public GlobalId entry() {
        return path != null ? path.entry() : next;
    }

    /** Removes the handshake's deadline, because the circuit is established. */
    public void settled() {
        ifUnsettled = () -> {};
        guard.end();
    }

    /** Sets what happens if the connection is closed before it has settled. */
    HopConnection ifUnsettled(Runnable action) {
        ifUnsettled = action;
        return this;
    }

    /**
     * Sends the reason to the caller, with the member that the circuit's first node should avoid, and closes the
     * connection.
     */
    public void refuse(HopRefused.Reason reason, GlobalId cause) {
        try {
            answers.refuse(reason, cause);
        } catch (IOException e) {
            // The caller has disconnected.
        }
        close();
    }

    @Override
    public void close() {
        guard.end();
        Sockets.close(socket);
        ifUnsettled.run();
    }
}
