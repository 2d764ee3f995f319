package egoist.sim.engine;

import egoist.sim.harness.Crashes;
import egoist.sim.history.RewiringCounter;
import egoist.sim.messages.MessagePlan;
import org.jspecify.annotations.Nullable;

/**
 * Bundles all state of a {@link Simulator} that changes while it runs, such as the event queue, the peers and the
 * messages in flight. A checkpoint ({@link Snapshot}) saves this record. Everything else in the simulator is rebuilt
 * from the simulation's inputs ({@link Setting}) when the checkpoint is loaded.
 */
record SimulatorState(
        EventQueue queue,
        TraceHash trace,
        Population population,
        Delivery delivery,
        DecisionTickets tickets,
        RewiringCounter rewirings,
        @Nullable MessageTransport spreading,
        Crashes.State crashes,
        long events) {

    /** Returns the initial state. */
    static SimulatorState fresh(Setting setting, SimulatedNetwork network) {
        EventQueue queue = new EventQueue();
        TraceHash trace = new TraceHash();
        boolean partial = setting.partialViews();
        DeferredAnnouncements deferred =
                setting.options().quick() && !partial ? new DeferredAnnouncements(setting.peers()) : null;

        Population population = new Population(setting, network, deferred);
        Delivery delivery = partial
                ? new DirectDelivery(setting, queue, trace, population, network)
                : new MessageDelivery(setting, queue, trace, population, network, deferred);
        MessagePlan plan = setting.messages();
        MessageTransport spreading =
                plan == null ? null : new MessageTransport(plan, setting, queue, population, network);
        return new SimulatorState(
                queue,
                trace,
                population,
                delivery,
                new DecisionTickets(),
                new RewiringCounter(),
                spreading,
                new Crashes.State(),
                0);
    }
}
