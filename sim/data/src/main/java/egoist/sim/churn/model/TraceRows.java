package egoist.sim.churn.model;

import egoist.sim.data.HeapLimit;
import egoist.sim.data.Table;
import egoist.sim.data.format.Records;
import egoist.sim.input.DataException;
import egoist.sim.network.PeerResolver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the rows of a table that records when nodes went online or offline, and converts them to a list of online
 * periods for each node. This is the code that the readers of event logs ({@link EventFormat}) and of tables of periods
 * ({@link PeriodFormat}) share.
 */
final class TraceRows {
    /** The time at which a node goes online or offline. */
    record Change(long micros, boolean online) {}

    /** What one row says about a node. An event has the same start and end. */
    record Entry(long start, long end, boolean online) {}

    private static final int MAX_UNKNOWN_WORDS = 12;

    private final Path file;
    private final Records table;
    private final TraceSettings settings;
    private final int[] columns;
    private final List<TimeColumn> times = new ArrayList<>();

    /** The rows of each node, keyed by the first spelling of its name. */
    private final Map<String, List<Entry>> nodes = new LinkedHashMap<>();

    private final Map<String, String> spellings = new HashMap<>();
    private final Set<String> unknownWords = new LinkedHashSet<>();

    /** The first row whose state is unknown. */
    private Table.@Nullable Row unknownWord;

    private String stateTitle = "";
    private long earliest = Long.MAX_VALUE;
    private long latest;
    private long count;

    /** @param columns the columns that are read, beginning with that of the nodes */
    TraceRows(Path file, Records table, TraceSettings settings, int... columns) {
        this.file = file;
        this.table = table;
        this.settings = settings;
        this.columns = columns;
        if (IntStream.of(columns).distinct().count() < columns.length) {
            throw DataException.in(file, "the nodes, their times and their states must be in different columns");
        }
        if (settings.selection().value() == null) {
            table.requireOneColumnOfNames(columns[0]);
        }
        table.requireOneKind("where", List.of(columns[0]), true, columns);
    }

    TimeColumn time(int column) {
        TimeColumn time = TimeColumn.in(file, table, column, settings);
        times.add(time);
        return time;
    }

    /** Passes on the rows that say something about a node. */
    void forEach(Consumer<Table.Row> consumer) {
        table.forEach(columns[0], times.get(0)::isIn, row -> {
            if (row.isRemark(columns[0])) {
                table.leaveOut("without a node");
            } else if (row.text(columns[0]).isEmpty()) {
                throw row.wrong("the name of the node is missing");
            } else {
                table.requireWidth(row);
                consumer.accept(row);
            }
        });
        if (unknownWord != null) {
            throw unknownWord
                    .wrong(StateWords.refusal(List.copyOf(unknownWords), stateTitle))
                    .proposing("online", String.join(", ", unknownWords));
        }
        if (nodes.isEmpty()) {
            throw DataException.in(file, "has no row that says when a node was online or offline");
        }
        TimeColumn.requireClear(file, times);
    }

    /** Adds a row whose word in the column {@code state} says whether the node is online. */
    void add(Table.Row row, long start, long end, int state) {
        stateTitle = table.titles().get(state);
        if (row.text(state).isEmpty()) {
            throw row.wrong(
                    "the column '" + stateTitle + "' is empty; write whether the node is online, or remove the row");
        }
        StateWords.Meaning meaning = settings.words().find(row.text(state), stateTitle);
        if (meaning == null) {
            unknownWord = unknownWord == null ? row : unknownWord;
            if (unknownWords.size() < MAX_UNKNOWN_WORDS) {
                unknownWords.add(row.text(state));
            }
        } else if (meaning == StateWords.Meaning.IGNORED) {
            table.leaveOut("with an ignored word");
        } else {
            add(row, new Entry(start, end, meaning == StateWords.Meaning.ONLINE));
        }
    }

    void add(Table.Row row, Entry entry) {
        String name = row.text(columns[0]);
        nodes.computeIfAbsent(spellings.computeIfAbsent(PeerResolver.key(name), key -> name), any -> new ArrayList<>())
                .add(entry);
        HeapLimit.require(file, TraceFile.BYTES_PER_SESSION * ++count + TraceFile.BYTES_PER_NODE * nodes.size());
        earliest = Math.min(earliest, entry.start);
        latest = Math.max(latest, entry.end == SessionTrace.FOREVER ? entry.start : entry.end);
    }

    boolean isAnyOnline() {
        return nodes.values().stream().flatMap(List::stream).anyMatch(Entry::online);
    }

    /**
     * Returns the trace.
     *
     * @param repeats whether the trace begins again after its latest time; otherwise each node keeps its last state
     * @param changes returns the changes of a node in the order of their times; before the first, the node is offline
     */
    SessionTrace trace(String format, boolean repeats, Function<List<Entry>, List<Change>> changes) {
        long begin = TimeColumn.beginning(earliest);
        long span = repeats ? latest - begin : SessionTrace.FOREVER;
        List<SessionTrace.Node> read = new ArrayList<>();
        nodes.forEach((name, entries) -> read.add(node(name, changes.apply(entries), begin, span)));
        Records source = table;
        int[] used = columns;
        return new SessionTrace(
                file, format, read, begin, latest - begin, false, found -> source.described(found, used));
    }

    private static SessionTrace.Node node(String name, List<Change> changes, long begin, long span) {
        LongStream.Builder ups = LongStream.builder();
        LongStream.Builder downs = LongStream.builder();
        boolean online = false;
        for (int i = 0; i < changes.size(); i++) {
            long at = sinceBegin(changes.get(i), begin);
            boolean lasts = i + 1 == changes.size() || sinceBegin(changes.get(i + 1), begin) > at;
            if (lasts && at < span && changes.get(i).online != online) {
                online = !online;
                (online ? ups : downs).add(at);
            }
        }
        if (online) {
            downs.add(span);
        }
        return new SessionTrace.Node(name, ups.build().toArray(), downs.build().toArray(), span);
    }

    private static long sinceBegin(Change change, long begin) {
        return change.micros == SessionTrace.FOREVER ? change.micros : Math.max(0, change.micros - begin);
    }
}
