package egoist.sim.network.model;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileSummary;
import egoist.sim.data.Measurements;
import egoist.sim.data.NeededSettings;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import egoist.sim.network.NetworkDataException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable square matrix with a measurement, such as the delay or bandwidth, for each pair of hosts. Delays are in
 * one-way microseconds, and bandwidths in kbit/s. A pair that was not measured has the value
 * {@link PathAlgebra#NO_LINK}.
 */
final class Matrix {
    /** The maximum total number of values in a series of matrices: 160 MB as integers. */
    static final long MAX_CELLS = 40_000_000;

    private final Path file;
    private final int[][] rows;
    private final @Nullable Measurements read;

    private Matrix(Path file, int[][] rows, @Nullable Measurements read) {
        this.file = file;
        this.rows = rows;
        this.read = read;
    }

    /** Wraps generated values, without copying the rows. */
    static Matrix of(Path name, int[][] rows) {
        return new Matrix(name, rows, null);
    }

    /**
     * Reads a matrix from a file.
     *
     * @param options returns the settings, given further ones; see {@link NeededSettings}
     * @throws NetworkDataException if the file contains no measured network, or is ambiguous
     */
    static Matrix read(Path file, Function<Map<String, String>, ReadOptions> options) {
        try {
            Measurements read =
                    NeededSettings.read(file, more -> FileFormats.read(DataFile.of(file), options.apply(more)));
            return new Matrix(file, read.values(), read);
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
    }

    /** Reads a matrix with settings that the user cannot change. */
    static Matrix read(Path file, ReadOptions options) {
        return read(file, more -> options);
    }

    /** Reads a file with one matrix, or with several consecutive matrices of the same nodes. */
    static List<Matrix> readStack(Path file, ReadOptions options) {
        try {
            return FileFormats.readSeries(DataFile.of(file), options).stream()
                    .map(read -> new Matrix(file, read.values(), read))
                    .toList();
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
    }

    /** Returns a matrix of delays without some nodes and pairs; see {@link Measurements#without}. */
    Matrix without(List<List<String>> faulty) {
        Measurements rest = read == null ? null : read.without(faulty);
        return rest == null ? this : new Matrix(file, rest.values(), rest);
    }

    /** Returns a matrix with the nodes in another order; see {@link Measurements#select}. */
    Matrix select(int[] order) {
        Measurements selected = read == null ? null : read.select(order);
        return selected == null ? this : new Matrix(file, selected.values(), selected);
    }

    /** Returns a copy of this matrix with a note added to the description of how its file was read. */
    Matrix noted(String note) {
        return read == null ? this : with(rows, summary -> summary.noted(note));
    }

    /** Returns a matrix of the same file and nodes with other values, and a changed description. */
    Matrix with(int[][] values, UnaryOperator<ReadSummary> change) {
        return new Matrix(
                file,
                values,
                read == null
                        ? null
                        : new Measurements(read.nodes(), values, change.apply(read.summary()), read.diagonal()));
    }

    Path file() {
        return file;
    }

    /** Returns the name and location of each row's node; empty for a generated matrix. */
    List<Node> nodes() {
        return read == null ? List.of() : read.nodes();
    }

    /** Returns the nodes of the rows, and then those that the reader left out. */
    List<Node> declared() {
        return read == null
                ? List.of()
                : Stream.concat(read.nodes().stream(), read.summary().choices().nodesLeftOut().stream())
                        .toList();
    }

    /** Describes how the file was read; empty for a generated matrix. */
    List<FileSummary> summary() {
        return read == null
                ? List.of()
                : List.of(new FileSummary(file, read.summary(), (long) Integer.BYTES * size() * size()));
    }

    int size() {
        return rows.length;
    }

    /**
     * Returns the value from one row to another; {@link PathAlgebra#NO_LINK} on the diagonal and for missing
     * measurements.
     */
    int value(int from, int to) {
        return rows[from][to];
    }

    /** Returns the value from a row's node to itself, such as the delay within a region; 0 if the file has none. */
    int diagonal(int row) {
        return read == null ? 0 : read.diagonal()[row];
    }

    /** Returns a row without copying it. The caller must not modify it. */
    int[] row(int from) {
        return rows[from];
    }

    /** Returns the number of ordered pairs without a measurement, excluding the diagonal. */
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
