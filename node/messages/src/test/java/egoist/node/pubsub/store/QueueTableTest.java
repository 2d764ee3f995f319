package egoist.node.pubsub.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.store.QueueTable.Stored;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the queues of two sessions, whose ids alternate, with plain maps. */
class QueueTableTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private long lastId;

    @Test
    void bundlesBehaveLikeSingleItems(@TempDir Path directory) throws Exception {
        try (Database database = Database.open(directory, false)) {
            database.update("BEGIN");
            database.update("INSERT INTO session (id, saved) VALUES (0, ''), (1, '')");
            List<NavigableMap<Long, Stored>> models = List.of(new TreeMap<>(), new TreeMap<>());
            long largestRow = 0;
            for (int step = 0; step < 600; step++) {
                int session = random.nextInt(2);
                QueueTable table = new QueueTable(database, session);
                NavigableMap<Long, Stored> model = models.get(session);
                change(table, model);
                long after = random.nextBoolean() ? 0 : recentId();
                List<Stored> items = new ArrayList<>();
                table.scan(after, items::add);
                assertEquals(List.copyOf(model.tailMap(after, false).values()), items, "step " + step);
                largestRow =
                        Math.max(largestRow, database.number("SELECT max(length(item)) FROM queue WHERE items > 1", 0));
            }
            assertTrue(
                    largestRow > Database.BUNDLE_BYTES * 0.9 && largestRow <= Database.BUNDLE_BYTES, "" + largestRow);
            assertEquals(
                    database.number("SELECT sum(length(item)) FROM queue", 0),
                    database.number("SELECT sum(bytes) FROM session", -1));
        }
    }

    private long recentId() {
        return Math.max(0, lastId - random.nextInt(150));
    }

    private void change(QueueTable table, NavigableMap<Long, Stored> model) throws Exception {
        switch (random.nextInt(5)) {
            case 0, 1 -> {
                List<Stored> items = new ArrayList<>();
                for (int i = random.nextInt(50); i > 0; i--) {
                    items.add(item(++lastId, random.nextInt(30) == 0 ? null : 7L));
                }
                insert(table, model, items);
            }
            case 2 -> {
                List<Long> ids = List.of(recentId(), recentId(), recentId(), lastId + 1);
                table.delete(ids);
                ids.forEach(model::remove);
            }
            case 3 -> {
                long upTo = recentId();
                table.deleteBetween(0, upTo);
                model.headMap(upTo, true).clear();
            }
            default -> replaceByGap(table, model);
        }
    }

    private void replaceByGap(QueueTable table, NavigableMap<Long, Stored> model) throws Exception {
        long after = recentId();
        long upTo = after + random.nextInt(random.nextBoolean() ? 5 : 80);
        NavigableMap<Long, Stored> range = model.subMap(after, false, upTo, true);
        List<Stored> gaps =
                range.keySet().stream().limit(2).map(id -> item(id, null)).toList();
        table.deleteBetween(after, upTo);
        range.clear();
        insert(table, model, gaps);
    }

    private static void insert(QueueTable table, NavigableMap<Long, Stored> model, List<Stored> items)
            throws Exception {
        table.insert(items.iterator());
        items.forEach(item -> model.put(item.id(), item));
    }

    private Stored item(long id, Long millis) {
        return new Stored(
                id,
                millis,
                ByteString.copyFromUtf8(id + " ".repeat(random.nextInt(random.nextInt(40) == 0 ? 9000 : 300))));
    }
}
