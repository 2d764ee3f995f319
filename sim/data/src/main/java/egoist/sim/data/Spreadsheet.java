package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.sim.input.DataException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/**
 * Reads one sheet of an Excel workbook ({@code .xlsx}) as rows of text. Dates are converted to ISO 8601, durations to
 * seconds, and percentages to a number followed by {@code %}.
 */
final class Spreadsheet {
    /** The first four bytes of a zip archive, and therefore of a workbook. */
    static final int MAGIC = 0x504b0304;

    /** The first four bytes of a workbook of Excel 2003 and earlier. */
    static final int XLS_MAGIC = 0xd0cf11e0;

    /**
     * The maximum distance between two neighbouring used columns. A wider gap is taken to separate the table from
     * notes beside it, and its empty columns are dropped.
     */
    private static final int MAX_GAP = 100;

    /**
     * The maximum number of cells in a sheet, counting empty ones. The library that reads workbooks pads each row up
     * to its last cell, so a sheet with many cells far to the right would take minutes.
     */
    private static final long MAX_PADDED_CELLS = 100_000_000;

    /** The part of a sheet that holds data: the indexes of the used columns and the number of non-empty rows. */
    private record Extent(int[] columns, int rows) {}

    private Spreadsheet() {}

    /**
     * Passes the non-empty rows of a sheet to {@code rows}.
     *
     * @param name the name of the sheet or its number from 1; null for the first visible sheet that holds a table
     * @return which sheet this is if there are several; otherwise empty
     */
    static String read(Path file, byte[] bytes, @Nullable String name, Consumer<List<String>> rows) throws IOException {
        SpreadsheetCheck check = new SpreadsheetCheck(file);
        check.check(bytes);
        try (ReadableWorkbook workbook =
                new ReadableWorkbook(new ByteArrayInputStream(bytes), new ReadingOptions(check.hasStyles(), false))) {
            List<Sheet> all = workbook.getSheets().toList();
            List<Sheet> visible = all.stream()
                    .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                    .toList();
            for (Sheet sheet : name == null ? visible : List.of(find(file, all, name))) {
                Extent extent = extent(file, sheet);
                if (extent.rows > 1 && extent.columns.length > 1) {
                    readRows(sheet, extent, rows);
                    return visible.size() == 1 && name == null
                            ? ""
                            : "sheet '" + sheet.getName() + "' of " + Math.max(visible.size(), sheet.getIndex() + 1);
                }
            }
        } catch (DataException e) {
            throw e;
        } catch (RuntimeException e) {
            // The library that reads workbooks reports most kinds of damage with general runtime exceptions.
            throw new DataException(file + ": is a damaged spreadsheet: " + e.getMessage(), e);
        }
        throw DataException.in(
                file,
                name == null
                        ? "is a spreadsheet without a table on a visible sheet"
                        : "has no table on sheet '" + name + "'");
    }

    private static Sheet find(Path file, List<Sheet> sheets, String name) {
        List<String> names = sheets.stream().map(Sheet::getName).toList();
        return sheets.stream()
                .filter(sheet -> sheet.getName().equalsIgnoreCase(name))
                .findFirst()
                .or(() -> sheets.stream()
                        .filter(sheet -> Integer.toString(sheet.getIndex() + 1).equals(name))
                        .findFirst())
                .orElseThrow(() -> DataException.in(
                        file,
                        "has no sheet '" + name + "'; its sheets are " + ErrorWording.list(names, 12)
                                + ErrorWording.didYouMean(name, names)));
    }

    private static Extent extent(Path file, Sheet sheet) throws IOException {
        BitSet used = new BitSet();
        int rows = 0;
        long cells = 0;
        try (Stream<Row> stream = sheet.openStream()) {
            for (Row row : (Iterable<Row>) stream::iterator) {
                cells += row.getCellCount();
                if (cells > MAX_PADDED_CELLS) {
                    throw DataException.in(
                            file,
                            "spans more than " + MAX_PADDED_CELLS
                                    + " cells; delete the cells far beside the table, or save it as CSV");
                }
                boolean any = false;
                for (int column = 0; column < row.getCellCount(); column++) {
                    if (!raw(row.getCell(column)).isEmpty()) {
                        used.set(column);
                        any = true;
                    }
                }
                rows += any ? 1 : 0;
            }
        }
        int[] columns = IntStream.range(Math.max(0, used.nextSetBit(0)), used.length())
                .filter(column -> used.nextSetBit(column) - used.previousSetBit(column) <= MAX_GAP)
                .toArray();
        return new Extent(columns, rows);
    }

    private static void readRows(Sheet sheet, Extent extent, Consumer<List<String>> rows) throws IOException {
        SpreadsheetCells cells = new SpreadsheetCells();
        try (Stream<Row> stream = sheet.openStream()) {
            for (Row row : (Iterable<Row>) stream::iterator) {
                List<String> texts = Arrays.stream(extent.columns)
                        .mapToObj(column -> column < row.getCellCount() && row.getCell(column) != null
                                ? cells.text(row.getCell(column))
                                : "")
                        .toList();
                if (texts.stream().anyMatch(text -> !text.isEmpty())) {
                    rows.accept(texts);
                }
            }
        }
    }

    static String raw(@Nullable Cell cell) {
        String text = cell == null ? null : cell.getRawValue();
        return text == null ? "" : text.strip();
    }
}
