package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.io.UnicodeText;
import egoist.sim.input.DataException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Checks an Excel workbook for damage and excessive size before a third-party library parses it. That library trusts
 * every size and index in the file. Without this check, a zip bomb, a cell in column 300,000,000 or an invalid index
 * into the workbook's string table could exhaust the heap.
 */
final class SpreadsheetCheck {
    /** The maximum size of a workbook after decompression, which is enough for about 6 million cells. */
    private static final long MAX_BYTES = 256L << 20;

    /** The maximum compression ratio. Real sheets compress by a factor of about 10. */
    private static final long MAX_RATIO = 200;

    private static final int SMALL = 1 << 20;
    private static final int MAX_COLUMN_LETTERS = 3;

    private final Path file;
    private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    private boolean hasStyles;
    private long sharedStrings;
    private long largestStringIndex = -1;

    SpreadsheetCheck(Path file) {
        this.file = file;
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    }

    /**
     * @throws DataException if the workbook is damaged or too large
     */
    void check(byte[] bytes) {
        try (ZipFile zip = ZipFile.builder().setByteArray(bytes).get()) {
            if (zip.getEntry("[Content_Types].xml") == null) {
                throw DataException.in(file, "is a zip archive, not a spreadsheet; unpack it first");
            }
            long all = 0;
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                all += Math.max(0, entry.getSize());
                // The library that reads workbooks keeps the whole table of shared strings (the texts of all cells) in
                // memory.
                HeapLimit.require(file, entry.getName().contains("sharedStrings") ? 4 * entry.getSize() : 0);
                if (all > MAX_BYTES
                        || (entry.getSize() > SMALL && entry.getSize() / MAX_RATIO > entry.getCompressedSize())) {
                    throw DataException.in(
                            file,
                            "unpacks to more than " + (MAX_BYTES >> 20) + " MB, or to more than " + MAX_RATIO
                                    + " times its size; save the sheet as CSV");
                }
            }
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                if (entry.getName().toLowerCase(Locale.ROOT).endsWith(".xml")) {
                    try (InputStream part = new SizeCheckedStream(zip.getInputStream(entry), entry.getSize())) {
                        part(part);
                    }
                }
            }
        } catch (XMLStreamException e) {
            throw new DataException(file + ": is a damaged spreadsheet: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new DataException(file + ": is a damaged spreadsheet or zip archive", e);
        }
        if (largestStringIndex >= sharedStrings) {
            throw DataException.in(
                    file, "is a damaged spreadsheet: a cell has text " + largestStringIndex + " of " + sharedStrings);
        }
    }

    /**
     * Returns whether the checked workbook declares styles. Without styles, the library that reads workbooks fails
     * when asked for number formats.
     */
    boolean hasStyles() {
        return hasStyles;
    }

    private void part(InputStream part) throws XMLStreamException, IOException {
        // The XML parser is given decoded characters, because when given bytes it prints encoding errors to standard
        // error.
        XMLStreamReader reader = factory.createXMLStreamReader(UnicodeText.reader(part));
        boolean shared = false;
        while (reader.hasNext()) {
            if (reader.next() != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            String element = reader.getLocalName();
            if (element.equals("Override")) {
                hasStyles |= String.valueOf(reader.getAttributeValue(null, "ContentType"))
                        .endsWith("styles+xml");
            } else if (element.equals("si")) {
                sharedStrings++;
            } else if (element.equals("c")) {
                cell(String.valueOf(reader.getAttributeValue(null, "r")));
                shared = "s".equals(reader.getAttributeValue(null, "t"));
            } else if (element.equals("v") && shared) {
                double text = Amount.of(reader.getElementText()).number();
                largestStringIndex = text >= 0 ? Math.max(largestStringIndex, (long) text) : Long.MAX_VALUE;
            }
        }
    }

    private void cell(String reference) {
        int characters = 0;
        while (characters < reference.length() && !Character.isDigit(reference.charAt(characters))) {
            characters++;
        }
        if (characters > MAX_COLUMN_LETTERS && !reference.equals("null")) {
            throw DataException.in(
                    file, "is a damaged spreadsheet: there is no cell " + ErrorWording.excerpt(reference));
        }
    }

    /** A stream that fails if a zip entry is longer than the archive's directory declares. */
    private static final class SizeCheckedStream extends FilterInputStream {
        private long left;

        private SizeCheckedStream(InputStream input, long size) {
            super(input);
            this.left = size;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = in.read(into, offset, length);
            left -= Math.max(0, read);
            if (left < 0) {
                throw new IOException("a zip entry is longer than its declared size");
            }
            return read;
        }
    }
}
