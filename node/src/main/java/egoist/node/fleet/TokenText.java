package egoist.node.fleet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.bouncycastle.util.encoders.Base32;

/**
 * Encodes a join token, the secret that admits a machine to an overlay, as one word that can be pasted into mail or
 * chat. It also decodes such a word. The decoder ignores all characters except letters and digits, and reads the
 * token's length from a header. It therefore tolerates line breaks, quotation marks and surrounding text, and
 * recognises a truncated token.
 *
 * <p>Version 1 of the format (commit dc38b51) is {@code egoist_invite_1_} followed by the Base32 encoding (RFC 4648) of
 * a header, the contents, zero padding, and a CRC-32 of those three parts. The padding makes the total a multiple of
 * five bytes. The header has five bytes: two for the length of the contents, two for the same length with its bits
 * inverted, and one for flags. A new flag must be safe to ignore, because decoders ignore unknown flags.
 *
 * <p>Since Egoist 0.12 (commit 9934464c), one flag says that an appendix with further settings follows the CRC-32. The
 * appendix has its own header, contents and checksum.
 *
 * <p>Version 2 of the format (commit adb3940ec) has the same layout, and begins with {@code egoist_invite_2_}. Only
 * single-use tokens have this version.
 */
final class TokenText {
    private static final String PREFIX = "egoist_invite_";
    private static final int PREFIX_LENGTH = (PREFIX + "1_").length();
    private static final Pattern START = Pattern.compile("EGOISTINVITE([0-9])");
    private static final int MAX_CONTENTS = 8192;

    // Base32 encodes a group of five bytes as eight characters. The header is one group.
    private static final int GROUP_BYTES = 5;
    private static final int GROUP_CHARACTERS = 8;

    private static final int APPENDIX_FLAG = 2;

    private TokenText() {}

    /** The bytes of a token. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Decoded(byte[] contents, int flags, byte[] appendix) {}

    static String encode(int version, byte[] contents, int flags, byte[] appendix) {
        return PREFIX + version + "_"
                + (appendix.length == 0
                        ? encodePart(contents, flags)
                        : encodePart(contents, flags | APPENDIX_FLAG) + encodePart(appendix, 0));
    }

    private static String encodePart(byte[] contents, int flags) {
        if (contents.length > MAX_CONTENTS) {
            throw new IllegalArgumentException("a token holds at most " + MAX_CONTENTS + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.allocate(groups(contents.length) * GROUP_BYTES);
        bytes.putShort((short) contents.length)
                .putShort((short) ~contents.length)
                .put((byte) flags)
                .put(contents);
        bytes.putInt(bytes.capacity() - Integer.BYTES, checksum(bytes.array()));
        return new String(Base32.encode(bytes.array()), StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT);
    }

    private static int groups(int contentBytes) {
        return 1 + (contentBytes + Integer.BYTES + GROUP_BYTES - 1) / GROUP_BYTES;
    }

    private static int checksum(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    /**
     * Returns the contents of the one token in a text.
     *
     * @throws IllegalArgumentException if there is no intact token; the message never quotes the text
     */
    static Decoded decode(String text) {
        String body = body(text.replaceAll("[^A-Za-z0-9]", "").toUpperCase(Locale.ROOT));
        Decoded first = decodePart(body, 0);
        if ((first.flags & APPENDIX_FLAG) == 0) {
            return first;
        }
        return new Decoded(
                first.contents,
                first.flags,
                decodePart(body, groups(first.contents.length) * GROUP_CHARACTERS).contents);
    }

    private static Decoded decodePart(String body, int start) {
        if (body.length() < start + GROUP_CHARACTERS) {
            throw new IllegalArgumentException("the token is incomplete: only its start arrived; copy it again");
        }
        ByteBuffer header = ByteBuffer.wrap(base32(body.substring(start, start + GROUP_CHARACTERS)));
        int length = header.getShort();
        if (length < 0 || length > MAX_CONTENTS || header.getShort() != ~length) {
            throw damaged();
        }
        int flags = header.get();
        int characters = start + groups(length) * GROUP_CHARACTERS;
        if (body.length() < characters) {
            throw new IllegalArgumentException("the token is incomplete: " + (PREFIX_LENGTH + body.length())
                    + " of its " + (PREFIX_LENGTH + characters) + ((flags & APPENDIX_FLAG) == 0 ? "" : " or more")
                    + " characters arrived; copy it again");
        }
        byte[] bytes = base32(body.substring(start, characters));
        if (ByteBuffer.wrap(bytes).getInt(bytes.length - Integer.BYTES) != checksum(bytes)) {
            throw damaged();
        }
        return new Decoded(Arrays.copyOfRange(bytes, GROUP_BYTES, GROUP_BYTES + length), flags, new byte[0]);
    }

    /** Returns the text after the token's prefix. */
    private static String body(String text) {
        Matcher start = START.matcher(text);
        if (!start.find()) {
            throw new IllegalArgumentException((text.isEmpty() ? "the input is empty" : "the input contains no token")
                    + ": a token starts with " + PREFIX + ", and 'egoist node invite' prints it");
        }
        if (!start.group(1).matches("[12]")) {
            throw new IllegalArgumentException("the token was made by a later version of Egoist: upgrade this machine");
        }
        String body = text.substring(start.end());
        if (start.find()) {
            throw new IllegalArgumentException("the input contains more than one token");
        }
        return body;
    }

    private static byte[] base32(String characters) {
        if (!characters.matches("[A-Z2-7]*")) {
            throw damaged();
        }
        return Base32.decode(characters);
    }

    private static IllegalArgumentException damaged() {
        return new IllegalArgumentException(
                "the token is damaged: characters were changed, added or lost; copy it again");
    }
}
