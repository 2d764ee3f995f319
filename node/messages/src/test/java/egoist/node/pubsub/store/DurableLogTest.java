package egoist.node.pubsub.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Boot;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Mark;
import egoist.node.wire.DurableWire.Page;
import egoist.protocol.forwarding.dissemination.Interest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the pages of a log, whose messages share rows, with a plain list. */
class DurableLogTest {
    /** With these limits, the log remembers the topics of 5,120 discarded messages. */
    private static final StoreLimits LIMITS = new StoreLimits(5 << 20, Duration.ofMinutes(1));

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Body.Entry> model = new ArrayList<>();
    private long nanos;
    private final MessageClock clock =
            new MessageClock(1_800_000_000_000L, () -> nanos / 1_000_000, () -> nanos, Boot.UNKNOWN);
    private final DurableLog log = new DurableLog(LIMITS, clock);
    private Database database;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        database = Database.open(directory, false);
    }

    @AfterEach
    void close() {
        database.close();
    }

    /** Writes messages in transactions, of which some fail. */
    private void write(int count) throws Exception {
        for (int end = model.size() + count; model.size() < end; ) {
            database.update("BEGIN");
            log.begin(database);
            List<Body.Entry> group = new ArrayList<>();
            for (int i = Math.min(end - model.size(), random.nextInt(60)); i > 0; i--) {
                ByteString payload = ByteString.copyFrom(new byte[random.nextInt(100) == 0 ? 5000 : 10]);
                Body.Entry entry = new Body.Entry(random.nextBoolean() ? "a" : "b", 0, payload)
                        .with(Mark.newBuilder().setMillis(clock.millis()).build());
                Body.Entry logged =
                        log.append(database, entry, 1, random.nextInt(20) == 0 ? "key" + random.nextInt(10) : null);
                group.addAll(logged == null ? List.of() : List.of(logged));
            }
            if (random.nextInt(5) == 0) {
                database.rollBack();
            } else {
                log.end(database);
                database.update("COMMIT");
                model.addAll(group);
            }
        }
    }

    /** Returns the gaps and the messages on the topic "a" after the message with an index. */
    private Page read(int index) throws Exception {
        Page.Builder all = Page.newBuilder().setEnd(model.get(index).mark().getSequence());
        while (!all.getLast()) {
            Ask ask = Ask.newBuilder()
                    .setAfter(all.getEnd())
                    .addAllInterest(Interest.of(List.of("a")).patterns())
                    .build();
            Page.Builder page = Page.newBuilder();
            log.read(database, ask, 0, random.nextInt(6000), page);
            all.mergeFrom(page.build());
        }
        return all.build();
    }

    private List<Body.Entry> wanted(int from, int to) {
        return model.subList(from, to).stream()
                .filter(entry -> entry.topic().equals("a"))
                .toList();
    }

    @Test
    void pagesContinueAfterAnyMessage() throws Exception {
        write(400);
        nanos += 2 * LIMITS.age().toNanos();
        write(400);
        assertTrue(database.number("SELECT count(*) FROM log", 0) < model.size() / 4);
        for (int index = 0; index < model.size(); index += 1 + random.nextInt(20)) {
            Page page = read(index);
            int kept = Math.max(400, index + 1);
            assertEquals(
                    wanted(index + 1, kept).size(),
                    page.getGapsList().stream().mapToLong(Item::getNumber).sum());
            assertEquals(
                    wanted(kept, model.size()),
                    page.getItemsList().stream().map(Body.Entry::of).toList());
        }
    }

    private void writeLarge(String topic, int count, int bytes) throws Exception {
        database.update("BEGIN");
        log.begin(database);
        for (int i = 0; i < count; i++) {
            model.add(log.append(database, new Body.Entry(topic, 0, ByteString.copyFrom(new byte[bytes])), 1, null));
        }
        log.end(database);
        database.update("COMMIT");
    }

    private void holdTopicA() {
        log.space.follow(
                List.of(new LogSpace.Recipient(new GlobalId(0, 1), 0, Interest.of(List.of("a")), 0, Interest.NONE)));
    }

    @Test
    @Tag("slow")
    void aHeldMessageDoesNotKeepTheRowsOfLaterOnes() throws Exception {
        holdTopicA();
        writeLarge("a", 1, 10);
        for (int i = 0; i < 20; i++) {
            writeLarge("b", 500, 2100);
        }
        writeLarge("a", 1, 10);
        assertTrue(database.number("SELECT count(*) FROM log", 0) < 6000);
        for (int index : new int[] {0, 100, 9000}) {
            assertEquals(List.of(), read(index).getGapsList());
            assertEquals(1, read(index).getItemsCount());
        }
    }

    @Test
    void aFullDiskTakesOnlyWhatHasBeenReceived() throws Exception {
        holdTopicA();
        for (int i = 0; i < 4; i++) {
            writeLarge(i % 2 == 0 ? "a" : "b", 10, 100_000);
        }
        log.space.shrink();
        writeLarge("a", 1, 10);
        assertEquals(21, database.number("SELECT count(*) FROM content", 0));
        assertEquals(20, read(0).getItemsCount());
    }

    @Test
    void theTopicsOfDiscardedMessagesAreBoundedByTheirNumber() throws Exception {
        write(7000);
        nanos += 2 * LIMITS.age().toNanos();
        write(1000);
        assertEquals(wanted(2001, 7000).size(), read(2000).getGaps(0).getNumber());
        assertEquals(TopicGap.UNKNOWN, read(1700).getGaps(0).getNumber());
    }
}
