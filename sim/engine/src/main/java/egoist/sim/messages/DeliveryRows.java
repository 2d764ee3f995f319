package egoist.sim.messages;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * Writes raw data about the messages that peers publish during one simulation to two compressed CSV files, while the
 * simulation runs. One file has a row for each message and receiver, and the other has each peer's traffic. No field
 * needs CSV quoting, because the only text fields are names made of letters, digits, '-' and '_'.
 */
public final class DeliveryRows implements AutoCloseable {
    /** The names of the file of deliveries and of the file of the peers' bytes. */
    public static final List<String> FILES = List.of("deliveries.csv.gz", "traffic.csv.gz");

    private static final int BUFFER_BYTES = 1 << 16;
    private static final MathContext DIGITS = new MathContext(12);

    private final Writer deliveries;
    private final Writer traffic;
    private final String className;

    private DeliveryRows(Writer deliveries, Writer traffic, String className) {
        this.deliveries = deliveries;
        this.traffic = traffic;
        this.className = className;
    }

    /** Creates or replaces the files in a folder. */
    public static DeliveryRows in(Path folder) {
        try {
            Files.createDirectories(folder);
            DeliveryRows rows = new DeliveryRows(
                    compressed(folder.resolve(FILES.get(0))), compressed(folder.resolve(FILES.get(1))), "");
            rows.deliveries.write("class,message,published_s,source,source_left,receiver,sender,hops,time_ms\n");
            rows.traffic.write(
                    "class,peer,group,weight,uplink_mbps,sent_bytes,notice_bytes,received_bytes,needed_bytes\n");
            return rows;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a file for text that is compressed with gzip. */
    public static Writer compressed(Path file, OpenOption... options) throws IOException {
        OutputStream bytes = new GZIPOutputStream(Files.newOutputStream(file, options), BUFFER_BYTES);
        return new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), BUFFER_BYTES);
    }

    /** Returns a view that writes the rows of one class into the same files. */
    DeliveryRows ofClass(String name) {
        return new DeliveryRows(deliveries, traffic, name);
    }

    /** Returns the fields that all rows of a message share. */
    String message(long number, long micros, int source, boolean sourceLeft) {
        return className
                + ','
                + number
                + ','
                + BigDecimal.valueOf(micros, 6).toPlainString()
                + ','
                + source
                + (sourceLeft ? ",1," : ",0,");
    }

    /** @param micros the time from the publication to the delivery; negative if the receiver was missed */
    void delivery(String message, int receiver, int sender, int hops, int micros) {
        String outcome = micros < 0
                ? ",,"
                : sender + "," + hops + ',' + BigDecimal.valueOf(micros, 3).toPlainString();
        write(deliveries, message + receiver + ',' + outcome + '\n');
    }

    void peer(int peer, String group, double weight, PeerBytes bytes) {
        write(
                traffic,
                className
                        + ','
                        + peer
                        + ','
                        + group
                        + ','
                        + text(weight)
                        + ','
                        + text(bytes.uplinkMbps()[peer])
                        + ','
                        + (bytes.payload()[peer] + bytes.notices()[peer])
                        + ','
                        + bytes.notices()[peer]
                        + ','
                        + bytes.received()[peer]
                        + ','
                        + bytes.needed()[peer]
                        + '\n');
    }

    private static String text(double number) {
        return new BigDecimal(number, DIGITS).stripTrailingZeros().toPlainString();
    }

    private static void write(Writer file, String row) {
        try {
            file.write(row);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (deliveries) {
            traffic.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
