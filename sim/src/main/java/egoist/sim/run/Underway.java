package egoist.sim.run;

import egoist.protocol.annotation.Internal;
import egoist.sim.engine.Simulator;
import egoist.sim.game.GameProgress;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Tracks the progress and the combined speed of the running simulations and games.
 *
 * @hidden
 */
@Internal
public final class Underway {
    private static final double MICROS_PER_SECOND = 1e6;

    private final Map<Integer, State> states = new LinkedHashMap<>();
    private final Map<Integer, GameProgress> games = new LinkedHashMap<>();
    private final Map<Integer, Live> live = new LinkedHashMap<>();
    private double fromSeconds;
    private long events;
    private long virtualMicros;

    /** The last reported state of one simulation. */
    private record State(long micros, long durationMicros, long events, long pendingEvents, int liveMessages) {
        double share() {
            return (double) micros / durationMicros;
        }
    }

    private record Live(int nodes, double share) {}

    /** Records the progress of a cell on real nodes. */
    void ranLive(int cell, int nodes, double share) {
        live.put(cell, new Live(nodes, share));
    }

    private String liveText() {
        return String.format(
                Locale.ROOT,
                "%d live peers in %s at %.0f %%",
                live.values().stream().mapToInt(Live::nodes).sum(),
                live.size() == 1 ? "one cell" : live.size() + " cells",
                100 * live.values().stream().mapToDouble(Live::share).average().orElse(0));
    }

    /** Records the progress of a game. */
    void played(int cell, GameProgress progress) {
        games.put(cell, progress);
    }

    /** Removes a cell that is no longer running. */
    void ended(int cell) {
        states.remove(cell);
        games.remove(cell);
        live.remove(cell);
    }

    /** Records the progress of a simulation. */
    void advanced(int cell, Simulator simulator, long durationMicros, double nowSeconds) {
        State now = new State(
                simulator.nowMicros(),
                durationMicros,
                simulator.events(),
                simulator.pendingEvents(),
                simulator.liveMessages());
        State before = states.put(cell, now);
        if (states.size() == 1 && before == null) {
            fromSeconds = nowSeconds;
            events = 0;
            virtualMicros = 0;
        } else if (before != null) {
            events += now.events - before.events;
            virtualMicros += now.micros - before.micros;
        }
    }

    /** Formats the progress and the speeds since the last call; returns an empty string if nothing is running. */
    String text(double nowSeconds) {
        if (!live.isEmpty()) {
            return liveText();
        }
        String speed = speed("%s events/s, %s virtual s/s, %s events pending, %s messages live", nowSeconds);
        String simulations = speed.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%s at %.0f %% of virtual time, %s",
                        states.size() == 1 ? "a simulation" : states.size() + " simulations",
                        100
                                * states.values().stream()
                                        .mapToDouble(State::share)
                                        .average()
                                        .orElse(0),
                        speed);
        String played = games.size() == 1
                ? "a game in " + first()
                : games.size() > 1 ? games.size() + " games, the first in " + first() : "";
        return simulations + (simulations.isEmpty() || played.isEmpty() ? "" : "; ") + played;
    }

    /**
     * Formats the simulation speeds briefly, to fit beside the progress bar in 80 columns. The text {@code 1.2M ev/s,
     * 3.3 s/s, 12k pending, 800 live} gives the events per second, the virtual seconds per real second, the pending
     * events and the messages in flight.
     */
    String brief(double nowSeconds) {
        if (!live.isEmpty()) {
            return liveText();
        }
        String speed = speed("%s ev/s, %s s/s, %s pending, %s live", nowSeconds);
        return speed.isEmpty() && !games.isEmpty() ? first().brief() : speed;
    }

    private GameProgress first() {
        return games.values().iterator().next();
    }

    /**
     * Formats the events and virtual seconds per second since the last call, the pending events and the messages in
     * flight.
     */
    private String speed(String format, double nowSeconds) {
        double seconds = nowSeconds - fromSeconds;
        if (states.isEmpty() || seconds <= 0) {
            return "";
        }
        String text = String.format(
                Locale.ROOT,
                format,
                brief(events, seconds),
                rate(virtualMicros / MICROS_PER_SECOND / seconds),
                brief(states.values().stream().mapToLong(State::pendingEvents).sum(), 1),
                brief(states.values().stream().mapToLong(State::liveMessages).sum(), 1));
        fromSeconds = nowSeconds;
        events = 0;
        virtualMicros = 0;
        return text;
    }

    private static String brief(long count, double seconds) {
        double value = count / seconds;
        if (value < 1e3) {
            return String.format(Locale.ROOT, "%.0f", value);
        }
        boolean millions = value >= 1e6;
        double scaled = millions ? value / 1e6 : value / 1e3;
        return String.format(Locale.ROOT, scaled < 10 ? "%.1f%s" : "%.0f%s", scaled, millions ? "M" : "k");
    }

    private static String rate(double perSecond) {
        if (perSecond >= 1e6) {
            return String.format(Locale.ROOT, "%.1f M", perSecond / 1e6);
        }
        return String.format(Locale.ROOT, perSecond >= 100 ? "%.0f" : "%.1f", perSecond);
    }
}
