package egoist.sim.engine;

import egoist.protocol.OverlayPeer;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.Wiring;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.harness.Crashes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops simulated peers at the times that the scenario prescribes. The {@link Simulator} calls this class
 * when a peer joins for the first time, when a peer joins or leaves because of churn, and when a fault of the type
 * {@code crash} begins or ends.
 *
 * <p>A peer that joins always starts with fresh state. A peer that leaves gracefully first finishes forwarding its
 * traffic, whereas a peer that crashes stops at once.
 */
final class ChurnDriver {
    final Crashes crashes;

    private final List<ChurnEvent> churn;
    private final EventQueue queue;
    private final Population population;
    private final Delivery delivery;
    private final @Nullable MessageTransport spreading;
    /**
     * The schedule of upcoming joins and departures, which this class keeps current for the fast path (the simulator's
     * shortcuts for predictable messages); null if the fast path is off.
     */
    private final @Nullable ChurnSchedule schedule;

    /** Null unless messages run beside the simulation. */
    @Nullable
    SimulatedLinks links;

    ChurnDriver(Setting setting, SimulatorState state) {
        this.crashes = new Crashes(setting.options().faults(), setting.peers(), state.crashes());
        this.spreading = state.spreading();
        this.churn = setting.options().churn();
        this.queue = state.queue();
        this.population = state.population();
        this.delivery = state.delivery();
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
        apply(event.peer(), event.kind());
        schedule(index + 1);
    }

    void firstJoin(int id) {
        apply(id, ChurnEvent.Kind.JOIN);
    }

    private void apply(int id, ChurnEvent.Kind kind) {
        if (!crashes.admit(id, kind)) {
            settled(id);
        } else if (kind == ChurnEvent.Kind.JOIN) {
            join(id);
        } else {
            depart(id, kind == ChurnEvent.Kind.LEAVE);
        }
    }

    /** Queues the next start or end of a fault {@code crash}, if there is one. */
    void scheduleCrash() {
        long next = crashes.nextMicros();
        if (schedule != null) {
            schedule.expectCrash(next);
        }
        if (next != Crashes.NEVER) {
            queue.push(next, Events.of(Events.CRASH, 0));
        }
    }

    /** Stops the victims of the crashes that start now, and restarts those of the crashes that end. */
    void crash() {
        for (ChurnEvent event : crashes.advance(population::present, population::carrying)) {
            if (event.kind() == ChurnEvent.Kind.JOIN) {
                join(event.peer());
            } else if (population.present(event.peer())) {
                depart(event.peer(), false);
            }
        }
        scheduleCrash();
    }

    /**
     * Starts a peer with fresh state, unless it is already online. If the peer is still draining (forwarding its
     * remaining traffic before it leaves), it is stopped first and then started again.
     */
    private void join(int id) {
        if (population.leaves(id)) {
            depart(id, false);
        }
        OverlayPeer peer = population.begin(id);
        if (peer != null) {
            if (population.history != null) {
                population.history.joined(queue.nowMicros(), id, Cause.START);
            }
            delivery.forget(id);
            if (spreading != null) {
                spreading.joined(id);
            }
            if (links != null) {
                links.joined(id);
            }
            peer.start();
        }
        settled(id);
    }

    /**
     * Stops a peer. If {@code gracefully} is true, the peer first drains, that is, finishes forwarding its traffic;
     * otherwise it stops at once.
     */
    void depart(int id, boolean gracefully) {
        Wiring last = links != null && population.present(id) ? population.carrying(id) : null;
        boolean orderly = gracefully || (population.history != null && isGone(id));
        if (population.depart(id, gracefully)) {
            if (population.history != null) {
                population.history.left(queue.nowMicros(), id, orderly ? Cause.DEPARTURE : Cause.CRASH);
            }
            if (links != null && last != null) {
                links.left(id, last);
            }
            delivery.forget(id);
            if (spreading != null) {
                spreading.left(id);
            }
            settled(id);
        }
    }

    /** Returns whether a peer has finished draining, so that stopping it is no crash. */
    private boolean isGone(int id) {
        OverlayPeer peer = population.machine(id);
        return peer != null && peer.gone();
    }

    private void settled(int id) {
        if (schedule != null) {
            schedule.settled(id);
        }
    }
}
