package egoist.sim.history;

import egoist.protocol.overlay.OverlayEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.io.NumberOutput;

/**
 * Writes the joins, departures and changes of links of one simulation to compressed CSV files as they happen. It also
 * writes the numbers that neighbour selection policies report during the simulation. Not thread-safe.
 */
public final class HistoryWriter implements Consumer<OverlayEvent>, AutoCloseable {
    /** The name of the file of a simulation, and of the file that joins those of all simulations. */
    public static final String FILE = "history.csv.gz";

    /**
     * The name of a second file, which a simulation with two-way links has. Its events say when a peer can send back
     * over a link that another peer opened. The first file cannot show that, because it follows only the peer that
     * opened each link.
     */
    static final String BACK_FILE = "back.csv.gz";

    /** The name of the file with the numbers that policies have recorded. It exists only if there are any. */
    public static final String RECORDS_FILE = "records.csv.gz";

    /** The names of all files that a history may have. */
    public static final List<String> FILES = List.of(FILE, BACK_FILE, RECORDS_FILE);

    static final String HEADER = "time_s,event,peer,other,cause";
    static final List<String> KINDS = labels(OverlayEvent.Kind.values());
    static final List<String> CAUSES = labels(OverlayEvent.Cause.values());

    private final RowWriter events;
    private final RowWriter back;
    private final RowWriter records;

    /** Prepares to replace the files in a folder, unless a checkpoint {@linkplain #resume resumes} them. */
    public HistoryWriter(Path folder) {
        this.events = new RowWriter(folder.resolve(FILE), HEADER);
        this.back = new RowWriter(folder.resolve(BACK_FILE), HEADER);
        this.records = new RowWriter(folder.resolve(RECORDS_FILE), "time_s,peer,name,value");
    }

    /** The sizes of the files in bytes; the last two are 0 if they have no rows. */
    public record Sizes(long events, long back, long records) {}

    /** Returns the writer of {@link #BACK_FILE}. */
    public Consumer<OverlayEvent> back() {
        return event -> back.write(row(event));
    }

    private static List<String> labels(Enum<?>[] values) {
        return Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Continues after an earlier call of {@link #sync}, whose result is given. Later rows in the files are dropped. */
    public void resume(Sizes sizes) throws IOException {
        events.check(sizes.events);
        if (sizes.back > 0) {
            back.check(sizes.back);
        }
        if (sizes.records > 0) {
            records.check(sizes.records);
        }
        events.resume(sizes.events);
        back.resume(sizes.back);
        records.resume(sizes.records);
    }

    @Override
    public void accept(OverlayEvent event) {
        events.write(row(event));
    }

    private static String row(OverlayEvent event) {
        String other = event.other() == OverlayEvent.NOBODY ? "" : Integer.toString(event.other());
        return seconds(event.timeMicros()) + "," + KINDS.get(event.kind().ordinal()) + "," + event.peer() + "," + other
                + "," + CAUSES.get(event.cause().ordinal());
    }

    /** Writes a number that a policy has recorded, without rounding it. */
    public void recorded(int peer, long atMicros, String name, double value) {
        // The digits of Double.toString depend on the version of Java.
        records.write(seconds(atMicros) + "," + peer + "," + name + "," + NumberOutput.toString(value, true));
    }

    /** Formats a time as the files have it. */
    public static String seconds(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }

    /** Makes the rows so far readable and durable, and returns the sizes of the files. More rows may follow. */
    public Sizes sync() {
        try {
            return new Sizes(events.sync(), back.syncIfUsed(), records.syncIfUsed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the history in a folder exists and passes its checksums. */
    public static boolean isIntact(Path folder) {
        try {
            for (String name : FILES) {
                Path file = folder.resolve(name);
                if ((name.equals(FILE) || Files.exists(file)) && !GzipMembers.areIntact(file, Files.size(file))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Releases the files. Only {@link #sync} completes them. */
    @Override
    public void close() {
        try (back;
                records) {
            events.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
