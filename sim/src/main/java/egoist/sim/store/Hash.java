package egoist.sim.store;

import egoist.program.Sha256;
import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Computes SHA-256 hashes in hexadecimal.
 *
 * @hidden
 */
@Internal
public final class Hash {
    private Hash() {}

    /** Hashes the UTF-8 bytes of a string. */
    public static String of(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Hashes the contents of a file. */
    public static String of(Path file) throws IOException {
        MessageDigest digest = Sha256.digest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
