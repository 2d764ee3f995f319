package egoist.sim.churn.model;

import egoist.config.ErrorWording;
import egoist.sim.data.Selection;
import egoist.sim.data.format.Records;
import egoist.sim.input.DataException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out the layout of a table that records when nodes were online, and passes the table to the matching reader.
 * Each row may be an online period, an outage, a period with an explicit state, or a single event such as a join. The
 * layout is decided only from the column headings and the user's settings, never from the values in the rows.
 */
final class TraceColumns {
    private static final String[] NODE = {
        "node",
        "node_id",
        "host",
        "peer",
        "user",
        "machine",
        "machine_id",
        "peer_id",
        "host_id",
        "hostname",
        "node_name",
        "server",
        "device",
        "name",
        "id"
    };
    private static final String[] TIME = times("time", "timestamp", "ts", "t", "date", "datetime", "event_time");
    private static final String[] START = times("start", "started", "begin", "from");
    private static final String[] END = times("end", "ended", "stop", "to");
    private static final String[] OUTAGE_START =
            times("outage_start", "downtime_start", "down_start", "failure_start", "fault_start", "failed");
    private static final String[] OUTAGE_END = times(
            "outage_end", "downtime_end", "down_end", "failure_end", "fault_end", "recovered", "restored", "repaired");
    private static final String[] DURATION = times("duration", "length", "session_length", "uptime");
    private static final String[] UP = times("up");
    private static final String[] DOWN = times("down");

    /** The headings under which true, yes and 1 mean online. */
    private static final String[] QUESTION = {"online", "is_online", "up", "is_up", "available", "alive", "reachable"};

    private static final String[] STATE = joined(new String[] {"state", "status"}, QUESTION);
    private static final String[] EVENT = joined(new String[] {"event", "event_type", "type", "action"}, STATE);

    private final Path file;
    private final Records table;
    private final TraceSettings settings;
    private final Selection selection;

    private TraceColumns(Path file, Records table, TraceSettings settings) {
        this.file = file;
        this.table = table;
        this.settings = settings;
        this.selection = settings.selection();
    }

    /** Returns the headings of a time, each alone and with the usual endings. */
    private static String[] times(String... stems) {
        return Stream.of(stems)
                .flatMap(stem -> Stream.of("", "_at", "_time", "_s", "_ms", "_us", "_min", "_h", "_days")
                        .map(ending -> stem + ending))
                .toArray(String[]::new);
    }

    private static String[] joined(String[]... lists) {
        return Stream.of(lists).flatMap(Stream::of).distinct().toArray(String[]::new);
    }

    static boolean asksWhetherOnline(String heading) {
        return Records.hasHeading(List.of(heading), null, QUESTION);
    }

    static boolean isHeader(List<String> cells, TraceSettings settings) {
        Selection selection = settings.selection();
        String[] ends = joined(START, END, OUTAGE_START, OUTAGE_END, UP, DOWN);
        boolean events =
                Records.hasHeading(cells, settings.time(), TIME) && Records.hasHeading(cells, settings.state(), EVENT);
        long times = cells.stream()
                .filter(cell -> Records.hasHeading(List.of(cell), selection.from(), ends)
                        || Records.hasHeading(List.of(cell), selection.to()))
                .count();
        return SessionFormat.isHeader(cells, selection)
                || (Records.hasHeading(cells, selection.value(), NODE) && (events || times >= 2));
    }

    /** Reads a table as the kind of trace that its headings and the settings describe. */
    static SessionTrace read(Path file, Records table, TraceSettings settings) {
        return new TraceColumns(file, table, settings).read();
    }

    private SessionTrace read() {
        if (settings.time() != null) {
            return events();
        }
        boolean outageHeadings = has(OUTAGE_START)
                && has(OUTAGE_END)
                && selection.from() == null
                && !SessionFormat.isHeader(table.titles(), selection);
        if (settings.periods() == null ? outageHeadings : settings.periods().equals(TraceSettings.OUTAGES)) {
            return periods(
                    only("down", selection.to(), joined(OUTAGE_START, DOWN, START)),
                    only("up", selection.from(), joined(OUTAGE_END, UP, END)),
                    -1);
        }
        int up = table.column("up", selection.from(), SessionFormat.UP);
        int down = table.column("down", selection.to(), SessionFormat.DOWN);
        int start = up >= 0 ? up : table.column("up", null, joined(UP, START));
        int end = down >= 0 ? down : table.column("down", null, joined(DOWN, END));
        if (start >= 0 && end < 0 && has(DURATION) && !has(TIME)) {
            throw DataException.in(
                    file, "has durations, which are not read; add a column 'end' with each start plus its duration");
        }
        if (start < 0 || end < 0) {
            return events();
        }
        int state = stateOfPeriods(start, end);
        if (state >= 0) {
            return periods(start, end, state);
        }
        if ((up < 0 || down < 0) && settings.periods() == null) {
            throw DataException.in(
                            file,
                            "does not say what happens between '" + title(start) + "' and '" + title(end)
                                    + "'; set 'periods:"
                                    + " sessions' if the node is online then, or 'periods: outages' if it is offline")
                    .proposing("periods", "sessions");
        }
        int usual = table.column("name", selection.value(), SessionFormat.NODE);
        int name = usual >= 0 ? usual : node();
        // A column that 'where' names holds kinds of rows, not nodes.
        IntStream kinds = selection.whereColumns().stream().mapToInt(heading -> table.column("where", heading));
        requireClearId(IntStream.concat(IntStream.of(name, start, end), kinds)
                .distinct()
                .toArray());
        requireEnd(end);
        return new SessionFormat(file, table, settings, name, start, end).read();
    }

    /** Rejects a column of durations that a setting selects as the ends. */
    private void requireEnd(int end) {
        if (all(DURATION).contains(end) || title(end).toLowerCase(Locale.ROOT).contains("duration")) {
            throw DataException.in(
                    file,
                    "the column '" + ErrorWording.excerpt(title(end)) + "' has durations, which are not read as ends;"
                            + " add a column 'end' with each start plus its duration, and select that one");
        }
    }

    /**
     * Returns the column that says whether the node is online during a row's period, or -1 if every row is an online
     * period.
     */
    private int stateOfPeriods(int start, int end) {
        if (settings.state() != null) {
            return table.column("state", settings.state());
        }
        List<Integer> found = all(STATE).stream()
                .filter(column -> column != start && column != end && !selectsSessions(column))
                .toList();
        return found.isEmpty() || settings.periods() != null ? -1 : only("state", found);
    }

    /** Returns whether the setting {@code where} lists the states of a column to keep, and none of them is offline. */
    private boolean selectsSessions(int column) {
        return selection.where().entrySet().stream()
                .filter(condition -> !condition.getKey().endsWith("!")
                        && !condition.getValue().equals("*"))
                .filter(condition -> table.column("where", condition.getKey()) == column)
                .anyMatch(condition -> Stream.of(condition.getValue().split("\\|", -1))
                        .allMatch(word -> settings.words().find(word, title(column)) != StateWords.Meaning.OFFLINE));
    }

    private SessionTrace events() {
        int name = node();
        int time = only("time", settings.time(), TIME);
        int state = only("state", settings.state(), EVENT);
        return new EventFormat(rows(name, time, state), time, state).read();
    }

    private SessionTrace periods(int start, int end, int state) {
        int name = node();
        requireEnd(end);
        TraceRows rows = state < 0 ? rows(name, start, end) : rows(name, start, end, state);
        return new PeriodFormat(rows, start, end, state).read();
    }

    private TraceRows rows(int... columns) {
        requireClearId(columns);
        return new TraceRows(file, table, settings, columns);
    }

    /** In a table from a database, {@code id} numbers the rows, and the nodes are in a column with some other heading. */
    private void requireClearId(int... used) {
        if (selection.value() == null && used[0] == table.column("name", null, "id")) {
            only(
                    "name",
                    IntStream.range(0, table.titles().size())
                            .filter(column -> !title(column).isEmpty())
                            .filter(column -> IntStream.of(used).skip(1).noneMatch(other -> other == column))
                            .boxed()
                            .toList());
        }
    }

    private int node() {
        int column = table.column("name", selection.value(), NODE);
        return only("name", column < 0 ? List.of() : List.of(column));
    }

    private boolean has(String[] headings) {
        return !all(headings).isEmpty();
    }

    private List<Integer> all(String[] headings) {
        return Stream.of(headings)
                .map(heading -> table.column(heading, null, heading))
                .filter(column -> column >= 0)
                .sorted()
                .toList();
    }

    private int only(String key, @Nullable String given, String[] headings) {
        return given != null ? table.column(key, given) : only(key, all(headings));
    }

    private int only(String key, List<Integer> columns) {
        if (columns.isEmpty()) {
            throw new DataException(file + ":1: has no column for '" + key + "'; a trace has the header"
                    + " node,up_s,down_s (sessions), time,node,event (events), node,start,end,state (periods) or"
                    + " node,outage_start,outage_end (outages), or is one of the Failure Trace Archive or of PeerSim;"
                    + " select other columns with 'name', 'up' and 'down', or with 'name', 'time' and 'state'");
        }
        if (columns.size() > 1) {
            throw DataException.choice(
                    file,
                    "has several columns that '" + key + "' could mean",
                    key,
                    columns.stream().map(this::title).toList());
        }
        return columns.get(0);
    }

    private String title(int column) {
        return table.titles().get(column);
    }
}
