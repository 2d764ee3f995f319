package egoist.node.pubsub.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnconfirmedFileTest {
    private final List<NodeProblem> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    private UnconfirmedFile run(String bootId) {
        return new UnconfirmedFile(folder.resolve("data"), bootId, warnings::addAll);
    }

    @Test
    void aCrashIsReportedUnlessAllIsKnownToBeConfirmed() {
        UnconfirmedFile file = run("boot");
        assertFalse(file.open());
        for (int message = 0; message < 2; message++) {
            file.mark();
            file.update(() -> false);
            assertTrue(run("boot").open());
            file.update(() -> true);
            assertFalse(run("boot").open());
            assertTrue(run("after a power cut").open());
            assertTrue(run("").open());
        }
        file.close(true);
        assertFalse(run("after a reboot").open());
        assertEquals(List.of(), warnings);
    }

    @Test
    void aFailedWriteIsReportedOnceAndRepeated() throws IOException {
        Path obstacle = Files.createFile(folder.resolve("data"));
        UnconfirmedFile file = run("boot");
        file.mark();
        file.update(() -> false);
        assertEquals(1, warnings.size());
        Files.delete(obstacle);
        file.update(() -> false);
        assertTrue(run("boot").open());
    }
}
