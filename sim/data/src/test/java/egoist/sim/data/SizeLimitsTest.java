package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that would exhaust the heap are rejected with the limit that they exceed. */
@Tag("slow")
class SizeLimitsTest {
    /** Returns a gzip file with the start followed by 1 GB of the repeated text, as concatenated members. */
    private static byte[] bomb(String start, String repeated) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(gzip(start));
        byte[] block = gzip(repeated.repeat((1 << 20) / repeated.length()));
        for (int megabyte = 0; megabyte < 1024; megabyte++) {
            file.write(block);
        }
        return file.toByteArray();
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Topology: ( 3 Nodes, 2 Edges ) | line is longer than 1000000 characters
        graph [                        | longer than 65536 characters
        <graphml><!--                  | more than 4194304 characters
        [                              | exceeds the maximum
        """)
    void endlessTokensAreRejected(String start, String limit) throws IOException {
        DataFile file = DataFile.inMemory(Path.of("bomb.gz"), bomb(start + "\n", "7"));
        String message = assertThrows(DataException.class, () -> FileFormats.read(file, ReadOptions.LATENCY))
                .getMessage();
        assertTrue(message.contains(limit), message);
    }

    @Test
    void aFileThatExpandsEnormouslyIsRejected() throws IOException {
        try (InputStream input = DataFile.inMemory(Path.of("bomb.gz"), bomb("x", " ")).stream()) {
            String message = assertThrows(IOException.class, () -> input.transferTo(OutputStream.nullOutputStream()))
                    .getMessage();
            assertTrue(message.contains("more than 128 MB and more than 100 times its size"), message);
        }
    }

    @Test
    void aTableOfWordsIsRejectedEarly() {
        TestFiles.assertRejected("more than 10000 rows without numbers", "x,y\n".repeat(20_000));
    }

    @Test
    void aFarAwayCellDoesNotWidenTheTable() {
        String cell = "<c r=\"%s\" t=\"str\"><v>%s</v></c>";
        byte[] sheet = SmallFiles.spreadsheet(
                "<row r=\"1\">" + cell.formatted("A1", "x") + cell.formatted("B1", "y") + cell.formatted("XFD1", "note")
                        + "</row><row r=\"2\">" + cell.formatted("A2", 1) + cell.formatted("B2", 2) + "</row>");
        assertEquals(
                "x,y,note\n1,2,\n",
                DataFile.inMemory(Path.of("far.xlsx"), sheet).beginning());
    }

    @Test
    void contentsLargerThanTheHeapAreRejected() {
        String message = assertThrows(DataException.class, () -> HeapLimit.require(Path.of("big.csv"), Long.MAX_VALUE))
                .getMessage();
        assertTrue(message.contains("-Xmx"), message);
    }
}
