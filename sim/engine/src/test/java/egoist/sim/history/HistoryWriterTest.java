package egoist.sim.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.OverlayEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryWriterTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {HistoryWriter.FILE, HistoryWriter.BACK_FILE})
    void noDamagedByteLosesEventsUnnoticed(String name) throws IOException {
        List<HistoryWriter.Sizes> sizes = new ArrayList<>();
        try (HistoryWriter writer = new HistoryWriter(folder)) {
            for (int peer = 0; peer < 3; peer++) {
                OverlayEvent event = new OverlayEvent(peer, OverlayEvent.Kind.OPEN, peer, 9, OverlayEvent.Cause.CHOICE);
                writer.accept(event);
                writer.back().accept(event);
                sizes.add(writer.sync());
            }
        }
        assertTrue(HistoryWriter.isIntact(folder));
        Path file = folder.resolve(name);
        byte[] whole = Files.readAllBytes(file);
        String text = text(file);
        try (HistoryWriter resumed = new HistoryWriter(folder)) {
            resumed.resume(sizes.get(1));
            for (int at = 0; at < whole.length; at++) {
                byte[] damaged = whole.clone();
                damaged[at] ^= 4;
                Files.write(file, damaged);
                if (HistoryWriter.isIntact(folder)) {
                    assertEquals(text, text(file), "byte " + at);
                } else {
                    assertThrows(IOException.class, () -> resumed.resume(sizes.get(2)));
                }
            }
        }
    }

    private static String text(Path file) throws IOException {
        try (GZIPInputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
