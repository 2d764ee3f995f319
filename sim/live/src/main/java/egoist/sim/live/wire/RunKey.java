package egoist.sim.live.wire;

import egoist.protocol.message.WireWriter;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret HMAC key that authenticates the traffic between the peers and machines of <em>live</em> simulations, which
 * run in real time on real sockets. A separate key is derived from this key for each simulation and each TCP
 * connection. Thread-safe.
 */
public final class RunKey {
    /** The length of an authentication code: HMAC-SHA-256, truncated as in RFC 4868. */
    public static final int CODE_BYTES = 16;

    public static final int NONCE_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";

    private final SecretKeySpec secret;

    public RunKey(byte[] secret) {
        this.secret = new SecretKeySpec(secret, ALGORITHM);
    }

    /** Returns unpredictable bytes. They never affect what peers decide. */
    public static byte[] nonce() {
        byte[] nonce = new byte[NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        return nonce;
    }

    public RunKey derive(String purpose, byte[] nonce) {
        return new RunKey(
                newMac().doFinal(new WireWriter().text(purpose).bytes(nonce).toArray()));
    }

    /** Returns a calculator of codes for one thread. */
    public Mac newMac() {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(secret);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
        }
    }
}
