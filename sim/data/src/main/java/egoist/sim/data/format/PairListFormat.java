package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import java.util.Set;

/**
 * Reads network measurements from a table with one row for each measurement, such as a CSV file with the columns
 * {@code from,to,rtt_ms}. The table may have further columns, and may list the same sender and receiver several times.
 */
final class PairListFormat implements FileFormat {
    /** The settings that apply to every format that is converted to a list of pairs. */
    static final Set<String> SETTINGS = Set.of("from", "to", "value", "where", "paths");

    /** The label under which Prometheus stores the name of a metric. */
    static final String METRIC_NAME = "__name__";

    @Override
    public String id() {
        return "pairs";
    }

    @Override
    public String name() {
        return "list of pairs";
    }

    @Override
    public String describes() {
        return "a table with one row for each measurement, such as from,to,rtt_ms; the header is optional, other columns are allowed,"
                + " and a pair may be measured repeatedly";
    }

    @Override
    public Set<String> settings() {
        return SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        try {
            return !file.beginning().isBlank()
                    && (SeriesColumns.isIn(file)
                            || PairTable.open(file, Selection.AUTO).isListOfPairs());
        } catch (DataException e) {
            return false;
        }
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        return read(SeriesColumns.isIn(file) ? SeriesColumns.toRows(file) : file, options, name());
    }

    /**
     * Reads a list of pairs from a table, or from a file that was converted to a table. The summary names the file's
     * original format.
     */
    static Measurements read(DataFile file, ReadOptions options, String formatName) {
        try {
            return new PairListReader(PairTable.open(file, options.selection()).withoutColumnNumbers(), options)
                    .read(formatName);
        } catch (DataException e) {
            throw TablePreview.appendTo(e, file);
        }
    }
}
