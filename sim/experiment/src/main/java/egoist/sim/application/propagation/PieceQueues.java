package egoist.sim.application.propagation;

import static egoist.protocol.forwarding.ForwardingRule.CHUNK_BYTES;
import static egoist.sim.engine.Carriage.LOST;

import egoist.sim.network.transfer.SendingModel;
import egoist.sim.network.transfer.SendingSettings;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the send queues of all peers, and delivers the queued pieces of broadcast messages to their receivers. A
 * piece waits in its queue until it can be transmitted, so that it can still be cancelled or overtaken. The pieces of
 * all messages share the same queues.
 *
 * <p>If a peer's uplink sends one piece at a time, the next piece starts when the uplink is idle. If connections share
 * the uplink or use TCP slow start, the next piece starts when the previous piece on the same connection has been sent.
 */
final class PieceQueues {
    private final SendingSettings settings;
    /** Whether each packet of a copy has its own delay or loss, and a receiver may leave before the copy arrives. */
    private final boolean byPacket;

    private final int underWay;
    /** Null if a copy's arrival is known when it has left, in which case it is in {@link #arrivals}. */
    private final @Nullable SendingModel<Event> model;

    private final PendingArrivals arrivals = new PendingArrivals();
    private final SharedUplinks shared;
    private final Sender[] senders;
    /** The times at which peers look for a copy to start. */
    private final TaskHeap starts = new TaskHeap();

    /** An event that the {@link SendingModel} reports. */
    sealed interface Event permits Shipment, Connection, Part {}

    /** A copy in transit. The object also serves as the event of the copy's arrival. */
    record Shipment(Flight flight, Transfer copy) implements Event {}

    /** The first packets of a copy have arrived. */
    private record Part() implements Event {}

    PieceQueues(SendingSettings settings, boolean byModel, boolean byPacket) {
        this.settings = settings;
        this.byPacket = byPacket;
        this.underWay = byModel ? PieceLimits.IN_MODEL : PieceLimits.UNDER_WAY;
        this.model = byModel ? new SendingModel<>(settings) : null;
        this.senders = new Sender[settings.uplinkMbps().length];
        this.shared = new SharedUplinks(settings.shared() && !byModel ? senders.length : 0, arrivals);
        Arrays.setAll(senders, Sender::new);
    }

    /** Submits a packed copy. Those of a lower turn are sent first. */
    void add(Flight flight, int from, int turn, long packed) {
        Sender sender = senders[from];
        sender.countWaiting(flight, 1);
        sender.waiting.add(turn, flight, packed);
        schedule(flight.now, sender);
    }

    /**
     * Submits a copy that is never withdrawn. It goes straight to the uplink, as on a node, unless it would overtake
     * waiting copies or leave after its expiry.
     */
    void addFinal(Flight flight, int from, long packed) {
        Sender sender = senders[from];
        if (sender.hasWaitingCopies() || freeMicros(sender) > flight.launch.expiryMicros()) {
            add(flight, from, 0, packed);
        } else {
            send(flight, sender, packed, null);
        }
    }

    private void schedule(long now, Sender sender) {
        if (!sender.starting && !sender.next().isEmpty()) {
            sender.starting = true;
            starts.add(Math.max(now, readyMicros(sender)), sender.peer);
        }
    }

    private double freeMicros(Sender sender) {
        return model == null ? sender.freeMicros : model.freeMicros(sender.peer);
    }

    /** Rounds down, so that the uplink does not idle between two copies. */
    private long readyMicros(Sender sender) {
        return settings.shared() ? 0 : (long) freeMicros(sender);
    }

    long nextStartMicros() {
        return starts.firstMicros();
    }

    /** Starts the copies of the next peer that is ready. */
    void start(long now) {
        Sender sender = senders[(int) starts.remove()];
        for (TurnQueue queue = sender.next(); !queue.isEmpty() && readyMicros(sender) <= now; queue = sender.next()) {
            int turn = queue.firstTurn();
            Flight flight = queue.firstFlight();
            long packed = queue.remove();
            Connection connection = connection(sender, flight, Transfer.receiver(packed));
            if (connection != null && connection.busy) {
                connection.defer(turn, flight, packed);
                continue;
            }
            flight.now = now;
            sender.countWaiting(flight, -1);
            boolean sent = now <= flight.launch.expiryMicros() && send(flight, sender, packed, connection);
            if (connection != null) {
                connection.busy = true;
                if (!sent) {
                    connection.release();
                }
            }
            flight.launch.observer().changed();
        }
        sender.starting = false;
        schedule(now, sender);
    }

    /** Returns the connection that a copy must wait for, or null if it waits only for the uplink. */
    private @Nullable Connection connection(Sender sender, Flight flight, int to) {
        boolean waits = settings.shared() || (settings.slowStart() && !flight.inDatagrams());
        return waits && (model != null || flight.bytes(0) > 0) ? sender.connection(to) : null;
    }

    /** Returns false if the copy is withdrawn. */
    private boolean send(Flight flight, Sender sender, long packed, @Nullable Connection connection) {
        Transfer copy = flight.start(sender.peer, packed);
        if (copy == null) {
            return false;
        }
        int bytes = flight.bytes(copy.index());
        flight.launch.observer().sent(sender.peer, bytes, flight.now);
        long delay = flight.delay(copy.from(), copy.to(), copy.index());
        int sent = 0;
        for (int end = CHUNK_BYTES; byPacket && end < bytes && delay != LOST; end += CHUNK_BYTES) {
            // A packet can hold up those behind it only if it takes longer than the next.
            long next = flight.delay(copy.from(), copy.to(), copy.index() + end / CHUNK_BYTES);
            if (next != LOST && next < delay) {
                transmit(flight, copy, end - sent, delay, new Part(), null);
                sent = end;
            }
            delay = next;
        }
        if (delay == LOST) {
            flight.lose(copy);
        } else {
            flight.pendingCopies++;
            flight.launch.limits().count(underWay);
        }
        if (model != null) {
            transmit(flight, copy, bytes - sent, delay, delay == LOST ? null : new Shipment(flight, copy), connection);
            return true;
        }
        double micros = SendingModel.micros(bytes, settings.uplinkMbps()[sender.peer]);
        if (connection != null) {
            shared.add(
                    flight.now, new SharedUplinks.Transmission(connection, flight, packed, copy.rank(), delay), micros);
            return true;
        }
        sender.freeMicros = Math.max((double) flight.now, sender.freeMicros) + micros;
        if (delay != LOST) {
            arrivals.add(sender.freeMicros + delay, flight, sender.peer, packed, copy.rank());
        }
        return true;
    }

    /** Passes bytes to the model. If one direction has no delay, the congestion window assumes that of the other. */
    private void transmit(
            Flight flight, Transfer copy, int bytes, long delay, @Nullable Event arrival, @Nullable Event receipt) {
        SendingModel<Event> sending = Objects.requireNonNull(model);
        if (flight.inDatagrams()) {
            sending.sendDatagram(flight.now, copy.from(), copy.to(), bytes, Math.max(0, delay), arrival, receipt);
            return;
        }
        long back = settings.slowStart() ? flight.delay(copy.to(), copy.from(), copy.index()) : delay;
        long known = Math.max(0, Math.max(delay, back));
        long there = delay == LOST ? known : delay;
        sending.send(flight.now, copy.from(), copy.to(), bytes, there, back == LOST ? known : back, arrival, receipt);
    }

    long nextArrivalMicros() {
        return model == null ? Math.min(shared.nextMicros(), arrivals.nextMicros()) : model.nextMicros();
    }

    /** Handles what is due at {@link #nextArrivalMicros}. */
    void deliver(long now) {
        Event event = model != null ? model.poll(now) : shared.nextMicros() <= now ? shared.poll() : arrivals.poll();
        if (event instanceof Connection connection && connection.sender == senders[connection.sender.peer]) {
            connection.release();
            schedule(now, connection.sender);
        } else if (event instanceof Shipment shipment) {
            Flight flight = shipment.flight;
            flight.now = now;
            flight.pendingCopies--;
            flight.launch.limits().count(-underWay);
            if (!byPacket || flight.isOnline(shipment.copy.to())) {
                flight.arrive(shipment.copy);
            }
            flight.launch.observer().changed();
        }
    }

    /** Drops all that a peer has not sent yet. */
    void disconnect(long now, int peer) {
        senders[peer].drop(flight -> true);
        senders[peer] = new Sender(peer);
        Objects.requireNonNull(model).disconnect(now, peer);
    }

    /** Drops the copies of expired messages, whose turn may never come on a busy uplink. */
    void dropExpired(long now) {
        for (Sender sender : senders) {
            sender.drop(flight -> flight.launch.expiryMicros() < now);
        }
    }
}
