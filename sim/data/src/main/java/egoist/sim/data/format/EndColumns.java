package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the columns that name the sender and the receiver in a table with one network measurement or link in each
 * row. It uses the columns that the user has selected, if any. Otherwise it looks for headings such as "source" and
 * "target", and as a last resort for two columns that contain the same node names.
 * {@code sim/docs/reference/data-files.md} has the exact rules.
 *
 * @param from the columns that together name the sender, such as cloud and region
 * @param to the columns that together name the receiver
 */
record EndColumns(List<Column> from, List<Column> to) {
    /**
     * Headings of a column that may name the measuring host. They help to find the senders in tables whose headings
     * mark only the column of receivers, as in the output of Prometheus and Telegraf.
     */
    private static final Set<String> HOSTS = Set.of("host", "hostname", "instance", "node", "peer", "agent");

    /** Headings that pandas, R and spreadsheets give to a column of row numbers. */
    private static final Pattern ROW_LABELS = Pattern.compile("|unnamed 0|x|index|id|row|no|nr");

    private record Candidate(Column column, EndRole role) {}

    List<Column> all() {
        return Stream.concat(from.stream(), to.stream()).toList();
    }

    /** Returns the settings that select these columns. */
    Map<String, String> settings() {
        return Map.of("from", String.join("+", Column.labels(from)), "to", String.join("+", Column.labels(to)));
    }

    /**
     * Makes a rough choice of the sender and receiver columns for a table on which {@link #choose} fails. It returns
     * the first two columns that share names, or else the first two that could name nodes. The table must have at least
     * two columns.
     */
    static EndColumns provisional(List<Column> columns) {
        List<Column> possible = possibleEnds(columns);
        for (Column first : possible) {
            for (Column second : possible) {
                if (first.index < second.index && first.isText() && first.overlaps(second)) {
                    return new EndColumns(List.of(first), List.of(second));
                }
            }
        }
        List<Column> leading = possible.size() < 2 ? columns : possible;
        return new EndColumns(leading.subList(0, 1), leading.subList(1, 2));
    }

    /**
     * Chooses the columns that name the sender and the receiver.
     *
     * @throws DataException if there are no such columns, or if there is more than one sensible choice
     */
    static EndColumns choose(DataFile file, List<Column> columns, Selection selection) {
        List<Column> from = selected(file, columns, "from", selection.from());
        List<Column> to = selected(file, columns, "to", selection.to());
        String valueName = selection.value();
        Column value = valueName == null ? null : Column.find(columns, valueName);
        List<Column> free = new ArrayList<>(columns);
        free.removeAll(from);
        free.removeAll(to);
        free.remove(value);
        List<Candidate> senders = from.isEmpty() ? candidates(free, true) : List.of();
        List<Candidate> receivers = to.isEmpty() ? candidates(free, false) : List.of();
        if (!senders.isEmpty() && !receivers.isEmpty()) {
            return byHeadings(file, senders, receivers);
        }
        from = senders.isEmpty()
                ? from
                : withProvider(finest(file, "from", senders).get(0), senders);
        to = receivers.isEmpty()
                ? to
                : withProvider(finest(file, "to", receivers).get(0), receivers);
        free.removeAll(from);
        free.removeAll(to);
        if (from.isEmpty() && to.isEmpty()) {
            return byContents(file, free);
        }
        from = from.isEmpty() ? List.of(counterpart(file, "from", to.get(0), free)) : from;
        to = to.isEmpty() ? List.of(counterpart(file, "to", from.get(0), free)) : to;
        if (from.equals(to)) {
            throw DataException.in(file.path(), "'from' and 'to' name the same column");
        }
        return new EndColumns(from, to);
    }

    private static List<Column> selected(DataFile file, List<Column> columns, String key, @Nullable String name) {
        if (name == null) {
            return List.of();
        }
        Column whole = Column.find(columns, name);
        return whole != null
                ? List.of(whole)
                : Arrays.stream(name.split("\\+", -1))
                        .map(part -> Column.require(file, columns, key, part))
                        .toList();
    }

    /**
     * Returns the columns whose headings most clearly say that they name the senders (if {@code sender} is true) or
     * the receivers (if it is false).
     */
    private static List<Candidate> candidates(List<Column> columns, boolean sender) {
        List<Candidate> found = new ArrayList<>();
        for (Column column : columns) {
            EndRole role = EndRole.of(column.heading);
            if (role != null && role.sender() == sender && !(column.isTimestamps() && !column.isNumeric())) {
                found.add(new Candidate(column, role));
            }
        }
        int strongest = found.stream()
                .mapToInt(candidate -> candidate.role.strength())
                .min()
                .orElse(0);
        return found.stream()
                .filter(candidate -> candidate.role.strength() == strongest)
                .toList();
    }

    private static EndColumns byHeadings(DataFile file, List<Candidate> senders, List<Candidate> receivers) {
        List<Candidate> froms = finest(file, "from", senders);
        List<Candidate> tos = finest(file, "to", receivers);
        Candidate from = froms.get(0);
        Candidate to = tos.get(0);
        int best = -1;
        // The remaining candidates for the sender all identify the same nodes, and so do those for the receiver.
        // Choose two columns that write a node in the same way: both by name, or both by address.
        for (Candidate sender : froms) {
            for (Candidate receiver : tos) {
                int score = (sender.column.overlaps(receiver.column) ? 2 : 0)
                        + (sender.role.qualifier().equals(receiver.role.qualifier()) ? 1 : 0);
                if (score > best) {
                    best = score;
                    from = sender;
                    to = receiver;
                }
            }
        }
        if (best == 0 && from.role.level() != to.role.level() && senders.size() + receivers.size() > 2) {
            throw senders.size() > 1
                    ? ambiguous(file, "from", columns(senders))
                    : ambiguous(file, "to", columns(receivers));
        }
        List<Column> first = withProvider(from, senders);
        List<Column> second = withProvider(to, receivers);
        return first.size() == second.size()
                ? new EndColumns(first, second)
                : new EndColumns(List.of(from.column), List.of(to.column));
    }

    /**
     * Returns the column that names a node, preceded by the column that names its cloud provider if there is one.
     * Region names are unique only within one provider's cloud.
     */
    private static List<Column> withProvider(Candidate name, List<Candidate> all) {
        boolean qualified = !name.role.qualifier().isEmpty() && name.role.level() != EndRole.Level.PROVIDER;
        return all.stream()
                .filter(other -> qualified && other.role.level() == EndRole.Level.PROVIDER)
                .findFirst()
                .map(provider -> List.of(provider.column, name.column))
                .orElse(List.of(name.column));
    }

    /**
     * Returns those candidate columns for the sender or the receiver that name the smallest unit, such as hosts rather
     * than regions. These columns must all distinguish the same nodes.
     *
     * @throws DataException if another candidate distinguishes nodes that the returned columns would treat as one
     */
    private static List<Candidate> finest(DataFile file, String key, List<Candidate> all) {
        EndRole.Level level = all.stream()
                .map(candidate -> candidate.role.level())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        List<Candidate> finest = new ArrayList<>(all);
        finest.removeIf(candidate -> candidate.role.level() != level);
        // If a table has a column "source" as well as "source_host" or "from", then "source" may hold a region or the
        // origin of the data instead of the sender.
        List<Candidate> hosts = List.copyOf(finest);
        finest.removeIf(bare -> bare.role.qualifier().isEmpty()
                && hosts.stream()
                        .anyMatch(other -> !determines(List.of(bare.column), other.column)
                                && (other.role.qualifier().matches("host|hostname|host name|node")
                                        || bare.column.distinct().size() == 1)));
        for (Candidate candidate : finest) {
            for (Candidate other : all) {
                boolean property = other.role.level() == EndRole.Level.UNKNOWN && level == EndRole.Level.HOST;
                if (!property
                        && other.role.level() != EndRole.Level.PROVIDER
                        && !determines(withProvider(candidate, all), other.column)) {
                    throw ambiguous(file, key, columns(all));
                }
            }
        }
        if (finest.isEmpty()) {
            throw ambiguous(file, key, columns(all));
        }
        return finest;
    }

    /**
     * Returns whether the key columns determine the other column: any two sampled rows with equal cells in the key
     * columns also have equal cells in the other column.
     */
    private static boolean determines(List<Column> key, Column other) {
        Map<List<String>, String> seen = new HashMap<>();
        for (int row = 0; row < other.cells.size(); row++) {
            int at = row;
            List<String> name = key.stream().map(column -> column.cells.get(at)).toList();
            String cell = other.cells.get(row);
            if (!cell.isEmpty()
                    && !name.contains("")
                    && !seen.computeIfAbsent(name, unused -> cell).equals(cell)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Finds the column of receivers if only the column of senders is known from a setting or a heading, and vice
     * versa.
     */
    private static Column counterpart(DataFile file, String key, Column known, List<Column> free) {
        List<Column> possible = possibleEnds(free).stream()
                .filter(column -> column.isText() == known.isText())
                .toList();
        List<Column> overlapping = possible.stream().filter(known::overlaps).toList();
        List<Column> hosts = free.stream()
                .filter(column -> HOSTS.contains(column.heading.text()))
                .toList();
        List<Column> found = overlapping.size() == 1 ? overlapping : hosts.isEmpty() ? possible : hosts;
        if (found.size() != 1) {
            throw ambiguous(file, key, found.isEmpty() ? free : found);
        }
        return found.get(0);
    }

    /** Returns the columns that hold names or whole numbers and are not row numbers, times or measurements. */
    private static List<Column> possibleEnds(List<Column> columns) {
        return columns.stream()
                .filter(column -> column.isText() || column.isWholeNumbers())
                .filter(column -> !column.isTimestamps() && !isRowLabels(column, columns))
                .filter(column -> column.isText()
                        || column.heading.words().contains("id")
                        || !ValueColumn.namesNumbers(column.heading))
                .toList();
    }

    static boolean isRowLabels(Column column, List<Column> columns) {
        if (column.index != 0
                || columns.size() <= 3
                || !column.isWholeNumbers()
                || columns.get(1).isRowNumbers()) {
            return false;
        }
        boolean titled = columns.stream().anyMatch(other -> !other.title.isEmpty());
        return column.isRowNumbers()
                || (titled
                        && ROW_LABELS.matcher(column.heading.text()).matches()
                        && column.distinct().size() == column.cells.size());
    }

    /**
     * Chooses the sender and receiver columns when no heading identifies them. They are the only two columns that hold
     * largely the same node names, or else the first two columns.
     */
    private static EndColumns byContents(DataFile file, List<Column> columns) {
        List<Column> possible = possibleEnds(columns);
        List<Column> texts = possible.stream().filter(Column::isText).toList();
        List<EndColumns> found = new ArrayList<>();
        for (int first = 0; first < possible.size(); first++) {
            for (int second = first + 1; second < possible.size(); second++) {
                if (shareNames(possible.get(first), possible.get(second), second == 1)) {
                    found.add(new EndColumns(List.of(possible.get(first)), List.of(possible.get(second))));
                }
            }
        }
        List<Column> leading = columns.stream()
                .filter(column -> !column.isTimestamps() && !isRowLabels(column, columns))
                .limit(2)
                .toList();
        if (found.isEmpty() && leading.size() == 2 && possible.containsAll(leading) && leading.containsAll(texts)) {
            found.add(new EndColumns(List.of(leading.get(0)), List.of(leading.get(1))));
        }
        if (found.size() != 1) {
            List<String> labels = Column.labels(possible.size() < 2 ? columns : possible);
            throw DataException.in(
                            file.path(),
                            "it is unclear which columns name the sender and the receiver; "
                                    + ErrorWording.chooseOne("from", labels) + ", and 'to' likewise")
                    .proposing("from", labels.get(0));
        }
        return found.get(0);
    }

    /**
     * Returns whether two columns hold largely the same node names or ids. Unrelated columns of small numbers overlap
     * by chance, so columns of numbers count only if they have headings or are the first two columns.
     */
    private static boolean shareNames(Column first, Column second, boolean leading) {
        if (first.isText() || second.isText()) {
            return first.isText() && second.isText() && first.overlaps(second);
        }
        int firstCount = first.distinct().size();
        int secondCount = second.distinct().size();
        return (leading || !first.title.isEmpty())
                && first.overlaps(second)
                && Math.max(firstCount, secondCount) <= 2 * Math.min(firstCount, secondCount);
    }

    private static List<Column> columns(List<Candidate> candidates) {
        return candidates.stream().map(Candidate::column).toList();
    }

    private static DataException ambiguous(DataFile file, String key, List<Column> candidates) {
        String end = key.equals("from") ? "sender" : "receiver";
        if (candidates.isEmpty()) {
            return DataException.in(file.path(), "no column is left for the " + end);
        }
        return DataException.in(
                        file.path(),
                        "it is unclear which column names the " + end + "; "
                                + ErrorWording.chooseOne(key, Column.labels(candidates))
                                + "; join several columns with +")
                .proposing(key, candidates.get(0).label());
    }
}
