package egoist.node.stream.tcp;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * A TCP connection in virtual time, with bounded buffers, half-close and resets as on Linux. It carries whole packets. An outage
 * delays them and never ends the connection.
 */
final class ModelTcp {
    private static final int INITIAL_WINDOW = 14_600;

    final End left = new End();
    final End right = new End();

    private final long delayNanos;
    private final int bufferBytes;
    private final BooleanSupplier pathIsUp;
    private boolean blackHoled;
    private long now;

    /**
     * The unit of data on a simulated connection. Between applications the type is {@code DATA} or {@code END};
     * between nodes it can be any frame type.
     */
    record Packet(FrameType type, byte[] bytes) {
        static final Packet END = new Packet(FrameType.END, new byte[0]);
    }

    /** The connection was reset or closed. */
    static final class Reset extends Exception {
        Reset() {
            super(null, null, false, false);
        }
    }

    private record InFlight(Packet packet, long dueNanos) {}

    ModelTcp(long now, long delayNanos, int bufferBytes, BooleanSupplier pathIsUp) {
        this.now = now;
        this.delayNanos = delayNanos;
        this.bufferBytes = bufferBytes;
        this.pathIsUp = pathIsUp;
    }

    /** One end of the simulated connection. */
    final class End {
        private final Deque<InFlight> unsent = new ArrayDeque<>();
        private final Deque<Packet> unread = new ArrayDeque<>();
        private int unsentBytes;
        private int unreadBytes;
        private boolean closed;
        private boolean reset;
        private DoubleSupplier rate = () -> Double.POSITIVE_INFINITY;
        private LongSupplier retransmission = () -> 0;
        private double credit = Double.POSITIVE_INFINITY;
        private long transmitted;

        /**
         * Sets how the path treats what this end sends.
         *
         * @param bytesPerSecond supplies the rate, which a new connection reaches by slow start unless it is infinite
         * @param extraNanos supplies the time by which loss delays the next packet
         */
        void shape(DoubleSupplier bytesPerSecond, LongSupplier extraNanos) {
            rate = bytesPerSecond;
            retransmission = extraNanos;
        }

        private void refill(double seconds) {
            double limit = rate.getAsDouble();
            double slowStart = (INITIAL_WINDOW + transmitted) / (2 * delayNanos / 1e9);
            credit = Double.isInfinite(limit) ? limit : Math.min(0, credit) + seconds * Math.min(limit, slowStart);
        }

        /** Returns false if the buffer is full. */
        boolean write(Packet packet) throws Reset {
            if (reset || closed) {
                throw new Reset();
            }
            if (isFull() && packet.type != FrameType.END) {
                return false;
            }
            unsent.add(new InFlight(packet, now + delayNanos + retransmission.getAsLong()));
            unsentBytes += packet.bytes.length;
            if (delayNanos == 0) { // loopback delivers within the system call
                transmitTo(this == left ? right : left);
            }
            return true;
        }

        boolean isFull() {
            return unsentBytes >= bufferBytes && !reset && !closed;
        }

        /** Returns whether a packet for this end waits only for the path's rate. A real one would arrive bit by bit. */
        boolean isTrickling() {
            End sender = this == left ? right : left;
            return !blackHoled
                    && pathIsUp.getAsBoolean()
                    && !sender.unsent.isEmpty()
                    && sender.credit <= 0
                    && unread.isEmpty();
        }

        boolean isClosed() {
            return closed;
        }

        boolean hasSentAll() {
            return unsent.isEmpty() || reset;
        }

        /**
         * Returns the next packet, or null if nothing has arrived. Data that arrived before a reset can still be read.
         */
        Packet read() throws Reset {
            if (closed || (reset && unread.isEmpty())) {
                throw new Reset();
            }
            Packet packet = unread.poll();
            unreadBytes -= packet == null ? 0 : packet.bytes.length;
            return packet;
        }

        /**
         * Closes this end after the remaining data are sent. If input is still unread, resets the connection instead.
         */
        void close() {
            if (unreadBytes > 0) {
                abort();
            } else if (!closed) {
                unsent.add(new InFlight(Packet.END, now + delayNanos));
            }
            closed = true;
        }

        /** Drops unsent data and resets the other end. */
        void abort() {
            unsent.clear();
            closed = true;
        }

        private void transmitTo(End other) {
            while (!unsent.isEmpty()
                    && unsent.peek().dueNanos <= now
                    && other.unreadBytes < bufferBytes
                    && credit > 0) {
                Packet packet = unsent.remove().packet;
                unsentBytes -= packet.bytes.length;
                credit -= packet.bytes.length;
                transmitted += packet.bytes.length;
                if (other.closed && packet.bytes.length > 0) {
                    other.abort();
                }
                other.unread.add(packet);
                other.unreadBytes += packet.bytes.length;
            }
            other.reset |= closed && unsent.isEmpty();
        }
    }

    void step(long nowNanos) {
        left.refill((nowNanos - now) / 1e9);
        right.refill((nowNanos - now) / 1e9);
        now = nowNanos;
        if (!blackHoled && pathIsUp.getAsBoolean()) {
            left.transmitTo(right);
            right.transmitTo(left);
        }
    }

    /** Resets both ends and loses what is in flight, as when a relay dies. */
    void kill() {
        for (End end : new End[] {left, right}) {
            end.unsent.clear();
            end.reset = true;
        }
    }

    /** Drops all packets from now on, as after a change of address. */
    void blackHole() {
        blackHoled = true;
    }

    boolean isClosed() {
        return left.closed && right.closed;
    }
}
