package egoist.sim.engine;

import egoist.protocol.Peer;
import egoist.sim.churn.ChurnEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes joins, departures and crashes. */
final class ChurnDriver {
    private final List<ChurnEvent> churn;
    private final EventQueue queue;
    private final Population population;
    private final MessageDelivery delivery;
    /** The fast path's schedule, which this class keeps current; null in the plain engine. */
    private final @Nullable ChurnSchedule schedule;

    ChurnDriver(List<ChurnEvent> churn, EventQueue queue, Population population, MessageDelivery delivery) {
        this.churn = churn;
        this.queue = queue;
        this.population = population;
        this.delivery = delivery;
        this.schedule = delivery.stays();
    }

    /** Queues churn event number {@code index}, if it exists. */
    void schedule(int index) {
        if (index < churn.size()) {
            queue.push(churn.get(index).atMicros(), Events.of(Events.CHURN, index));
        }
    }

    /** Returns the peer that a churn event affects. */
    int peer(int index) {
        return churn.get(index).peer();
    }

    /** Executes a churn event and queues the next one. */
    void happen(int index) {
        ChurnEvent event = churn.get(index);
        if (schedule != null) {
            schedule.passed(index, event.peer());
        }
        switch (event.kind()) {
            case JOIN -> join(event.peer());
            case LEAVE -> depart(event.peer(), true);
            case CRASH -> depart(event.peer(), false);
        }
        schedule(index + 1);
    }

    /** Starts a new incarnation unless the peer is online. An incarnation that is still draining is stopped first. */
    void join(int id) {
        if (population.leaves(id)) {
            depart(id, false);
        }
        Peer peer = population.begin(id);
        if (peer != null) {
            delivery.forget(id);
            peer.start();
        }
        settled(id);
    }

    /** Stops a peer: after it has drained if {@code gracefully}, otherwise at once. */
    void depart(int id, boolean gracefully) {
        if (population.depart(id, gracefully)) {
            delivery.forget(id);
            settled(id);
        }
    }

    private void settled(int id) {
        if (schedule != null) {
            schedule.settled(id);
        }
    }
}
