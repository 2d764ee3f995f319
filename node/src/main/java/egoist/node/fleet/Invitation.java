package egoist.node.fleet;

import egoist.node.Endpoint;
import egoist.node.identity.IssuedIdentity;
import egoist.node.identity.Ticket;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of a join token, which is the secret text that {@code egoist node invite} prints and {@code egoist node
 * join} reads. It tells a new machine the overlay's name, the addresses of some members, the secret that proves its
 * right to join, and how to choose neighbours. {@link #toString} omits the secret.
 *
 * <p>The binary encoding consists of the overlay's name, the number of addresses as one byte, the addresses, the kind
 * of secret as one byte, and the secret. Strings are written as by {@link DataOutputStream#writeUTF}.
 *
 * @param overlay the name of the overlay
 * @param addresses the addresses of the members to join through
 * @param links the inviting node's settings for choosing links. They are stored in the token's flags and appendix (see
 *     {@link TokenText}).
 */
public record Invitation(String overlay, List<Endpoint> addresses, Secret secret, TokenLinks links) {
    /** The maximum number of addresses. */
    static final int MAX_ADDRESSES = 8;

    /**
     * The pattern for the name of an overlay, or of a member with a certificate. A member's name is also a file name.
     */
    public static final String NAME = "[A-Za-z0-9._-]{1,64}";

    private static final int MIN_KEY_BYTES = 16;
    private static final int SHARED_KEY = 1;
    private static final int CERTIFICATE = 2;
    private static final int ONE_OFF = 3;
    private static final int BOTH_WAYS_FLAG = 1;

    /** The proof of membership. */
    public sealed interface Secret {}

    /** The overlay key, as the line of text in its file. */
    public record SharedKey(String key) implements Secret {
        public SharedKey {
            boolean oneLine = key.equals(key.strip()) && key.lines().count() == 1 && !key.startsWith("#");
            require(oneLine && key.getBytes(StandardCharsets.UTF_8).length >= MIN_KEY_BYTES, "its key is not valid");
        }

        @Override
        public String toString() {
            return "an overlay key";
        }
    }

    /** The key and certificate of one member. */
    public record Certified(IssuedIdentity issued) implements Secret {
        public Certified {
            require(issued.identity().name().matches(NAME), "the name in its certificate is not valid");
        }

        @Override
        public String toString() {
            return "the identity " + issued.identity();
        }
    }

    /**
     * The key and the {@link Ticket} of a one-off token, which {@code join} trades for a {@link Certified} identity.
     */
    public record OneOff(IssuedIdentity issued) implements Secret {
        public OneOff {
            require(Ticket.in(issued.identity().certificate()).isPresent(), "it has no ticket");
            require(issued.identity().name().matches(NAME), "the name in its ticket is not valid");
        }

        public Ticket ticket() {
            return Ticket.in(issued.identity().certificate()).orElseThrow();
        }

        @Override
        public String toString() {
            return "a ticket for " + issued.identity().name();
        }
    }

    /** Validates all parts, because those of a token end up in a configuration file. */
    public Invitation {
        addresses = List.copyOf(addresses);
        require(overlay.matches(NAME), "its overlay name is not valid");
        require(!addresses.isEmpty() && addresses.size() <= MAX_ADDRESSES, "its number of addresses is not valid");
        for (Endpoint address : addresses) {
            require(canHold(address), "an address is not valid");
        }
    }

    /** Creates an invitation without link settings. */
    public Invitation(String overlay, List<Endpoint> addresses, Secret secret) {
        this(overlay, addresses, secret, TokenLinks.NONE);
    }

    /** Returns whether a token can hold an address. */
    static boolean canHold(Endpoint address) {
        return address.port() > 0 && address.host().matches("[\\p{L}\\p{N}._:%-]+");
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /**
     * Returns the token, one word of letters, digits and underscores.
     *
     * @throws IllegalArgumentException if the secret is too large for a token
     */
    public String token() {
        return TokenText.encode(
                secret instanceof OneOff ? 2 : 1, encode(), links.bothWays() ? BOTH_WAYS_FLAG : 0, links.encode());
    }

    /** Returns the contents of the token. */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(overlay);
            out.writeByte(addresses.size());
            for (Endpoint address : addresses) {
                out.writeUTF(address.toString());
            }
            if (secret instanceof SharedKey shared) {
                out.writeByte(SHARED_KEY);
                out.writeUTF(shared.key);
            } else if (secret instanceof Certified certified) {
                out.writeByte(CERTIFICATE);
                out.write(certified.issued.encode());
            } else if (secret instanceof OneOff oneOff) {
                out.writeByte(ONE_OFF);
                out.write(oneOff.issued.encode());
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("the secret does not fit into a token", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Finds the token in a text and parses it.
     *
     * @throws IllegalArgumentException if there is no valid token; the message says why, and never quotes the text
     */
    public static Invitation parse(String text) {
        TokenText.Decoded token = TokenText.decode(text);
        Invitation plain = decode(token.contents());
        return new Invitation(
                plain.overlay,
                plain.addresses,
                plain.secret,
                TokenLinks.decode((token.flags() & BOTH_WAYS_FLAG) != 0, token.appendix()));
    }

    /**
     * Parses the contents of a token whose checksum was correct.
     *
     * @throws IllegalArgumentException if they are invalid
     */
    public static Invitation decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            String overlay = in.readUTF();
            List<Endpoint> addresses = new ArrayList<>();
            for (int count = in.readUnsignedByte(); count > 0; count--) {
                addresses.add(Endpoint.parse(in.readUTF()));
            }
            Secret secret = switch (in.readUnsignedByte()) {
                case SHARED_KEY -> new SharedKey(in.readUTF());
                case CERTIFICATE -> new Certified(IssuedIdentity.decode(in.readAllBytes()));
                case ONE_OFF -> new OneOff(IssuedIdentity.decode(in.readAllBytes()));
                default -> throw new IOException("unknown kind of secret");
            };
            require(in.available() == 0, "it has extra contents");
            return new Invitation(overlay, addresses, secret);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw invalidContents(e);
        }
    }

    static IllegalArgumentException invalidContents(Exception cause) {
        return new IllegalArgumentException(
                "the token is intact, but its contents are not valid: get a new one from 'egoist node invite'", cause);
    }
}
