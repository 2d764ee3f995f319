package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.data.DataException;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileSummary;
import egoist.sim.data.Forms;
import egoist.sim.data.Measurements;
import egoist.sim.data.Node;
import egoist.sim.data.Wanted;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A square matrix of measurements as integers in this project's units, {@link PathAlgebra#NO_LINK} where there is none.
 * Immutable once read.
 */
final class Matrix {
    /** Most numbers accepted in a stack of matrices: 160 MB as integers. */
    static final long MAX_CELLS = 40_000_000;

    private final Path file;
    private final int[][] rows;
    private final @Nullable Measurements read;

    private Matrix(Path file, int[][] rows, @Nullable Measurements read) {
        this.file = file;
        this.rows = rows;
        this.read = read;
    }

    /** A matrix made by a program; the rows are not copied. */
    static Matrix of(Path name, int[][] rows) {
        return new Matrix(name, rows, null);
    }

    /** @throws NetworkDataException if the file holds no measured network, or leaves open which */
    static Matrix read(Path file, Wanted wanted) {
        try {
            Measurements read = Forms.read(DataFile.of(file), wanted);
            return new Matrix(file, read.values(), read);
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
    }

    /** Reads one matrix, or several of the same nodes one below the other. */
    static List<Matrix> readStack(Path file, Wanted wanted) {
        try {
            return Forms.readSeries(DataFile.of(file), wanted).stream()
                    .map(read -> new Matrix(file, read.values(), read))
                    .toList();
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
    }

    /** Returns the same matrix with one more note in its summary. */
    Matrix noted(String note) {
        return read == null
                ? this
                : new Matrix(
                        file,
                        rows,
                        new Measurements(read.nodes(), rows, read.understood().noted(note), read.diagonal()));
    }

    Path file() {
        return file;
    }

    /** What the file says of each row; empty for a matrix made by a program. */
    List<Node> nodes() {
        return read == null ? List.of() : read.nodes();
    }

    /** What was understood of the file; empty for a matrix made by a program. */
    List<FileSummary> summary() {
        return read == null ? List.of() : List.of(new FileSummary(file, read.understood()));
    }

    int size() {
        return rows.length;
    }

    /** Value from one row to another; {@link PathAlgebra#NO_LINK} on the diagonal and where nothing was measured. */
    int value(int from, int to) {
        return rows[from][to];
    }

    /** The value from a row's node to itself, such as the delay within a region; 0 if the file has none. */
    int diagonal(int row) {
        return read == null ? 0 : read.diagonal()[row];
    }

    /** The live row, read only. */
    int[] row(int from) {
        return rows[from];
    }

    /** Number of ordered pairs without a measurement, diagonal left out. */
    long missing() {
        long missing = -size();
        for (int[] row : rows) {
            for (int value : row) {
                missing += value == PathAlgebra.NO_LINK ? 1 : 0;
            }
        }
        return missing;
    }
}
