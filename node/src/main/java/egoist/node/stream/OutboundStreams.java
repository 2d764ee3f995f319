package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Circuit;
import egoist.node.stream.rule.Target;
import egoist.node.stream.way.Way;
import egoist.node.transport.Legs;
import java.io.IOException;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Carries the data of local applications to services of members. */
final class OutboundStreams {
    private final StreamGround ground;
    private final StreamRegistry book;
    private final CircuitPool circuits;
    private final RouteSelector ways;
    private final MemberNames names;
    private final SecureRandom numbers = new SecureRandom();

    /** Reports the result of the request to an application before it sends data. */
    interface Answer {
        void reached() throws IOException;

        void failed(StreamFailure why) throws IOException;
    }

    OutboundStreams(
            StreamGround ground, StreamRegistry book, MemberNames names, CircuitPool circuits, RouteSelector ways) {
        this.ground = ground;
        this.book = book;
        this.circuits = circuits;
        this.ways = ways;
        this.names = names;
    }

    /**
     * Returns when the stream is over.
     *
     * @param answer null for an application that sends its data at once
     */
    void carry(Socket socket, Target to, @Nullable Answer answer) {
        long beganNanos = System.nanoTime();
        String from = socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
        GlobalId exit = ground.self();
        try {
            exit = names.find(to.member());
            carry(socket, from, exit, to, answer, beganNanos);
        } catch (StreamFailure e) {
            book.failed(exit, from, to.toString(), e.reason().label(), String.valueOf(e.getMessage()));
            tell(answer, e);
        } catch (StreamOpener.Gone e) {
            // There is no application to inform.
        } catch (IOException e) {
            String text = String.valueOf(e.getMessage());
            book.failed(exit, from, to.toString(), "local", text);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            abort(socket);
        }
    }

    private static void tell(@Nullable Answer answer, StreamFailure why) {
        if (answer != null) {
            try {
                answer.failed(why);
            } catch (IOException e) {
                // The application disconnected.
            }
        }
    }

    /** Resets the socket after a failure. Without effect if the socket is closed. */
    static void abort(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            return; // It is closed.
        }
        try {
            socket.close();
        } catch (IOException e) {
            // A failure to close has no consequences.
        }
    }

    private void carry(Socket socket, String from, GlobalId exit, Target to, @Nullable Answer answer, long beganNanos)
            throws IOException, InterruptedException {
        String label = ground.label(exit);
        if (book.isLeaving()) {
            throw new StreamFailure(StreamFailure.Reason.LEAVING, "this node is leaving");
        }
        if ((ground.legs().carriedBy(exit) & Legs.EXITS) == 0) {
            throw new StreamFailure(
                    StreamFailure.Reason.CARRIES_NONE,
                    label + " carries no streams: it exposes nothing, or runs a version that cannot");
        }
        StreamRegistry.Line line = book.begin(StreamRegistry.Role.ENTRY, exit, to.service(), from, Way.DIRECT);
        if (line == null) {
            throw new StreamFailure(StreamFailure.Reason.BUSY, "this node has reached its limit of streams");
        }
        try {
            List<RouteAttempts.Try> order = ways.ways(exit);
            StreamOpener departure = new StreamOpener(
                    circuits,
                    socket,
                    exit,
                    to.service(),
                    numbers.nextLong(),
                    new RouteAttempts(order, System.nanoTime()),
                    answer == null ? () -> {} : answer::reached);
            Circuit circuit = depart(departure, label, to, answer == null);
            if (!order.get(0).way().equals(circuit.way())) {
                ways.late(exit, order.get(0).way());
            }
            line.carries(departure.splice(), circuit);
            book.opened(circuit.way());
            ground.opened().accept(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - beganNanos));
            departure.carry(circuit);
            String broken = departure.splice().broken();
            if ("lost".equals(broken)) {
                String reason = circuit.way().isDirect() ? "exit-lost" : "relay-lost";
                book.failed(exit, from, to.toString(), reason, "the connection to " + label + " broke, " + reason);
            }
        } finally {
            book.end(line);
        }
    }

    private Circuit depart(StreamOpener departure, String label, Target to, boolean early)
            throws IOException, InterruptedException {
        try {
            return departure.depart(early);
        } catch (StreamOpener.Refused e) {
            throw StreamFailure.of(e.refusal(), label, to.service(), ground.selfName());
        } catch (StreamOpener.Gone e) {
            throw e;
        } catch (IOException e) {
            throw new StreamFailure(StreamFailure.Reason.UNREACHABLE, label + ": " + e.getMessage());
        }
    }
}
