package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of {@code messages.deliveries}. */
@Tag("slow")
class DeliveryFilesTest {
    private static final String SCENARIO = """
        mode: protocol
        peers: 12
        k: 3
        seeds: 1
        policies: [{policy: random-regular, as: 'a, "b"'}]
        duration: 50s
        warmup: 20s
        sample: 10s
        network: {latency: euclidean}
        churn: {model: exponential, session: 100s, absence: 10s}
        groups: {slow: {count: 3, uplink-mbps: 5}}
        messages:
          {rate: 2, kbytes: 20, from: 18s, deadline: 400ms, deliveries: true, classes: {x: {forwarding: flood}, y: {subscribers: 70%}}}
        sweep: {repair: {key: messages.repair, values: [true, false]}}
        """;

    @TempDir
    private Path folder;

    private Path run(String name, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), SCENARIO);
        Path out = folder.resolve(name);
        List<String> arguments = new ArrayList<>(List.of("run", file.toString(), "--out", out.toString(), "-q"));
        arguments.addAll(List.of(options));
        Run run = Run.egoist(arguments.toArray(String[]::new));
        assertEquals(0, run.code(), run.err());
        return out;
    }

    private static String text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = (file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in).readAllBytes();
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    private static List<NamedCsvRecord> rows(Path file, String repair, String column, String value) throws IOException {
        try (CsvReader<NamedCsvRecord> reader = CsvReader.builder().ofNamedCsvRecord(text(file))) {
            return reader.stream()
                    .filter(row -> row.getField("repair").equals(repair)
                            && row.getField(column).startsWith(value))
                    .toList();
        }
    }

    private static double number(NamedCsvRecord row, String column) {
        return Double.parseDouble(row.getField(column));
    }

    private static boolean arrived(NamedCsvRecord row) {
        return !row.getField("time_ms").isEmpty();
    }

    private static double sum(List<NamedCsvRecord> rows, String column) {
        return rows.stream().mapToDouble(row -> number(row, column)).sum();
    }

    private static double p90Millis(List<NamedCsvRecord> message) {
        double[] times = message.stream()
                .mapToDouble(row -> arrived(row) ? number(row, "time_ms") : 400)
                .sorted()
                .toArray();
        return times[(9 * times.length + 9) / 10 - 1];
    }

    @Test
    void theMeasuresCanBeRecomputedAndTheFilesSurviveShards() throws IOException {
        Path out = run("whole");
        for (String repair : List.of("true", "false")) {
            assertRecomputed(out, repair, "x");
            assertRecomputed(out, repair, "y");
        }
        String deliveries = text(out.resolve("deliveries.csv.gz"));
        Path merged = folder.resolve("merged");
        Run merge = Run.egoist(
                "merge", "" + run("1", "--shard", "1/2"), "" + run("2", "--shard", "2/2"), "--out", "" + merged);
        assertEquals(0, merge.code(), merge.err());
        assertEquals(deliveries, text(merged.resolve("deliveries.csv.gz")));
        assertEquals(deliveries, text(run("whole").resolve("deliveries.csv.gz")));
        String measures = text(out.resolve("measures.csv"));
        assertEquals(
                measures,
                text(run("whole", "--set", "messages.deliveries=false").resolve("measures.csv")));
        assertFalse(Files.exists(out.resolve("deliveries.csv.gz")));
    }

    @Test
    void anOverloadIsNamedBesideTheAnswerAndLostFilesAreReported() throws IOException {
        String file = Files.writeString(folder.resolve("pair.yaml"), """
                    peers: 2
                    k: 1
                    seeds: 1
                    policies: [k-random]
                    duration: 40s
                    warmup: 0s
                    messages: {repair: false, rate: 1, spacing: even, sources: 1, kbytes: 1500, uplink-mbps: 8, deliveries: true}
                    compare: {by: messages-p90-ms}
                    """).toString();
        assertTrue(Run.egoist("check", file).expect(2).err().contains("egoist sim validate"));
        String[] command = {"run", file, "--out", folder.resolve("pair").toString(), "-q", "--details"};
        String said = Run.egoist(command).expect(0).out().replaceAll("\\s+", " ");
        assertTrue(said.contains("It is asked for 150 % of its rate"), said);
        try (Stream<Path> files = Files.walk(folder.resolve("pair/cells"))) {
            Files.writeString(
                    files.filter(each -> each.endsWith("traffic.csv.gz"))
                            .findFirst()
                            .orElseThrow(),
                    "");
        }
        assertTrue(Run.egoist(command).expect(2).err().contains("again with --force"));
    }

    private static void assertRecomputed(Path out, String repair, String name) throws IOException {
        Map<String, Double> measures = rows(out.resolve("measures.csv"), repair, "measure", name + "/").stream()
                .filter(row -> row.getField("at").isEmpty())
                .collect(Collectors.toMap(
                        row -> row.getField("measure").substring("x/messages-".length()), row -> number(row, "value")));
        List<NamedCsvRecord> rows = rows(out.resolve("deliveries.csv.gz"), repair, "class", name);
        assertEquals("a, \"b\"", rows.get(0).getField("policy"));
        double delivered = rows.stream().filter(DeliveryFilesTest::arrived).count() / (double) rows.size();
        assertTrue(delivered > 0.5 && delivered < 1, "delivered " + delivered);
        assertEquals(delivered, measures.get("delivered-share"), 1e-8);
        Collection<List<NamedCsvRecord>> messages = rows.stream()
                .collect(Collectors.groupingBy(row -> row.getField("message")))
                .values();
        long complete = messages.stream()
                .filter(message -> message.stream().allMatch(DeliveryFilesTest::arrived))
                .count();
        assertEquals(complete / (double) messages.size(), measures.get("complete-share"), 1e-8);
        double p90 = messages.stream()
                .filter(message -> number(message.get(0), "source_left") == 0)
                .mapToDouble(DeliveryFilesTest::p90Millis)
                .average()
                .orElseThrow();
        assertEquals(p90, measures.get("p90-ms"), 1e-5);
        messages.forEach(DeliveryFilesTest::assertPathsLeadToTheSource);
        List<NamedCsvRecord> peers = rows(out.resolve("traffic.csv.gz"), repair, "class", name);
        assertEquals(sum(peers, "received_bytes") / sum(peers, "needed_bytes"), measures.get("copies"), 1e-7);
        double busiest = peers.stream()
                .mapToDouble(row -> 8e-6 * number(row, "sent_bytes") / number(row, "uplink_mbps") / 29.6)
                .max()
                .orElseThrow();
        assertEquals(busiest, measures.get("busiest-uplink-share"), 1e-8);
    }

    private static void assertPathsLeadToTheSource(List<NamedCsvRecord> message) {
        for (NamedCsvRecord row :
                message.stream().filter(DeliveryFilesTest::arrived).toList()) {
            assertEquals(row.getField("sender").equals(row.getField("source")), number(row, "hops") == 1, "" + row);
        }
    }
}
