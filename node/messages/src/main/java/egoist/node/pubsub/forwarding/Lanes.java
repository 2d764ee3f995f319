package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.topic.MessageTraffic;
import egoist.node.transport.MessageLinks;
import egoist.node.wire.MessageFrame;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Manages the connections over which a node exchanges published messages with its neighbours, with one send queue
 * ({@link Lane}) for each neighbour. A connection is opened when the first frame is queued, and closed when it has been
 * idle for some minutes. Sending never blocks. Thread-safe.
 */
public final class Lanes implements DirectLinks {
    /**
     * The idle time after which a connection is closed, in multiples of {@code limits.silence}. By default that is
     * three minutes, which NATs tolerate.
     */
    private static final int IDLE_SILENCES = 12;

    /** Well above the second for which a neighbour may delay its answer. */
    private static final long MIN_ANSWER_NANOS = 5_000_000_000L;

    /** The memory for the direct pages of all lanes, which the last page may exceed. */
    private static final int PAGES_BYTES = 8 << 20;

    private final Context context;
    private final Owner owner;
    private final long silenceNanos;
    private final Map<GlobalId, Lane> lanes = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** What all lanes and connections share. */
    record Context(MessageLinks links, NodeThreads threads, MessageCounters counters, Uplink uplink) {
        long nanos() {
            return links.clock().nanos();
        }
    }

    /** Receives the events of connections, on their own threads. */
    interface Owner {
        /** Returns the handler of a new connection's frames. */
        Channel.Receiver connected(GlobalId neighbour) throws InterruptedException;

        /** Called when a lane that had no room can take chunks again. */
        void writable(GlobalId neighbour);
    }

    /**
     * Creates an empty set of lanes.
     *
     * @param silence how long a neighbour may leave frames unanswered before its connection is replaced
     */
    Lanes(Context context, Duration silence, Owner owner) {
        this.context = context;
        this.silenceNanos = silence.toNanos();
        this.owner = owner;
    }

    boolean hasRoom(GlobalId neighbour) {
        Lane lane = lanes.get(neighbour);
        return lane == null || lane.hasRoom();
    }

    /** Queues a frame, or drops it if the neighbour is too slow. */
    synchronized void send(GlobalId neighbour, MessageFrame frame) {
        Lane lane = lane(neighbour);
        if (!closed && lane.send(frame)) {
            startDial(lane);
        }
    }

    ChunksInFlight inFlight(GlobalId neighbour) {
        return lane(neighbour).inFlight;
    }

    @Override
    public void sendAsk(GlobalId member, ByteString parcel) {
        send(member, Lane.part(parcel, 0));
    }

    @Override
    public void sendPage(GlobalId member, ByteString parcel) {
        lane(member).sendPage(parcel);
    }

    @Override
    public boolean hasRoomForPage() {
        return lanes.values().stream().mapToLong(Lane::pageBytes).sum() < PAGES_BYTES;
    }

    @Override
    public long connection(GlobalId member) {
        Lane lane = lanes.get(member);
        return lane == null
                ? 0
                : lane.channels().stream().mapToLong(Channel::openedNanos).sum();
    }

    private Lane lane(GlobalId neighbour) {
        return lanes.computeIfAbsent(neighbour, id -> new Lane(id, context));
    }

    private void startDial(Lane lane) {
        if (!context.threads().begin("messages from " + lane.neighbour.brief(), () -> dial(lane))) {
            lane.dialled();
        }
    }

    private void dial(Lane lane) {
        Channel channel = null;
        try {
            channel = open(context.links().dial(lane.neighbour));
        } catch (IOException e) {
            context.counters().dropped("connect-failed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lane.dialled();
        }
        if (channel != null) {
            run(channel);
        }
    }

    /** Serves a connection that a member has dialled, until it ends. */
    public void accepted(MessageLinks.Secured socket) {
        run(open(socket));
    }

    private synchronized Channel open(MessageLinks.Secured socket) {
        Lane lane = lane(socket.hop().next());
        Channel channel = new Channel(socket, lane, context);
        Channel displaced = lane.add(channel);
        if (displaced != null) {
            displaced.close();
        }
        if (closed) {
            channel.close();
        }
        return channel;
    }

    private void run(Channel channel) {
        Lane lane = channel.lane();
        try {
            Runnable writer = () -> channel.write(() -> owner.writable(lane.neighbour));
            if (channel.isOpen() && context.threads().begin("messages to " + lane.neighbour.brief(), writer)) {
                channel.read(owner.connected(lane.neighbour));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            channel.close();
        }
    }

    /** Closes broken and idle connections and those of former members, and dials again where frames wait. */
    void maintain() {
        context.uplink().update();
        long answerNanos = Math.max(silenceNanos, MIN_ANSWER_NANOS);
        for (Lane lane : lanes.values()) {
            boolean admitted = context.links().mayConnect(lane.neighbour);
            for (Channel channel : lane.channels()) {
                boolean stalled = channel.unansweredNanos() > answerNanos;
                if (channel.takeProgress(2 * answerNanos)) {
                    context.links().works(lane.neighbour);
                } else if (stalled) {
                    context.links().stalled(lane.neighbour);
                }
                if (!admitted || stalled || channel.idleNanos() > IDLE_SILENCES * silenceNanos) {
                    channel.close();
                }
            }
            if (lane.regainedRoom()) {
                owner.writable(lane.neighbour);
            }
            redialOrRemove(lane);
        }
    }

    private synchronized void redialOrRemove(Lane lane) {
        if (lane.isUnused()) {
            lanes.remove(lane.neighbour);
        } else if (!closed && lane.mustDial()) {
            startDial(lane);
        }
    }

    /** Returns the rate of the uplink, as set or learnt, or 0 while it is unknown. */
    public long uplinkBitsPerSecond() {
        return context.uplink().bitsPerSecond();
    }

    boolean isEmpty() {
        return lanes.isEmpty();
    }

    public List<MessageTraffic.Partner> traffic() {
        return lanes.values().stream()
                .map(Lane::traffic)
                .sorted(Comparator.comparing(MessageTraffic.Partner::id))
                .toList();
    }

    synchronized void close() {
        closed = true;
        lanes.values().forEach(lane -> lane.channels().forEach(Channel::close));
    }
}
