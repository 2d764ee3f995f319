package egoist.sim.engine;

import egoist.protocol.Bootstrap;
import egoist.protocol.OverlayPeer;
import egoist.protocol.Timer;
import egoist.protocol.message.Letter;
import egoist.protocol.message.Message;
import egoist.protocol.partialview.Roster;
import egoist.sim.harness.Traffic;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries protocol messages between simulated peers when each peer knows only a sample of the others
 * ({@link egoist.protocol.partialview.PartialPeer}). Unless the network loses a message, this class puts its
 * arrival into the event queue, and hands it to the receiver when that event is due.
 *
 * <p>This class keeps no state for pairs of peers, which lets it scale to very large overlays.
 */
final class DirectDelivery implements Delivery {
    private static final int ROSTER = IdWidth.WIDE.roster();
    private static final int NONE = -1;

    private final EventQueue queue;
    private final TraceHash trace;
    private final Population population;
    private final SimulatedNetwork network;
    private final Roster roster;
    private final Traffic traffic = new Traffic();

    private @Nullable Message[] stored = new @Nullable Message[1024];

    /** For an index in use, the sender of its message; for a free one, the next free index. */
    private int[] senders = new int[1024];

    /** Holds nothing that affects the run, so checkpoints leave it out. */
    private transient @Nullable Prefetcher prefetcher;

    private int firstFree = NONE;
    private int used;
    private int pending;
    private long messages;
    private long strays;

    DirectDelivery(
            Setting setting, EventQueue queue, TraceHash trace, Population population, SimulatedNetwork network) {
        this.queue = queue;
        this.trace = trace;
        this.population = population;
        this.network = network;
        this.roster = new Roster(population.rosterEnvironment, setting.seeds().random("bootstrap"));
    }

    @Override
    public void start() {
        roster.start();
    }

    @Override
    public void expire(Timer timer) {
        roster.expire(timer);
    }

    @Override
    public void send(int sender, int to, Message message) {
        int from = sender == ROSTER ? Bootstrap.ID : sender;
        int kind = message.kind().ordinal();
        traffic.sent(message, false);
        long now = queue.nowMicros();
        long delay = message instanceof Letter
                ? network.letterDelayMicros(from, to, now, population.size(), population::present)
                : network.delayMicros(from, to, now);
        if (delay == SimulatedNetwork.LOST) {
            traffic.addLost(kind);
            return;
        }
        queue(from, to, message, now + delay);
        long repeat = network.repeatMicros();
        if (repeat != SimulatedNetwork.LOST) {
            traffic.addRepeated(kind);
            queue(from, to, message, now + repeat);
        }
    }

    /**
     * Stores a message and queues its arrival. The event holds two numbers: the receiver's id plus
     * {@link InFlight#FIRST_SLOT}, and the message's index in {@link #stored}.
     */
    private void queue(int from, int to, Message message, long atMicros) {
        int index = firstFree;
        if (index != NONE) {
            firstFree = senders[index];
        } else {
            index = used++;
            if (index == senders.length) {
                senders = Arrays.copyOf(senders, index + index / 2);
                stored = Arrays.copyOf(stored, senders.length);
            }
        }
        stored[index] = message;
        senders[index] = from;
        pending++;
        queue.push(atMicros, Events.of(InFlight.FIRST_SLOT + (to == Bootstrap.ID ? ROSTER : to), index));
    }

    @Override
    public boolean next(long untilMicros) {
        if (!queue.pop(untilMicros)) {
            return false;
        }
        if (prefetcher == null) {
            prefetcher = new Prefetcher();
        }
        prefetcher.advance(queue, population, stored);
        return true;
    }

    @Override
    public int receiver(long event) {
        return Events.slot(event) - InFlight.FIRST_SLOT;
    }

    @Override
    public void arrive(long event) {
        int index = Events.value(event);
        int to = receiver(event);
        int from = senders[index];
        Message message = Objects.requireNonNull(stored[index]);
        stored[index] = null;
        senders[index] = firstFree;
        firstFree = index;
        pending--;
        messages++;
        trace.add(queue.nowMicros(), Events.of(Events.slot(event), from));
        if (to == ROSTER) {
            roster.receive(from, message);
            return;
        }
        OverlayPeer peer = population.machine(to);
        if (peer == null) {
            strays++;
            if (message instanceof Letter) {
                traffic.lost(Message.Kind.LETTER);
            }
        } else {
            peer.receive(from, network.onArrival(message, from, to, queue.nowMicros()));
        }
    }

    @Override
    public void forget(int id) {}

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public long messages() {
        return messages;
    }

    @Override
    public long strays() {
        return strays;
    }

    @Override
    public long pendingMessages() {
        return pending;
    }

    @Override
    public int liveMessages() {
        return pending;
    }
}
