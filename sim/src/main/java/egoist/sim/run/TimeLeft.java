package egoist.sim.run;

import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.estimate.TimeEstimate;
import egoist.sim.game.GameProgress;
import egoist.sim.run.live.LivePlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.DoubleUnaryOperator;

/**
 * Estimates the remaining time of an experiment, for the progress display. A running simulation is extrapolated from
 * its recent speed, and a waiting one from similar simulations that are running or finished. Simulations on real
 * sockets take the real time that {@link LivePlan} predicts. Times are in seconds since the start of the experiment.
 * Thread-safe.
 */
final class TimeLeft {
    /** A simulation whose first reported share is larger has not started from the beginning. */
    private static final double MIN_PROGRESS = 0.002;

    /** Until a simulation has done this share, a finished seed of the same policy predicts its time better. */
    private static final double RELIABLE_PROGRESS = 0.1;

    /** Java compiles the code during the first seconds of a run, so a simulation is slower then. */
    private static final double COMPILING_SECONDS = 10;

    /** More frequent reports of a simulation are ignored. */
    private static final double REPORT_SECONDS = 0.05;

    /** The time between two marks, as a share of the time for which the simulation has run. */
    private static final double MARK_SPACING = 0.05;

    private final Grid grid;
    private final int atOnce;

    /** The number of cores that each simulation keeps busy. */
    private final double coresEach;

    private final Set<Simulation> waiting;
    private final Map<Simulation, SimulationProgress> underway = new LinkedHashMap<>();
    private final Map<Simulation, Double> took = new LinkedHashMap<>();
    private final Set<Simulation> liveWaiting;
    private final double[] liveSecondsLeft;
    private int liveStarted;
    private double lastLiveStart;

    /** The share of its work that a simulation had done at a time. */
    private record Mark(double seconds, double share) {}

    /** The progress of a running simulation. */
    private static final class SimulationProgress {
        final double since;

        /** The marks of about the latter half of its time, so that a slow start is forgotten. */
        final List<Mark> marks = new ArrayList<>();

        double reported = Double.NEGATIVE_INFINITY;
        double first;
        double share;
        boolean resumed;

        SimulationProgress(double since) {
            this.since = since;
        }

        void reach(double reached, double now) {
            first = marks.isEmpty() ? reached : first;
            share = reached;
            reported = now;
            if (marks.isEmpty() || now - marks.get(marks.size() - 1).seconds > MARK_SPACING * (now - since)) {
                marks.add(new Mark(now, reached));
            }
            while (marks.size() > 1 && marks.get(1).seconds <= (since + now) / 2) {
                marks.remove(0);
            }
        }

        boolean hasSpeed() {
            return !marks.isEmpty() && share > marks.get(0).share;
        }

        /** Extrapolates the seconds that the whole simulation takes. */
        double whole(double now) {
            return (now - marks.get(0).seconds) / (share - marks.get(0).share);
        }

        /**
         * Returns the seconds that a simulation which ends now would have taken with compiled code, from its last
         * speed.
         */
        double withoutCompiling(double now) {
            double atLastSpeed = (now - marks.get(0).seconds) / (1 - marks.get(0).share);
            return Math.min(now - since, Math.max(atLastSpeed, now - since - COMPILING_SECONDS));
        }
    }

    /** Creates an estimate for a run whose live simulations follow all others. */
    TimeLeft(Grid grid, Collection<Simulation> toRun, int atOnce, LivePlan live) {
        this.grid = grid;
        this.atOnce = atOnce;
        this.waiting = new LinkedHashSet<>(toRun);
        this.liveWaiting = new LinkedHashSet<>(live.simulations());
        this.liveSecondsLeft = live.secondsLeft();
        waiting.removeAll(liveWaiting);
        double cores = Math.min(
                atOnce, TimeEstimate.of(grid, List.copyOf(waiting), Map.of()).cores());
        this.coresEach = Math.max(1, cores / Math.max(1, waiting.size()));
    }

    /** Records the run time of a finished simulation whose start was not reported. */
    synchronized void ran(Simulation simulation, double seconds) {
        waiting.remove(simulation);
        took.put(simulation, seconds);
    }

    /** Records the run times that earlier runs have stored. Those of simulations that run again are ignored. */
    synchronized void ranEarlier(Map<Simulation, Double> seconds) {
        took.putAll(seconds);
        took.keySet().removeAll(waiting);
    }

    synchronized void began(Simulation simulation, double now) {
        waiting.remove(simulation);
        underway.put(simulation, new SimulationProgress(now));
        if (liveWaiting.remove(simulation)) {
            liveStarted++;
            lastLiveStart = now;
        }
    }

    /** Records the share of its work, from 0 to 1, that a running simulation has done. */
    synchronized void at(Simulation simulation, double share) {
        SimulationProgress progress = underway.get(simulation);
        if (progress != null) {
            if (progress.marks.isEmpty()) {
                progress.reach(share < MIN_PROGRESS ? 0 : share, progress.since);
            }
            progress.share = share;
        }
    }

    /** Records the progress of a game, which is expected to play as many epochs as a waiting one. */
    void played(Simulation simulation, GameProgress game, double now) {
        int epochs = TimeEstimate.epochs(grid, simulation);
        DoubleUnaryOperator work = played -> TimeEstimate.gameWork(grid, simulation, played);
        double share = game.even() ? game.share() : game.share(epochs, work, TimeEstimate.grows(grid, simulation));
        afterPreparation(simulation, () -> share * (1 - TimeEstimate.shareAfterTurns(grid, simulation)), now);
    }

    /** Records the share of the duration for which messages have been simulated on the final links of mode game. */
    void spread(Simulation simulation, double share, double now) {
        afterPreparation(simulation, () -> 1 - (1 - share) * TimeEstimate.messageShare(grid, simulation), now);
    }

    /** Records the progress of one of a simulation's {@code runs} passes, of which {@code before} have finished. */
    void simulated(Simulation simulation, long nowMicros, int before, int runs, double now) {
        afterPreparation(simulation, () -> (before + TimeEstimate.shareUntil(grid, simulation, nowMicros)) / runs, now);
    }

    /** Records that a running simulation has jumped to its checkpoint, which says nothing about its speed. */
    synchronized void resumed(Simulation simulation) {
        SimulationProgress progress = underway.get(simulation);
        if (progress != null) {
            progress.marks.clear();
            progress.resumed = true;
        }
    }

    /**
     * Records the progress of a simulation that spends a long time on preparation, such as a game with its network. Its
     * speed is measured from its first progress on.
     */
    synchronized void afterPreparation(Simulation simulation, DoubleSupplier share, double now) {
        SimulationProgress progress = underway.get(simulation);
        if (progress != null && now - progress.reported >= REPORT_SECONDS) {
            double reached = share.getAsDouble();
            if (reached > 0) {
                progress.reach(reached, now);
            }
        }
    }

    synchronized void ended(Simulation simulation, double now) {
        SimulationProgress progress = underway.remove(simulation);
        if (progress != null && !progress.resumed) {
            boolean cold = progress.hasSpeed() && !hasFinishedSeed(simulation);
            took.put(simulation, cold ? progress.withoutCompiling(now) : now - progress.since);
        } else if (progress != null && progress.hasSpeed() && progress.share - progress.first > RELIABLE_PROGRESS) {
            // A resumed simulation has run only in part, but its speed still predicts the other seeds.
            took.put(simulation, progress.whole(now));
        }
    }

    /**
     * Returns how much work the running simulations have completed, measured in simulations: two simulations that are
     * each half done count as 1.
     */
    synchronized double parts() {
        return underway.values().stream()
                .mapToDouble(progress -> progress.share)
                .sum();
    }

    /** Returns the estimated remaining seconds, which come from a model until a time has been measured. */
    synchronized double expected(double now) {
        if (liveStarted > 0) {
            return Math.max(0, liveSecondsLeft[liveStarted] - (now - lastLiveStart));
        }
        return simulatedSeconds(now) + (liveWaiting.isEmpty() ? 0 : liveSecondsLeft[0]);
    }

    private double simulatedSeconds(double now) {
        Map<Simulation, Double> known = new LinkedHashMap<>(took);
        double longest = 0;
        double work = 0;
        underway.forEach((simulation, progress) -> {
            if (progress.hasSpeed()
                    && (progress.share - progress.first > RELIABLE_PROGRESS || !hasFinishedSeed(simulation))) {
                known.put(simulation, whole(simulation, progress, now));
            }
        });
        for (Map.Entry<Simulation, SimulationProgress> entry : underway.entrySet()) {
            Double whole = known.get(entry.getKey());
            SimulationProgress progress = entry.getValue();
            double left = whole == null
                    ? Math.max(
                            0, estimate(List.of(entry.getKey()), known) * (1 - progress.first) - now + progress.since)
                    : whole * (1 - progress.share);
            longest = Math.max(longest, left);
            work += left;
        }
        work += estimate(waiting, known);
        return Math.max(longest, work / atOnce);
    }

    /**
     * Estimates the seconds that a running simulation takes in all. Its first epoch says little about the others, so
     * the weight moves gradually from the model to the measured speed. It does so sooner if the model is far too low,
     * as it is for a slow script. A game's first turns are its slowest, so a game that beats the model is believed at
     * once. A finished seed predicts better than the model, and so keeps some weight until the simulation ends.
     */
    private double whole(Simulation simulation, SimulationProgress progress, double now) {
        double modelled = estimate(List.of(simulation), took);
        double seen = Math.max(progress.share - progress.first, (now - progress.since) / modelled);
        double measured = progress.whole(now);
        if (hasFinishedSeed(simulation)) {
            return modelled * StrictMath.pow(measured / modelled, Math.min(1, seen));
        }
        double start = Math.min(RELIABLE_PROGRESS, TimeEstimate.startShare(grid, simulation));
        double weight = Math.min(1, Math.min(seen / start, now / COMPILING_SECONDS));
        double blended = modelled * StrictMath.pow(measured / modelled, weight);
        return grid.scenario(simulation).simulated() ? blended : Math.min(measured, blended);
    }

    private boolean hasFinishedSeed(Simulation simulation) {
        return took.keySet().stream()
                .filter(other -> other.policy() == simulation.policy())
                .map(Grid.Setting::of)
                .anyMatch(Grid.Setting.of(simulation)::equals);
    }

    private double estimate(Collection<Simulation> simulations, Map<Simulation, Double> known) {
        return TimeEstimate.of(grid, List.copyOf(simulations), known).seconds() / (known.isEmpty() ? coresEach : 1);
    }
}
