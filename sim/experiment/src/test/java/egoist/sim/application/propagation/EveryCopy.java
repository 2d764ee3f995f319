package egoist.sim.application.propagation;

import egoist.sim.application.propagation.PropagationEngine.Message;
import egoist.sim.engine.Carriage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Floods messages through a changing overlay with the {@link PropagationEngine}. They do not delay each other.
 */
public final class EveryCopy {
    private final PropagationEngine engine;

    public EveryCopy(Carriage carriage, Relaying relaying, SendingOrder order) {
        this.engine = engine(carriage, relaying, order);
    }

    /**
     * Sends one message from each source peer at the same time, and returns for each message when it reached each
     * peer. The times at which the carriage is asked never decrease.
     */
    public PropagationResult[] from(int[] sources, long startMicros) {
        List<Message> messages = Arrays.stream(sources)
                .mapToObj(source -> engine.message(source, startMicros, !engine.predictable))
                .toList();
        PriorityQueue<Message> due = new PriorityQueue<>(Comparator.comparingLong(Message::nextMicros));
        due.addAll(messages);
        for (Message next = due.poll(); next != null && next.advance(); next = due.poll()) {
            due.add(next);
        }
        return messages.stream().map(Message::spread).map(EveryCopy::onlyCopies).toArray(PropagationResult[]::new);
    }

    /** Returns an engine that is limited only by the transmission times of {@code relaying}. */
    static PropagationEngine engine(Carriage links, Relaying relaying, SendingOrder order) {
        double[] unlimited = new double[links.peers()];
        Arrays.fill(unlimited, Double.POSITIVE_INFINITY);
        return new RelayForwarder(relaying, order, source -> new int[0]).engine(links, unlimited, false, 0);
    }

    static PropagationResult onlyCopies(PropagationResult result) {
        return new PropagationResult(result.source(), result.arrivalMicros(), result.copies(), 0, 0, 0);
    }
}
