package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.MatrixCleaner;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a square matrix of network measurements, or a series of such matrices, from a NumPy file ({@code .npy}). The
 * file consists of a magic string, a version, the length of the header, the header as a Python literal, and the
 * numbers. This class parses the format itself, because the Java libraries for it are unmaintained or need another
 * language's runtime.
 */
final class NumpyFormat implements FileFormat {
    private static final int MAX_HEADER_LENGTH = 1 << 16;
    private static final Pattern TYPE = Pattern.compile("'descr'\\s*:\\s*'([<>|=])([fiu])([1248])'");
    private static final Pattern SHAPE =
            Pattern.compile("'shape'\\s*:\\s*\\(((?:\\s*+\\d++L?+\\s*+,)*+(?:\\s*+\\d++L?+)?+\\s*+)\\)");
    private static final Pattern FORTRAN_ORDER = Pattern.compile("'fortran_order'\\s*:\\s*True");

    /** The shape and number type that the header declares. */
    private record Layout(int matrices, int size, boolean columnMajor, char kind, int bytes, ByteOrder order) {}

    @Override
    public String id() {
        return "numpy";
    }

    @Override
    public String name() {
        return "NumPy array";
    }

    @Override
    public String describes() {
        return "a square array of numbers saved by numpy.save (.npy); round trips in ms";
    }

    @Override
    public boolean recognises(DataFile file) {
        return file.beginsWith(DataFile.NUMPY_MAGIC);
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        List<Measurements> series = readSeries(file, options);
        if (series.size() > 1) {
            throw DataException.in(
                    file.path(),
                    "holds " + series.size() + " matrices; the latency model 'snapshots' reads them as a series");
        }
        return series.get(0);
    }

    @Override
    public List<Measurements> readSeries(DataFile file, ReadOptions options) {
        try (DataInputStream input = new DataInputStream(new BufferedInputStream(file.stream(), 1 << 16))) {
            Layout layout = layout(file, header(file, input));
            double[][] numbers = numbers(layout, input);
            ValueScale scale = ValueScale.conventional(options, DelayKind.ROUND_TRIP);
            List<Measurements> all = new ArrayList<>();
            for (int matrix = 1; matrix <= layout.matrices(); matrix++) {
                int[][] values = values(file, numbers, scale, layout.columnMajor());
                all.add(new MatrixCleaner(file, scale, values)
                        .measurements(name(), List.of(), "", List.of(), List.of())
                        .withChoices(choices -> choices.withColumns("rows", "columns", "")));
                numbers = matrix < layout.matrices() ? numbers(layout, input) : numbers;
            }
            return all;
        } catch (EOFException e) {
            throw new DataException(file.path() + ": is cut short: it has fewer numbers than its header declares", e);
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), e);
        }
    }

    private static String header(DataFile file, DataInputStream input) throws IOException {
        input.skipNBytes(DataFile.NUMPY_MAGIC.length());
        int version = input.readUnsignedByte();
        input.readUnsignedByte();
        byte[] length = input.readNBytes(version == 1 ? 2 : 4);
        ByteBuffer size = ByteBuffer.wrap(Arrays.copyOf(length, 4)).order(ByteOrder.LITTLE_ENDIAN);
        int headerLength = size.getInt();
        if (version > 3 || headerLength < 0 || headerLength > MAX_HEADER_LENGTH) {
            throw DataException.in(file.path(), "is not a supported NumPy array (version " + version + ")");
        }
        return new String(input.readNBytes(headerLength), StandardCharsets.ISO_8859_1);
    }

    private static Layout layout(DataFile file, String header) {
        Matcher type = TYPE.matcher(header);
        Matcher shape = SHAPE.matcher(header);
        if (!type.find()
                || !shape.find()
                || (type.group(2).equals("f") && type.group(3).equals("1"))) {
            throw DataException.in(
                    file.path(), "holds no plain numbers; save it with numpy.save(file, array.astype(float))");
        }
        long[] sizes = Arrays.stream(shape.group(1).replace("L", "").split(","))
                .map(String::strip)
                .filter(size -> !size.isEmpty())
                .mapToLong(size -> size.length() > 9 ? Integer.MAX_VALUE : Long.parseLong(size))
                .toArray();
        int last = sizes.length - 1;
        if (last < 1 || last > 2 || sizes[last] != sizes[last - 1] || sizes[last] < 2) {
            throw DataException.in(
                    file.path(),
                    "has the shape (" + shape.group(1).strip() + "); a matrix must be square, as (40, 40) is");
        }
        long matrices = last == 2 ? sizes[0] : 1;
        if (matrices < 1) {
            throw DataException.in(file.path(), "holds no matrix");
        }
        if (sizes[last] > Measurements.MAX_NODES
                || matrices * sizes[last] > MatrixRows.MAX_STACKED_ROWS
                || matrices * sizes[last] * sizes[last] > MatrixRows.MAX_CELLS) {
            throw DataException.in(
                    file.path(),
                    "has the shape (" + shape.group(1).strip() + "); at most " + Measurements.MAX_NODES + " nodes and "
                            + MatrixRows.MAX_CELLS + " numbers are supported");
        }
        boolean columnMajor = FORTRAN_ORDER.matcher(header).find();
        if (columnMajor && last == 2) {
            throw DataException.in(file.path(), "is a stack in Fortran order; save it with numpy.ascontiguousarray");
        }
        return new Layout(
                (int) matrices,
                (int) sizes[last],
                columnMajor,
                type.group(2).charAt(0),
                Integer.parseInt(type.group(3)),
                type.group(1).equals(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads one matrix. Rows are allocated as they are read, so that a false header cannot exhaust the heap. */
    private static double[][] numbers(Layout layout, DataInputStream input) throws IOException {
        double[][] numbers = new double[layout.size()][];
        byte[] line = new byte[layout.size() * layout.bytes()];
        for (int row = 0; row < numbers.length; row++) {
            input.readFully(line);
            ByteBuffer buffer = ByteBuffer.wrap(line).order(layout.order());
            numbers[row] = new double[numbers.length];
            for (int column = 0; column < numbers.length; column++) {
                numbers[row][column] = number(buffer, layout);
            }
        }
        return numbers;
    }

    private static double number(ByteBuffer buffer, Layout layout) {
        boolean unsigned = layout.kind() == 'u';
        if (layout.kind() == 'f') {
            return layout.bytes() == 8
                    ? buffer.getDouble()
                    : layout.bytes() == 4 ? buffer.getFloat() : half(buffer.getShort());
        }
        return switch (layout.bytes()) {
            case 1 -> unsigned ? buffer.get() & 0xff : buffer.get();
            case 2 -> unsigned ? buffer.getShort() & 0xffff : buffer.getShort();
            case 4 -> unsigned ? buffer.getInt() & 0xffffffffL : buffer.getInt();
            default -> buffer.getLong();
        };
    }

    /** Decodes an IEEE 754 half-precision number: a sign, 5 bits of exponent and 10 bits of fraction. */
    private static double half(short bits) {
        int exponent = bits >> 10 & 0x1f;
        int fraction = bits & 0x3ff;
        double size = exponent == 0
                ? fraction * 0x1p-24
                : exponent == 0x1f
                        ? (fraction == 0 ? Double.POSITIVE_INFINITY : Double.NaN)
                        : (1024 + fraction) * StrictMath.pow(2, exponent - 25);
        return bits < 0 ? -size : size;
    }

    private static int[][] values(DataFile file, double[][] numbers, ValueScale scale, boolean columnMajor) {
        int size = numbers.length;
        int[][] values = new int[size][size];
        for (int row = 0; row < size; row++) {
            for (int column = 0; column < size; column++) {
                double number = columnMajor ? numbers[column][row] : numbers[row][column];
                int value = Double.isInfinite(number) ? ValueScale.MISSING : scale.value(number);
                if (value == ValueScale.TOO_LARGE && row != column) {
                    throw DataException.in(
                                    file.path(),
                                    "row " + (row + 1) + ", column " + (column + 1) + ": " + number + " is too large; "
                                            + ValueScale.smallerUnits(
                                                    scale.options().quantity()))
                            .proposing(ValueScale.smallerUnit(scale.options().quantity()));
                }
                values[row][column] = value;
            }
        }
        return values;
    }
}
