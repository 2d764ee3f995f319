package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator moves the store to another folder or disk. */
class MovedStoreTest extends StoreFixture {
    @Test
    void aSecondCopyReplacesTheJournalOfTheFirst() throws IOException {
        StoredSession session = session(hub);
        fleet.run(1);
        Map<String, byte[]> copy = hub.backUp();
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        session.release(session.feed().next().storedId());
        hub.stop();
        copy.putAll(hub.backUp());
        hub.restore(copy);
        sensor.publish(durable("a", "2"));
        fleet.run(5);
        assertEquals("a=2", drain(session(hub)));
    }

    @Test
    void theStoreWorksBehindASymbolicLinkAndWaitsForItsTarget(@TempDir Path disk) throws IOException {
        session(hub);
        hub.publish(durable("a", "1"));
        fleet.run(1);
        hub.stop();
        Files.move(file(hub), disk.resolve("unmounted"));
        Files.delete(Path.of(file(hub) + "-wal"));
        Files.createSymbolicLink(file(hub), disk.resolve("moved.db"));
        hub.start();
        assertTrue(hub.problem.contains("symbolic link"), hub.problem);
        Files.move(disk.resolve("unmounted"), disk.resolve("moved.db"));
        fleet.run(10);
        hub.publish(durable("a", "2"));
        fleet.run(1);
        assertEquals("a=1, a=2", drain(session(hub)));
        assertEquals("", hub.problem);
    }
}
