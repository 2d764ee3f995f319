package egoist.node.transport.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import egoist.protocol.message.Chirp;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares estimates with the known rates of modelled lines. */
class BandwidthSearchTest {
    private static final GlobalId SENDER = new GlobalId(1, 2);

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        # line,                      queue, loss, other, stall, older, least, most
        idle,                        1000,  0,    0,     0,     0.9,   1
        short queue,                 3,     0,    0,     0,     0.9,   1
        loss,                        1000,  0.02, 0,     0,     0.75,  1
        late thread,                 1000,  0,    0,     3,     0.9,   1
        half used,                   1000,  0,    0.5,   0,     0.35,  0.6
        half used and short queue,   8,     0,    0.5,   0,     0.4,   0.7
        full,                        100,   0,    1,     0,     0.01,  0.4
        """)
    void theEstimateIsTheUnusedShareOfTheLine(
            String name, int queue, double loss, double other, int stall, double least, double most) {
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int kbps = (int) (5000 * Math.pow(16, random.nextDouble()));
            ModelLine line = new ModelLine(kbps, seed);
            line.bucketBytes = new int[] {1600, 16_000, 32_768}[seed % 3];
            line.queuePackets = queue;
            line.loss = loss;
            line.otherShare = other;
            line.stallNanos = stall * 1_000_000L;

            double share = (double) medianOfThree(line) / kbps;
            assertTrue(share >= least && share <= most, "seed " + seed + ": " + share + " of " + kbps + " kbit/s");
        }
    }

    private static int medianOfThree(ModelLine line) {
        long[] now = {0};
        BandwidthTable table = new BandwidthTable(() -> now[0] += 3_600_000_000_000L, new SplittableRandom(1));
        for (int i = 0; i < 3; i++) {
            table.answered(1);
            BandwidthTable.Path path = table.next().orElseThrow();
            BandwidthSearch search = table.search(path);
            table.measured(path, search, line.run(search));
        }
        return table.kbps(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {256, 1000, 5000, 80_000, 500_000})
    void oneSearchFindsALineWhateverItExpects(int kbps) {
        for (int expected : new int[] {1000, 5000, 1_000_000}) {
            ModelLine line = new ModelLine(kbps, 1);
            line.queuePackets = 30;
            BandwidthSearch search = new BandwidthSearch(expected);
            line.run(search);
            assertEquals(kbps, search.availableKbps(), 0.1 * kbps, "expected " + expected);
        }
    }

    @Test
    void aReportCountsOnlyForItsTrainAndUpToItsRate() {
        Train train = new Train(7, 9000);
        long label = train.packet(SENDER, train.packets()).t1();
        assertEquals(OptionalInt.of(9000), train.arrivalKbps(label, Integer.MAX_VALUE));
        assertEquals(OptionalInt.empty(), new Train(8, 9000).arrivalKbps(label, 4000));
    }

    /** Nodes of other versions know the parts of a train by these numbers. */
    @Test
    void theLabelsOfBodyAndEndKeepTheirNumbers() {
        List<Chirp> reports = new ArrayList<>();
        TrainReceiver receiver = new TrainReceiver((chirp, to) -> reports.add(chirp), why -> fail(why));
        long head = 1L << 62 | 7 << 2;
        for (int i = 0; i <= 24; i++) {
            long label = head | (i < 24 ? 1 : 3);
            receiver.arrived(1, new ProbeRecord(ProbeRecord.CHIRP, SENDER, 7 << 9 | i, label, i), i * 1_000_000L);
        }
        assertEquals(List.of(new Chirp(head | 3, 8000)), reports);
    }

    /** The trains meet the share {@code competing} of the line. The rest of the node's own traffic yields to them. */
    @ParameterizedTest
    @CsvSource({"1, 0, 0.1", "0.5, 0, 0.5", "0.5, 0.5, 0.5", "0, 0, 1"})
    void ownTrafficIsSubtractedOnceWhetherOrNotItYields(double own, double competing, double free) throws IOException {
        int payloadKbps = 19_200;
        long[] now = {0};
        GlobalId member = new GlobalId(3, 4);
        SentRates sent = new SentRates(() -> now[0]);
        sent.enable();
        try (OutputStream out = sent.counted(OutputStream.nullOutputStream(), member)) {
            for (; now[0] < 5_500_000_000L; now[0] += 8_000_000) {
                out.write(new byte[(int) (own * payloadKbps)]);
            }
        }
        ModelLine line = new ModelLine(20_000, 1);
        line.otherShare = competing;
        BandwidthSearch search = new BandwidthSearch(payloadKbps);
        search.ownTraffic(sent.kbps(member));
        line.run(search);
        assertEquals(free, (double) search.availableKbps() / payloadKbps, 0.25 * free);

        assertEquals(0, sent.kbps(new GlobalId(5, 6)));
        now[0] += 4_000_000_000L;
        assertEquals(0, sent.kbps(member));
    }
}
