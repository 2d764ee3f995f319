package egoist.sim.data;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;

/** A CSV dialect, encoding and compression with which tests write tables. */
public record Spelling(
        char separator, char decimal, boolean quoted, boolean comment, String end, String charset, boolean packed) {
    private static final List<String> CHARSETS = List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM");

    /** Returns a random combination. */
    public static Spelling of(SplittableRandom random) {
        char separator = ",;\t ".charAt(random.nextInt(4));
        return new Spelling(
                separator,
                separator != ',' && random.nextBoolean() ? ',' : '.',
                random.nextInt(4) == 0,
                random.nextInt(3) == 0,
                List.of("\n", "\r\n", "\r").get(random.nextInt(3)),
                CHARSETS.get(random.nextInt(CHARSETS.size())),
                random.nextInt(4) == 0);
    }

    /** Writes a table, with empty lines at random positions. */
    public byte[] write(List<List<String>> rows, SplittableRandom random) {
        byte[] text = text(rows, random).getBytes(Charset.forName(charset));
        if (!packed) {
            return text;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private String text(List<List<String>> rows, SplittableRandom random) {
        StringBuilder text = new StringBuilder(comment ? "# measured by us" + end : "");
        for (List<String> row : rows) {
            List<String> cells = new ArrayList<>();
            row.forEach(cell -> cells.add(cell(cell)));
            text.append(String.join(String.valueOf(separator), cells)).append(end);
            text.append(random.nextInt(9) == 0 ? end : "");
        }
        return text.toString();
    }

    private String cell(String given) {
        boolean number = given.matches("-?[0-9]+(\\.[0-9]+)?");
        String text = number ? given.replace('.', decimal) : given;
        boolean needed = !number
                && (text.indexOf(separator) >= 0
                        || text.indexOf('"') >= 0
                        || text.indexOf(';') >= 0
                        || text.indexOf(',') >= 0);
        return quoted || needed ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
