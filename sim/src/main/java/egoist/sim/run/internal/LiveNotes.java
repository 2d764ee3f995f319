package egoist.sim.run.internal;

import egoist.sim.experiment.Replication;
import egoist.sim.realtime.internal.Distortion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Writes the notes on how much the machine distorted a run's live cells. */
public final class LiveNotes {
    private static final String DISTORTED = "this machine distorted ";
    private static final String LOST = "the kernel or the network lost up to ";
    private static final int MAX_LISTED = 3;

    private LiveNotes() {}

    /** Returns a note on the worst distortion, and a warning if a cell exceeds the bounds; empty without live cells. */
    public static List<String> of(List<Replication> finished) {
        List<Replication> live = finished.stream()
                .filter(run -> !Double.isNaN(distortion(run).timerMillis()))
                .toList();
        if (live.isEmpty()) {
            return List.of();
        }
        double share = worst(live, Distortion::delayShare);
        String figures = String.format(
                Locale.ROOT,
                "%s, 99 %% of the timers fired within %.1f ms (bound %.0f ms) and all within %.0f ms (bound %.0f ms); %s",
                live.size() == 1 ? "in the live cell" : "in every live cell",
                worst(live, Distortion::timerMillis),
                Distortion.MAX_TIMER_MILLIS,
                Math.ceil(worst(live, Distortion::worstTimerMillis)),
                Distortion.MAX_WORST_TIMER_MILLIS,
                Double.isNaN(share)
                        ? "no ping measured the emulated delays"
                        : String.format(
                                Locale.ROOT,
                                "the mean error of the emulated delays was at most %.2f ms and %.1f %% (bound %.0f %%)",
                                worst(live, Distortion::delayMillis),
                                100 * share,
                                100 * Distortion.MAX_DELAY_SHARE));
        List<Replication> distorted =
                live.stream().filter(run -> distortion(run).exceedsBounds()).toList();
        List<String> notes = new ArrayList<>(List.of(figures));
        if (!distorted.isEmpty()) {
            notes.add(warning(distorted, live.size()));
        }
        live.stream()
                .mapToDouble(run -> Distortion.lostShare(run.measures()))
                .filter(lost -> lost > Distortion.MAX_LOST_SHARE)
                .max()
                .ifPresent(lost -> notes.add(String.format(
                        Locale.ROOT,
                        "%s%.1f %% of a live cell's datagrams, which a simulation does not; if measures.csv counts them as kernel-dropped, send less at once"
                                + " or raise net.core.rmem_max, and otherwise check the network between the hosts",
                        LOST,
                        100 * lost)));
        return notes;
    }

    private static String warning(List<Replication> distorted, int cells) {
        String named = distorted.stream()
                .limit(MAX_LISTED)
                .map(run -> run.cell().toString())
                .collect(Collectors.joining("; ", "", distorted.size() > MAX_LISTED ? "; ..." : ""));
        return DISTORTED + distorted.size() + " of " + cells + " live cells beyond the bounds (" + named + "; see "
                + Distortion.TIMERS + " and " + Distortion.DELAYS
                + " in measures.csv). Stop other programs, or use -j 1,"
                + " a lower 'speed-up' or fewer peers, and run them again with --force";
    }

    /** Returns whether a note says that results are distorted. */
    public static boolean isWarning(String note) {
        return note.startsWith(DISTORTED) || note.startsWith(LOST);
    }

    private static Distortion distortion(Replication run) {
        return Distortion.in(run.measures());
    }

    private static double worst(List<Replication> live, ToDoubleFunction<Distortion> figure) {
        return live.stream()
                .map(LiveNotes::distortion)
                .mapToDouble(figure)
                .filter(value -> !Double.isNaN(value))
                .max()
                .orElse(Double.NaN);
    }
}
