package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.Target;
import egoist.node.stream.tcp.EntryStream;
import egoist.node.stream.tcp.EntryStreams;
import egoist.node.stream.tcp.Outcome;
import egoist.node.stream.tcp.StreamMemory;
import egoist.node.stream.tcp.StreamRefusal;
import egoist.node.transport.HopConnections;
import java.io.IOException;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards each TCP connection of a local client to a service of another member. It resolves the member's name, opens a
 * forwarded connection (a <em>stream</em>) to that member, and carries the client's data until the stream ends.
 *
 * <p>The operator can give a forwarded port several destinations, such as {@code db1:5432 or db2:5432}. If the stream
 * to one destination does not open, this class tries the next. It records each failure for the operator.
 */
final class OutboundStreams {
    /** How long a stream waits for a silent member that has been replaced, or that cannot admit this node. */
    private static final long REPLACED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long CATCH_UP_POLL_MILLIS = 100;

    private final StreamContext context;
    private final StreamRegistry registry;
    private final MemberNames names;
    private final PinnedRelays pins;
    private final CoreLock core;
    private final StreamMemory memory;
    private final EntryStreams entries;
    private final Supplier<Optional<String>> rejection;
    private final SecureRandom numbers = new SecureRandom();
    private final Set<Client> clients = ConcurrentHashMap.newKeySet();
    /** The number of clients whose member is being resolved. */
    private final AtomicInteger waiting = new AtomicInteger();

    /**
     * Tells a client whether its stream reached the service. SOCKS clients wait for this answer before they send data.
     */
    interface Answer {
        void reached() throws IOException;

        void failed(StreamFailure why) throws IOException;
    }

    OutboundStreams(
            StreamContext context,
            StreamRegistry registry,
            MemberNames names,
            PinnedRelays pins,
            CoreLock core,
            StreamMemory memory,
            EntryStreams entries,
            Supplier<Optional<String>> rejection) {
        this.context = context;
        this.registry = registry;
        this.names = names;
        this.pins = pins;
        this.core = core;
        this.memory = memory;
        this.entries = entries;
        this.rejection = rejection;
    }

    /**
     * One attempt to reach a service.
     *
     * @param forward the rule, or null for the proxy
     * @param provisional whether another service is tried if this attempt fails. The client's data are then read only
     *     after the stream has opened, so that no byte can reach two services.
     * @param result receives whether the member answered
     */
    private record Attempt(Target to, @Nullable Forward forward, boolean provisional, Fallbacks result) {}

    /** The connection of one client, during one attempt. */
    private final class Client extends SocketApplication {
        private final @Nullable Answer answer;
        private final Attempt attempt;
        private final long beganNanos = context.hops().nanos();
        private final CountDownLatch decided = new CountDownLatch(1);
        private @Nullable EntryStream stream;
        private boolean timedOut;

        private Client(Socket socket, Attempt attempt, @Nullable Answer answer) {
            super(OutboundStreams.this.core, memory, socket);
            this.attempt = attempt;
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
        void idle() {
            if (isDropped()) {
                core.run(stream()::abandon);
            }
        }

        @Override
        public void opened() {
            long micros = TimeUnit.NANOSECONDS.toMicros(context.hops().nanos() - beganNanos);
            registry.opened(stream().route());
            core.defer(() -> {
                context.opened().accept(micros);
                attempt.result.answered(attempt.to);
            });
            super.opened();
            decided.countDown();
        }

        @Override
        public void finished(Outcome how) {
            super.finished(how);
            decided.countDown();
        }

        /**
         * Resets the client's connection. If the stream is not open yet, only shuts down the input, so that the
         * failure can be recorded and reported to the client first.
         */
        @Override
        public void abort() {
            if (wasOpened()) {
                super.abort();
                return;
            }
            if (attempt.provisional) {
                return;
            }
            core.defer(() -> {
                try {
                    socket().shutdownInput();
                } catch (IOException e) {
                    // The client has disconnected, which the thread that reads from it has already noticed.
                }
            });
        }

        private Outcome run(EntryStream.Request request, StreamRegistry.Line line) throws InterruptedException {
            SocketCircuit circuit = core.runAsWriter(() -> stream = entries.open(request, this));
            line.track(stream());
            clients.add(this);
            if (circuit != null) {
                circuit.write(stream);
            }
            if (attempt.provisional && !decided.await(Fallbacks.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                act(stream(), this::giveUpUnlessDecided);
            }
            if (answer != null && awaitOpen()) {
                deliverGreeting();
            }
            return pump(stream());
        }

        private void giveUpUnlessDecided() {
            if (decided.getCount() > 0) {
                timedOut = true;
                stream().abort(Outcome.UNREACHABLE);
            }
        }
    }

    /** Returns the handler of a forward's connections, which returns when the connection's stream has ended. */
    Consumer<Socket> handler(Forward forward) {
        Fallbacks services = services(forward.targets());
        return socket -> carry(socket, services, forward, null);
    }

    /** Carries the connection of a client that waits for an answer, and returns when its stream has ended. */
    void carry(Socket socket, Target to, Answer answer) {
        carry(socket, services(List.of(to)), null, answer);
    }

    private Fallbacks services(List<Target> targets) {
        return new Fallbacks(targets, target -> names.hasFailed(target.member()), context.hops()::nanos);
    }

    private void carry(Socket socket, Fallbacks services, @Nullable Forward forward, @Nullable Answer answer) {
        String from = socket instanceof UnixConnection unix
                ? unix.path().toString()
                : socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
        List<Target> order = new ArrayList<>(services.order());
        int listed = order.size();
        boolean complete = false;
        try {
            for (int i = 0; i < order.size() && !socket.isClosed(); i++) {
                Target to = order.get(i);
                Client client = new Client(socket, new Attempt(to, forward, i + 1 < order.size(), services), answer);
                try {
                    complete = attempt(client, from);
                    return;
                } catch (StreamFailure e) {
                    if (client.timedOut && order.size() == listed) {
                        order.add(to); // if no other service works, wait for this one as a plain forward would
                    }
                    if (!client.attempt.provisional) {
                        answerFailure(socket, answer, e);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            SocketApplication.close(socket, complete);
        }
    }

    /**
     * Makes one attempt, records its failure, and returns whether the client's connection ended normally.
     *
     * @throws StreamFailure if the stream did not open
     */
    private boolean attempt(Client client, String from) throws StreamFailure, InterruptedException {
        Target to = client.attempt.to;
        GlobalId exit = context.self();
        try {
            SocketApplication.configure(client.socket());
            SocketApplication.limitBuffers(client.socket());
            client.socket().setSoTimeout(0);
            awaitKnown(to.member());
            exit = names.find(to.member());
            context.unlessTooOld(exit);
            Route pinned = pinned(client.attempt.forward, exit);
            return carry(client, from, new EntryStream.Request(exit, to.service(), numbers.nextLong(), pinned));
        } catch (StreamFailure e) {
            String next = client.attempt.provisional ? "; trying the next member of the forward" : "";
            registry.failed(exit, from, to.toString(), e.reason().label(), e.getMessage() + next);
            throw e;
        } catch (IOException e) {
            registry.failed(exit, from, to.toString(), "local", String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** A node that has just started waits for its list of members before it calls a name unknown. */
    private void awaitKnown(String member) throws InterruptedException {
        try {
            boolean mayWait = waiting.incrementAndGet() <= registry.maxStreams();
            while (mayWait
                    && context.hops().isCatchingUp()
                    && names.problem(member).isPresent()) {
                Thread.sleep(CATCH_UP_POLL_MILLIS);
            }
        } finally {
            waiting.decrementAndGet();
        }
    }

    private @Nullable Route pinned(@Nullable Forward forward, GlobalId exit)
            throws StreamFailure, InterruptedException {
        if (forward != null && forward.via() != null) {
            if (!forward.followsLinks()) {
                awaitKnown(forward.via());
            }
            return pins.route(forward.via(), exit);
        }
        return (forward != null && forward.direct()) || exit.equals(context.self()) ? Route.DIRECT : null;
    }

    private static void answerFailure(Socket socket, @Nullable Answer answer, StreamFailure why) {
        if (answer != null) {
            try {
                // close normally, because a reset could discard the error reply before the client reads it
                socket.setSoLinger(false, 0);
                answer.failed(why);
            } catch (IOException e) {
                // The client has disconnected.
            }
        }
    }

    /**
     * Ends the streams that wait for a member which seems to have been replaced, and all waiting streams of a node that
     * is no longer admitted. Nothing else would end them for minutes, because a silent member may return.
     */
    void failHopeless() {
        List<Client> stalled = core.call(() -> clients.stream()
                .filter(client -> client.stream().isStalled(REPLACED_NANOS))
                .toList());
        Map<String, Boolean> replaced = new HashMap<>();
        for (Client client : stalled) {
            if (rejection.get().isPresent()
                    || replaced.computeIfAbsent(
                            client.attempt.to.member(),
                            word -> names.replacement(word).isPresent())) {
                core.run(client.stream()::giveUp);
            }
        }
    }

    /** Describes why a stream has no route. The caller must not hold the {@link CoreLock}. */
    String whyNoRoute(EntryStream stream) {
        return rejection.get().orElseGet(() -> pins.unreachable(stream));
    }

    /** Resets a client's connection. Has no effect if the connection is already closed. */
    static void abort(Socket socket) {
        SocketApplication.close(socket, false);
    }

    /** Carries a client's stream until it ends, and returns whether the client's connection ended normally. */
    private boolean carry(Client client, String from, EntryStream.Request request)
            throws StreamFailure, InterruptedException {
        Target to = client.attempt.to;
        GlobalId exit = request.exit();
        String label = context.label(exit);
        if (registry.isLeaving()) {
            throw new StreamFailure(StreamFailure.Reason.LEAVING, "this node is leaving");
        }
        if ((context.hops().carriedBy(exit) & HopConnections.EXITS) == 0) {
            throw new StreamFailure(
                    StreamFailure.Reason.CARRIES_NONE, label + " carries no streams: it exposes nothing");
        }
        StreamRegistry.Line line = registry.begin(StreamRegistry.Role.ENTRY, exit, to.service(), from);
        if (request.pinned() != null) {
            line.pin();
        }
        Outcome outcome;
        try {
            outcome = client.run(request, line);
        } finally {
            clients.remove(client);
            registry.end(line);
        }
        StreamRefusal refusal = client.stream().refusal();
        if (outcome == Outcome.REFUSED && refusal != null) {
            client.attempt.result.answered(to);
            StreamFailure failure = StreamFailure.of(refusal, label, to.service(), context.selfName());
            if (failure.reason() == StreamFailure.Reason.BUSY) {
                registry.limits().reached(String.valueOf(failure.getMessage()));
            }
            throw failure;
        }
        if (outcome == Outcome.UNREACHABLE) {
            client.attempt.result.silent(to);
            Optional<String> advice = names.replacement(to.member());
            if (advice.isPresent()) {
                throw new StreamFailure(
                        StreamFailure.Reason.ANOTHER_MEMBER, label + " does not answer; " + advice.get());
            }
            throw new StreamFailure(
                    client.stream().isRefusedAtLimit() ? StreamFailure.Reason.BUSY : StreamFailure.Reason.UNREACHABLE,
                    whyNoRoute(client.stream()));
        }
        if (outcome == Outcome.ABANDONED) {
            String text = "the client had left, and the service on " + label
                    + " did not read the rest of its data for 6 minutes";
            registry.failed(exit, from, to.toString(), outcome.label(), text);
        }
        if (outcome == Outcome.LOST || outcome == Outcome.DENIED) {
            boolean exitRuns = !client.stream().isEndedByExit() && names.isAlive(exit) && !context.denies(exit);
            String reason = exitRuns && !line.route().isDirect() ? "relay-lost" : "exit-lost";
            String text = "the connection to " + label + " broke and could not be resumed, because "
                    + (reason.equals("relay-lost") ? "its relay was lost" : "that member was lost or has ended it")
                    + names.replacement(to.member())
                            .map(advice -> "; " + advice)
                            .orElse("");
            registry.failed(exit, from, to.toString(), reason, text);
        }
        return client.endedNormally();
    }
}
