package egoist.sim.network.model;

import egoist.sim.data.ReadOptions;
import egoist.sim.network.NameMatch;
import egoist.sim.network.NetworkDataException;
import egoist.sim.network.NodeValues;
import egoist.sim.network.PeerResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds and reads a series of files with delays that were measured at successive times in the same network. The user
 * names the first file. The others are found by counting up the last number in its name, keeping the number of digits,
 * as in {@code net-t01.csv} and {@code net-t02.csv}. If the name contains a date, as in {@code net-2024-01-31.csv}, all
 * files with later dates are used, even if some days are missing. Each file may contain several matrices.
 *
 * @param notes a note for each missing file of the series
 */
record SnapshotFiles(List<Path> files, List<String> notes) {
    private static final Pattern LAST_NUMBER = Pattern.compile("(.*?)([0-9]+)(\\D*)");

    /** Matches a file name with a date: a year followed by a month, day, hour or week. */
    private static final Pattern DATE = Pattern.compile("(.*?)((?:19|20)[0-9]{2}(?:[-_.T]?[0-9]{2}){1,5})(\\D*)");

    /**
     * Finds the files of a series.
     *
     * @param last the number of the last file; 0 to stop at the first missing file
     */
    static SnapshotFiles find(Path first, int last) {
        Path name = first.getFileName();
        Matcher date = DATE.matcher(name == null ? "" : name.toString());
        if (last == 0 && date.matches()) {
            return new SnapshotFiles(dated(first, date), List.of());
        }
        List<Path> files = new ArrayList<>(List.of(first));
        List<String> notes = new ArrayList<>();
        Matcher matcher = LAST_NUMBER.matcher(name == null ? "" : name.toString());
        if (!matcher.matches() || matcher.group(2).length() > 9) {
            if (last > 0) {
                throw new NetworkDataException(
                        first + ": has no number in its name to count up to 'last: " + last + "'");
            }
            return new SnapshotFiles(List.copyOf(files), List.of());
        }
        int number = Integer.parseInt(matcher.group(2));
        if (last > 0 && last < number) {
            throw new NetworkDataException(first + ": 'last: " + last + "' comes before the number of the first file");
        }
        for (int next = number + 1; last == 0 || next <= last; next++) {
            String digits = String.format(Locale.ROOT, "%0" + matcher.group(2).length() + "d", next);
            Path file = first.resolveSibling(matcher.group(1) + digits + matcher.group(3));
            if (Files.exists(file)) {
                files.add(file);
            } else if (last == 0) {
                break;
            } else {
                notes.add("snapshot " + file.getFileName() + " is missing and is skipped");
            }
        }
        return new SnapshotFiles(List.copyOf(files), List.copyOf(notes));
    }

    /** Returns the files from the first file's date on. Dates in the same format are sorted by file name. */
    private static List<Path> dated(Path first, Matcher date) {
        String pattern = Pattern.quote(date.group(1))
                + date.group(2).replaceAll("[0-9]", "[0-9]").replace(".", "[.]")
                + Pattern.quote(date.group(3));
        Path folder = first.toAbsolutePath().getParent();
        try (Stream<Path> beside = Files.list(folder == null ? first.toAbsolutePath() : folder)) {
            List<Path> later = beside.map(file -> first.resolveSibling(String.valueOf(file.getFileName())))
                    .filter(file -> String.valueOf(file.getFileName()).matches(pattern))
                    .filter(file -> file.compareTo(first) > 0)
                    .sorted()
                    .toList();
            return Stream.concat(Stream.of(first), later.stream()).toList();
        } catch (IOException e) {
            throw new NetworkDataException(first + ": the folder with the other snapshots cannot be read: " + e);
        }
    }

    /** Reads all matrices, and checks that they have the same nodes. These get the order of the first file with names. */
    List<Matrix> read(ReadOptions settings, NodeMatching matching) {
        List<Matrix> matrices = new ArrayList<>();
        PeerResolver network = null;
        long cells = 0;
        for (Path file : files) {
            for (Matrix matrix : Matrix.readStack(file, settings)) {
                cells += (long) matrix.size() * matrix.size();
                if (!matrices.isEmpty() && matrix.size() != matrices.get(0).size()) {
                    throw new NetworkDataException(file + ": has " + matrix.size() + " rows, "
                            + matrices.get(0).file() + " has " + matrices.get(0).size()
                            + "; all snapshots must have the same nodes");
                }
                if (cells > Matrix.MAX_CELLS) {
                    throw new NetworkDataException(file + ": more than " + Matrix.MAX_CELLS
                            + " numbers in all snapshots together; end the series earlier with 'last'");
                }
                List<String> names = matching.names(matrix.nodes());
                if (network == null && !names.isEmpty()) {
                    network = PeerResolver.of(PlaceNames.of(matrix), matrix.nodes());
                }
                matrices.add(network == null || names.isEmpty() ? matrix : inOrderOf(network, matrix, names));
            }
        }
        return List.copyOf(matrices);
    }

    private static Matrix inOrderOf(PeerResolver network, Matrix matrix, List<String> names) {
        int[] rows =
                new NameMatch(matrix.file(), names, network, NameMatch.Rules.of(NameMatch.BY_NAME, network)).entries();
        for (int node = 0; node < rows.length; node++) {
            if (rows[node] < 0) {
                throw new NetworkDataException(matrix.file() + ": " + NodeValues.lacks("delays", network, node, names)
                        + "; all snapshots must have the same nodes");
            }
        }
        return IntStream.range(0, rows.length).allMatch(node -> rows[node] == node) ? matrix : matrix.select(rows);
    }
}
