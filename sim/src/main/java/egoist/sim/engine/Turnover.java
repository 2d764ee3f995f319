package egoist.sim.engine;

import egoist.protocol.Peer;
import egoist.sim.churn.ChurnEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes joins, departures and crashes. */
final class Turnover {
    private final List<ChurnEvent> churn;
    private final EventQueue queue;
    private final Population population;
    private final Post post;
    /** The fast path's schedule, which this class keeps current; null in the plain engine. */
    private final @Nullable Stays stays;

    Turnover(List<ChurnEvent> churn, EventQueue queue, Population population, Post post) {
        this.churn = churn;
        this.queue = queue;
        this.population = population;
        this.post = post;
        this.stays = post.stays();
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
        if (stays != null) {
            stays.passed(index, event.peer());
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
            post.forget(id);
            peer.start();
        }
        settled(id);
    }

    /** Stops a peer: after it has drained if {@code gracefully}, otherwise at once. */
    void depart(int id, boolean gracefully) {
        if (population.depart(id, gracefully)) {
            post.forget(id);
            settled(id);
        }
    }

    private void settled(int id) {
        if (stays != null) {
            stays.settled(id);
        }
    }
}
