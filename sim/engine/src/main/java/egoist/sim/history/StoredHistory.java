package egoist.sim.history;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.measure.CostTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Replays a finished simulation's log of joins, departures and changes of links from disk, so that a user's code can
 * query the overlay at any time. It keeps only the state at the most recently queried time in memory. A query for an
 * earlier time may read the log again from its start.
 */
public final class StoredHistory implements History, AutoCloseable {
    private final Path file;
    private final List<Peer> peers;
    private final Timing timing;
    private final Supplier<CostTable> costs;
    private final long seed;
    private final boolean pulls;
    private final Set<BufferedReader> readers = new HashSet<>();

    /** The replay of {@link HistoryWriter#BACK_FILE}; null if there is none, so that both ends of a link count as agreeing. */
    private final @Nullable StoredHistory backLinks;

    private final BitSet online = new BitSet();
    private final TreeSet<Link> links =
            new TreeSet<>(Comparator.comparingInt(Link::peer).thenComparingInt(Link::other));
    /** The open links whose far end has restarted since, and so no longer knows them. */
    private final Set<Link> forgotten = new HashSet<>();

    /** For each peer, the open links that lead to it. */
    private final Map<Integer, Set<Link>> inLinks = new HashMap<>();

    private @Nullable Rows<OverlayEvent> replay;

    /** The time of the latest event that {@link #online} and {@link #links} include. */
    private double replayed = Double.NEGATIVE_INFINITY;

    /** When each online peer joined. */
    private final double[] joined;

    private final Map<String, LatestValues> latest = new HashMap<>();

    private @Nullable CostTable table;

    /**
     * The times of a simulation.
     *
     * @param inSteps whether costs change only at the samples, as in mode {@code game}
     */
    public record Timing(long warmupMicros, long endMicros, long sampleMicros, boolean inSteps) {}

    /** Opens the history in a folder. The costs are requested only if a measure reads them. */
    public StoredHistory(
            Path folder, List<Peer> peers, Timing timing, Supplier<CostTable> costs, long seed, boolean pulls) {
        this(folder, HistoryWriter.FILE, peers, timing, costs, seed, pulls);
    }

    private StoredHistory(
            Path folder,
            String name,
            List<Peer> peers,
            Timing timing,
            Supplier<CostTable> costs,
            long seed,
            boolean pulls) {
        this.pulls = pulls;
        this.file = folder.resolve(name).toAbsolutePath();
        this.backLinks = name.equals(HistoryWriter.FILE) && Files.exists(folder.resolve(HistoryWriter.BACK_FILE))
                ? new StoredHistory(folder, HistoryWriter.BACK_FILE, peers, timing, costs, seed, pulls)
                : null;
        this.peers = List.copyOf(peers);
        this.joined = new double[peers.size()];
        this.timing = timing;
        this.costs = costs;
        this.seed = seed;
    }

    Optional<Path> backFile() {
        return Optional.ofNullable(backLinks).map(StoredHistory::file);
    }

    Path file() {
        return file;
    }

    @Override
    public List<Peer> peers() {
        return peers;
    }

    @Override
    public double warmup() {
        return timing.warmupMicros / 1e6;
    }

    @Override
    public double end() {
        return timing.endMicros / 1e6;
    }

    @Override
    public double[] times() {
        return LongStream.rangeClosed(1, timing.endMicros / timing.sampleMicros)
                .mapToDouble(sample -> sample * timing.sampleMicros / 1e6)
                .toArray();
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public boolean pulls() {
        return pulls;
    }

    @Override
    public Iterable<OverlayEvent> events() {
        return () -> new Rows<>(file, StoredHistory::parse);
    }

    private static OverlayEvent parse(String[] fields) {
        return new OverlayEvent(
                new BigDecimal(fields[0]).movePointRight(6).longValue(),
                OverlayEvent.Kind.values()[HistoryWriter.KINDS.indexOf(fields[1])],
                Integer.parseInt(fields[2]),
                fields[3].isEmpty() ? OverlayEvent.NOBODY : Integer.parseInt(fields[3]),
                OverlayEvent.Cause.values()[HistoryWriter.CAUSES.indexOf(fields[4])]);
    }

    Optional<Path> recordsFile() {
        return Optional.of(file.resolveSibling(HistoryWriter.RECORDS_FILE)).filter(Files::exists);
    }

    @Override
    public Iterable<Value> records(String name) {
        return recordsFile().isEmpty() ? List.of() : () -> readRecords(name);
    }

    private Rows<Value> readRecords(String name) {
        return new Rows<>(
                recordsFile().orElseThrow(),
                fields -> fields[2].equals(name)
                        ? new Value(
                                Double.parseDouble(fields[0]),
                                Integer.parseInt(fields[1]),
                                Double.parseDouble(fields[3]))
                        : null);
    }

    @Override
    public SortedMap<Integer, Double> values(String name, double time) {
        replayUntil(time);
        SortedMap<Integer, Double> values = new TreeMap<>();
        if (recordsFile().isPresent()) {
            for (Value last : latest.computeIfAbsent(name, LatestValues::new).at(time)) {
                // In mode game, no peer restarts, and a timer may be due before the turn in which its peer joins.
                if (online.get(last.peer()) && (timing.inSteps || last.time() >= joined[last.peer()])) {
                    values.put(last.peer(), last.value());
                }
            }
        }
        return values;
    }

    @Override
    public int[] online(double time) {
        replayUntil(time);
        return online.stream().toArray();
    }

    @Override
    public List<Link> links(double time) {
        replayUntil(time);
        return List.copyOf(links);
    }

    @Override
    public SortedMap<Integer, List<Integer>> neighbours(double time) {
        SortedMap<Integer, List<Integer>> neighbours = new TreeMap<>();
        IntStream.of(online(time)).forEach(peer -> neighbours.put(peer, new ArrayList<>()));
        Set<Link> directions = new TreeSet<>(links);
        directions.addAll(backLinks == null ? reversedTwoWayLinks() : backLinks.links(time));
        for (Link link : directions) {
            int receiver = pulls ? link.peer() : link.other();
            List<Integer> others = neighbours.get(pulls ? link.other() : link.peer());
            if (others != null && online.get(receiver)) {
                others.add(receiver);
            }
        }
        return neighbours;
    }

    private List<Link> reversedTwoWayLinks() {
        return links.stream()
                .filter(link -> peers.get(link.peer()).bothWays() && !forgotten.contains(link))
                .map(link -> new Link(/* peer= */ link.other(), /* other= */ link.peer()))
                .toList();
    }

    @Override
    public double cost(int from, int to, double time) {
        if (Math.min(from, to) < 0 || Math.max(from, to) >= peers.size()) {
            throw new IllegalArgumentException(
                    "there is no pair " + from + ", " + to + "; peers are 0 to " + (peers.size() - 1));
        }
        long micros = Math.round(checked(time) * 1e6);
        // In mode game, a sample shows the costs of the epoch that has just ended.
        long at = timing.inSteps ? Math.max(0, micros - 1) / timing.sampleMicros * timing.sampleMicros : micros;
        int cost = from == to ? 0 : table().cost(pulls ? to : from, pulls ? from : to, at);
        return cost == PathAlgebra.NO_LINK ? Double.NaN : cost / 1000.0;
    }

    CostTable table() {
        if (table == null) {
            table = costs.get();
        }
        return table;
    }

    private double checked(double time) {
        if (!(time >= 0 && time <= end())) {
            throw new IllegalArgumentException(
                    "the time " + time + " is outside the run, which lasts from 0 to " + end() + " s");
        }
        return time;
    }

    private void replayUntil(double time) {
        if (checked(time) < replayed || replay == null) {
            if (replay != null) {
                replay.close();
            }
            replay = new Rows<>(file, StoredHistory::parse);
            replayed = Double.NEGATIVE_INFINITY;
            online.clear();
            links.clear();
            forgotten.clear();
            inLinks.clear();
        }
        while (replay.next != null && replay.next.seconds() <= time) {
            OverlayEvent event = replay.next();
            replayed = event.seconds();
            Link link = new Link(event.peer(), event.other());
            switch (event.kind()) {
                case JOIN -> {
                    online.set(event.peer());
                    joined[event.peer()] = event.seconds();
                    forgotten.addAll(inLinks(event.peer()));
                }
                case LEAVE -> online.clear(event.peer());
                case OPEN -> {
                    links.add(link);
                    inLinks(link.other()).add(link);
                }
                case CLOSE -> {
                    links.remove(link);
                    inLinks(link.other()).remove(link);
                    forgotten.remove(link);
                }
                case REFUSE -> {}
            }
        }
    }

    private Set<Link> inLinks(int peer) {
        return inLinks.computeIfAbsent(peer, absent -> new HashSet<>());
    }

    /** Closes the files of the iterations that a measure has not finished. */
    @Override
    public void close() throws IOException {
        if (backLinks != null) {
            backLinks.close();
        }
        for (BufferedReader reader : readers) {
            reader.close();
        }
    }

    /** Replays the records of one name. */
    private final class LatestValues {
        private final String name;
        private final Map<Integer, Value> byPeer = new HashMap<>();
        private Rows<Value> rows;
        private double reached;

        LatestValues(String name) {
            this.name = name;
            this.rows = readRecords(name);
        }

        Collection<Value> at(double time) {
            if (time < reached) {
                rows.close();
                rows = readRecords(name);
                byPeer.clear();
            }
            reached = time;
            while (rows.next != null && rows.next.time() <= time) {
                Value value = rows.next();
                byPeer.put(value.peer(), value);
            }
            return byPeer.values();
        }
    }

    /** Reads a file from its start. */
    private final class Rows<T> implements Iterator<T> {
        private final Function<String[], @Nullable T> parser;
        private final BufferedReader rows;
        private @Nullable T next;

        /** @param parser returns null for a row to skip */
        Rows(Path file, Function<String[], @Nullable T> parser) {
            this.parser = parser;
            try {
                rows = new BufferedReader(
                        new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8));
                readers.add(rows);
                rows.readLine();
                advance();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void advance() throws IOException {
            String row;
            do {
                row = rows.readLine();
                next = row == null ? null : parser.apply(row.split(",", -1));
            } while (row != null && next == null);
            if (next == null) {
                close();
            }
        }

        void close() {
            try {
                readers.remove(rows);
                rows.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public T next() {
            T current = Optional.ofNullable(next).orElseThrow();
            try {
                advance();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return current;
        }
    }
}
