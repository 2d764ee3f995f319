package egoist.sim.report.csv;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A list of CSV rows that stores all its fields in one character buffer. The millions of rows of a large simulation
 * then need a tenth of the memory that lists of strings would need. Rows can be appended but not changed.
 */
public final class PackedRows extends AbstractList<List<String>> {
    /** The length of a field precedes it, as characters that add up to it; this one means that more follow. */
    private static final char MORE = 255;

    private final StringBuilder text = new StringBuilder();
    private int[] starts = new int[2];
    private int size;

    @Override
    public boolean add(List<String> row) {
        for (String field : row) {
            int length = field.length();
            for (; length >= MORE; length -= MORE) {
                text.append(MORE);
            }
            text.append((char) length).append(field);
        }
        if (++size == starts.length) {
            starts = Arrays.copyOf(starts, 2 * size);
        }
        starts[size] = text.length();
        return true;
    }

    @Override
    public List<String> get(int index) {
        List<String> row = new ArrayList<>();
        for (int at = starts[Objects.checkIndex(index, size)]; at < starts[index + 1]; ) {
            int length = 0;
            do {
                length += text.charAt(at);
            } while (text.charAt(at++) == MORE);
            row.add(text.substring(at, at + length));
            at += length;
        }
        return row;
    }

    @Override
    public int size() {
        return size;
    }
}
