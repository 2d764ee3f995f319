package egoist.node.pubsub.store;

import egoist.node.files.DurableFiles;
import egoist.node.state.DataDirectory;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A marker file that tells a restarted node whether messages that it published before the restart may have been lost.
 * The risk concerns <em>non-durable</em> messages, which are kept only in memory. Such a message is safe once a
 * neighbour has confirmed receiving it. The marker is separate from the node's message database, because publishing
 * such messages never opens the database, and the database may be disabled. Thread-safe.
 *
 * <p>The first non-durable message after a start creates the file and syncs it to disk. A shutdown with all messages
 * confirmed deletes the file.
 *
 * <p>In between, the file's content shows the current state: the machine's boot id means that all messages are
 * confirmed, and anything else means that some may not be. Changes of the content are not synced, because that would
 * delay publishers. A reboot may lose such a change, but it also changes the boot id, so the file then counts as
 * unconfirmed.
 */
public final class UnconfirmedFile {
    private static final String NAME = "unconfirmed";

    /** Overwrites the start of the boot id in the file while messages are unconfirmed. */
    private static final byte[] UNCONFIRMED = {'?'};

    private final Path directory;
    private final Path file;
    private final byte[] bootId;
    private final Consumer<List<NodeProblem>> problems;
    private boolean created;
    private boolean marked;
    private boolean failing;
    private boolean closed;

    /**
     * Creates the object without touching the disk.
     *
     * @param bootId identifies this start of the machine; empty if it is unknown
     */
    public UnconfirmedFile(Path directory, String bootId, Consumer<List<NodeProblem>> problems) {
        this.directory = directory;
        this.file = directory.resolve(NAME);
        this.bootId = bootId.getBytes(StandardCharsets.US_ASCII);
        this.problems = problems;
    }

    /** Returns whether the previous run may have ended with unconfirmed messages. Call it before the other methods. */
    public synchronized boolean open() {
        created = Files.exists(file);
        try (InputStream in = Files.newInputStream(file)) {
            marked = bootId.length == 0 || !Arrays.equals(bootId, in.readNBytes(bootId.length));
        } catch (IOException e) {
            marked = created;
        }
        return marked;
    }

    /** Records that a message has been accepted. */
    public synchronized void mark() {
        if (!marked) {
            marked = true;
            write();
        }
    }

    /** Removes the mark if all messages are confirmed, and repeats a failed write. */
    public synchronized void update(BooleanSupplier confirmed) {
        if (marked && confirmed.getAsBoolean()) {
            marked = false;
            write();
        } else if (failing) {
            write();
        }
    }

    private void write() {
        if (closed) {
            return; // another run may own the directory by now
        }
        try {
            if (!created) {
                // An empty file counts as marked, and fits on a full disk.
                DurableFiles.write(file, new byte[0], DurableFiles.Readers.EVERYONE);
                created = true;
            }
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                out.write(marked ? UNCONFIRMED : bootId);
            }
            if (failing) {
                problems.accept(List.of());
            }
            failing = false;
        } catch (IOException e) {
            failed(e);
        }
    }

    private void failed(IOException e) {
        if (!failing) {
            problems.accept(List.of(DataDirectory.unwritable(directory, e)));
        }
        failing = true;
    }

    public synchronized void close(boolean confirmed) {
        try {
            if (!confirmed) {
                mark();
            } else if (created && !closed) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            failed(e);
        }
        closed = true;
    }
}
