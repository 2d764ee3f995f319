package egoist.sim.churn.model;

import egoist.sim.data.HeapLimit;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.format.Records;
import egoist.sim.input.DataException;
import egoist.sim.network.PeerResolver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Reads a table with one row for each session, which is a period during which a node was online. The columns are
 * typically {@code node,up_s,down_s}. Times may be seconds since the start of the measurement, Unix times or dates.
 * Sessions of zero length are ignored, and a session without an end lasts until the latest time in the file.
 */
final class SessionFormat {
    static final String[] NODE = {"node", "node_id", "host", "peer", "user", "id", "name"};
    static final String[] UP = {
        "up_s", "up", "up_ms", "start_s", "start", "start_ms", "begin", "from", "join", "login", "start_days"
    };
    static final String[] DOWN = {
        "down_s", "down", "down_ms", "end_s", "end", "end_ms", "stop", "to", "leave", "logout", "end_days"
    };

    private static final String IF_OUTAGES = "; if the rows are outages, set 'periods: outages'";
    private static final Map<String, String> OUTAGES = Map.of("periods", "outages");

    private static final double MIN_ONLINE_SHARE = 0.25;
    private static final Comparator<Session> BY_TIME =
            Comparator.comparingLong(Session::up).thenComparingLong(Session::down);

    private record Session(long up, long down, int line) {}

    private final Path file;
    private final Records table;
    private final int name;
    private final int start;
    private final int end;
    private final TimeColumn up;
    private final TimeColumn down;
    private final boolean mayBeOutages;
    private final Map<String, List<Session>> nodes = new LinkedHashMap<>();
    private long earliest = Long.MAX_VALUE;
    private long latest;
    private long count;

    /** The last three arguments are the columns of the nodes, and of the times at which their sessions begin and end. */
    SessionFormat(Path file, Records table, TraceSettings settings, int name, int start, int end) {
        this.file = file;
        this.table = table;
        this.name = name;
        this.start = start;
        this.end = end;
        this.mayBeOutages = settings.periods() == null;
        if (name == start || name == end || start == end) {
            throw DataException.in(file, "'name', 'up' and 'down' must be three different columns");
        }
        if (settings.selection().value() == null) {
            table.requireOneColumnOfNames(name);
        }
        table.requireOneKind("where", List.of(name), true, name, start, end);
        this.up = TimeColumn.in(file, table, start, settings);
        this.down = TimeColumn.in(file, table, end, settings);
    }

    static boolean isHeader(List<String> cells, Selection selection) {
        return Records.hasHeading(cells, selection.value(), NODE)
                && Records.hasHeading(cells, selection.from(), UP)
                && Records.hasHeading(cells, selection.to(), DOWN);
    }

    SessionTrace read() {
        table.forEach(name, up::isIn, this::add);
        if (nodes.isEmpty()) {
            throw DataException.in(file, "holds no session");
        }
        TimeColumn.requireClear(file, List.of(up, down));
        mergeSpellings();
        long begin = TimeColumn.beginning(earliest);
        List<SessionTrace.Node> read = new ArrayList<>();
        nodes.forEach((node, sessions) -> {
            sessions.sort(BY_TIME);
            node(node, sessions, begin, read);
        });
        if (mayBeOutages) {
            requireMostlyOnline(read);
        }
        if (nodes.containsKey("")) {
            table.warn("the sessions without a name are read as those of one node");
        }
        Records source = table;
        int[] used = {name, start, end};
        return new SessionTrace(
                file,
                "trace of sessions",
                read,
                begin,
                SessionTrace.FOREVER,
                false,
                summary -> source.described(summary, used));
    }

    /** A list of outages can have the same headings, but read as sessions it leaves most nodes offline. */
    private void requireMostlyOnline(List<SessionTrace.Node> read) {
        double online = read.stream()
                .flatMapToLong(node -> LongStream.of(node.lengths(false)))
                .asDoubleStream()
                .sum();
        double share = online / read.size() / (latest - earliest);
        if (share <= MIN_ONLINE_SHARE) {
            throw DataException.in(
                            file,
                            "as sessions, its rows leave " + Math.round(100 - 100 * share)
                                    + " % of the nodes offline on"
                                    + " average; set 'periods: outages' if a node is offline during its rows, or 'periods:"
                                    + " sessions' if it is online")
                    .proposing(OUTAGES);
        }
    }

    /**
     * Joins the names that differ only in case or spaces, under their first spelling. If two of them are online at once, the
     * file has ids in which case matters, so none are joined.
     */
    private void mergeSpellings() {
        Map<String, List<String>> spellings = nodes.keySet().stream()
                .collect(Collectors.groupingBy(PeerResolver::key, LinkedHashMap::new, Collectors.toList()));
        spellings.values().removeIf(names -> names.size() == 1);
        for (List<String> names : spellings.values()) {
            if (overlap(names)) {
                table.warn("the sessions of '" + String.join("' and '", names)
                        + "' overlap, so each spelling of any name is read as a separate node");
                return;
            }
        }
        for (List<String> names : spellings.values()) {
            nodes.put(names.get(0), sessionsOf(names));
            names.subList(1, names.size()).forEach(nodes::remove);
        }
        warnOfSpellings();
    }

    private List<Session> sessionsOf(List<String> names) {
        List<Session> all = new ArrayList<>();
        names.forEach(node -> all.addAll(nodes.getOrDefault(node, List.of())));
        all.sort(BY_TIME);
        return all;
    }

    private boolean overlap(List<String> names) {
        List<Session> all = sessionsOf(names);
        return IntStream.range(1, all.size()).anyMatch(i -> all.get(i).up < all.get(i - 1).down);
    }

    private void warnOfSpellings() {
        Map<String, String> spellings = new HashMap<>();
        for (String node : nodes.keySet()) {
            String other = spellings.put(PeerResolver.key(node).replaceFirst("\\.$", ""), node);
            if (other != null) {
                table.warn(
                        "'" + other + "' and '" + node + "' are read as two nodes; spell them alike if they are one");
                return;
            }
        }
    }

    private void add(Table.Row row) {
        if (row.isRemark(name)) {
            table.leaveOut("without a session");
            return;
        }
        if (row.size() <= Math.max(name, start)) {
            throw row.wrong("a row must have node,up_s,down_s, not '" + String.join(",", row.cells()) + "'");
        }
        // A surplus number shows that decimal commas have shifted the columns. Surplus words are only a remark.
        int width = table.titles().size();
        if (row.size() > width && row.amount(width).isNumber()) {
            table.requireWidth(row);
        }
        long from = up.of(row);
        boolean open = down.isMissing(row);
        long to = open ? Long.MAX_VALUE : down.of(row);
        if (to < from) {
            throw row.wrong("a session ends before it begins" + IF_OUTAGES).proposing(OUTAGES);
        }
        nodes.computeIfAbsent(row.text(name), ignored -> new ArrayList<>()).add(new Session(from, to, row.line()));
        HeapLimit.require(file, TraceFile.BYTES_PER_SESSION * ++count + TraceFile.BYTES_PER_NODE * nodes.size());
        earliest = Math.min(earliest, from);
        latest = Math.max(latest, open ? from : to);
    }

    private void node(String node, List<Session> sessions, long begin, List<SessionTrace.Node> into) {
        long[] ups = new long[sessions.size()];
        long[] downs = new long[sessions.size()];
        int kept = 0;
        long before = 0;
        for (Session session : sessions) {
            if (session.up < before) {
                throw new DataException(file + ":" + session.line
                                + ": a session begins before the node's previous session has ended" + IF_OUTAGES)
                        .proposing(OUTAGES);
            }
            before = Math.min(session.down, latest);
            if (before > session.up) {
                ups[kept] = session.up - begin;
                downs[kept++] = before - begin;
            }
        }
        if (kept > 0) {
            into.add(new SessionTrace.Node(node, Arrays.copyOf(ups, kept), Arrays.copyOf(downs, kept), latest - begin));
        }
    }
}
