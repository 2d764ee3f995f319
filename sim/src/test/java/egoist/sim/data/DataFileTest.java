package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void aTextIsTheSameInEveryEncoding() throws IOException {
        String text = "a,Z\u00fcrich,\u20ac\nS\u00e3o Paulo,1\n";
        String[] charsets = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "windows-1252"};
        for (String charset : charsets) {
            assertEquals(text, write(text.getBytes(Charset.forName(charset))).text(), charset);
            assertEquals(
                    text, write(packed(text.getBytes(Charset.forName(charset)))).text(), charset);
        }
        assertEquals(
                text, write(("\ufeff" + text).getBytes(StandardCharsets.UTF_8)).text());
        assertEquals(
                text,
                write(("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE)).text());
    }

    @Test
    void charactersAcrossABufferBoundaryAreDecoded() throws IOException {
        for (int before = (1 << 16) - 5; before < (1 << 16) + 3; before++) {
            String text = "x".repeat(before) + "\u6771\u4eac \ud83d\ude80 \u00fc" + "y".repeat(70_000);
            assertEquals(text, write(text.getBytes(StandardCharsets.UTF_8)).text());
        }
    }

    @Test
    void allLineEndingsAreNormalized() throws IOException {
        assertEquals(
                "a\nb\n\nc\nd",
                write("a\r\nb\r\r\nc\nd".getBytes(StandardCharsets.UTF_8)).text());
    }
}
