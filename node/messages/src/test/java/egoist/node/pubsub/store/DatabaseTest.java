package egoist.node.pubsub.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseTest {
    @Test
    void aCommitOfANodeWaitsForTheDisk(@TempDir Path directory) {
        Store store = new Store(directory, true, "owner", new Store.Host() {
            @Override
            public void wake() {}

            @Override
            public void problem(String text) {}

            @Override
            public void notice(String text) {}
        });
        List<Long> found = new ArrayList<>();
        store.write(
                database -> {
                    for (String pragma : List.of("synchronous", "fullfsync", "page_size")) {
                        found.add(database.number("PRAGMA " + pragma, -1));
                    }
                },
                Assertions::assertNull);
        store.close();
        assertEquals(List.of(2L, 1L, 1024L), found, "2 is FULL");
    }
}
