package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.MissingValues;
import egoist.sim.data.NeededSettings;
import egoist.sim.data.Selection;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.data.Table;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import egoist.sim.network.synthetic.PeerLimit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's table with one row for each peer of a real network, such as a crawl or a list of validators. A peer's id is
 * the position of its row. The table gives the peers their names, and its other columns may give their places, their
 * stakes and their groups. It does not change after it has been read.
 */
public final class PeerFile implements IntSupplier {

    /** The settings of the scenario key {@code peers}. */
    public static final List<Parameter> PARAMETERS = TableSettings.after(List.of(
            Parameter.file("file", null, "a table with a header, and a row for each peer"),
            TableSettings.column("name", "names"),
            TableSettings.column("place", "places, which are nodes of the delays"),
            TableSettings.column("lat", "latitudes"),
            TableSettings.column("lon", "longitudes")));

    /** The usual headings of names. The first whose cells tell all rows apart is used. */
    private static final String[] NAMES = {
        "name",
        "label",
        "host",
        "hostname",
        "node",
        "peer",
        "validator",
        "pool",
        "id",
        "node_id",
        "peer_id",
        "pool_id",
        "key",
        "pubkey",
        "identity",
        "account",
        "address",
        "ip"
    };

    private static final String[] PLACES = {"place", "country", "region", "city", "location", "site"};
    private static final int BYTES_PER_CELL = 100;
    private static final int COUNTRY_CODE_LENGTH = 2;
    private static final int MAX_LISTED = 5;
    private static final int MAX_COLUMNS = 12;
    private static final int MAX_EXCLUDED = 40;

    private final Records table;
    private final List<Table.Row> rows = new ArrayList<>();
    private final Column name;
    private final @Nullable Column place;
    private final int latitude;
    private final int longitude;
    private final List<Node> nodes;

    /** The cells of the column of places. */
    public record Places(String column, List<String> cells) {}

    private PeerFile(Records table, Parameters settings) {
        this.table = table;
        if (!table.hasHeader()) {
            throw DataException.in(path(), "needs a header, such as name,country,stake");
        }
        table.forEach(0, row -> row.size() == table.titles().size(), this::add);
        if (rows.size() < 2) {
            throw DataException.in(
                    path(), "has " + ErrorWording.count(rows.size(), "peer") + "; at least 2 are needed");
        }
        this.name = names(TableSettings.given(settings, "name"));
        int places = table.column("place", TableSettings.given(settings, "place"));
        this.place = places < 0 ? null : table.columns().get(places);
        this.latitude = table.column("lat", TableSettings.given(settings, "lat"), PlacesFormat.LATITUDE);
        this.longitude = table.column("lon", TableSettings.given(settings, "lon"), PlacesFormat.LONGITUDE);
        List<Integer> texts = table.textColumns();
        this.nodes = Node.withoutPlaceholders(
                rows.stream().map(row -> node(row, texts)).toList());
    }

    /**
     * Reads the table that the settings name.
     *
     * @throws DataException if the file is not such a table
     */
    public static PeerFile read(Parameters parameters) {
        String file = parameters.file("file");
        if (file == null) {
            throw new RefusalException("'file' must be given: a table with a row for each peer");
        }
        return NeededSettings.read(Path.of(file), more -> {
            Parameters settings = parameters.withDefaults(more);
            Selection selection = TableSettings.selection(settings, null, null, null);
            return Records.read(
                    Records.open(Path.of(file), selection),
                    selection,
                    cells -> Records.hasHeading(cells, TableSettings.given(settings, "name"), NAMES)
                            || Records.hasHeading(cells, TableSettings.given(settings, "place"), PLACES),
                    table -> new PeerFile(table, settings));
        });
    }

    private void add(Table.Row row) {
        if (isTotal(row)) {
            table.leaveOut("with a total");
            return;
        }
        table.requireWidth(row);
        if (rows.size() == PeerLimit.MAX_PEERS) {
            throw row.wrong("has more than " + PeerLimit.MAX_PEERS + " peers");
        }
        rows.add(row);
        HeapLimit.require(
                path(), (long) BYTES_PER_CELL * rows.size() * table.titles().size());
    }

    /** A pool may be named SUM, but then it has a place, which a row of totals lacks. */
    private boolean isTotal(Table.Row row) {
        List<String> words = IntStream.range(0, row.size())
                .filter(cell -> !row.text(cell).isEmpty() && !row.amount(cell).isNumber())
                .mapToObj(row::text)
                .limit(2)
                .toList();
        return words.size() == 1
                && Table.isTotal(words.get(0))
                && IntStream.range(0, table.titles().size())
                        .anyMatch(cell -> row.text(cell).isEmpty());
    }

    private Column names(@Nullable String given) {
        List<Integer> usual = Stream.of(NAMES)
                .map(heading -> table.column("name", given, heading))
                .filter(column -> column >= 0)
                .distinct()
                .toList();
        List<Column> possible = (usual.isEmpty() ? table.textColumns() : usual)
                .stream().map(table.columns()::get).toList();
        if (possible.isEmpty()) {
            throw DataException.in(
                    path(), "it is unclear which column holds the names; " + choice("name", table.columns()));
        }
        return possible.stream()
                .filter(column -> unnamed(column).isEmpty())
                .findFirst()
                .orElseThrow(() -> notNames(possible.get(0)));
    }

    /** Returns the first row whose cell in a column is empty, or repeats an earlier one. */
    private Optional<Table.Row> unnamed(Column column) {
        Set<String> seen = new HashSet<>(Set.of(""));
        return rows.stream().filter(row -> !seen.add(text(row, column.index))).findFirst();
    }

    private DataException notNames(Column column) {
        Table.Row row = unnamed(column).orElseThrow();
        String cell = text(row, column.index);
        List<Column> others = table.columns().stream()
                .filter(other -> other.isText() && unnamed(other).isEmpty())
                .toList();
        return row.wrong(
                column.index,
                "each peer needs a name of its own, but '" + column.displayName() + "' "
                        + (cell.isEmpty() ? "is empty" : "repeats '" + ErrorWording.excerpt(cell) + "'") + "; "
                        + (others.isEmpty() ? "rename the peer, or select rows with 'where'" : choice("name", others)));
    }

    private Node node(Table.Row row, List<Integer> texts) {
        Node node = Node.named(text(row, name.index))
                .withOtherNames(texts.stream().map(column -> text(row, column)).toList());
        return hasCoordinates()
                ? node.at(PlacesFormat.degrees(row, latitude, 90), PlacesFormat.degrees(row, longitude, 180))
                : node;
    }

    private static String text(Table.Row row, int column) {
        return SpreadsheetText.read(row.text(column));
    }

    private String choice(String key, List<Column> columns) {
        return "choose among " + ErrorWording.list(Column.labels(columns), MAX_COLUMNS) + ", as in "
                + setting(key, columns.get(0).label());
    }

    private String setting(String key, String value) {
        return "'peers: {file: " + path().getFileName() + ", " + key + ": " + value + "}'";
    }

    public Path path() {
        return table.file().path();
    }

    /** Returns the number of peers. */
    @Override
    public int getAsInt() {
        return rows.size();
    }

    /** Returns each peer's name, its coordinates if they are known, and its other cells of text. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Returns whether the table has columns of latitudes and longitudes. */
    public boolean hasCoordinates() {
        return latitude >= 0 && longitude >= 0;
    }

    /** Returns whether the settings select a column of places. */
    public boolean selectsPlaces() {
        return place != null;
    }

    /** Refuses the table if some peers have no coordinates, and says how to leave them out. */
    public void requireCoordinates() {
        List<Integer> unlocated =
                ids().filter(peer -> !nodes.get(peer).located()).toList();
        if (!unlocated.isEmpty()) {
            int column = Double.isNaN(nodes.get(unlocated.get(0)).latitude()) ? latitude : longitude;
            throw lacking(unlocated, "have no coordinates", table.columns().get(column), "");
        }
    }

    /**
     * Returns the column of places: the one that the settings select, or else the only one that names places.
     *
     * @param isPlace whether the delays have a place
     * @param known the names of those places, for messages
     * @throws DataException if the column is unclear, or has a cell that is not such a place
     */
    public Places places(Predicate<String> isPlace, List<String> known) {
        Column column = place != null ? place : onlyColumnOf(isPlace, known);
        List<String> cells = rows.stream().map(row -> text(row, column.index)).toList();
        List<Integer> lost =
                ids().filter(peer -> !isPlace.test(cells.get(peer))).toList();
        if (!lost.isEmpty()) {
            List<String> unknown = lost.stream().map(cells::get).distinct().toList();
            throw lacking(
                    lost,
                    "are in places that the delays lack ("
                            + ErrorWording.list(
                                    unknown.stream()
                                            .map(cell -> cell.isEmpty() ? "an empty cell" : cell)
                                            .toList(),
                                    MAX_LISTED)
                            + ")",
                    column,
                    // Every code of a country resembles that of another.
                    unknown.get(0).length() > COUNTRY_CODE_LENGTH
                            ? ErrorWording.didYouMean(unknown.get(0), known)
                            : "");
        }
        return new Places(column.displayName(), cells);
    }

    private Column onlyColumnOf(Predicate<String> isPlace, List<String> known) {
        Map<Column, Long> found = new LinkedHashMap<>();
        table.columns()
                .forEach(column -> found.put(
                        column,
                        rows.stream()
                                .filter(row -> isPlace.test(text(row, column.index)))
                                .count()));
        // A few cells of another column may equal a place by chance, as the ticker of a pool may equal a country's
        // code.
        long enough = Collections.max(found.values()) * 2 > rows.size() ? rows.size() / 2 : 0;
        found.values().removeIf(count -> count <= enough);
        List<Column> possible = List.copyOf(found.keySet());
        if (possible.isEmpty()) {
            throw DataException.in(
                    path(),
                    "no column names the places of the delays, which are "
                            + (known.isEmpty() ? "rows without names" : ErrorWording.list(known, MAX_LISTED))
                            + "; the columns are " + ErrorWording.list(Column.labels(table.columns()), MAX_COLUMNS)
                            + (known.isEmpty() ? "; set 'place' to a column of row numbers from 0" : "")
                            + (hasCoordinates()
                                    ? "; without 'network.latency', delays follow from the coordinates"
                                    : ""));
        }
        if (possible.size() > 1) {
            throw DataException.in(path(), "several columns name places of the delays; " + choice("place", possible));
        }
        return possible.get(0);
    }

    private DataException lacking(List<Integer> peers, String what, Column column, String hint) {
        List<String> names = peers.stream().map(peer -> nodes.get(peer).name()).toList();
        String excluded = peers.stream()
                .map(peer -> ErrorWording.excerpt(rows.get(peer).text(column.index)))
                .distinct()
                .limit(MAX_EXCLUDED)
                .collect(Collectors.joining("|", column.label() + "!=", ""));
        return DataException.in(
                path(),
                peers.size() + " of " + rows.size() + " peers " + what + ": " + ErrorWording.list(names, MAX_LISTED)
                        + "; correct the column '" + column.displayName() + "', or leave them out with "
                        + setting("where", '"' + excluded + '"') + hint);
    }

    private Stream<Integer> ids() {
        return IntStream.range(0, rows.size()).boxed();
    }

    /**
     * Returns the ids of the peers that meet conditions in the syntax of the setting {@code where}.
     *
     * @throws RefusalException if there are none, or a value is probably misspelt
     */
    public List<Integer> select(String where) {
        RowFilter filter = RowFilter.only(table.file(), table.columns(), TableSettings.conditions(where));
        List<Integer> selected =
                ids().filter(peer -> filter.selects(rows.get(peer))).toList();
        if (selected.isEmpty()) {
            throw filter.noRows(table.file());
        }
        filter.requireMeantValues(table.file());
        return selected;
    }

    /**
     * Returns the stake of each peer.
     *
     * @param column the user's choice of the column, or null
     * @param mayLack whether a missing stake counts as 0
     */
    public StakeFile stakes(@Nullable String column, boolean mayLack) {
        int value = StakeColumns.byHeading(table, name.index, column);
        List<Integer> lacking = ids().filter(
                        peer -> MissingValues.contains(rows.get(peer).text(value)))
                .toList();
        if (!lacking.isEmpty() && !mayLack) {
            throw lacking(
                    lacking,
                    "have no stake",
                    table.columns().get(value),
                    "; 'unlisted: zero' in 'preferences' gives them none");
        }
        return StakeFile.ofRows(table, rows, value);
    }

    /** Returns a peer's cells by heading. Numbers have a decimal point, however the file writes them. */
    public Map<String, String> columns(int peer) {
        Table.Row row = rows.get(peer);
        Map<String, String> cells = new LinkedHashMap<>();
        for (Column column : table.columns()) {
            String text = text(row, column.index);
            boolean number = column.isNumeric() && row.amount(column.index).isNumber();
            cells.put(
                    column.label(),
                    number ? ValueScale.normalize(text, table.file().dialect().decimal()) : text);
        }
        return Collections.unmodifiableMap(cells);
    }

    /**
     * Describes how the file was read.
     *
     * @param perPlace the number of peers in each place
     * @param places where the places come from
     */
    public ReadSummary summary(double[] perPlace, String places) {
        return table.described(ReadSummary.ofNodes(
                "table of peers",
                rows.size(),
                "column '" + name.displayName() + "'",
                "peers per place",
                ValueRange.of(perPlace, ""),
                List.of(ErrorWording.count(perPlace.length, "place") + " from " + places)));
    }
}
