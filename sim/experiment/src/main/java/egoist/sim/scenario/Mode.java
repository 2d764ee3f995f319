package egoist.sim.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * How realistically an experiment runs its peers: as a turn-based game without messages, as a simulation of every
 * message, or on real sockets.
 */
public enum Mode {
    /** Peers choose their links in turn on true costs. */
    GAME,
    /** Every message is simulated on a virtual clock. */
    PROTOCOL,
    /** Real nodes run on this machine in real time. */
    LIVE;

    /** The key of a scenario that selects the modes, and the name of their axis and column. */
    public static final String KEY = "mode";

    /** Returns the names of all modes, as a scenario writes them. */
    public static List<String> names() {
        return Arrays.stream(values()).map(Mode::toString).toList();
    }

    /**
     * Returns the mode with one of the {@link #names}.
     *
     * @throws IllegalArgumentException if there is none
     */
    static Mode named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
