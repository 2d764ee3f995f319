package egoist.sim.spark;

import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Experiment;
import egoist.sim.store.CellCodec;
import egoist.sim.store.CellRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.apache.spark.broadcast.Broadcast;
import org.jspecify.annotations.Nullable;

/**
 * Runs a batch of cells on a Spark executor, one after another, after checking that the executor has the driver's data
 * and build. After about two seconds the task returns the results so far; the driver resubmits the remaining cells,
 * which are evidently slow, as separate tasks.
 */
final class CellTask implements FlatMapFunction<CellTask.Order, CellTask.Outcome> {
    private static final long serialVersionUID = 1L;

    /**
     * The working time after which a Spark task starts no further cell. Compared with this time, the overhead of a new
     * task (some tens of milliseconds) is negligible.
     */
    private static final long TIME_SLICE_NANOS = 2_000_000_000L;

    private final Broadcast<SweepOrder> sweep;

    /**
     * A batch of cells that use the same generated network.
     *
     * @param keys the cells' cache keys, as computed by the driver
     */
    record Order(ArrayList<Cell> cells, ArrayList<String> keys) implements Serializable {}

    /**
     * The result of running one cell.
     *
     * @param bytes the encoded record, or null if the cell failed
     * @param seconds running time
     * @param failure error message if the cell failed
     * @param refused whether the user can correct the failure; any other failure is a bug
     */
    record Outcome(int index, byte @Nullable [] bytes, double seconds, String failure, boolean refused)
            implements Serializable {}

    CellTask(Broadcast<SweepOrder> sweep) {
        this.sweep = sweep;
    }

    @Override
    public Iterator<Outcome> call(Order order) {
        // Elapsed time decides only which task runs a cell; it never affects results.
        long startNanos = System.nanoTime();
        List<Outcome> outcomes = new ArrayList<>();
        SweepOrder.Prepared prepared;
        try {
            prepared = sweep.value().prepared();
        } catch (IllegalArgumentException | IOException e) {
            order.cells().forEach(cell -> outcomes.add(new Outcome(cell.index(), null, 0, text(e), true)));
            return outcomes.iterator();
        }
        Experiment experiment = new Experiment(prepared.grid(), order.cells());
        for (int i = 0; i < order.cells().size(); i++) {
            if (i > 0 && System.nanoTime() - startNanos > TIME_SLICE_NANOS) {
                break;
            }
            Cell cell = order.cells().get(i);
            boolean same = prepared.keys().key(cell).equals(order.keys().get(i));
            outcomes.add(
                    same
                            ? run(cell, experiment)
                            : new Outcome(
                                    cell.index(),
                                    null,
                                    0,
                                    "an executor's data files, build of Egoist or Python differ from the driver's",
                                    true));
        }
        return outcomes.iterator();
    }

    private static Outcome run(Cell cell, Experiment experiment) {
        TaskContext context = TaskContext.get();
        long startNanos = System.nanoTime();
        try {
            CellRecord record = CellRecord.run(experiment, cell, context::isInterrupted);
            return record == null
                    ? new Outcome(cell.index(), null, 0, "it was stopped", true)
                    : new Outcome(
                            cell.index(), CellCodec.encode(record), (System.nanoTime() - startNanos) / 1e9, "", false);
        } catch (IllegalArgumentException e) {
            return new Outcome(cell.index(), null, 0, text(e), true);
        } catch (RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            return new Outcome(cell.index(), null, 0, "on an executor: " + trace, false);
        }
    }

    private static String text(Exception e) {
        return String.valueOf(e.getMessage());
    }
}
