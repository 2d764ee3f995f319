package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Circuit;
import egoist.node.stream.circuit.Refusal;
import egoist.node.stream.circuit.Splice;
import egoist.node.stream.circuit.StreamUser;
import egoist.node.stream.way.Way;
import egoist.node.transport.Legs;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a circuit for a stream of a local application. The application's first data go with the request, which saves a round
 * trip. If one way does not answer in time, the next is tried at the same time with the same stream number, so that the
 * service sees one stream.
 */
final class StreamOpener {
    private static final long WHOLE_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final int POLL_MILLIS = 50;
    private static final int FIRST_BYTES = 16_000;
    /** All stored circuits may have broken when the exit restarted. */
    private static final int MOST_AGAIN = 4;

    private final CircuitPool circuits;
    private final Socket socket;
    private final Splice splice;
    private final Reached reached;
    private final GlobalId exit;
    private final int service;
    private final long number;
    private final RouteAttempts tries;
    private final List<Attempt> waiting = new ArrayList<>();
    private byte @Nullable [] first;
    private boolean ended;
    private boolean over;
    private int again;
    private @Nullable Attempt won;
    private @Nullable Refusal refusal;
    private @Nullable IOException failure;

    /** Told when the service is reached, before it says anything. */
    interface Reached {
        void tell() throws IOException;
    }

    StreamOpener(
            CircuitPool circuits,
            Socket socket,
            GlobalId exit,
            int service,
            long number,
            RouteAttempts tries,
            Reached reached)
            throws IOException {
        this.reached = reached;
        this.circuits = circuits;
        this.socket = socket;
        this.splice = new Splice(socket);
        this.exit = exit;
        this.service = service;
        this.number = number;
        this.tries = tries;
    }

    /** The stream at this end. */
    Splice splice() {
        return splice;
    }

    /** The exit refuses the stream. */
    static final class Refused extends IOException {
        private final Refusal refusal;

        private Refused(Refusal refusal) {
            super(refusal.text());
            this.refusal = refusal;
        }

        Refusal refusal() {
            return refusal;
        }
    }

    /** The application disconnected before the stream started. */
    static final class Gone extends IOException {
        private Gone(IOException cause) {
            super("the application has gone", cause);
        }
    }

    private final class Attempt implements StreamUser {
        private final Way way;
        private @Nullable Circuit circuit;

        private Attempt(Way way) {
            this.way = way;
        }

        @Override
        public void accepted() {
            if (win()) {
                try {
                    reached.tell(); // before the service's first word, which this thread hands on next
                } catch (IOException e) {
                    splice.breakOff("reset");
                }
            }
        }

        private boolean win() {
            synchronized (StreamOpener.this) {
                boolean first = won == null;
                won = first ? this : won;
                StreamOpener.this.notifyAll();
                return first;
            }
        }

        private boolean hasWon() {
            synchronized (StreamOpener.this) {
                return won == this;
            }
        }

        @Override
        public void refused(Refusal why) {
            synchronized (StreamOpener.this) {
                boolean known = refusal != null && why.reason() == Refusal.Reason.REPEATED;
                refusal = known ? refusal : why;
            }
            endHere();
            failed(this, new IOException(why.text()), false);
        }

        @Override
        public boolean data(byte[] bytes, int offset, int length) {
            return hasWon() && splice.data(bytes, offset, length);
        }

        @Override
        public void ended() {
            if (hasWon()) {
                splice.ended();
            }
        }

        /** The circuit is free again when both ends have closed the stream. */
        private void endHere() {
            Circuit on = circuit;
            if (on != null) {
                on.reset(this);
            }
        }

        @Override
        public void reset() {
            if (hasWon()) {
                splice.reset();
            } else {
                endHere();
                failed(this, new IOException("broken off"), false);
            }
        }

        @Override
        public void lost() {
            if (hasWon()) {
                splice.lost();
            } else {
                failed(this, new IOException("the connection broke"), true);
            }
        }
    }

    /**
     * Returns the circuit that carries the stream.
     *
     * @param early whether the application may send before the service is reached
     * @throws Refused if the exit refuses the stream
     * @throws IOException if there is no way, or the application disconnected
     */
    Circuit depart(boolean early) throws IOException, InterruptedException {
        try {
            return taken(early);
        } catch (IOException | InterruptedException | RuntimeException e) {
            giveUp();
            throw e;
        }
    }

    private synchronized void giveUp() {
        over = true;
        waiting.stream()
                .map(attempt -> attempt.circuit)
                .filter(Objects::nonNull)
                .forEach(Circuit::close);
        waiting.clear();
    }

    private Circuit taken(boolean early) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (true) {
            long now = System.nanoTime();
            Way more;
            synchronized (this) {
                if (won != null && won.circuit != null) {
                    return only(won);
                }
                if (refusal != null && isFinal(refusal)) {
                    throw new Refused(refusal);
                }
                more = refusal == null ? tries.next(now, waiting.isEmpty()) : null;
                boolean hopeless = more == null && waiting.isEmpty() && tries.isEmpty();
                if (hopeless || now - began > WHOLE_NANOS) {
                    throw failure == null ? new IOException("nobody answers") : failure;
                }
            }
            if (more != null) {
                attempt(more);
            } else if (early && first == null && !ended) {
                hear();
            } else {
                await();
            }
        }
    }

    /** After a repeated number, one of the other attempts may still be the one that the exit accepts. */
    private boolean isFinal(Refusal why) {
        return why.reason() != Refusal.Reason.REPEATED || waiting.stream().noneMatch(other -> other.circuit != null);
    }

    @SuppressWarnings("WaitNotInLoop") // the caller checks all conditions again
    private synchronized void await() throws InterruptedException {
        if (won == null) {
            wait(POLL_MILLIS);
        }
    }

    private Circuit only(Attempt taken) {
        waiting.stream()
                .filter(other -> other != taken && other.circuit != null)
                .forEach(other -> other.circuit.reset(other));
        return Objects.requireNonNull(taken.circuit);
    }

    private void attempt(Way way) {
        Attempt attempt = new Attempt(way);
        synchronized (this) {
            waiting.add(attempt);
        }
        circuits.wish(exit, way, new CircuitPool.Wish() {
            @Override
            public void granted(Circuit circuit) {
                begin(attempt, circuit);
            }

            @Override
            public void failed(IOException why) {
                StreamOpener.this.failed(attempt, why, false);
            }
        });
    }

    private void begin(Attempt attempt, Circuit circuit) {
        synchronized (this) {
            if (won == null && refusal == null && waiting.contains(attempt) && !over) {
                attempt.circuit = circuit;
                try {
                    circuit.open(attempt, service, number);
                    if (first != null) {
                        circuit.tell(attempt, first);
                    }
                } catch (IOException e) {
                    circuit.close();
                    failed(attempt, e, true);
                }
                return;
            }
        }
        circuits.free(circuit);
    }

    /** @param circuitDied whether another circuit by the same way may work */
    private synchronized void failed(Attempt attempt, IOException why, boolean circuitDied) {
        if (waiting.remove(attempt)) {
            failure = why;
            if (circuitDied && again < MOST_AGAIN) {
                again++;
                tries.atOnce(attempt.way);
            } else if (Legs.willRepeat(why)) {
                tries.exclude(attempt.way);
            }
        }
        notifyAll();
    }

    /** Reads the application's first data, if they arrive within a moment. */
    private void hear() throws IOException {
        byte[] heard = new byte[FIRST_BYTES];
        int read;
        try {
            socket.setSoTimeout(POLL_MILLIS);
            read = socket.getInputStream().read(heard);
        } catch (SocketTimeoutException e) {
            return;
        } catch (IOException e) {
            throw new Gone(e);
        }
        synchronized (this) {
            if (read < 0) {
                ended = true;
                return;
            }
            first = Arrays.copyOf(heard, read);
            splice.alreadySent(read);
            for (Attempt attempt : List.copyOf(waiting)) {
                if (attempt.circuit != null) {
                    tell(attempt, attempt.circuit, first);
                }
            }
        }
    }

    private void tell(Attempt attempt, Circuit circuit, byte[] data) {
        try {
            circuit.tell(attempt, data);
        } catch (IOException e) {
            circuit.close();
            failed(attempt, e, true);
        }
    }

    /** Carries the rest. Returns when the stream is over. */
    void carry(Circuit circuit) {
        splice.pump(circuit, Objects.requireNonNull(won), ended);
    }
}
