package egoist.sim.data;

import static egoist.sim.data.TestFiles.roundTrips;
import static egoist.sim.data.TestFiles.text;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.data.format.FileFormats;
import egoist.sim.data.format.PlainFormat;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An incomplete list of round trips gives the same network in every layout, or a refusal whose advice leads to it. Each
 * round trip also counts for the reverse direction, unless that has a row.
 */
class RoundTripsTest {
    private static final Pattern COLUMNS = Pattern.compile("set 'from: ([^']+)' and 'to: ([^']+)'");

    @TempDir
    private Path folder;

    /** @param millis NaN for a lost probe */
    private record Ping(String from, String to, double millis) {
        String value(String lost) {
            return Double.isNaN(millis) ? lost : Double.toString(millis);
        }
    }

    @Test
    @Tag("slow")
    void smallNetworks() throws IOException {
        for (int seed = 0; seed < Effort.cases(8, 500); seed++) {
            check(seed, 6 + seed % 9);
        }
    }

    @Test
    @Tag("slow")
    void networksWithThousandsOfRows() throws IOException {
        check(0, 90);
        check(1, 90);
    }

    /** The first half of the nodes are servers. The others are behind a NAT, so that a ping to them is rare, and lost. */
    private static List<Ping> pings(int nodes, IntFunction<String> name, Random random) {
        List<Ping> pings = new ArrayList<>();
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                boolean server = to < nodes / 2;
                if (from != to && (to < 2 || random.nextInt(10) < (server ? 7 : 1))) {
                    boolean lost = !server || (to > 1 && random.nextInt(10) == 0);
                    pings.add(
                            new Ping(name.apply(from), name.apply(to), lost ? Double.NaN : 20.5 + random.nextInt(200)));
                }
            }
        }
        if (random.nextBoolean()) {
            Collections.shuffle(pings, random);
        }
        return pings;
    }

    private void check(int seed, int nodes) throws IOException {
        IntFunction<String> name = seed % 2 == 0 ? node -> "host" + node : node -> Integer.toString(node + 1);
        List<Ping> pings = pings(nodes, name, new Random(seed));
        Map<String, Double> written = new TreeMap<>();
        pings.forEach(ping -> written.put(ping.from + ">" + ping.to, ping.millis));
        Map<String, Double> byDefault = new TreeMap<>(written);
        pings.forEach(ping -> byDefault.putIfAbsent(ping.to + ">" + ping.from, ping.millis));
        List.of(written, byDefault).forEach(values -> values.values().removeIf(millis -> millis.isNaN()));
        Map<String, Double> always = new TreeMap<>(written);
        written.forEach((pair, millis) -> always.putIfAbsent(pair.replaceFirst("(.*)>(.*)", "$2>$1"), millis));

        Map<String, Path> files = lists(pings, Files.createTempDirectory(folder, "lists"));
        files.put("matrix", Files.writeString(folder.resolve("matrix.csv"), matrix(written, nodes, name)));
        for (Map.Entry<String, Path> file : files.entrySet()) {
            String which = "seed " + seed + ", " + file.getKey();
            Path plain = files.get("header");
            assertEquals(
                    file.getKey().equals("matrix") ? written : byDefault, read(file.getValue(), plain, "auto"), which);
            assertEquals(written, read(file.getValue(), plain, "false"), which);
            assertEquals(always, read(file.getValue(), plain, "true"), which);
        }
    }

    /** Reads a file, and follows the advice of a refusal. {@code plain} has one pair in each row, and nothing else. */
    private static Map<String, Double> read(Path file, Path plain, String mirror) {
        try {
            return roundTrips(FileFormats.read(DataFile.of(file), TestFiles.settings("mirror=" + mirror)));
        } catch (DataException e) {
            String advice = String.valueOf(e.getMessage());
            if (advice.contains("set 'kind: rtt'")) {
                return roundTrips(
                        FileFormats.read(DataFile.of(file), TestFiles.settings("mirror=" + mirror, "kind=rtt")));
            }
            Matcher columns = COLUMNS.matcher(advice);
            if (columns.find()) {
                return roundTrips(FileFormats.read(
                        DataFile.of(file),
                        TestFiles.settings("mirror=" + mirror, "from=" + columns.group(1), "to=" + columns.group(2))));
            }
            assertTrue(advice.contains("write each in a row of its own"), advice);
            assertTrue(file.toString().matches(".*(each sender|side by side).*"), advice);
            assertFalse(advice.matches(".*'(from|to|value)[:'].*"), advice);
            return read(plain, plain, mirror);
        }
    }

    private static Map<String, Path> lists(List<Ping> pings, Path folder) throws IOException {
        Map<String, List<Ping>> bySender = pings.stream().collect(groupingBy(Ping::from, LinkedHashMap::new, toList()));
        Function<Ping, String> row = ping -> ping.from + "," + ping.to + "," + ping.value("timeout");
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("header", "from,to,rtt_ms\n" + lines(pings, row));
        texts.put("no header", lines(pings, ping -> ping.from + " " + ping.to + " " + ping.value("-1")));
        texts.put(
                "status",
                "src,dst,rtt_ms,status\n"
                        + lines(
                                pings,
                                ping -> ping.from + "," + ping.to + ","
                                        + ping.value("0,timeout").replace(".5", ".5,ok")));
        texts.put(
                "arrows", "pair,rtt_ms\n" + lines(pings, ping -> ping.from + " -> " + ping.to + "," + ping.value("")));
        texts.put("reporter", "from,to,rtt_ms,reporter\n" + lines(pings, ping -> row.apply(ping) + "," + ping.from));
        texts.put(
                "collector",
                "from,to,rtt_ms,collector\n" + lines(pings, ping -> row.apply(ping) + "," + pings.get(0).from));
        texts.put(
                "Markdown",
                "| from | to | rtt_ms |\n| --- | --- | --- |\n"
                        + lines(pings, row.andThen(cells -> "| " + cells.replace(",", " | ") + " |")));
        texts.put(
                "JSON Lines",
                lines(
                        pings,
                        ping -> "{\"src\": \"%s\", \"dst\": \"%s\", \"rtt_ms\": %s}"
                                .formatted(ping.from, ping.to, ping.value("null"))));
        texts.put(
                "nested JSON",
                bySender.entrySet().stream()
                        .map(own -> own.getValue().stream()
                                .map(ping -> "\"" + ping.to + "\": " + ping.value("null"))
                                .collect(joining(", ", "\"" + own.getKey() + "\": {", "}")))
                        .collect(joining(", ", "{", "}")));
        texts.put(
                "Prometheus",
                lines(
                        pings,
                        ping -> "ping_rtt_milliseconds{source=\"%s\",target=\"%s\"} %s"
                                .formatted(ping.from, ping.to, ping.value("NaN"))));
        int width = bySender.values().stream().mapToInt(List::size).max().orElseThrow();
        texts.put(
                "a row for each sender",
                IntStream.rangeClosed(1, width)
                                .mapToObj(at -> ",peer" + at + ",rtt" + at)
                                .collect(joining("", "node", "\n"))
                        + lines(
                                List.copyOf(bySender.values()),
                                own -> own.stream()
                                        .map(ping -> "," + ping.to + "," + ping.value(""))
                                        .collect(joining("", own.get(0).from, ",,".repeat(width - own.size())))));
        texts.put(
                "side by side",
                "from,to,rtt_ms,from,to,rtt_ms\n"
                        + IntStream.range(0, pings.size())
                                .mapToObj(at -> row.apply(pings.get(at)) + (at % 2 == 0 ? "," : "\n"))
                                .collect(joining()));
        Map<String, Path> files = new LinkedHashMap<>();
        for (Map.Entry<String, String> text : texts.entrySet()) {
            files.put(text.getKey(), Files.writeString(folder.resolve(text.getKey() + ".txt"), text.getValue()));
        }
        Path fping = Files.createDirectory(folder.resolve("fping"));
        Path tables = Files.createDirectory(folder.resolve("tables"));
        for (Map.Entry<String, List<Ping>> own : bySender.entrySet()) {
            Files.writeString(
                    fping.resolve(own.getKey() + ".txt"),
                    lines(own.getValue(), ping -> ping.to + " : " + ping.value("-")));
            Files.writeString(
                    tables.resolve(own.getKey() + ".csv"),
                    "target,rtt_ms\n" + lines(own.getValue(), ping -> ping.to + "," + ping.value("timeout")));
        }
        files.put("fping", fping);
        files.put("folder", tables);
        return files;
    }

    private static String matrix(Map<String, Double> values, int nodes, IntFunction<String> name) {
        List<String> names = IntStream.range(0, nodes).mapToObj(name).toList();
        return "," + String.join(",", names) + "\n"
                + lines(
                        names,
                        from -> names.stream()
                                .map(to -> "," + values.getOrDefault(from + ">" + to, Double.NaN))
                                .collect(joining("", from, "")));
    }

    private static <T> String lines(List<T> rows, Function<T, String> line) {
        return rows.stream().map(line).collect(joining("\n", "", "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        from,to,rtt/ a,b,10/ a,c,20/ b,c,30/ c,b,32            | auto  | 6
        from,to,rtt/ a,b,10/ a,c,20/ b,c,30/ c,b,timeout       | auto  | 5
        from,to,rtt/ a,b,10/ a,c,20/ b,c,30/ c,b,99999         | auto  | 5
        from,to,rtt/ a,b,10/ a,c,20/ b,c,30/ c,b,99999         | true  | 6
        from,to,rtt/ a,b,10/ a,c,20/ b,c,30                    | false | 3
        from,to,one_way_ms/ a,b,10/ a,c,20/ b,c,30             | auto  | 6
        from,to,one_way_ms/ a,b,10/ a,c,20/ b,c,30/ c,b,32     | auto  | 4
        from,to,one_way_ms/ a,b,10/ a,c,20/ b,c,30/ c,b,32     | true  | 6
        0,10,20/ nan,0,30/ nan,nan,0                           | false | 3
        {"a":{"b":10,"c":20},"b":{"a":null,"c":30},"c":{"a":null,"b":null}} | auto | 6
        a b {"weight": 10}/ b c {"weight": 20}                 | auto  | 6
        a b {"weight": 10}/ b c {"weight": 20}                 | false | 3
        a b {"weight": 10}/ b c {"weight": 20}/ c b {"weight": 9} | auto | 4
        a b {"weight": 10}/ b c {"weight": 20}/ c b {"weight": 9} | true | 6
        """)
    void theSettingAndTheKindOfFileDecideWhichDirectionsHaveAValue(String file, String mirror, int directions) {
        Measurements network = text(
                file.contains("weight") ? file.replace('"', '\'') : file,
                "mirror=" + mirror,
                file.contains("weight") ? "kind=one-way" : "kind=auto");
        assertEquals(directions, Math.round(6 * (1 - network.summary().missing())));
    }

    @Test
    void manyOneSidedRoundTripsGetAWarningUnlessTheUserHasDecided() {
        String matrix = "0,10,nan/ 11,0,nan/ 20,30,0";
        assertTrue(text(matrix).summary().warnings().get(0).contains("for 2 of 3 measured pairs; set 'mirror: true'"));
        assertEquals(List.of(), text(matrix, "mirror=false").summary().warnings());
        assertEquals(List.of(), text(matrix, "mirror=true").summary().warnings());
    }

    @Test
    void aPlainCopyKeepsAHalfThatWasNotMirrored() throws IOException {
        Measurements half = text("from,to,rtt/ a,b,10/ a,c,20/ b,c,30", "mirror=false");
        Path copy = PlainFormat.write(half, Quantity.LATENCY, folder.resolve("copy.csv"))
                .get(0);
        assertEquals(roundTrips(half), roundTrips(FileFormats.read(DataFile.of(copy), ReadOptions.LATENCY)));
    }
}
