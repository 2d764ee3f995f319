package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Refusal;
import egoist.node.stream.internal.EntryStream;
import egoist.node.stream.internal.EntryStreams;
import egoist.node.stream.internal.Outcome;
import egoist.node.stream.internal.StreamMemory;
import egoist.node.stream.rule.Target;
import egoist.node.transport.Legs;
import java.io.IOException;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Carries the connections of local clients to the services of members. */
final class OutboundStreams {
    private final StreamGround ground;
    private final StreamRegistry registry;
    private final MemberNames names;
    private final CoreLock core;
    private final StreamMemory memory;
    private final EntryStreams entries;
    private final SecureRandom numbers = new SecureRandom();

    /** Reports the result of its request to a client that waits for it before it sends data, as SOCKS clients do. */
    interface Answer {
        void reached() throws IOException;

        void failed(StreamFailure why) throws IOException;
    }

    OutboundStreams(
            StreamGround ground,
            StreamRegistry registry,
            MemberNames names,
            CoreLock core,
            StreamMemory memory,
            EntryStreams entries) {
        this.ground = ground;
        this.registry = registry;
        this.names = names;
        this.core = core;
        this.memory = memory;
        this.entries = entries;
    }

    /** The connection of one client. */
    private final class Client extends SocketApplication {
        private final @Nullable Answer answer;
        private final long beganNanos = ground.legs().nanos();
        private @Nullable EntryStream stream;

        private Client(Socket socket, @Nullable Answer answer) {
            super(OutboundStreams.this.core, memory, socket);
            this.answer = answer;
        }

        private EntryStream stream() {
            return Objects.requireNonNull(stream);
        }

        @Override
        void greet() throws IOException {
            if (answer != null) {
                answer.reached();
            }
        }

        @Override
        public void opened() {
            long micros = TimeUnit.NANOSECONDS.toMicros(ground.legs().nanos() - beganNanos);
            registry.opened(stream().route());
            core.defer(() -> ground.opened().accept(micros));
            super.opened();
        }

        /** Before the stream is open, only the input is shut down, so that the failure is recorded and answered first. */
        @Override
        public void abort() {
            if (wasOpened()) {
                super.abort();
                return;
            }
            core.defer(() -> {
                try {
                    socket().shutdownInput();
                } catch (IOException e) {
                    // The client is gone, and its pump has noticed that.
                }
            });
        }

        private Outcome run(EntryStream.Request request, StreamRegistry.Line line) throws InterruptedException {
            SocketCircuit circuit = core.runAsWriter(() -> stream = entries.open(request, this));
            line.track(stream());
            if (circuit != null) {
                circuit.write(stream);
            }
            if (answer != null && awaitOpen()) {
                deliverGreeting();
            }
            return pump(stream());
        }
    }

    /**
     * Carries one connection, and returns when its stream is over.
     *
     * @param directOnly whether relays are forbidden
     * @param answer null for a client that sends its data at once
     */
    void carry(Socket socket, Target to, boolean directOnly, @Nullable Answer answer) {
        String from = socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
        GlobalId exit = ground.self();
        boolean complete = false;
        try {
            SocketApplication.configure(socket);
            socket.setSoTimeout(0);
            Client client = new Client(socket, answer);
            exit = names.find(to.member());
            boolean direct = directOnly || exit.equals(ground.self());
            complete = carry(client, from, to, new EntryStream.Request(exit, to.service(), numbers.nextLong(), direct));
        } catch (StreamFailure e) {
            registry.failed(exit, from, to.toString(), e.reason().label(), String.valueOf(e.getMessage()));
            answerFailure(socket, answer, e);
        } catch (IOException e) {
            registry.failed(exit, from, to.toString(), "local", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            SocketApplication.close(socket, complete);
        }
    }

    private static void answerFailure(Socket socket, @Nullable Answer answer, StreamFailure why) {
        if (answer != null) {
            try {
                socket.setSoLinger(false, 0); // a reset could overtake the answer
                answer.failed(why);
            } catch (IOException e) {
                // The client has disconnected.
            }
        }
    }

    /** Resets a client's connection. Has no effect if it is closed. */
    static void abort(Socket socket) {
        SocketApplication.close(socket, false);
    }

    /** Returns whether the client's connection ended normally. */
    private boolean carry(Client client, String from, Target to, EntryStream.Request request)
            throws StreamFailure, InterruptedException {
        GlobalId exit = request.exit();
        String label = ground.label(exit);
        if (registry.isLeaving()) {
            throw new StreamFailure(StreamFailure.Reason.LEAVING, "this node is leaving");
        }
        if ((ground.legs().carriedBy(exit) & Legs.EXITS) == 0) {
            throw new StreamFailure(
                    StreamFailure.Reason.CARRIES_NONE,
                    label + " carries no streams: it exposes nothing, or runs a version that cannot");
        }
        StreamRegistry.Line line = registry.begin(StreamRegistry.Role.ENTRY, exit, to.service(), from);
        if (line == null) {
            throw new StreamFailure(StreamFailure.Reason.BUSY, "this node has reached its limit of streams");
        }
        Outcome outcome;
        try {
            outcome = client.run(request, line);
        } finally {
            registry.end(line);
        }
        Refusal refusal = client.stream().refusal();
        if (outcome == Outcome.REFUSED && refusal != null) {
            throw StreamFailure.of(refusal, label, to.service(), ground.selfName());
        }
        if (outcome == Outcome.UNREACHABLE) {
            throw new StreamFailure(
                    StreamFailure.Reason.UNREACHABLE,
                    label + ": " + client.stream().dialFailure());
        }
        if (outcome == Outcome.LOST || outcome == Outcome.DENIED) {
            String reason = line.route().isDirect() ? "exit-lost" : "relay-lost";
            String text = "the connection to " + label + " broke and could not be resumed, " + reason;
            registry.failed(exit, from, to.toString(), reason, text);
        }
        return client.endedNormally();
    }
}
