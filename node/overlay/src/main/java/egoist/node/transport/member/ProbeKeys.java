package egoist.node.transport.member;

import egoist.io.Sha256;
import egoist.node.identity.GlobalId;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.crypto.agreement.X25519Agreement;
import org.bouncycastle.crypto.params.X25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.X25519PublicKeyParameters;
import org.jspecify.annotations.Nullable;

/**
 * Derives the keys that authenticate UDP pings, one key for each pair of nodes. Each node publishes an X25519 public
 * key, and both ends compute the shared key from these, so a ping needs no connection or handshake. A node creates a
 * new key pair at each start.
 */
public final class ProbeKeys {
    private final X25519PrivateKeyParameters secret = new X25519PrivateKeyParameters(new SecureRandom());
    private final Map<GlobalId, Shared> shared = new ConcurrentHashMap<>();

    /** A cached shared key, with the other node's public key from which it was derived. */
    private record Shared(byte[] shown, byte[] key) {}

    /** Returns the 32-byte public key for this node's record. */
    public byte[] publicKey() {
        return secret.generatePublicKey().getEncoded();
    }

    /** Removes the key of a node that is no longer known. */
    public void forget(GlobalId id) {
        shared.remove(id);
    }

    /** Returns the key shared with a node, or null if its record has no valid public key. */
    public byte @Nullable [] with(KnownNode node) {
        Shared known = shared.get(node.id());
        if (known != null && Arrays.equals(known.shown, node.probeKey())) {
            return known.key;
        }
        try {
            X25519Agreement agreement = new X25519Agreement();
            agreement.init(secret);
            byte[] agreed = new byte[agreement.getAgreementSize()];
            agreement.calculateAgreement(new X25519PublicKeyParameters(node.probeKey(), 0), agreed, 0);
            byte[] key = Sha256.digest().digest(agreed);
            shared.put(node.id(), new Shared(node.probeKey(), key));
            return key;
        } catch (IllegalStateException e) {
            return null; // the public key is a point of small order
        }
    }
}
