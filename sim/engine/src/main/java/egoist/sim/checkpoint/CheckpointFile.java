package egoist.sim.checkpoint;

import egoist.io.AtomicFiles;
import egoist.io.Sha256;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * A file that holds the saved state of a running simulation, so that the simulation can be resumed after an
 * interruption. The file contains a key that identifies the simulation and the software version, the state itself, and
 * a SHA-256 checksum of both. A new checkpoint is written to a temporary file, synced and then renamed over the old
 * one, so a crash never leaves a partial checkpoint.
 */
public final class CheckpointFile {
    private static final String MAGIC = "egoist checkpoint 1";
    private static final int DIGEST_BYTES = 32;

    private final Path file;
    private final String owner;

    /**
     * A callback that writes a checkpoint's content to a stream or reads it from one.
     */
    @FunctionalInterface
    public interface Content<S, R> {
        R pass(S stream) throws IOException;
    }

    /**
     * Thrown if a checkpoint is damaged or was written for another scenario, run or version. The message gives the
     * cause.
     */
    static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnusableException(String message) {
            super(message);
        }
    }

    /**
     * @param file the checkpoint's path; the file need not exist
     * @param owner a key that identifies the scenario, simulation and version; a checkpoint is read only if its key is
     *     equal
     */
    public CheckpointFile(Path file, String owner) {
        this.file = file;
        this.owner = owner;
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Replaces the checkpoint. On failure, the old checkpoint remains and the temporary file is deleted. */
    public void write(Content<OutputStream, ?> content) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".tmp");
        Files.createDirectories(file.toAbsolutePath().getParent());
        AtomicFiles.replace(file, fresh, () -> {
            try (FileChannel channel = FileChannel.open(
                    fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
                DigestOutputStream out = new DigestOutputStream(
                        new BufferedOutputStream(Channels.newOutputStream(channel)), Sha256.digest());
                DataOutputStream header = new DataOutputStream(out);
                header.writeUTF(MAGIC);
                header.writeUTF(owner);
                header.flush();
                content.pass(new NonClosingStream(out));
                out.on(false);
                out.write(out.getMessageDigest().digest());
                out.flush();
                channel.force(true);
            }
        });
    }

    /**
     * Verifies the checksum and the owner, then reads the content.
     *
     * @throws UnusableException if a check fails or the content cannot be read
     */
    public <R> R read(Content<InputStream, R> content) throws IOException {
        verifyChecksum();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (!in.readUTF().equals(MAGIC)) {
                throw new UnusableException(file + " is not a checkpoint of this version");
            }
            if (!in.readUTF().equals(owner)) {
                throw new UnusableException(
                        file + " belongs to another scenario, other data or another version of Egoist");
            }
            try {
                return content.pass(in);
            } catch (IOException e) {
                throw new UnusableException(file + " cannot be read: " + e.getMessage());
            }
        }
    }

    /** Renames an unusable checkpoint so that the next one does not overwrite it, and returns the new path. */
    public Path putAside() throws IOException {
        int number = 1;
        Path aside;
        do {
            aside = file.resolveSibling(file.getFileName() + ".unused-" + number++);
        } while (Files.exists(aside));
        return Files.move(file, aside, StandardCopyOption.ATOMIC_MOVE);
    }

    private void verifyChecksum() throws IOException {
        MessageDigest digest = Sha256.digest();
        byte[] block = new byte[1 << 16];
        try (InputStream in = Files.newInputStream(file)) {
            long left = Files.size(file) - DIGEST_BYTES;
            while (left > 0) {
                int read = in.readNBytes(block, 0, (int) Math.min(left, block.length));
                digest.update(block, 0, read);
                left -= read == 0 ? left : read;
            }
            if (!Arrays.equals(digest.digest(), in.readNBytes(DIGEST_BYTES))) {
                throw new UnusableException(file + " is damaged");
            }
        }
    }

    /** An output stream whose {@code close} only flushes. */
    private static final class NonClosingStream extends FilterOutputStream {
        NonClosingStream(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            out.write(bytes, from, count);
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }
}
