package egoist.node.pubsub.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootTest {
    @Test
    void uptimesWithDifferentOriginsHaveDifferentIds(@TempDir Path proc) throws IOException {
        Files.writeString(
                Files.createDirectories(proc.resolve("sys/kernel/random")).resolve("boot_id"), "id\n");
        Path pid = Files.createDirectories(proc.resolve("self/ns")).resolve("pid");
        Path offsets = Files.writeString(proc.resolve("self/timens_offsets"), "monotonic 5 0\nboottime    0    0\n");
        assertEquals("id\n", Boot.id(proc), "stores of version 0.8 hold this id");

        Set<String> ids = new HashSet<>(Set.of("", "id\n"));
        Files.writeString(offsets, "monotonic 0 0\nboottime 2592000 0\n");
        assertTrue(ids.add(Boot.id(proc)));
        Files.writeString(proc.resolve("self/mountinfo"), "9 8 0:4 /proc/uptime /proc/uptime rw - fuse.lxcfs lxcfs");
        for (int container = 1; container <= 2; container++) {
            Files.deleteIfExists(pid);
            Files.createSymbolicLink(pid, Path.of("pid" + container));
            assertTrue(ids.add(Boot.id(proc)));
        }
    }
}
