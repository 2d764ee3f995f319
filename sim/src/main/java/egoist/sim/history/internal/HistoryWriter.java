package egoist.sim.history.internal;

import egoist.protocol.overlay.OverlayEvent;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes the events of one cell to a compressed CSV file as they happen. Not thread-safe. */
public final class HistoryWriter implements Consumer<OverlayEvent>, AutoCloseable {
    /** The name of the file of a cell, and of the file that joins those of all cells. */
    public static final String FILE = "history.csv.gz";

    /**
     * The name of a second file of a simulated cell with two-way links. Its events say when a peer can send to one whose links are
     * two-way, which the first file cannot show, because it follows only the end that chose a link.
     */
    static final String BACK_FILE = "back.csv.gz";

    static final String HEADER = "time_s,event,peer,other,cause";
    static final List<String> KINDS = labels(OverlayEvent.Kind.values());
    static final List<String> CAUSES = labels(OverlayEvent.Cause.values());

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;

    /** The number of bytes at the start of the file that hold the events before the open gzip member. */
    private long keptBytes;

    private @Nullable Writer member;
    private @Nullable HistoryWriter back;

    /** Prepares to replace the file in a folder. It is first touched by an event, so that a checkpoint can still {@link #resume} it. */
    public HistoryWriter(Path folder) {
        this(folder, FILE);
    }

    private HistoryWriter(Path folder, String name) {
        this.file = folder.resolve(name);
    }

    /** The sizes of the two files in bytes; that of the second is 0 if it has no events. */
    public record Sizes(long events, long back) {}

    /** Returns the writer of {@link #BACK_FILE}, which this writer syncs and closes. */
    public HistoryWriter back() {
        if (back == null) {
            back = new HistoryWriter(file.resolveSibling(""), BACK_FILE);
        }
        return back;
    }

    private static List<String> labels(Enum<?>[] values) {
        return Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Continues after an earlier call of {@link #sync}, whose result is given. Later events in the file are dropped. */
    public void resume(Sizes sizes) throws IOException {
        if (!GzipMembers.areIntact(file, sizes.events)) {
            throw new IOException("the history before the checkpoint is missing from " + file);
        }
        if (sizes.back > 0) {
            back().resume(new Sizes(sizes.back, 0));
        }
        keptBytes = sizes.events;
    }

    private Writer out() throws IOException {
        if (member == null) {
            Files.createDirectories(file.resolveSibling(""));
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.truncate(keptBytes);
            }
            OutputStream bytes =
                    new GZIPOutputStream(Files.newOutputStream(file, StandardOpenOption.APPEND), BUFFER_BYTES);
            member = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), BUFFER_BYTES);
            member.write(keptBytes == 0 ? HEADER + '\n' : "");
        }
        return member;
    }

    @Override
    public void accept(OverlayEvent event) {
        String time =
                BigDecimal.valueOf(event.timeMicros(), 6).stripTrailingZeros().toPlainString();
        String other = event.other() == OverlayEvent.NOBODY ? "" : Integer.toString(event.other());
        try {
            out().write(time
                    + ','
                    + KINDS.get(event.kind().ordinal())
                    + ','
                    + event.peer()
                    + ','
                    + other
                    + ','
                    + CAUSES.get(event.cause().ordinal())
                    + '\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the events so far readable and durable, and returns the sizes of the files. More events may follow. */
    public Sizes sync() {
        try {
            out().close();
            member = null;
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(false);
                keptBytes = channel.size();
            }
            return new Sizes(keptBytes, back == null ? 0 : back.sync().events);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the history in a folder exists and passes its checksums. */
    public static boolean isIntact(Path folder) {
        Path events = folder.resolve(FILE);
        Path back = folder.resolve(BACK_FILE);
        try {
            return GzipMembers.areIntact(events, Files.size(events))
                    && (!Files.exists(back) || GzipMembers.areIntact(back, Files.size(back)));
        } catch (IOException e) {
            return false;
        }
    }

    /** Releases the file. Only {@link #sync} completes it. */
    @Override
    public void close() {
        if (back != null) {
            back.close();
        }
        try {
            if (member != null) {
                member.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
