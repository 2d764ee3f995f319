package egoist.sim.engine;

import egoist.protocol.OverlayPeer;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.sim.history.RewiringCounter;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Receives the notifications that simulated peers give when a link opens, closes or is refused, and passes them on to
 * the code that measures the overlay. That code counts the changes of links, keeps a current copy of the links
 * ({@link CarryingLinks}), and optionally logs each event. Nothing in this class affects the behaviour of the peers.
 */
final class LinkReports {
    final CarryingLinks carrying;
    Consumer<OverlayEvent> listener = event -> {};

    private final EventQueue queue;
    private final Population population;
    private final RewiringCounter rewirings;
    private final IntPredicate opensBothWays;

    LinkReports(Setting setting, SimulatorState state, IntPredicate opensBothWays) {
        this.queue = state.queue();
        this.population = state.population();
        this.rewirings = state.rewirings();
        this.opensBothWays = opensBothWays;
        this.carrying =
                new CarryingLinks(population, setting.truth(), setting.config().degree());
    }

    void presenceChanged(int id) {
        carrying.changed(id);
    }

    void linkChanged(OverlayEvent.Kind kind, int id, int other, OverlayEvent.Cause cause) {
        rewirings.note(kind, id);
        carrying.changed(id);
        listener.accept(new OverlayEvent(queue.nowMicros(), kind, id, other, cause));
        if (population.history != null) {
            population.history.linkChanged(queue.nowMicros(), kind, id, other, cause);
        }
    }

    void inLinkJudged(int opener, int id, boolean rejected) {
        if (population.history != null) {
            population.history.linkJudged(queue.nowMicros(), opener, id, rejected);
        }
    }

    void carryingChanged(int id, OverlayPeer peer) {
        carrying.changed(id);
        if (population.history != null) {
            int[] twoWay = Arrays.stream(peer.carrying().toArray())
                    .filter(opensBothWays)
                    .toArray();
            population.history.sendsBack(queue.nowMicros(), id, Wiring.of(twoWay));
        }
    }
}
