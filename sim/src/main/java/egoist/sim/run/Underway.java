package egoist.sim.run;

import egoist.sim.game.GameProgress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Provides the part of the progress display that says how far the oldest running simulation has come, such as
 * {@code at 34 %}. Not thread-safe.
 */
final class Underway {
    /** By simulation index, oldest first. Few reports are ever shown, so they are formatted on demand. */
    private final Map<Integer, Supplier<String>> positions = new LinkedHashMap<>();

    void began(int simulation) {
        positions.put(simulation, () -> "preparing");
    }

    void played(int simulation, GameProgress progress) {
        positions.replace(simulation, progress::brief);
    }

    /** Records the share of its time that a simulation has covered. */
    void reached(int simulation, double share) {
        positions.replace(simulation, () -> "at " + (int) (100 * share) + " %");
    }

    void ended(int simulation) {
        positions.remove(simulation);
    }

    /** Returns an empty string if no simulation is running on this machine. */
    String text() {
        return positions.values().stream().findFirst().map(Supplier::get).orElse("");
    }
}
