package egoist.node.identity;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the text files that control which nodes may join: shared keys, passwords and the deny list. Every error message
 * names the file, but never quotes its contents, which may be secret.
 */
final class SecretText {
    private SecretText() {}

    /** Reads a key or password. Guessing its encoding could yield another secret than other nodes have. */
    static String exact(Path file) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes(file)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not text in UTF-8; save it in that encoding", e);
        }
    }

    /** Reads a file of which only the ASCII characters matter, in any encoding and with any byte order mark. */
    static String ascii(Path file) throws IOException {
        return new String(bytes(file), StandardCharsets.ISO_8859_1)
                .replace("\0", "")
                .replaceAll("(?m)^(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF)", "")
                .replaceAll("\\xC2?\\xA0", " ");
    }

    private static byte[] bytes(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }
}
