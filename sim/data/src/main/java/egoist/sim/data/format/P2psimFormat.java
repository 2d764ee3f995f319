package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.PairValues;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the topology files of the simulator p2psim, the format in which the King data set of Internet delays is
 * published. A file has a header that starts with {@code topology}, a line {@code node N} for each node, and a line
 * {@code i,j delay} for each pair. The header and the node lines may be missing.
 *
 * <p>Delays are one-way and in ms. The copy of the King data made for the Vivaldi coordinate system is in microseconds,
 * so the user must give the setting {@code unit} for it.
 */
final class P2psimFormat implements FileFormat {
    private static final Pattern NODE = Pattern.compile("(?m)^node[ \\t]++\\S++[ \\t]*+$");
    private static final Pattern PAIR =
            Pattern.compile("(?m)^\\d{1,9},\\d{1,9}[ \\t]++(-?\\d{1,9}(?:\\.\\d++)?)[ \\t]*+$");
    private static final int RECOGNITION_LINES = 20;

    @Override
    public String id() {
        return "p2psim";
    }

    @Override
    public String name() {
        return "p2psim topology";
    }

    @Override
    public String describes() {
        return "delays of pairs as p2psim reads them, such as the King data set, with or without the header lines; one-way in ms";
    }

    @Override
    public boolean recognises(DataFile file) {
        String beginning = file.beginning();
        if (beginning.stripLeading().startsWith("topology")) {
            return NODE.matcher(beginning).find() || PAIR.matcher(beginning).find();
        }
        List<String> lines = beginning
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .limit(RECOGNITION_LINES)
                .toList();
        return lines.size() > 2
                && lines.stream()
                        .allMatch(line -> NODE.matcher(line).matches()
                                || PAIR.matcher(line).matches());
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        if (options.quantity() == Quantity.BANDWIDTH) {
            throw DataException.in(file.path(), "is a p2psim topology, which has delays but no bandwidths");
        }
        ValueScale scale = ValueScale.conventional(options, DelayKind.ONE_WAY);
        PairValues pairs = new PairValues(file, options);
        boolean declared = false;
        try (FieldLines lines = new FieldLines(file)) {
            boolean inHeader = true;
            while (lines.next()) {
                if (lines.field(0).equals("node")) {
                    pairs.node(lines.field(1));
                    declared = true;
                    inHeader = false;
                } else if (!lines.text().startsWith("#")
                        && (!inHeader || PAIR.matcher(lines.text()).matches())) {
                    inHeader = false;
                    String[] ends = lines.field(0).split(",", -1);
                    if (ends.length != 2 || ends[0].isEmpty() || ends[1].isEmpty()) {
                        throw lines.error("expected 'i,j delay', found '" + ErrorWording.excerpt(lines.text()) + "'");
                    }
                    pairs.add(pairs.node(ends[0]), pairs.node(ends[1]), lines.number(1) * scale.factor());
                }
            }
        }
        return pairs.measurements(name(), declared ? "'node' lines" : "pairs", scale);
    }
}
