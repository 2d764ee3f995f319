package egoist.node.identity;

import egoist.node.files.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's Ed25519 key pair and certificate. The node uses the same key for TLS and for signing its link-state
 * announcements, and the hash of the public key is the node's id. This class is immutable, and {@code toString} never
 * shows the private key.
 */
public final class Identity {
    private static final Logger LOG = LoggerFactory.getLogger("egoist.node");
    private static final String ALIAS = "egoist";
    /** The validity period of a self-signed certificate.  */
    private static final Duration OWN_VALIDITY = Duration.ofDays(365);

    private static final int SPKI_PREFIX = 12; // bytes before the raw key in an X.509-encoded Ed25519 key

    private final GlobalId id;
    private final String name;
    private final PrivateKey privateKey;
    /** The private key for Bouncy Castle. It caches the public key, which costs as much to derive as a signature. */
    private final Ed25519PrivateKeyParameters signingKey;

    private final byte[] publicKey;
    private final List<X509Certificate> chain;

    private Identity(String name, PrivateKey privateKey, byte[] publicKey, List<X509Certificate> chain) {
        this.id = GlobalId.ofKey(publicKey);
        this.name = name;
        this.privateKey = privateKey;
        this.signingKey = new Ed25519PrivateKeyParameters(seed(privateKey), 0);
        this.publicKey = publicKey;
        this.chain = List.copyOf(chain);
    }

    /** Creates a new key with a self-signed certificate, for overlays without a certificate authority. */
    public static Identity selfSigned(String name, String overlay) throws GeneralSecurityException {
        return selfSigned(newKey(), name, overlay);
    }

    static Identity selfSigned(KeyPair keys, String name, String overlay) throws GeneralSecurityException {
        X509Certificate certificate = Certificates.selfSigned(keys, name, overlay, OWN_VALIDITY, Instant.now());
        return new Identity(name, keys.getPrivate(), rawKey(keys.getPublic()), List.of(certificate));
    }

    /** Returns whether {@code now} lies in the first half of the certificate's validity period. */
    boolean isFresh(Instant now) {
        Instant begins = certificate().getNotBefore().toInstant();
        Instant ends = certificate().getNotAfter().toInstant();
        return !now.isBefore(begins)
                && now.isBefore(begins.plus(Duration.between(begins, ends).dividedBy(2)));
    }

    /** Returns an identity with the same key and a new self-signed certificate that is valid from {@code now}. */
    Identity signedAnew(Instant now) {
        try {
            KeyPair keys = new KeyPair(certificate().getPublicKey(), privateKey);
            X509Certificate fresh =
                    Certificates.selfSigned(keys, name, Certificates.overlay(certificate()), OWN_VALIDITY, now);
            return new Identity(name, privateKey, publicKey, List.of(fresh));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot renew the self-signed certificate", e);
        }
    }

    /** Returns an identity with the same key and the given certificate. */
    Identity under(X509Certificate issued) {
        return new Identity(name, privateKey, publicKey, List.of(issued));
    }

    static Identity certified(KeyPair keys, List<X509Certificate> chain) {
        return new Identity(Certificates.commonName(chain.get(0)), keys.getPrivate(), rawKey(keys.getPublic()), chain);
    }

    /**
     * Returns the identity whose key is in {@code file}, with a new self-signed certificate. If the file is missing or
     * empty, generates a key and writes it, readable only by its owner.
     *
     * @throws IOException if the file cannot be read or written or holds something other than a key; the message names
     *     it
     */
    public static Identity keptIn(Path file, String name, String overlay) throws IOException, GeneralSecurityException {
        boolean lost = Files.exists(file) && DurableFiles.isBlank(file);
        if (lost) {
            LOG.warn("{} was empty, as after a power cut: this node has a new key and a new id", file);
        }
        if (lost || !Files.exists(file)) {
            KeyPair fresh = newKey();
            DurableFiles.write(file, pem(fresh.getPrivate()), DurableFiles.Readers.OWNER);
            return selfSigned(fresh, name, overlay);
        }
        try {
            String body = Files.readString(file).replaceAll("-----[A-Z ]+-----|\\s", "");
            PrivateKey key = KeyFactory.getInstance("Ed25519")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(body)));
            return selfSigned(new KeyPair(publicKeyOf(key), key), name, overlay);
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException(file + " contains no Ed25519 private key", e);
        }
    }

    /**
     * Loads an identity from a PKCS#12 key store.
     *
     * @throws IOException if the file cannot be read, the password is wrong or it contains no Ed25519 key; the message
     *     names the file
     */
    public static Identity load(Path keyStore, char[] password) throws IOException {
        try (InputStream in = Files.newInputStream(keyStore)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            try {
                store.load(in, password);
            } catch (IOException | RuntimeException e) {
                boolean locked = e.getCause() instanceof UnrecoverableKeyException;
                throw new IOException(
                        keyStore + (locked ? ": the password is incorrect" : " is not a PKCS#12 key store"), e);
            }
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, password) instanceof EdECPrivateKey key) {
                    List<X509Certificate> chain = Arrays.stream(store.getCertificateChain(alias))
                            .map(X509Certificate.class::cast)
                            .toList();
                    byte[] raw = rawKey(chain.get(0).getPublicKey());
                    return new Identity(Certificates.commonName(chain.get(0)), (PrivateKey) key, raw, chain);
                }
            }
            throw new IOException(keyStore + " contains no Ed25519 key");
        } catch (GeneralSecurityException e) {
            throw new IOException(keyStore + ": " + e.getMessage(), e);
        }
    }

    /** Replaces the key in a file that {@link #keptIn} reads, which gives its node a new id. */
    public static void writeNewKey(Path file) throws IOException {
        try {
            DurableFiles.write(file, pem(newKey().getPrivate()), DurableFiles.Readers.OWNER);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Writes a PKCS#12 key store, readable by its owner only. */
    public void store(Path keyStore, char[] password) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, password);
            store.setKeyEntry(ALIAS, privateKey, password, chain.toArray(new Certificate[0]));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            store.store(out, password);
            DurableFiles.write(keyStore, out.toByteArray(), DurableFiles.Readers.OWNER);
        } catch (GeneralSecurityException e) {
            throw new IOException(keyStore + ": " + e.getMessage(), e);
        }
    }

    public GlobalId id() {
        return id;
    }

    /** Returns the node's human-readable name. The protocol identifies nodes by id, not by name. */
    public String name() {
        return name;
    }

    /** Returns the node name in a certificate, which is its common name. */
    public static String nameIn(X509Certificate certificate) {
        return Certificates.commonName(certificate);
    }

    /**
     * Returns the id of the node that a certificate belongs to.
     *
     * @throws IllegalArgumentException if its key is not an Ed25519 key
     */
    public static GlobalId idIn(X509Certificate certificate) {
        return GlobalId.ofKey(rawKey(certificate.getPublicKey()));
    }

    /** Returns the public key as the 32 raw bytes of RFC 8032. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Returns the certificate chain without the root certificate, which the other end already has. */
    public List<X509Certificate> chain() {
        return chain;
    }

    /** Returns the private key, for TLS. */
    PrivateKey privateKey() {
        return privateKey;
    }

    /** Returns the 64-byte signature over {@code egoist/1|purpose|overlay|payload}. */
    public byte[] sign(String purpose, String overlay, byte[] payload) {
        return Signing.sign(signingKey, purpose, overlay, payload);
    }

    @Override
    public String toString() {
        return name + " (" + id + ")";
    }

    static KeyPair newKey() throws GeneralSecurityException {
        return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    }

    /**
     * Extracts the 32 raw bytes of a public key.
     *
     * @throws IllegalArgumentException if it is not an Ed25519 key
     */
    static byte[] rawKey(PublicKey key) {
        byte[] spki = key.getEncoded();
        if (spki == null || spki.length != SPKI_PREFIX + Signing.KEY_BYTES) {
            throw new IllegalArgumentException("not an Ed25519 key but " + key.getAlgorithm());
        }
        return Arrays.copyOfRange(spki, SPKI_PREFIX, spki.length);
    }

    private static byte[] seed(PrivateKey key) {
        return ((EdECPrivateKey) key)
                .getBytes()
                .orElseThrow(() -> new IllegalArgumentException(
                        "a private key that cannot be exported from its hardware token is not supported"));
    }

    static PublicKey publicKeyOf(PrivateKey key) throws GeneralSecurityException {
        byte[] raw = new Ed25519PrivateKeyParameters(seed(key), 0)
                .generatePublicKey()
                .getEncoded();
        return Certificates.publicKey(raw);
    }

    private static byte[] pem(PrivateKey key) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getEncoded());
        return ("-----BEGIN PRIVATE KEY-----\n" + body + "\n-----END PRIVATE KEY-----\n")
                .getBytes(java.nio.charset.StandardCharsets.US_ASCII);
    }
}
