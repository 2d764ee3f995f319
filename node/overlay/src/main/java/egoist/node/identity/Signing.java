package egoist.node.identity;

import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * Creates and verifies the Ed25519 signatures of nodes and certificate authorities. The signed bytes are
 * {@code egoist/1|purpose|overlay|payload}, so a signature made for one purpose or overlay is invalid for any other.
 * This class uses Bouncy Castle, which verifies signatures several times faster than the JDK.
 */
public final class Signing {
    /** Length of a public key in bytes. */
    public static final int KEY_BYTES = 32;
    /** Length of a signature in bytes. */
    public static final int SIGNATURE_BYTES = 64;

    private Signing() {}

    static byte[] sign(Ed25519PrivateKeyParameters key, String purpose, String overlay, byte[] payload) {
        Ed25519Signer signer = new Ed25519Signer();
        signer.init(true, key);
        feed(signer, purpose, overlay, payload);
        return signer.generateSignature();
    }

    /**
     * Returns whether the owner of {@code publicKey} signed the payload for this purpose and overlay. Returns false
     * for malformed keys and signatures.
     */
    public static boolean verify(byte[] publicKey, String purpose, String overlay, byte[] payload, byte[] signature) {
        if (publicKey.length != KEY_BYTES || signature.length != SIGNATURE_BYTES) {
            return false;
        }
        try {
            Ed25519Signer verifier = new Ed25519Signer();
            verifier.init(false, new Ed25519PublicKeyParameters(publicKey, 0));
            feed(verifier, purpose, overlay, payload);
            return verifier.verifySignature(signature);
        } catch (IllegalArgumentException e) {
            return false; // the key is not a point on the curve
        }
    }

    private static void feed(Ed25519Signer signer, String purpose, String overlay, byte[] payload) {
        byte[] domain = ("egoist/1|" + purpose + "|" + overlay + "|").getBytes(StandardCharsets.UTF_8);
        signer.update(domain, 0, domain.length);
        signer.update(payload, 0, payload.length);
    }
}
