package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.NodeLabels;
import egoist.sim.data.NodeRule;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.Symmetry;
import egoist.sim.data.UnreadGraphs;
import egoist.sim.input.DataException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The entry point for reading a file of measured delays or bandwidths. It detects the file's format unless the user has
 * named one, and calls the reader for that format. It then applies the steps that all formats share, such as adding
 * node names from a separate file.
 */
public final class FileFormats {
    private static final FileFormat PAIRS = new PairListFormat();
    private static final FileFormat MATRIX = new MatrixFormat();

    /**
     * All formats, in the order in which they are tried on a file: formats with a distinctive start come first, plain
     * tables last.
     */
    private static final List<FileFormat> ALL = List.of(
            new PrometheusFormat(),
            new AtlasFormat(),
            new FpingFormat(),
            GraphFormat.EDGE_LIST,
            new JsonFormat(),
            new P2psimFormat(),
            GraphFormat.GML,
            GraphFormat.GRAPHML,
            new KollapsFormat(),
            new BriteFormat(),
            new GtItmFormat(),
            new InetFormat(),
            new RocketfuelFormat(),
            new NumpyFormat(),
            new FolderFormat(),
            new MarkdownFormat(),
            new PlacesFormat(),
            PAIRS,
            MATRIX);

    /** Matches text that looks like YAML: a line with only a key and a colon, followed by a line with another key. */
    private static final Pattern YAML = Pattern.compile("(?m)^[\\w.-]++:[ \\t]*+\\n[ ]*+(- )?[\\w.\"'-]++:( |$)");

    private static final Pattern WRAPPED_JSON = Pattern.compile("\\s*+(//|```)[^\\n]*+\\s*+[\\[{]");
    private static final Pattern MARKUP = Pattern.compile("(?i)\\s*+<(\\?xml|!doctype|html)");

    private FileFormats() {}

    public static List<FileFormat> all() {
        return ALL;
    }

    /**
     * Returns the format with this {@link FileFormat#id} or {@link FileFormat#name}, ignoring case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static FileFormat named(String name) {
        List<String> ids = ALL.stream().map(FileFormat::id).toList();
        return ALL.stream()
                .filter(format ->
                        format.id().equalsIgnoreCase(name) || format.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new RefusalException("'format' must be auto or one of " + String.join(", ", ids)
                        + ", not '" + name + "'" + ErrorWording.didYouMean(name, ids)));
    }

    private static FileFormat of(DataFile file, Selection selection) {
        UnreadGraphs.reject(file);
        String name = selection.format();
        if (name != null) {
            return named(name);
        }
        OtherTable other = selection.namesColumns() ? null : OtherTable.of(file);
        if (other != null) {
            throw other.rejection(file);
        }
        FileFormat format = ALL.stream()
                .filter(candidate -> candidate.recognises(file))
                .findFirst()
                .orElse(MATRIX);
        if (format.equals(MATRIX) || format.equals(PAIRS)) {
            rejectMarkup(file, "a list of pairs such as from,to,rtt_ms");
        }
        return format.equals(MATRIX) && selection.namesColumns() ? PAIRS : format;
    }

    /**
     * Rejects text such as YAML or HTML with an error that names the real format. Such a file would otherwise be
     * reported as a malformed table.
     */
    static void rejectMarkup(DataFile file, String expected) {
        String beginning = file.beginning();
        if (YAML.matcher(beginning).find()) {
            throw DataException.in(
                    file.path(), "is YAML, which is not a format for measurements; convert it to " + expected);
        }
        if (WRAPPED_JSON.matcher(beginning).lookingAt()) {
            throw DataException.in(
                    file.path(),
                    "is JSON below a comment or a Markdown code fence, which JSON does not allow; remove those lines");
        }
        if (MARKUP.matcher(beginning).lookingAt()) {
            throw DataException.in(
                    file.path(), "is HTML or XML; of these, only GraphML and Kollaps experiments are read");
        }
    }

    /**
     * Reads a measured network in any format. Node names and locations are taken from a label file in the same folder,
     * if there is one.
     */
    public static Measurements read(DataFile file, ReadOptions options) {
        return read(file, options, false).get(0);
    }

    /**
     * Reads all snapshots in a file. A snapshot is one set of measurements of the network, and a file may hold
     * several.
     */
    public static List<Measurements> readSeries(DataFile file, ReadOptions options) {
        return read(file, options, true);
    }

    private static List<Measurements> read(DataFile given, ReadOptions settings, boolean series) {
        String sheet = settings.selection().sheet();
        DataFile file = sheet == null || JsonGraph.find(given, sheet).isPresent() ? given : given.withSheet(sheet);
        ReadOptions options = PlainFormat.settings(file, settings);
        Selection selection = options.selection();
        FileFormat format = of(file, selection);
        requireSupported(file, options, "the format '" + format.id() + "'", format.settings());
        List<Measurements> all = series ? format.readSeries(file, options) : List.of(format.read(file, options));
        return all.stream()
                .map(network -> finish(file, format, selection, network))
                .toList();
    }

    /** Rejects a reader setting that the user gave but that would have no effect on this file. */
    static void requireSupported(DataFile file, ReadOptions options, String what, Set<String> supported) {
        for (String key : options.selection().formatSpecificKeys()) {
            if (!supported.contains(key)) {
                throw DataException.in(
                        file.path(),
                        "is read as " + what + ", to which the setting '" + key
                                + "' does not apply; remove it, or set 'format'");
            }
        }
    }

    private static Measurements finish(DataFile file, FileFormat format, Selection selection, Measurements read) {
        Measurements network = NodeLabels.apply(file, NodeRule.withoutEmptyCells(read))
                .withChoices(choices -> choices.withFormat(format.id()));
        if (Boolean.TRUE.equals(selection.transpose())) {
            network = Symmetry.transpose(network);
        }
        return file.part().isEmpty() ? network : network.with(network.summary().noted(file.part()));
    }
}
