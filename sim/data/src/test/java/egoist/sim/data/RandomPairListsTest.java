package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A known network, written with random extra columns, headings and column orders, is read correctly or rejected, but never misread. */
@Tag("slow")
class RandomPairListsTest {
    private static final int TABLES = Effort.cases(300, 5_000);
    private static final List<String> ENDS = List.of(
            "src,dst",
            "source,target",
            "From,To",
            "sender,receiver",
            "src_host,dst_host",
            "Var1,Var2",
            "client,server",
            "node_a,node_b",
            "Origin,Destination",
            "instance,target",
            "sourceName,destName",
            "left,right");

    /**
     * Possible headings of the delay column, as {@code heading=factor}. The factor converts milliseconds to the unit
     * that the heading implies.
     */
    private static final List<String> DELAYS = List.of(
            "rtt=1",
            "rtt_ms=1",
            "RTT (in \u00b5s)=1000",
            "rtt_us_avg=1000",
            "latency_seconds=0.001",
            "avgRtt=1",
            "mean=1",
            "median_ms=1",
            "device_rtt_ms=1",
            "ping_time_usec=1000",
            "value=1",
            "duration_s=0.001",
            "Average latency [ms]=1",
            "50%=1",
            "cost=1");

    /** Headings of extra numeric columns. Each heading shows that its column is not the delay. */
    private static final List<String> NUMERIC_EXTRAS = List.of(
            "count",
            "rtt_cnt",
            "pings_sent",
            "avg_hops",
            "rtt_std",
            "mdev",
            "jitter_ms",
            "loss_pct",
            "distance_km",
            "ttl",
            "n",
            "rtt_variance",
            "timeout_ms",
            "packet_size",
            "src_port",
            "throughput_mbps",
            "queue_delay_ms",
            "elapsed_s",
            "temperature",
            "seq",
            "samples");

    private record Row(int number, int from, int to, double roundTrip, String phase) {}

    private record Field(String heading, Function<Row, Object> cell) {}

    @Test
    void theOutcomeIsTheRightMatrixOrARejection() {
        int read = 0;
        for (int seed = 0; seed < TABLES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean numbered = random.nextInt(4) == 0;
            IntFunction<String> name = node -> numbered ? Integer.toString(node + 1) : "host-" + (char) ('a' + node);
            boolean phases = random.nextInt(8) == 0;
            List<Row> rows = rows(random, phases);
            Map<String, Double> expected = new TreeMap<>();
            rows.stream()
                    .filter(row -> row.phase.equals("rtt"))
                    .forEach(row -> expected.put(name.apply(row.from) + ">" + name.apply(row.to), row.roundTrip));
            String[] ends = pick(ENDS, random).split(",", -1);
            String[] delay = pick(DELAYS, random).split("=", -1);
            List<Field> fields = new ArrayList<>(List.of(
                    new Field(ends[0], row -> name.apply(row.from)),
                    new Field(ends[1], row -> name.apply(row.to)),
                    new Field(
                            delay[0],
                            row -> BigDecimal.valueOf(row.roundTrip)
                                    .multiply(new BigDecimal(delay[1]))
                                    .toPlainString())));
            addExtras(fields, ends, phases, random);
            Collections.shuffle(fields, new Random(seed));
            if (ends[0].equals("left")) {
                // If the headings do not say which column is the sender and which the receiver, only the order of the
                // columns does.
                fields.sort(Comparator.comparing(field -> field.heading.equals("right")));
            }
            DataFile file = write(fields, rows, random);
            String which =
                    "seed " + seed + ":\n" + file.beginning().lines().limit(4).collect(Collectors.joining("\n"));
            String where = phases ? "where=phase=rtt" : "where=auto";
            ReadOptions explicit = TestFiles.settings("from=" + ends[0], "to=" + ends[1], "value=" + delay[0], where);
            assertEquals(
                    expected,
                    TestFiles.roundTrips(assertDoesNotThrow(() -> FileFormats.read(file, explicit), which)),
                    which);
            try {
                assertEquals(expected, TestFiles.roundTrips(FileFormats.read(file, ReadOptions.LATENCY)), which);
                read++;
            } catch (DataException e) {
                assertTrue(e.getMessage().matches(".*'(from|to|value|where)[:'].*"), which + "\n" + e.getMessage());
            }
        }
        assertTrue(read > 0.7 * TABLES, "only " + read + " of " + TABLES + " tables were read without settings");
    }

    private static List<Row> rows(SplittableRandom random, boolean phases) {
        int size = random.nextInt(3, 8);
        int repeats = random.nextInt(1, 3);
        List<Row> rows = new ArrayList<>();
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                double roundTrip = random.nextInt(20, 1200) / 4.0;
                for (int repeat = 0; repeat < repeats && from != to; repeat++) {
                    rows.add(new Row(rows.size() + 1, from, to, roundTrip, "rtt"));
                    if (phases) {
                        rows.add(new Row(rows.size() + 1, from, to, 2, "resolve"));
                    }
                }
            }
        }
        return rows;
    }

    private static void addExtras(List<Field> fields, String[] ends, boolean phases, SplittableRandom random) {
        List<Field> extras = new ArrayList<>(List.of(
                new Field("Time", row -> "2026-01-05 10:00:" + (10 + row.number % 50)),
                new Field("time", row -> 1_767_607_200L + row.number),
                new Field("", Row::number),
                new Field("comment", row -> row.number % 2 == 0 ? "ok" : "checked twice"),
                new Field("protocol", row -> "icmp")));
        NUMERIC_EXTRAS.forEach(heading -> extras.add(new Field(heading, row -> random.nextInt(1, 60))));
        for (int count = random.nextInt(6); count > 0; count--) {
            fields.add(extras.remove(random.nextInt(extras.size())));
        }
        if (random.nextInt(4) == 0) {
            fields.add(new Field(ends[0] + "_region", row -> "region-" + row.from / 2));
            fields.add(new Field(ends[1] + "_region", row -> "region-" + row.to / 2));
        }
        if (phases) {
            fields.add(new Field("phase", Row::phase));
        }
    }

    private static DataFile write(List<Field> fields, List<Row> rows, SplittableRandom random) {
        List<List<String>> table = new ArrayList<>();
        table.add(fields.stream().map(Field::heading).toList());
        rows.forEach(row -> table.add(
                fields.stream().map(field -> field.cell.apply(row).toString()).toList()));
        Spelling spelling = Spelling.of(random);
        while (spelling.separator() == ' ') {
            spelling = Spelling.of(random);
        }
        return DataFile.inMemory(Path.of("random.csv"), spelling.write(table, random));
    }

    private static String pick(List<String> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
