package egoist.node;

import egoist.journal.JournalPieces;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the journal of a peer's inputs to a rotating set of files. The journal rotates at startup and whenever the
 * current file reaches its size limit: older pieces are renamed as {@link JournalPieces} specifies, and the oldest is
 * deleted. If a write fails, the failure is reported and journaling stops, but the node keeps running.
 */
final class JournalFile implements AutoCloseable {
    /** The maximum total size of all journal files (pieces), in bytes. */
    static final long MAX_BYTES = 1L << 30;

    private static final int PIECES = 4;

    private final Path file;
    private final long pieceBytes;
    private final Consumer<String> report;
    private BufferedWriter writer;
    private long written;
    private boolean ended;

    /**
     * Opens a journal.
     *
     * @param maxBytes the maximum total size of all pieces, in bytes
     * @param report receives the reason if journaling stops; must not block
     */
    JournalFile(Path file, long maxBytes, Consumer<String> report) throws IOException {
        this.file = file;
        this.pieceBytes = maxBytes / PIECES;
        this.report = report;
        try {
            this.writer = open(file);
        } catch (IOException e) {
            throw new IOException("the journal " + file + " cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    /** Renames the existing journal files, deletes the oldest, and opens a new one. */
    private static BufferedWriter open(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            List<Path> pieces = new ArrayList<>(List.of(file));
            while (pieces.size() < PIECES) {
                pieces.add(JournalPieces.before(pieces.get(pieces.size() - 1)));
            }
            for (int i = PIECES - 2; i >= 0; i--) {
                if (Files.exists(pieces.get(i))) {
                    Files.move(pieces.get(i), pieces.get(i + 1), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        return Files.newBufferedWriter(file, StandardCharsets.UTF_8);
    }

    /**
     * Appends a line. Never throws, because an exception would prevent the input from reaching the peer, which might
     * wait for it forever.
     */
    synchronized void line(String text) {
        attempt(() -> {
            long bytes = text.length() + 1L;
            if (written > 0 && written + bytes > pieceBytes) {
                writer.close();
                writer = open(file);
                written = 0;
            }
            writer.write(text);
            writer.write('\n');
            written += bytes;
        });
    }

    /** Flushes buffered lines to the operating system, so that they survive a crash of this process. */
    synchronized void flush() {
        attempt(writer::flush);
    }

    private interface Writing {
        void run() throws IOException;
    }

    private void attempt(Writing writing) {
        if (ended) {
            return;
        }
        try {
            writing.run();
        } catch (IOException e) {
            ended = true;
            report.accept("the journal " + file + " ends here: " + FileTrouble.reason(e));
        }
    }

    @Override
    public synchronized void close() {
        attempt(writer::flush);
        ended = true;
        try {
            writer.close();
        } catch (IOException e) {
            // A failure to write the remaining lines was already reported.
        }
    }
}
