package egoist.sim.engine;

import egoist.protocol.message.Message;
import egoist.protocol.partialview.PartialPeer;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up large simulations of {@link PartialPeer}s by loading the state of the peers into the CPU cache before their
 * events are handled. Consecutive events usually concern different peers, so each event handler would otherwise wait
 * for several cache misses in a row. This class reads the memory for many upcoming events at once, which lets the CPU
 * overlap the misses.
 *
 * <p>It changes no state of the simulation, so the results are the same without it.
 */
final class Prefetcher {
    private static final int BATCH = 32;

    /** Fewer peers have too few events at a time, and their state stays in the caches anyway. */
    private static final int MIN_PEERS = 2_000;

    private final int[] ids = new int[BATCH];
    private final @Nullable Message[] messages = new @Nullable Message[BATCH];
    private final @Nullable PartialPeer[] peers = new @Nullable PartialPeer[BATCH];

    /** The number of events at the head of the queue that have been prefetched. */
    private int ahead;

    @SuppressWarnings("UnusedVariable") // Storing the result keeps the compiler from removing the reads.
    private long sum;

    /**
     * Called when an event has been taken from the queue.
     *
     * @param stored the messages in flight, by the index in their events
     */
    void advance(EventQueue queue, Population population, @Nullable Message[] stored) {
        if (population.size() < MIN_PEERS || --ahead >= 0) {
            return;
        }
        ahead = Math.min(BATCH - 1, queue.sorted());
        int count = 0;
        for (int i = -1; i < ahead; i++) {
            long event = i < 0 ? queue.payload() : queue.peek(i);
            int slot = Events.slot(event);
            boolean arrives = slot >= InFlight.FIRST_SLOT;
            ids[count] = arrives ? slot - InFlight.FIRST_SLOT : IdWidth.WIDE.peer(event);
            messages[count] = arrives ? stored[Events.value(event)] : null;
            count += (arrives || slot < Events.DECIDED) && ids[count] < population.size() ? 1 : 0;
        }
        for (int i = 0; i < count; i++) {
            peers[i] = population.machine(ids[i]) instanceof PartialPeer peer ? peer : null;
        }
        long read = 0;
        for (int depth = 0; depth < PartialPeer.PREFETCH_DEPTHS; depth++) {
            for (int i = 0; i < count; i++) {
                PartialPeer peer = peers[i];
                read += peer == null ? 0 : peer.prefetch(depth, messages[i]);
            }
        }
        sum = read;
    }
}
