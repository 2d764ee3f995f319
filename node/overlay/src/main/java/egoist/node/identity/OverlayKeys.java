package egoist.node.identity;

import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The shared secret keys that admit nodes to an overlay that has no certificate authority. They are read from a file,
 * which is reloaded when it changes. The file holds one key or, during key rotation, two lines with the newer key
 * first.
 *
 * <p>A connecting node sends one HMAC for each key that it has, and is admitted if any of them is valid. The operator
 * can therefore give a new key to one node at a time.
 */
public final class OverlayKeys {
    private static final int MIN_CHARACTERS = 16;
    private static final int MAX_KEYS = 2;
    private static final int FRESH_BYTES = 32;

    private final @Nullable Path file;
    private volatile List<byte[]> keys;

    private OverlayKeys(@Nullable Path file, List<byte[]> keys) {
        this.file = file;
        this.keys = keys;
    }

    /** Creates a fixed set of keys that is not backed by a file. */
    public static OverlayKeys of(String... keys) {
        return new OverlayKeys(
                null,
                Arrays.stream(keys)
                        .map(key -> key.getBytes(StandardCharsets.UTF_8))
                        .toList());
    }

    /**
     * Loads the keys from a file.
     *
     * @throws IOException if the file cannot be read or contains no key of at least 16 characters; the message names
     *     it
     */
    public static OverlayKeys from(Path file) throws IOException {
        OverlayKeys keys = new OverlayKeys(file, List.of());
        keys.reload();
        return keys;
    }

    /** Writes a new key to a new file, readable by its owner only. */
    public static void create(Path file) throws IOException {
        if (Files.exists(file)) {
            throw new IOException(file + " exists already");
        }
        DurableFiles.write(file, (generate() + "\n").getBytes(StandardCharsets.US_ASCII), DurableFiles.Readers.OWNER);
    }

    /** Returns a new random key. */
    public static String generate() {
        byte[] fresh = new byte[FRESH_BYTES];
        new SecureRandom().nextBytes(fresh);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(fresh);
    }

    /** Returns whether a key is among those in effect. */
    public boolean contains(String key) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        return keys.stream().anyMatch(one -> MessageDigest.isEqual(one, bytes));
    }

    /** Returns the key for new members: the first one, which is the newer one during key rotation. */
    public String newest() {
        return new String(keys.get(0), StandardCharsets.UTF_8);
    }

    /**
     * Reads the file again, whatever its modification time, which deployment tools may preserve. If it is invalid,
     * the previous keys stay in effect.
     *
     * @return whether the keys changed
     */
    public synchronized boolean reload() throws IOException {
        if (file == null) {
            return false;
        }
        List<byte[]> found = SecretText.exact(file)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("\uFEFF#"))
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
        if (found.isEmpty() || found.size() > MAX_KEYS || found.stream().anyMatch(k -> k.length < MIN_CHARACTERS)) {
            throw new IOException(file + " must hold one or two lines, each a key of at least 16 characters");
        }
        boolean differs = !Arrays.deepEquals(found.toArray(), keys.toArray());
        keys = found;
        return differs;
    }

    /** Returns the number of keys in effect. */
    int count() {
        return keys.size();
    }

    /**
     * Returns one HMAC-SHA256 of the given byte arrays for each overlay key. Each HMAC proves knowledge of its key.
     */
    List<byte[]> proofs(byte[]... parts) {
        return keys.stream().map(key -> hmac(key, parts)).toList();
    }

    /**
     * Returns whether any of another node's proofs is the HMAC of the given byte arrays under any of the overlay keys.
     */
    boolean accept(List<byte[]> proofs, byte[]... parts) {
        boolean good = false;
        for (byte[] own : proofs(parts)) {
            for (byte[] proof : proofs) {
                good |= MessageDigest.isEqual(own, proof);
            }
        }
        return good;
    }

    static byte[] hmac(byte[] key, byte[]... parts) {
        Mac mac = Hmac.sha256(key);
        for (byte[] part : parts) {
            mac.update((byte) (part.length >> 8));
            mac.update((byte) part.length);
            mac.update(part);
        }
        return mac.doFinal();
    }
}
