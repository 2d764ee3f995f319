package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Workbooks and NumPy arrays give the matrix from which they were saved. Files that would exhaust the heap are
 * rejected.
 */
class BinaryFormatsTest {
    private static final int[][] EXPECTED = {{-1, 5_000, 10_000}, {5_500, -1, 12_000}, {-1, 13_000, -1}};

    @TempDir
    private Path folder;

    private Measurements read(Path file) {
        return FileFormats.read(DataFile.of(file), ReadOptions.LATENCY);
    }

    private Path array(String header, int version, byte[] numbers) throws IOException {
        byte[] text = header.getBytes(StandardCharsets.ISO_8859_1);
        ByteBuffer length = ByteBuffer.allocate(version == 1 ? 2 : 4).order(ByteOrder.LITTLE_ENDIAN);
        if (version == 1) {
            length.putShort((short) text.length);
        } else {
            length.putInt(text.length);
        }
        Path file = folder.resolve("rtt.npy");
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(0x93);
            out.write("NUMPY".getBytes(StandardCharsets.US_ASCII));
            out.write(new byte[] {(byte) version, 0});
            out.write(length.array());
            out.write(text);
            out.write(numbers);
        }
        return file;
    }

    private static byte[] numbers(String type, double... values) {
        ByteOrder order = type.startsWith(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        int bytes = type.charAt(2) - '0';
        ByteBuffer buffer = ByteBuffer.allocate(values.length * bytes).order(order);
        for (double value : values) {
            switch (type.substring(1)) {
                case "f8" -> buffer.putDouble(value);
                case "f4" -> buffer.putFloat((float) value);
                case "i8", "u8" -> buffer.putLong((long) value);
                case "i4", "u4" -> buffer.putInt((int) value);
                case "i2", "u2" -> buffer.putShort((short) value);
                default -> buffer.put((byte) value);
            }
        }
        return buffer.array();
    }

    @ParameterizedTest
    @CsvSource({"<f8, 1", ">f8, 1", "<f4, 2", "<i8, 1", ">i4, 3", "<i2, 1", "|i1, 1"})
    void arraysOfEveryTypeAreRead(String type, int version) throws IOException {
        String header = "{'descr': '" + type + "', 'fortran_order': False, 'shape': (3, 3), }          \n";
        Path file = array(header, version, numbers(type, 0, 10, 20, 11, 0, 24, -1, 26, 0));
        assertArrayEquals(EXPECTED, read(file).values());
    }

    @Test
    void arraysInFortranOrderAreTransposed() throws IOException {
        String header = "{'descr': '<f8', 'fortran_order': True, 'shape': (3, 3), }\n";
        Path file = array(header, 1, numbers("<f8", 0, 11, Double.NaN, 10, 0, 26, 20, 24, 0));
        assertArrayEquals(EXPECTED, read(file).values());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <f8 | (3, 4)                         | must be square
        <f8 | (9,)                           | must be square
        <f8 | (100000, 100000)               | at most 5000 nodes
        <f8 | (4999, 4999)                   | cut short
        <f8 | (99999999999999999999, 3, 3)   | at most 5000 nodes
        '|O' | (3, 3)                         | no plain numbers
        """)
    void otherArraysAreRejected(String type, String shape, String reason) throws IOException {
        String header = "{'descr': '" + type + "', 'fortran_order': False, 'shape': " + shape + ", }\n";
        Path file = array(header, 1, numbers("<f8", 0, 10, 20));

        String message = assertThrows(DataException.class, () -> read(file)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private Path sheet(String rows) throws IOException {
        return Files.write(folder.resolve("rtt.xlsx"), SmallFiles.spreadsheet(rows));
    }

    private static String text(String cell, String text) {
        return "<c r=\"" + cell + "\" t=\"inlineStr\"><is><t>" + text + "</t></is></c>";
    }

    private static String number(String cell, double number) {
        return "<c r=\"" + cell + "\"><v>" + number + "</v></c>";
    }

    @Test
    void spreadsheetsAreReadWhereverTheirTableBegins() throws IOException {
        Path file = sheet("<row r=\"2\">" + text("C2", "Oslo") + text("D2", "Rome, IT") + text("E2", "Lima")
                + "</row><row r=\"3\">"
                + text("B3", "Oslo") + number("D3", 10) + number("E3", 20) + "</row><row r=\"4\">"
                + text("B4", "Rome, IT") + number("C4", 11) + number("E4", 24) + "</row><row r=\"5\">"
                + text("B5", "Lima") + text("C5", "n/a") + number("D5", 26) + "</row>");
        Measurements read = read(file);
        assertArrayEquals(EXPECTED, read.values());
        assertEquals("Rome, IT", read.nodes().get(1).name());
    }

    @ParameterizedTest
    @CsvSource({
        "'<row><c r=\"ZZZZZZ1\"><v>1</v></c></row>', there is no cell",
        "'<row><c r=\"A1\" t=\"s\"><v>2000000000</v></c></row>', a cell has text",
        "'<row><c r=\"A1\"><v>1</v>', damaged"
    })
    void damagedSpreadsheetsAreRejected(String rows, String reason) throws IOException {
        Path file = sheet(rows);

        String message = assertThrows(DataException.class, () -> read(file)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void archivesThatUnpackToTooMuchAreRejected() throws IOException {
        Path file = folder.resolve("bomb.xlsx");
        byte[] blanks = " ".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("[Content_Types].xml"));
            for (int megabyte = 0; megabyte < 8; megabyte++) {
                zip.write(blanks);
            }
        }

        String message = assertThrows(DataException.class, () -> read(file)).getMessage();
        assertTrue(message.contains("unpacks to more than"), message);
    }
}
