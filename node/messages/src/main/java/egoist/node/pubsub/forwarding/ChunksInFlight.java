package egoist.node.pubsub.forwarding;

import egoist.node.wire.RequestFrame;
import egoist.protocol.random.SplitMix64;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Remembers which chunks of published messages were sent to one neighbour and may still be in transit, so that they are
 * not sent twice. A neighbour repeats its request for missing chunks after about a second, but on a slow link the
 * chunks can take much longer to arrive. Each request therefore names the last chunk that the neighbour has read. The
 * connection preserves order, so all chunks sent after that one are still on their way. Thread-safe.
 */
final class ChunksInFlight {
    private static final int MAX_CHUNKS = 1024;

    private final Set<Long> sent = new LinkedHashSet<>();

    /** The last chunk that this node has read from the neighbour, or 0. */
    volatile long lastRead;

    /** Identifies a chunk. An incarnation is a time in microseconds, so it tells sources apart. Part of the wire format. */
    static long id(long incarnation, long first, int index) {
        return SplitMix64.mix(SplitMix64.mix(SplitMix64.mix(incarnation) + first) + index);
    }

    synchronized void add(long id) {
        if (sent.add(id) && sent.size() > MAX_CHUNKS) {
            sent.remove(sent.iterator().next());
        }
    }

    synchronized boolean contains(long id) {
        return sent.contains(id);
    }

    /** Forgets the chunks that the neighbour had read before a request. */
    synchronized void requested(RequestFrame request) {

        for (Iterator<Long> oldest = sent.iterator(); sent.contains(request.getLastChunk()); oldest.remove()) {
            oldest.next();
        }
    }

    /** Must be called when frames may have been lost. */
    synchronized void clear() {
        sent.clear();
    }
}
