package egoist.sim.data;

import egoist.io.FileTrouble;
import egoist.io.UnicodeText;
import egoist.sim.input.DataException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.input.CharacterFilterReader;
import org.jspecify.annotations.Nullable;

/**
 * A data file that the user supplied, or a folder of such files. This class hides how the content is stored: it
 * decompresses gzip, decodes the text, and presents one sheet of an Excel workbook ({@code .xlsx}) as CSV. Input that
 * is damaged or exceeds a size limit causes a {@link DataException}.
 */
public final class DataFile {
    /** The most bytes, after decompression, of a file that is held in memory as a whole. */
    static final int MAX_BYTES = 256 << 20;

    /** The number of characters at the start of a file that are examined to recognize its format. */
    public static final int BEGINNING = 1 << 18;

    /** The first bytes of a NumPy array, which is not text. */
    public static final String NUMPY_MAGIC = "\u0093NUMPY";

    private static final int MAX_FILES = 10_000;
    private static final int BUFFER_SIZE = 1 << 16;
    private static final Pattern ARCHIVE = Pattern.compile("(?i)\\.(tar|tar\\.gz|tgz|xz|bz2|zst|7z)$");

    private enum Source {
        FOLDER,
        FILE,
        WORKBOOK,
        /** The content is a table that {@link TableBuilder} made from another format. */
        CONVERTED
    }

    private final Path path;
    private final Source source;

    /**
     * The contents in memory, for input that cannot simply be reopened: a pipe, a workbook, or a table converted from
     * another format.
     */
    private final byte @Nullable [] content;

    private final @Nullable String sheetName;

    private @Nullable Sheet sheet;

    /** A sheet as CSV in UTF-8, so that every reader of tables also reads workbooks. */
    private record Sheet(byte[] csv, String description) {}

    private @Nullable String beginning;
    private @Nullable TableDialect dialect;

    private DataFile(Path path, Source source, byte @Nullable [] content, @Nullable String sheetName) {
        this.path = path;
        this.source = source;
        this.content = content;
        this.sheetName = sheetName;
    }

    /** @throws DataException if the file does not exist, is empty or may not be read */
    public static DataFile of(Path path) {
        if (Files.isDirectory(path)) {
            return new DataFile(path, Source.FOLDER, null, null);
        }
        boolean pipe = Files.exists(path) && !Files.isRegularFile(path);
        try (InputStream raw = Files.newInputStream(path)) {
            byte[] start = pipe ? readAll(raw, path) : raw.readNBytes(Integer.BYTES);
            if (pipe || magic(start) != Spreadsheet.MAGIC) {
                return of(path, start, pipe);
            }
            return inMemory(path, readAll(new SequenceInputStream(new ByteArrayInputStream(start), raw), path));
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** Wraps bytes in memory under the name of a file. */
    static DataFile inMemory(Path name, byte[] content) {
        return of(name, content, true);
    }

    /** Wraps the CSV text, in UTF-8, to which another file was converted. */
    static DataFile converted(DataFile original, byte[] table) {
        return new DataFile(original.path, Source.CONVERTED, table, null);
    }

    /** @param whole whether {@code content} is the whole file rather than its first bytes */
    private static DataFile of(Path path, byte[] content, boolean whole) {
        if (content.length == 0) {
            throw DataException.in(path, "is empty");
        }
        if (ARCHIVE.matcher(path.toString()).find()) {
            throw DataException.in(
                    path, "is an archive, or is compressed with another tool than gzip; unpack it first");
        }
        if (magic(content) == Spreadsheet.XLS_MAGIC) {
            throw DataException.in(path, "is a spreadsheet in the old .xls format; save it as .xlsx or CSV");
        }
        return new DataFile(
                path,
                magic(content) == Spreadsheet.MAGIC ? Source.WORKBOOK : Source.FILE,
                whole ? content : null,
                null);
    }

    private static int magic(byte[] start) {
        return start.length < Integer.BYTES ? 0 : ByteBuffer.wrap(start).getInt();
    }

    /** Returns this workbook with another sheet selected, by name or by number from 1. */
    public DataFile withSheet(String name) {
        if (source != Source.WORKBOOK) {
            throw DataException.in(path, "is not a workbook (.xlsx), so the setting 'sheet' does not apply");
        }
        return new DataFile(path, source, content, name);
    }

    /**
     * Returns a description of the selected sheet if the file is a workbook with several sheets; otherwise an empty
     * string.
     */
    public String part() {
        return sheet == null ? "" : sheet.description();
    }

    public Path path() {
        return path;
    }

    /** Returns the last part of the path, without {@code .gz}. */
    public String name() {
        Path name = path.getFileName();
        return name == null ? "" : name.toString().replaceFirst("(?i)\\.gz$", "");
    }

    public boolean isFolder() {
        return source == Source.FOLDER;
    }

    /**
     * Returns whether the text is CSV that was generated from another format. Such text always uses commas, and its
     * line numbers are not those of the original file.
     */
    public boolean isConverted() {
        return source == Source.CONVERTED;
    }

    /** Returns the files of a folder that are not empty. */
    public List<DataFile> nonEmptyFiles() {
        return paths().stream()
                .filter(file -> file.toFile().length() > 0)
                .map(DataFile::of)
                .toList();
    }

    /** Returns the paths of the files in a folder without opening them. */
    public List<Path> paths() {
        try (Stream<Path> files = Files.list(path)) {
            List<Path> found = files.filter(file -> Files.isRegularFile(file)
                            && !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .limit(MAX_FILES + 1L)
                    .toList();
            if (found.size() > MAX_FILES) {
                throw DataException.in(path, "holds more than " + MAX_FILES + " files");
            }
            return found;
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** Opens a new stream of the decompressed bytes. */
    public InputStream stream() {
        if (isFolder()) {
            throw DataException.in(path, "is a directory; a file is needed");
        }
        try {
            if (source == Source.WORKBOOK && content != null) {
                if (sheet == null) {
                    TableBuilder table = new TableBuilder(this);
                    String description = Spreadsheet.read(path, content, sheetName, table::add);
                    sheet = new Sheet(table.bytes(), description);
                }
                return new ByteArrayInputStream(sheet.csv());
            }
            InputStream buffered = new BufferedInputStream(
                    content == null ? Files.newInputStream(path) : new ByteArrayInputStream(content), BUFFER_SIZE);
            buffered.mark(2);
            boolean compressed = buffered.read() == 0x1f && buffered.read() == 0x8b;
            buffered.reset();
            return compressed ? new BoundedGzipStream(buffered) : buffered;
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /**
     * Opens a new reader of the decoded text, with line endings as they are in the file. It drops all byte order marks,
     * because a file that was concatenated from several has one for each part, which would invisibly change a name.
     */
    public Reader reader() {
        return new CharacterFilterReader(UnicodeText.reader(stream()), '\ufeff');
    }

    /** Returns the first 262,144 characters of the text, from which the format is recognized; empty for a folder or a NumPy array. */
    public String beginning() {
        String known = beginning;
        if (known == null) {
            known = isFolder() || beginsWith(NUMPY_MAGIC) ? "" : readText(BEGINNING);
            beginning = known;
        }
        return known;
    }

    /** Returns the separators and title lines that are detected when the text is read as a table. */
    public TableDialect dialect() {
        TableDialect known = dialect;
        if (known == null) {
            known = TableDialect.of(this);
            dialect = known;
        }
        return known;
    }

    /** Returns whether the decompressed file starts with these bytes, given as characters of ISO 8859-1. */
    public boolean beginsWith(String mark) {
        if (isFolder()) {
            return false;
        }
        try (InputStream input = stream()) {
            return mark.equals(new String(input.readNBytes(mark.length()), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** Returns at most {@code max} characters from the start of the text, with {@code \n} as the line ending. */
    public String readText(int max) {
        StringBuilder result = new StringBuilder();
        char[] buffer = new char[BUFFER_SIZE];
        boolean afterCarriageReturn = false;
        try (Reader reader = reader()) {
            for (int count = reader.read(buffer);
                    count >= 0;
                    count = result.length() < max ? reader.read(buffer) : -1) {
                // Each character needs up to six bytes of heap: two in the builder, two more when the builder doubles
                // its capacity, and two in the final string.
                HeapLimit.require(path, 6L * result.length());
                for (int i = 0; i < count; i++) {
                    char character = buffer[i];
                    if (character != '\n' || !afterCarriageReturn) {
                        result.append(character == '\r' ? '\n' : character);
                    }
                    afterCarriageReturn = character == '\r';
                }
            }
        } catch (IOException e) {
            throw unreadable(path, e);
        }
        return result.substring(0, Math.min(max, result.length()));
    }

    private static byte[] readAll(InputStream input, Path path) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER_SIZE];
        for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
            if (all.size() + count > MAX_BYTES) {
                throw tooLarge(path);
            }
            HeapLimit.require(path, 3L * (all.size() + count));
            all.write(buffer, 0, count);
        }
        return all.toByteArray();
    }

    private static DataException tooLarge(Path path) {
        return DataException.in(path, "holds more than " + (MAX_BYTES >> 20) + " MB, the limit for this format");
    }

    /** Returns the error for a file that cannot be opened or whose compressed data is damaged. */
    public static DataException unreadable(Path path, IOException cause) {
        return new DataException(path + ": " + reason(cause), cause);
    }

    private static String reason(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (cause instanceof EOFException) {
            return "the compressed data is cut short";
        }
        if (cause instanceof CharacterCodingException) {
            return UnicodeText.REFUSAL;
        }
        return "cannot be read: " + FileTrouble.reason(cause);
    }

    /** Returns the path of {@code NAME.KIND.csv} in the folder of a file {@code NAME.csv}, which may be compressed. */
    public static Path beside(Path file, String kind) {
        String stem = String.valueOf(file.getFileName()).replaceFirst("(?i)(\\.csv)?(\\.gz)?$", "");
        return file.resolveSibling(stem + "." + kind + ".csv");
    }
}
