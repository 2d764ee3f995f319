package egoist.sim.network.transfer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates data transfers between peers over TCP, and computes when each packet arrives. Here, a packet is whatever
 * the caller sends as one unit, such as a message or a chunk of a message. A packet passes through these stages:
 *
 * <ol>
 *   <li>If slow start is enabled, it waits until the congestion window of its connection has room.
 *   <li>The sender's uplink transmits it. The uplink either sends packets in the order of submission, or is shared
 *       equally by all active connections.
 *   <li>It travels for the propagation delay that the caller gives.
 *   <li>The receiver's downlink transmits it, in the order of arrival.
 * </ol>
 *
 * <p>If slow start is enabled or the downlink has a limited speed, a packet is split into bursts of several TCP
 * segments, so that the packets of different connections interleave. Queues have no limit, nothing is retransmitted,
 * and headers are not counted. The packets of one connection arrive in order.
 *
 * <p>The caller advances the simulated time: it must call {@link #poll} at the time that {@link #nextMicros} returns,
 * and must never pass an earlier time than before. The class is deterministic and not thread-safe. Its state can be
 * saved in a checkpoint, and grows in proportion to the number of peers and of connections in use.
 *
 * @param <T> the type of the packets
 */
public final class SendingModel<T> {
    /** The value of {@link #nextMicros} if no packet is on its way. */
    public static final long IDLE = Long.MAX_VALUE;

    /** Large packets have larger bursts, so that their cost in events is bounded. */
    private static final int BURSTS_PER_PACKET = 32;

    /** Allowance for rounding when a time is converted to whole microseconds. */
    private static final double ROUNDING_MICROS = 1e-3;

    private final SendingSettings settings;
    private final List<Uplink<T>> uplinks = new ArrayList<>();
    private final List<Downlink> downlinks = new ArrayList<>();

    private final StableHeap<Burst<T>> steps = new StableHeap<>();

    /** The next thing that happens to a burst. */
    private enum Step {
        /** Its last bit leaves a shared uplink. */
        LEAVE,
        /** Its last bit reaches the receiver's downlink. */
        REACH,
        DELIVER,
        /** The caller learns that its packet has left the uplink. */
        RECEIPT,
        ACKNOWLEDGE
    }

    /** The uplink of one peer. It is replaced by a new one when the peer disconnects. */
    private static final class Uplink<T> {
        final int peer;
        /** The connections on which it sends, sorted by receiver. */
        final List<Connection<T>> connections = new ArrayList<>();
        /** The number of connections at which unused ones are removed. */
        int purgeAt = 16;

        /** The time at which it will have transmitted all that is queued. */
        double freeMicros;

        double closedMicros = Double.POSITIVE_INFINITY;

        /** The bursts on a shared uplink, by the value of {@link #service} at which they are complete. */
        final StableHeap<Burst<T>> sharing = new StableHeap<>();
        /** The transmission time that a connection would have received if it had always been active. */
        double service;

        double serviceAtMicros;
        int activeConnections;
        /** The step at which the next burst leaves a shared uplink; earlier steps of this kind are obsolete. */
        @Nullable
        Burst<T> nextLeave;

        Uplink(int peer) {
            this.peer = peer;
        }
    }

    /** The downlink of one peer. It refers to no other object, which keeps the graph of a checkpoint shallow. */
    private static final class Downlink {
        final int peer;
        /** The time at which it will have transmitted all that has reached it. */
        double freeMicros;

        Downlink(int peer) {
            this.peer = peer;
        }
    }

    private static final class Connection<T> {
        final Uplink<T> sender;
        final Downlink receiver;
        /** Orders the connections of a sender: twice the receiver's id, plus 1 for the datagrams to it. */
        final int key;

        final CongestionWindow window = new CongestionWindow();
        /** The packets that wait for the window, from {@link #firstWaiting} on. */
        final List<Packet<T>> waiting = new ArrayList<>();

        int firstWaiting;
        /** The bytes of the first waiting packet that have been sent. */
        long sentOfFirst;

        int undelivered;
        int burstsSharing;
        double lastService;
        double lastLeftMicros;
        double lastReachMicros;
        double lastDeliveryMicros;

        Connection(Uplink<T> sender, Downlink receiver, int key) {
            this.sender = sender;
            this.receiver = receiver;
            this.key = key;
        }
    }

    private record Packet<T>(@Nullable T content, @Nullable T receipt, long bytes, long delayMicros, long backMicros) {}

    /** Consecutive bytes of one packet. */
    private static final class Burst<T> {
        final Connection<T> connection;
        final Packet<T> packet;
        final long bytes;
        final boolean last;
        Step step;
        /** The times at which its first and its last bit leave the uplink. */
        double startMicros;

        double endMicros;

        Burst(Connection<T> connection, Packet<T> packet, long bytes, boolean last, Step step) {
            this.connection = connection;
            this.packet = packet;
            this.bytes = bytes;
            this.last = last;
            this.step = step;
        }

        boolean arrives() {
            return packet.content != null && endMicros <= connection.sender.closedMicros;
        }

        Burst<T> copyFor(Step other) {
            return new Burst<>(connection, packet, bytes, last, other);
        }
    }

    public SendingModel(SendingSettings settings) {
        this.settings = settings;
        for (int peer = 0; peer < settings.uplinkMbps().length; peer++) {
            uplinks.add(new Uplink<>(peer));
            downlinks.add(new Downlink(peer));
        }
    }

    /**
     * Submits a packet.
     *
     * @param delayMicros the one-way delay to the receiver
     * @param backMicros the one-way delay from the receiver, which acknowledgements take
     * @param packet null for one that occupies the uplink and is then lost
     */
    public void send(
            long nowMicros, int from, int to, long bytes, long delayMicros, long backMicros, @Nullable T packet) {
        send(nowMicros, from, to, bytes, delayMicros, backMicros, packet, null);
    }

    /** Submits a packet, and has {@link #poll} return the receipt when the packet's last bit has left the uplink. */
    public void send(
            long nowMicros,
            int from,
            int to,
            long bytes,
            long delayMicros,
            long backMicros,
            @Nullable T packet,
            @Nullable T receipt) {
        submit(nowMicros, from, 2 * to, new Packet<>(packet, receipt, bytes, delayMicros, backMicros));
    }

    /** Submits a packet that needs no congestion window, and does not wait for those of the TCP connection. */
    public void sendDatagram(
            long nowMicros, int from, int to, long bytes, long delayMicros, @Nullable T packet, @Nullable T receipt) {
        submit(nowMicros, from, 2 * to + 1, new Packet<>(packet, receipt, bytes, delayMicros, delayMicros));
    }

    private void submit(long nowMicros, int from, int key, Packet<T> packet) {
        Connection<T> connection = connection(nowMicros, uplinks.get(from), key);
        connection.undelivered++;
        connection.waiting.add(packet);
        transmitWaiting(connection, nowMicros);
    }

    /** Returns when a peer's uplink will have transmitted all that the congestion windows have admitted. */
    public double freeMicros(int peer) {
        return uplinks.get(peer).freeMicros;
    }

    /** Returns the time at which {@link #poll} must be called next, or {@link #IDLE}. */
    public long nextMicros() {
        return steps.isEmpty() ? IDLE : whole(steps.firstKey());
    }

    /** Advances to the given time, and returns the next packet that has arrived by then, or null if there is none. */
    public @Nullable T poll(long nowMicros) {
        while (!steps.isEmpty() && nextMicros() <= nowMicros) {
            double micros = steps.firstKey();
            Burst<T> burst = steps.remove();
            switch (burst.step) {
                case LEAVE -> leave(burst, micros);
                case REACH -> reach(burst, micros);
                case ACKNOWLEDGE -> {
                    burst.connection.window.acknowledged(burst.bytes);
                    transmitWaiting(burst.connection, whole(micros));
                }
                case RECEIPT -> {
                    return burst.packet.receipt;
                }
                case DELIVER -> {
                    burst.connection.undelivered--;
                    if (burst.arrives()) {
                        return burst.packet.content;
                    }
                }
            }
        }
        return null;
    }

    /**
     * Closes the connections of a peer that crashed or left. Its packets that have not left its uplink are dropped.
     * Packets that were sent to it still arrive, for the caller to discard.
     */
    public void disconnect(long nowMicros, int peer) {
        uplinks.set(peer, new Uplink<>(peer)).closedMicros = nowMicros;
        downlinks.set(peer, new Downlink(peer));
    }

    private Connection<T> connection(long nowMicros, Uplink<T> sender, int key) {
        Downlink receiver = downlinks.get(key / 2);
        List<Connection<T>> known = sender.connections;
        if (known.size() >= sender.purgeAt) {
            known.removeIf(each -> each.undelivered == 0 && each.window.isCold(nowMicros));
            sender.purgeAt = 2 * known.size() + 16;
        }
        int low = 0;
        for (int high = known.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (known.get(middle).key < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == known.size() || known.get(low).key != key) {
            known.add(low, new Connection<>(sender, receiver, key));
        } else if (known.get(low).receiver != receiver) {
            known.set(low, new Connection<>(sender, receiver, key));
        }
        return known.get(low);
    }

    /** Hands as many waiting bytes to the uplink as the window admits. */
    private void transmitWaiting(Connection<T> connection, long nowMicros) {
        boolean inBursts = hasWindow(connection) || hasDownlink(connection.receiver);
        while (connection.firstWaiting < connection.waiting.size() && nowMicros <= connection.sender.closedMicros) {
            Packet<T> packet = connection.waiting.get(connection.firstWaiting);
            long left = packet.bytes - connection.sentOfFirst;
            long bytes = inBursts
                    ? Math.min(left, Math.max(CongestionWindow.INITIAL_BYTES, packet.bytes / BURSTS_PER_PACKET))
                    : left;
            if (hasWindow(connection)) {
                long available = connection.window.available(nowMicros);
                if (available < Math.min(bytes, CongestionWindow.SEGMENT_BYTES)) {
                    break;
                }
                bytes = Math.min(bytes, available);
                connection.window.sent(nowMicros, bytes, packet.delayMicros + packet.backMicros);
            }
            connection.sentOfFirst = bytes == left ? 0 : connection.sentOfFirst + bytes;
            connection.firstWaiting += bytes == left ? 1 : 0;
            transmit(new Burst<>(connection, packet, bytes, bytes == left, Step.REACH), (double) nowMicros);
        }
        if (2 * connection.firstWaiting >= connection.waiting.size()) {
            connection.waiting.subList(0, connection.firstWaiting).clear();
            connection.firstWaiting = 0;
        }
    }

    private void transmit(Burst<T> burst, double nowMicros) {
        Connection<T> connection = burst.connection;
        Uplink<T> sender = connection.sender;
        double micros = micros(burst.bytes, settings.uplinkMbps()[sender.peer]);
        double start = Math.max(nowMicros, sender.freeMicros);
        sender.freeMicros = start + micros;
        if (!settings.shared()) {
            travel(burst, start, start + micros);
            return;
        }
        serve(sender, nowMicros);
        if (connection.burstsSharing++ == 0) {
            sender.activeConnections++;
            connection.lastService = sender.service;
            connection.lastLeftMicros = nowMicros;
        }
        connection.lastService += micros;
        sender.sharing.add(connection.lastService, burst);
        scheduleLeave(sender, burst);
    }

    /** Credits the active connections of a shared uplink with their part of the time that has passed. */
    private static <T> void serve(Uplink<T> sender, double nowMicros) {
        if (nowMicros > sender.serviceAtMicros) {
            if (sender.activeConnections > 0) {
                sender.service += (nowMicros - sender.serviceAtMicros) / sender.activeConnections;
            }
            sender.serviceAtMicros = nowMicros;
        }
    }

    /**
     * Schedules the end of the next burst on a shared uplink. The scheduled event is a copy of an arbitrary burst of
     * that sender, which only serves to identify the uplink.
     */
    private void scheduleLeave(Uplink<T> sender, Burst<T> any) {
        Burst<T> step = any.copyFor(Step.LEAVE);
        sender.nextLeave = step;
        double remaining = Math.max(0, sender.sharing.firstKey() - sender.service);
        steps.add(sender.serviceAtMicros + remaining * sender.activeConnections, step);
    }

    private void leave(Burst<T> step, double nowMicros) {
        Uplink<T> sender = step.connection.sender;
        if (sender.nextLeave != step) {
            return;
        }
        serve(sender, nowMicros);
        Burst<T> burst = sender.sharing.remove();
        Connection<T> connection = burst.connection;
        travel(burst, connection.lastLeftMicros, nowMicros);
        connection.lastLeftMicros = nowMicros;
        if (--connection.burstsSharing == 0) {
            sender.activeConnections--;
        }
        if (sender.sharing.isEmpty()) {
            sender.nextLeave = null;
        } else {
            scheduleLeave(sender, burst);
        }
    }

    private void travel(Burst<T> burst, double startMicros, double endMicros) {
        Connection<T> connection = burst.connection;
        burst.startMicros = startMicros;
        burst.endMicros = endMicros;
        connection.lastReachMicros = Math.max(connection.lastReachMicros, endMicros + burst.packet.delayMicros);
        if (!hasWindow(connection) && !hasDownlink(connection.receiver)) {
            burst.step = Step.DELIVER;
        }
        steps.add(connection.lastReachMicros, burst);
        if (burst.last && burst.packet.receipt != null) {
            steps.add(endMicros, burst.copyFor(Step.RECEIPT));
        }
    }

    /** Passes a burst through the downlink, which starts on the first bit while the others are still on their way. */
    private void reach(Burst<T> burst, double nowMicros) {
        Connection<T> connection = burst.connection;
        Downlink receiver = connection.receiver;
        double start = Math.max(burst.startMicros + burst.packet.delayMicros, receiver.freeMicros);
        if (hasDownlink(receiver) && burst.arrives()) {
            receiver.freeMicros = start + micros(burst.bytes, settings.downlinkMbps()[receiver.peer]);
        }
        double end = Math.max(Math.max(nowMicros, receiver.freeMicros), connection.lastDeliveryMicros);
        connection.lastDeliveryMicros = end;
        if (hasWindow(connection)) {
            // Bursts overlap on a downlink that keeps up, so it delays the first bit no more than the last.
            start = Math.min(start, burst.startMicros + burst.packet.delayMicros + (end - nowMicros));
            // The first acknowledgements of a burst start the next one, and the others keep pace with it.
            double first = start
                    + (end - start) * Math.min(1, 2.0 * CongestionWindow.SEGMENT_BYTES / Math.max(1, burst.bytes));
            steps.add(Math.max(nowMicros, first + burst.packet.backMicros), burst.copyFor(Step.ACKNOWLEDGE));
        }
        if (burst.last) {
            burst.step = Step.DELIVER;
            steps.add(end, burst);
        }
    }

    private boolean hasWindow(Connection<T> connection) {
        return settings.slowStart() && connection.key % 2 == 0;
    }

    private boolean hasDownlink(Downlink receiver) {
        return settings.downlinkMbps()[receiver.peer] < Double.POSITIVE_INFINITY;
    }

    /** Returns the time that a link needs for some bytes. */
    public static double micros(long bytes, double mbps) {
        return bytes * (double) Byte.SIZE / mbps;
    }

    /** Rounds a time up to whole microseconds. */
    public static long whole(double micros) {
        return (long) Math.ceil(micros - ROUNDING_MICROS);
    }
}
