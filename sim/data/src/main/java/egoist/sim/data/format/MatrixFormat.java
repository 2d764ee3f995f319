package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.CellReader;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.EndRole;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Heading;
import egoist.sim.data.MatrixCleaner;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Symmetry;
import egoist.sim.data.TableDialect;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads network measurements from a square text table with a row for each sender and a column for each receiver. Node
 * names in the first row and column are optional.
 */
final class MatrixFormat implements FileFormat {
    /**
     * Matches the corner cell of an Excel pivot table whose cells are counts, standard deviations or variances, and
     * therefore not delays or bandwidths.
     */
    private static final String ANNOUNCED_DELAY = "announced_delay_ms";

    private static final Pattern OTHER_SUMMARY = Pattern.compile("\\(((Count|StdDevp?|Varp?) of [^\\n]*?)\\)");

    @Override
    public String id() {
        return "matrix";
    }

    @Override
    public String name() {
        return "matrix";
    }

    @Override
    public String describes() {
        return "a square table with a row for each sender and a column for each receiver, separated by commas, semicolons, tabs or"
                + " spaces; node names in the first row and column are optional";
    }

    @Override
    public boolean recognises(DataFile file) {
        return !file.isFolder();
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        return read(file, options, name(), false).get(0);
    }

    @Override
    public List<Measurements> readSeries(DataFile file, ReadOptions options) {
        return read(file, options, name(), true);
    }

    /** @param stacked whether the file may hold several matrices, one below the other */
    static List<Measurements> read(DataFile file, ReadOptions options, String formatName, boolean stacked) {
        ValueScale scale = scale(file, options).withDecimal(file.dialect().decimal());
        MatrixRows rows = new MatrixRows(file, scale, stacked);
        MatrixLayout layout;
        try (CellReader reader = new CellReader(file, file.dialect(), 0)) {
            rows.read(reader);
            layout = MatrixLayout.of(file, rows, options, stacked);
        } catch (DataException e) {
            throw TablePreview.appendTo(e, file);
        }
        List<String> warnings = new ArrayList<>(layout.warnings());
        boolean transposed = options.selection().transpose() == null && namesReceivers(rows.rowLabel());
        if (transposed) {
            warnings.add("the rows are read as receivers, because they are labelled '"
                    + ErrorWording.excerpt(rows.rowLabel())
                    + "'; set 'transpose: true' to confirm this, or 'transpose: false' if they are senders");
        }
        List<Measurements> all = new ArrayList<>();
        for (int[][] matrix : layout.matrices()) {
            List<Node> nodes = layout.names().stream()
                    .map(name -> Node.named(Normalizer.normalize(name, Normalizer.Form.NFC)))
                    .toList();
            Measurements network = new MatrixCleaner(file, scale, matrix)
                    .measurements(formatName, nodes, layout.source(), layout.notes(), warnings)
                    .withChoices(choices -> choices.withColumns("rows", "columns", "")
                            .withLeftOut(rows.rowsLeftOut(), rows.columnsLeftOut));
            all.add(transposed ? Symmetry.transpose(network) : network);
        }
        return all;
    }

    /**
     * Returns whether the corner cell says that the rows are receivers. In a corner such as {@code to\from}, the first
     * part labels the rows.
     */
    private static boolean namesReceivers(String corner) {
        EndRole role = EndRole.of(Heading.of(corner.split("[\\\\/]", 2)[0]));
        return role != null && !role.sender() && role.strength() == 0 && role.level() != EndRole.Level.UNKNOWN;
    }

    private static ValueScale scale(DataFile file, ReadOptions options) {
        TableDialect dialect = file.dialect();
        Matcher summary = OTHER_SUMMARY.matcher(dialect.above());
        if (summary.find()) {
            throw DataException.in(
                    file.path(),
                    "is a pivot table of '" + ErrorWording.excerpt(summary.group(1)) + "', not of "
                            + options.quantity().plural() + "; summarize the values by Average or Min");
        }
        Caption caption = Caption.of(dialect.above(), options.quantity());
        DelayKind kind = Objects.requireNonNullElse(caption.kind(), DelayKind.ROUND_TRIP);
        Unit above = caption.unit();
        if (above != null) {
            return ValueScale.of(options, above, kind, "the text above the table");
        }
        Unit inCells = dialect.cellUnit();
        if (inCells != null && inCells.quantity() == options.quantity()) {
            return ValueScale.of(options, inCells, kind, "the cells");
        }
        return options.quantity() == Quantity.LATENCY && isMeasuredByANode(file)
                ? ValueScale.of(options, Unit.MILLISECONDS, kind, "the links beside the file")
                : ValueScale.conventional(options, kind);
    }

    /**
     * Recognizes the matrix of {@code egoist node measurements} by the header of the links that it writes beside it.
     * That matrix is in ms even within one data centre, where the median would be too low to assume so.
     */
    private static boolean isMeasuredByANode(DataFile matrix) {
        Path links = DataFile.beside(matrix.path(), "links");
        return Files.isRegularFile(links) && DataFile.of(links).beginning().contains(ANNOUNCED_DELAY);
    }
}
