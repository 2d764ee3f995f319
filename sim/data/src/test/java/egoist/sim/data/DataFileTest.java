package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFileTest {
    @TempDir
    Path folder;

    private DataFile write(byte[] bytes) throws IOException {
        return DataFile.of(Files.write(folder.resolve("a.csv"), bytes));
    }

    private static byte[] packed(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes);
        }
        return out.toByteArray();
    }

    @Test
    void aTextIsTheSameInUtf8AndWithAByteOrderMark() throws IOException {
        String text = "a,Z\u00fcrich,\u20ac\nS\u00e3o Paulo,1\n";
        String[] charsets = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"};
        for (String charset : charsets) {
            assertEquals(text, write(text.getBytes(Charset.forName(charset))).readText(DataFile.MAX_BYTES), charset);
            assertEquals(
                    text, write(packed(text.getBytes(Charset.forName(charset)))).readText(DataFile.MAX_BYTES), charset);
        }
        assertEquals(
                text, write(("\ufeff" + text).getBytes(StandardCharsets.UTF_8)).readText(DataFile.MAX_BYTES));
        assertEquals(
                text,
                write(("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE)).readText(DataFile.MAX_BYTES));
    }

    @Test
    void theMarksOfConcatenatedFilesAreNoPartOfTheirText() throws IOException {
        List<String> parts = List.of("from,to,rtt_ms\nOslo,Bern,30\n", "Bern,Oslo,31\n", "\"Bern\",Rome,20\n", "");
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            DataFile file = write(("\ufeff" + String.join("\ufeff", parts)).getBytes(charset));
            assertEquals(String.join("", parts), file.readText(DataFile.MAX_BYTES), charset);
        }
    }

    @Test
    void anArchiveIsRefusedWithTheAdviceToUnpackIt() throws IOException {
        for (String name : List.of("a.gml.xz", "a.csv.BZ2", "a.csv.zst", "a.7z", "a.tar", "a.csv.tar.gz", "a.tgz")) {
            Path file = Files.write(folder.resolve(name), new byte[] {(byte) 0xfd, '7', 'z', 0});
            String message =
                    assertThrows(DataException.class, () -> DataFile.of(file)).getMessage();
            assertTrue(message.endsWith("unpack it first"), message);
        }
        Path packed = Files.write(folder.resolve("qatar.gz"), packed("a,b,30\n".getBytes(StandardCharsets.UTF_8)));
        assertEquals("a,b,30\n", DataFile.of(packed).beginning());
    }

    @Test
    void otherEncodingsAreRefusedWithTheRemedy() throws IOException {
        String table = "from,to,rtt_ms\nZ\u00fcrich,Oslo,30\n";
        String late = "from,to,rtt_ms\n" + "Bern,Oslo,30\n".repeat(40_000) + "Z\u00fcrich,Oslo,30\n";
        for (byte[] bytes : List.of(
                table.getBytes("windows-1252"),
                late.getBytes("windows-1252"),
                table.getBytes(StandardCharsets.UTF_16LE))) {
            DataFile file = write(bytes);
            String message = assertThrows(DataException.class, () -> FileFormats.read(file, ReadOptions.LATENCY))
                    .getMessage();
            assertTrue(message.contains("save it as UTF-8"), message);
        }
    }

    @Test
    void aDamagedLaterPartOfAGzipFileIsNotTakenForItsEnd() throws IOException {
        byte[] part = packed("a,b,30\n".getBytes(StandardCharsets.UTF_8));
        byte[] both = ByteBuffer.allocate(2 * part.length).put(part).put(part).array();
        assertEquals("a,b,30\na,b,30\n", write(both).beginning());
        both[part.length]++;
        assertThrows(DataException.class, () -> write(both).beginning());
    }

    @Test
    void charactersAcrossABufferBoundaryAreDecoded() throws IOException {
        for (int before = (1 << 16) - 5; before < (1 << 16) + 3; before++) {
            String text = "x".repeat(before) + "\u6771\u4eac \ud83d\ude80 \u00fc" + "y".repeat(70_000);
            assertEquals(text, write(text.getBytes(StandardCharsets.UTF_8)).readText(DataFile.MAX_BYTES));
        }
    }

    @Test
    void allLineEndingsAreNormalized() throws IOException {
        assertEquals(
                "a\nb\n\nc\nd",
                write("a\r\nb\r\r\nc\nd".getBytes(StandardCharsets.UTF_8)).readText(DataFile.MAX_BYTES));
    }
}
