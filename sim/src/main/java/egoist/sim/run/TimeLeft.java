package egoist.sim.run;

import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.TimeEstimate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates the remaining time of a run. Running cells are extrapolated from their progress, and waiting cells from
 * similar cells that are running or finished. Times are in seconds since the start of the run. Thread-safe.
 */
public final class TimeLeft {
    /** The share of its work that a cell must have done before its progress is extrapolated. */
    private static final double TELLING = 0.002;

    private final Grid grid;
    private final int atOnce;
    private final Set<Cell> waiting;
    private final Map<Cell, Course> underway = new LinkedHashMap<>();
    private final Map<Cell, Double> took = new LinkedHashMap<>();

    /**
     * The progress of a running cell: its start time, the share of work done then (above 0 after a checkpoint), and
     * the share done now.
     */
    private static final class Course {
        final double since;
        double first = -1;
        double share;

        Course(double since) {
            this.since = since;
        }

        /** Extrapolates the seconds that the whole cell takes. */
        double whole(double now) {
            return (now - since) / (share - first);
        }
    }

    /**
     * Creates an estimate with no cell started.
     *
     * @param toRun the cells that will be run, without duplicates
     * @param atOnce how many cells run concurrently
     */
    public TimeLeft(Grid grid, Collection<Cell> toRun, int atOnce) {
        this.grid = grid;
        this.atOnce = atOnce;
        this.waiting = new LinkedHashSet<>(toRun);
    }

    /** Records the run time of a finished cell whose start was not reported. */
    public synchronized void ran(Cell cell, double seconds) {
        waiting.remove(cell);
        took.put(cell, seconds);
    }

    public synchronized void began(Cell cell, double now) {
        waiting.remove(cell);
        underway.put(cell, new Course(now));
    }

    /** Records the share of its work, from 0 to 1, that a running cell has done. */
    public synchronized void at(Cell cell, double share) {
        Course course = underway.get(cell);
        if (course != null) {
            course.first = course.first < 0 ? (share < TELLING ? 0 : share) : course.first;
            course.share = share;
        }
    }

    public synchronized void ended(Cell cell, double now) {
        Course course = underway.remove(cell);
        if (course != null) {
            took.put(cell, now - course.since);
        }
    }

    /** Returns the sum of the completed shares of all running cells. */
    public synchronized double parts() {
        return underway.values().stream().mapToDouble(course -> course.share).sum();
    }

    /** Returns the estimated remaining seconds, or NaN if there is no basis for an estimate yet. */
    public synchronized double seconds(double now) {
        Map<Cell, Double> known = new LinkedHashMap<>(took);
        double longest = 0;
        double work = 0;
        underway.forEach((cell, course) -> {
            if (course.share - course.first > TELLING && course.first >= 0) {
                known.put(cell, course.whole(now));
            }
        });
        if (known.isEmpty()) {
            return Double.NaN;
        }
        for (Map.Entry<Cell, Course> entry : underway.entrySet()) {
            Double whole = known.get(entry.getKey());
            double left = whole == null
                    ? Math.max(0, like(List.of(entry.getKey()), known) - now + entry.getValue().since)
                    : whole * (1 - entry.getValue().share);
            longest = Math.max(longest, left);
            work += left;
        }
        work += like(waiting, known);
        return Math.max(longest, work / atOnce);
    }

    private double like(Collection<Cell> cells, Map<Cell, Double> known) {
        return TimeEstimate.of(grid, List.copyOf(cells), known).seconds();
    }
}
