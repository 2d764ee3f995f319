package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a session's owner notes in the store, such as the packet ids of MQTT. */
class SessionNotesTest extends StoreFixture {
    @Test
    void aReleaseDoesNotReachTheDiskBeforeAnEarlierNote() {
        StoredSession session = session(hub);
        hub.publish(durable("a", "1"));
        hub.publish(durable("a", "2"));
        fleet.settle();
        long first = session.feed().next().storedId();
        long second = session.feed().next().storedId();
        // This stands for a client's thread that acts when the store has taken the first release, but not run it.
        hub.state.store.insist(database -> {
            session.put("note", ByteString.EMPTY);
            session.release(second);
        });
        session.release(first);
        hub.stepStore();
        hub.crash();
        hub.start();
        fleet.run(10);
        assertEquals(Map.of(), session(hub).notes());
        assertEquals("a=2", drain(hub.state.sessions.find("s")));
    }

    @Test
    void notesEndWithTheirSession() throws SQLException {
        StoredSession session = session(hub);
        session.put("note", ByteString.EMPTY);
        fleet.settle();
        session.discard();
        fleet.settle();
        hub.crash();
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + file(hub));
                Statement statement = file.createStatement();
                ResultSet notes = statement.executeQuery("SELECT key FROM note")) {
            assertFalse(notes.next());
        }
    }
}
