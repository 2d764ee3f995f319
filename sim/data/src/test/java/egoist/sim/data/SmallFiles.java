package egoist.sim.data;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Small valid files for the tests to damage: the texts in {@code src/test/resources/forms}, a NumPy array and a
 * workbook.
 */
final class SmallFiles {
    /** The tests of the module {@code sim/experiment} also find this path. */
    private static final Path FORMS = Path.of("../data/src/test/resources/forms");

    private SmallFiles() {}

    static Map<String, byte[]> all() {
        Map<String, byte[]> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(FORMS)) {
            for (Path file : files.toList()) {
                all.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        all.put("rtt.npy", array());
        String cell = "<c r=\"%s\" t=\"%s\"><v>%s</v></c>";
        all.put(
                "rtt.xlsx",
                spreadsheet("<row r=\"1\">" + cell.formatted("A1", "n", 0) + cell.formatted("B1", "n", 10.5)
                        + "</row><row r=\"2\">" + cell.formatted("A2", "str", 11) + cell.formatted("B2", "n", 0)
                        + "</row>"));
        return all;
    }

    private static byte[] array() {
        String header = "{'descr': '<f8', 'fortran_order': False, 'shape': (2, 2), }\n";
        ByteBuffer array =
                ByteBuffer.allocate(10 + header.length() + 4 * Double.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        array.put((byte) 0x93)
                .put("NUMPY".getBytes(StandardCharsets.US_ASCII))
                .put((byte) 1)
                .put((byte) 0);
        array.putShort((short) header.length()).put(header.getBytes(StandardCharsets.US_ASCII));
        return array.putDouble(0).putDouble(10).putDouble(11).putDouble(0).array();
    }

    /** Returns a workbook with one sheet whose rows are the given XML. */
    static byte[] spreadsheet(String rows) {
        Map<String, String> parts = new TreeMap<>();
        String types = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
        parts.put(
                "[Content_Types].xml",
                "<Types><Override PartName=\"/xl/workbook.xml\" ContentType=\"" + types + "sheet.main+xml\"/></Types>");
        parts.put(
                "xl/workbook.xml",
                "<workbook xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\"><sheets>"
                        + "<sheet name=\"RTT\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>");
        parts.put(
                "xl/_rels/workbook.xml.rels",
                "<Relationships><Relationship Id=\"rId1\" Target=\"worksheets/sheet1.xml\"/></Relationships>");
        parts.put("xl/worksheets/sheet1.xml", "<worksheet><sheetData>" + rows + "</sheetData></worksheet>");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }
}
