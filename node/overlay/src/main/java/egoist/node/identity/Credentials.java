package egoist.node.identity;

import egoist.protocol.annotation.Internal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's private key and certificate, and the method by which the node decides whether another node belongs to
 * the overlay. The other node must present a certificate from a trusted authority, or prove that it knows a shared key.
 * For experiments, the check can be turned off. In every case, connections use TLS 1.3 and both ends present a
 * certificate.
 */
public final class Credentials {
    /** How members prove their membership. */
    public enum Admission {
        /** Members present a certificate from the overlay's authority. */
        CERTIFICATE,
        /** Members prove that they know the shared overlay key. */
        OVERLAY_KEY,
        /** Any node is admitted without proof. */
        ANYONE
    }

    private final Admission admission;
    final @Nullable CertificateFiles files;
    final @Nullable OverlayKeys keys;
    private final DenyList denyList;
    private final InstantSource clock;
    private volatile Certified certified;
    private volatile @Nullable Context context;
    private final AtomicLong version = new AtomicLong();

    /**
     * The certificates in effect, which a reload replaces together.
     *
     * @param identity this node's key and certificate
     * @param authorities the trusted issuers; empty if nodes use self-signed certificates
     * @param start when both the certificate and its issuer have become valid
     * @param expiry when the first of them expires
     */
    record Certified(Identity identity, List<X509Certificate> authorities, Instant start, Instant expiry) {
        static Certified of(Identity identity, List<X509Certificate> authorities) {
            X509Certificate own = identity.certificate();
            X509Certificate issuer = authorities.stream()
                    .filter(one -> NodeTrust.isSignedBy(own, one))
                    .findFirst()
                    .orElse(own);
            return new Certified(
                    identity,
                    authorities,
                    Collections.max(List.of(own.getNotBefore(), issuer.getNotBefore()))
                            .toInstant(),
                    Collections.min(List.of(own.getNotAfter(), issuer.getNotAfter()))
                            .toInstant());
        }
    }

    /** A cached TLS context, with the certificates and the overlay that it was built for. */
    private record Context(Certified of, String overlay, List<KeyManager> keys, SSLContext tls, SSLContext links) {}

    Credentials(
            Certified certified,
            Admission admission,
            @Nullable CertificateFiles files,
            @Nullable OverlayKeys keys,
            DenyList denyList,
            InstantSource clock) {
        this.certified = certified;
        this.admission = admission;
        this.files = files;
        this.keys = keys;
        this.denyList = denyList;
        this.clock = clock;
    }

    private Credentials(Identity identity, Admission admission, @Nullable OverlayKeys keys, DenyList denyList) {
        this(Certified.of(identity, List.of()), admission, null, keys, denyList, InstantSource.system());
    }

    /**
     * Creates credentials that admit nodes certified by {@code authority}, which must also have certified
     * {@code identity}.
     */
    public static Credentials certified(Identity identity, X509Certificate authority, DenyList denyList) {
        return certified(identity, List.of(authority), denyList);
    }

    /** Creates credentials that admit nodes certified by any of the authorities. */
    public static Credentials certified(Identity identity, List<X509Certificate> authorities, DenyList denyList) {
        if (authorities.isEmpty()) {
            throw new IllegalArgumentException("at least one authority is needed");
        }
        Certified certified = Certified.of(identity, List.copyOf(authorities));
        return new Credentials(certified, Admission.CERTIFICATE, null, null, denyList, InstantSource.system());
    }

    /**
     * Admits nodes with a certificate of an authority in these files, which are read again when they change.
     *
     * @throws IOException if a file cannot be used; the message names it
     */
    public static Credentials certified(CertificateFiles files, DenyList denyList) throws IOException {
        return certified(files, denyList, InstantSource.system());
    }

    /**
     * Reads the files like {@link #certified(CertificateFiles, DenyList)}, with another clock.
     *
     * @hidden
     */
    @Internal
    public static Credentials certified(CertificateFiles files, DenyList denyList, InstantSource clock)
            throws IOException {
        return new Credentials(files.read(denyList, clock), Admission.CERTIFICATE, files, null, denyList, clock);
    }

    /** Admits nodes that know an overlay key. */
    public static Credentials sharedKey(Identity identity, OverlayKeys keys, DenyList denyList) {
        return new Credentials(identity, Admission.OVERLAY_KEY, keys, denyList);
    }

    /** Admits all nodes, for experiments on closed networks only. */
    public static Credentials insecure(Identity identity, DenyList denyList) {
        return new Credentials(identity, Admission.ANYONE, null, denyList);
    }

    /**
     * Returns this node's identity. A self-signed certificate is renewed first if it is past half its validity or,
     * after a clock change, not yet valid.
     */
    public Identity identity() {
        Identity now = certified.identity();
        return admission == Admission.CERTIFICATE || now.isFresh(clock.instant()) ? now : renewed();
    }

    private synchronized Identity renewed() {
        Identity old = certified.identity();
        if (!old.isFresh(clock.instant())) {
            certified = Certified.of(old.signedAnew(clock.instant()), certified.authorities());
        }
        return certified.identity();
    }

    /** Returns the time from which this node's certificate and its authority are both valid. */
    public Instant validFrom() {
        return certified.start();
    }

    /** Returns when this node's certificate or its authority expires, whichever is earlier. */
    public Instant expiry() {
        return admission == Admission.CERTIFICATE
                ? certified.expiry()
                : identity().certificate().getNotAfter().toInstant();
    }

    /**
     * Returns the folder in which this machine would keep the certificate authority, or null if these credentials take
     * no part in renewal.
     *
     * @hidden
     */
    @Internal
    public @Nullable Path authorityFolder() {
        return files == null ? null : files.authorityFolder();
    }

    /**
     * Puts a verified renewal of this node's certificate into effect. The next reload stores it.
     *
     * @hidden
     */
    @Internal
    public synchronized void renew(X509Certificate certificate) {
        Objects.requireNonNull(files).renew(certificate);
        certified = Certified.of(certified.identity().under(certificate), certified.authorities());
        version.incrementAndGet();
    }

    public Admission admission() {
        return admission;
    }

    public DenyList denyList() {
        return denyList;
    }

    /**
     * Returns the trusted authorities; none if admission is not by certificate.
     *
     * @hidden
     */
    @Internal
    public List<X509Certificate> authorities() {
        return certified.authorities();
    }

    /**
     * Returns the time against which certificates are checked.
     *
     * @hidden
     */
    @Internal
    public Instant now() {
        return clock.instant();
    }

    /**
     * Returns a number that increases when the overlay keys or certificates have changed.
     *
     * @hidden
     */
    @Internal
    public long version() {
        return version.get();
    }

    /**
     * The changes found by reloading the secret files.
     *
     * @param keys the new number of overlay keys, or 0 if unchanged
     * @param denied the new number of denied nodes, or -1 if unchanged
     * @param certificates a description of the changed certificates, or empty
     */
    public record Changes(int keys, int denied, String certificates) {
        public Changes(int keys, int denied) {
            this(keys, denied, "");
        }

        public boolean none() {
            return keys == 0 && denied < 0 && certificates.isEmpty();
        }

        /** Describes the changes in one line. */
        public String text() {
            String held = keys == 0 ? "" : "overlay keys read again, " + keys + (keys == 1 ? " is" : " are") + " valid";
            String deniedText = denied < 0
                    ? ""
                    : "deny list read again, " + denied + (denied == 1 ? " node is" : " nodes are") + " on it";
            return Stream.of(held, deniedText, certificates)
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("; "));
        }
    }

    /**
     * Reloads the overlay keys, certificates and deny list if their files have changed.
     *
     * @throws IOException if a file cannot be used; the message names it. Its previous contents stay in effect, and
     *     the other files are reloaded.
     */
    public Changes reload() throws IOException {
        return reload(false);
    }

    /**
     * Reloads the secret files like {@link #reload()}.
     *
     * @param atOnce whether to read certificate files even if they changed a moment ago and may be incomplete
     */
    public Changes reload(boolean atOnce) throws IOException {
        Reloaded reloaded = reloadEach(atOnce);
        if (!reloaded.problems.isEmpty()) {
            throw reloaded.problems.get(0);
        }
        return reloaded.changes;
    }

    /**
     * The result of reloading each secret file on its own.
     *
     * @param problems one exception for each file that cannot be used; its message names the file
     * @hidden
     */
    @Internal
    public record Reloaded(Changes changes, List<IOException> problems) {}

    /**
     * Reloads the secret files like {@link #reload(boolean)}, and reports the changes even if some files are broken.
     *
     * @hidden
     */
    @Internal
    public synchronized Reloaded reloadEach(boolean atOnce) {
        List<IOException> problems = new ArrayList<>();
        int held = 0;
        try {
            held = keys != null && keys.reload() ? keys.count() : 0;
        } catch (IOException e) {
            problems.add(e);
        }
        int deniedBefore = denyList.size();
        int denied;
        try {
            denied = denyList.reload() ? denyList.size() : -1;
        } catch (IOException e) {
            denied = denyList.size() > deniedBefore ? denyList.size() : -1;
            problems.add(e);
        }
        Certified read = files == null ? certified : files.reload(certified, clock, atOnce, problems);
        String text = CertificateFiles.difference(certified, read);
        certified = read;
        if (held > 0 || !text.isEmpty()) {
            version.incrementAndGet();
        }
        return new Reloaded(new Changes(held, denied, text), List.copyOf(problems));
    }

    /**
     * Returns a TLS 1.3 context with this node's key and current certificates. It checks the other node's certificate
     * with {@link NodeTrust}.
     */
    public SSLContext tls(String overlay) throws GeneralSecurityException {
        return context(overlay).tls;
    }

    /**
     * Returns a context like {@link #tls} that also lets an expired member or the holder of a {@link Ticket} prove its
     * key. The caller must not admit them.
     *
     * @hidden
     */
    @Internal
    public SSLContext tlsHearingExpired(String overlay) throws GeneralSecurityException {
        return context(overlay).links;
    }

    /**
     * Returns a DTLS 1.2 context with the same key and checks as {@link #tls}.
     *
     * @hidden
     */
    @Internal
    public SSLContext dtls(String overlay) throws GeneralSecurityException {
        return newContext("DTLSv1.2", trust(overlay), context(overlay).keys);
    }

    private Context context(String overlay) throws GeneralSecurityException {
        Identity identity = identity();
        Certified now = certified;
        Context made = context;
        if (made == null || !made.of.equals(now) || !made.overlay.equals(overlay)) {
            List<KeyManager> own = keyManagers(identity);
            NodeTrust trust = trust(overlay);
            made = new Context(
                    now,
                    overlay,
                    own,
                    newContext("TLSv1.3", trust, own),
                    newContext("TLSv1.3", trust.hearingExpired(), own));
            context = made;
        }
        return made;
    }

    private static SSLContext newContext(String protocol, NodeTrust trust, List<KeyManager> own)
            throws GeneralSecurityException {
        SSLContext made = SSLContext.getInstance(protocol);
        made.init(own.toArray(KeyManager[]::new), new TrustManager[] {trust}, new SecureRandom());
        // Sessions are never resumed, so do not let Java cache its default of 20,000 sessions for a day.
        made.getServerSessionContext().setSessionCacheSize(1);
        made.getClientSessionContext().setSessionCacheSize(1);
        return made;
    }

    private static List<KeyManager> keyManagers(Identity identity) throws GeneralSecurityException {
        char[] unused = new char[0];
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, unused);
            Certificate[] chain = identity.chain().toArray(new Certificate[0]);
            // This store never leaves memory, so the default of 10,000 rounds of key derivation would only cost time.
            PBEParameterSpec oneRound = new PBEParameterSpec(new byte[16], 1, new IvParameterSpec(new byte[16]));
            store.setEntry(
                    "egoist",
                    new KeyStore.PrivateKeyEntry(identity.privateKey(), chain),
                    new KeyStore.PasswordProtection(unused, "PBEWithHmacSHA256AndAES_256", oneRound));
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, unused);
            return List.of(factory.getKeyManagers());
        } catch (IOException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /**
     * Returns the verifier for other nodes' certificates, both in handshakes and in the signed records that nodes
     * publish.
     */
    public NodeTrust trust(String overlay) {
        return new NodeTrust(overlay, certified.authorities(), denyList, clock);
    }

    /**
     * Returns proofs that this node knows the shared overlay keys: one HMAC of the given byte arrays for each key. The
     * list is empty if admission is not by overlay key.
     */
    public List<byte[]> proofs(byte[]... parts) {
        return keys == null ? List.of() : keys.proofs(parts);
    }

    /**
     * Returns whether one of another node's proofs is the HMAC of the given byte arrays under a shared overlay key.
     * Always true if admission is not by overlay key.
     */
    public boolean admits(List<byte[]> proofs, byte[]... parts) {
        return keys == null || keys.accept(proofs, parts);
    }
}
