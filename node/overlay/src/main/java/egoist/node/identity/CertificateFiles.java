package egoist.node.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the three files of a node that proves its membership with a certificate: its key store, the key store's
 * password, and the certificates of the trusted authorities.
 *
 * <p>The files are reloaded after a change, but only once they have stopped changing, because an operator copies them
 * one after another. The key store and the authorities are reloaded independently, so an error in one does not block a
 * change to the other.
 */
public final class CertificateFiles {
    /** The file in a node's data directory with a later certificate for the key in its key store. */
    public static final String RENEWED = "renewed.crt";

    private static final long MAX_PASSWORD_FILE_BYTES = 4096;

    private final String overlay;
    private final Path keyStore;
    private final @Nullable Path passwordFile;
    private final Path authorities;
    private final @Nullable RenewedCertificate renewal;
    /** The stamps of the files when they were last loaded. */
    private List<Stamp> read = List.of();
    /** The stamps of the files at the last check for changes. */
    private List<Stamp> seen = List.of();

    /**
     * Identifies one version of a file. The file key (the inode) reveals a replacement with the same size and
     * modification time.
     */
    private record Stamp(
            FileTime changed, long bytes, @Nullable Object fileKey) {}

    /**
     * Describes the files without reading them.
     *
     * @param passwordFile the file whose first line is the password of {@code keyStore}; null for no password
     * @param authorities the file with one or more authority certificates
     */
    public CertificateFiles(String overlay, Path keyStore, @Nullable Path passwordFile, Path authorities) {
        this(overlay, keyStore, passwordFile, authorities, null);
    }

    /**
     * Describes the files of a node whose certificate is renewed over the overlay. Such a node also starts outside its
     * certificate's validity period, and waits for a renewal or for its clock to be set.
     *
     * @param dataDirectory where renewed certificates are stored; null to disable renewal
     */
    public CertificateFiles(
            String overlay,
            Path keyStore,
            @Nullable Path passwordFile,
            Path authorities,
            @Nullable Path dataDirectory) {
        this.renewal = dataDirectory == null ? null : new RenewedCertificate(dataDirectory.resolve(RENEWED));
        this.overlay = overlay;
        this.keyStore = keyStore;
        this.passwordFile = passwordFile;
        this.authorities = authorities;
    }

    /**
     * Loads the identity and the authorities.
     *
     * @throws IOException if a file cannot be used, or if other members would reject this node's certificate; the
     *     message names the file
     */
    synchronized Credentials.Certified read(DenyList denied, InstantSource clock) throws IOException {
        List<Stamp> now = stamps();
        Identity stored = identity(keyStore, passwordFile);
        List<X509Certificate> trusted = CertificateAuthority.readCertificates(authorities);
        Identity own = latest(stored, trusted);
        check(own, new NodeTrust(overlay, trusted, denied, clock), renewal == null);
        read = now;
        return Credentials.Certified.of(own, trusted);
    }

    private Identity latest(Identity stored, List<X509Certificate> trusted) {
        return renewal == null ? stored : renewal.apply(stored, trusted);
    }

    @Nullable
    Path authorityFolder() {
        return renewal == null ? null : authorities.resolveSibling("ca");
    }

    /** Accepts a renewed certificate, which the next reload stores. */
    synchronized void renew(X509Certificate certificate) {
        Objects.requireNonNull(renewal).set(certificate);
    }

    private void saveRenewal(List<IOException> problems) {
        try {
            X509Certificate saved = renewal == null ? null : renewal.save();
            if (saved != null && Files.isWritable(keyStore)) {
                updateKeyStore(saved);
            }
        } catch (IOException e) {
            problems.add(e);
        }
    }

    /**
     * Writes a renewed certificate into the key store too. It then survives the loss of the data directory, and a
     * downgrade to a version that reads only the key store.
     */
    private void updateKeyStore(X509Certificate renewed) {
        try {
            char[] password = passwordFile == null ? new char[0] : password(passwordFile);
            Identity stored = Identity.load(keyStore, password);
            // The operator may have replaced the key store since it was last read.
            if (stored.id().equals(Identity.idIn(renewed))
                    && !stored.certificate()
                            .getNotBefore()
                            .toInstant()
                            .isAfter(renewed.getNotBefore().toInstant())) {
                stored.under(renewed).store(keyStore, password);
            }
        } catch (IOException e) {
            // The copy in the data directory is enough.
        }
    }

    private void check(Identity own, NodeTrust trust, boolean dates) throws IOException {
        try {
            trust.check(own.certificate(), dates);
        } catch (CertificateException e) {
            throw new IOException(
                    "no node of overlay '" + overlay + "' would admit this node with the certificate in " + keyStore
                            + ": " + e.getMessage(),
                    e);
        }
    }

    /**
     * Reloads the files if they differ from those last loaded but have not changed since the previous check, which
     * suggests that copying has finished. Returns the contents that are in effect afterwards.
     *
     * @param atOnce whether to reload changed files without waiting for a second check
     * @param problems receives an exception for each file that cannot be used; its message names the file
     */
    synchronized Credentials.Certified reload(
            Credentials.Certified before, InstantSource clock, boolean atOnce, List<IOException> problems) {
        saveRenewal(problems);
        Credentials.Certified after = reloadChanged(before, clock, atOnce, problems);
        if (renewal != null) {
            renewal.damage().ifPresent(problems::add);
        }
        return after;
    }

    private Credentials.Certified reloadChanged(
            Credentials.Certified before, InstantSource clock, boolean atOnce, List<IOException> problems) {
        List<Stamp> now = stamps();
        boolean stable = now.equals(seen);
        seen = now;
        if (now.equals(read) || !(stable || atOnce)) {
            return before;
        }
        int earlierProblems = problems.size();
        List<X509Certificate> trusted = before.authorities();
        try {
            trusted = CertificateAuthority.readCertificates(authorities);
        } catch (IOException e) {
            problems.add(e);
        }
        Identity own = before.identity();
        try {
            own = renewed(own, trusted, clock);
        } catch (IOException e) {
            problems.add(e);
        }
        X509Certificate certificate = own.certificate();
        if (trusted.stream().noneMatch(authority -> NodeTrust.isSignedBy(certificate, authority))) {
            problems.add(
                    new IOException("no node with the authorities in " + authorities + " would admit this node with"
                            + " the certificate in " + keyStore + ", so the previous authorities are still trusted"));
            trusted = before.authorities();
        }
        read = problems.size() == earlierProblems ? now : List.of();
        return Credentials.Certified.of(own, trusted);
    }

    /** Returns the identity in the files, or the current object if its certificate is the same. */
    private Identity renewed(Identity current, List<X509Certificate> trusted, InstantSource clock) throws IOException {
        Identity found = latest(identity(keyStore, passwordFile), trusted);
        if (found.certificate().equals(current.certificate())) {
            return current;
        }
        if (!found.id().equals(current.id())) {
            throw new IOException(keyStore + " holds the key of another node, "
                    + found.id().brief() + ", which needs a restart; this node continues as "
                    + current.id().brief() + " ('egoist node ca renew' keeps the key)");
        }
        check(found, new NodeTrust(overlay, trusted, DenyList.empty(), clock), true);
        return found;
    }

    private List<Stamp> stamps() {
        return Stream.of(keyStore, authorities, passwordFile, renewal == null ? null : renewal.file())
                .filter(Objects::nonNull)
                .map(CertificateFiles::stamp)
                .toList();
    }

    private static Stamp stamp(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
        } catch (IOException e) {
            return new Stamp(FileTime.fromMillis(0), -1, null); // reading the file reports the cause
        }
    }

    /** Describes for the log what a reload changed. */
    static String difference(Credentials.Certified before, Credentials.Certified now) {
        String own = now.identity().certificate().equals(before.identity().certificate())
                ? ""
                : "certificate read again, valid until " + now.expiry();
        int count = now.authorities().size();
        String above = now.authorities().equals(before.authorities())
                ? ""
                : "certificates of authorities read again, " + count + (count == 1 ? " is trusted" : " are trusted")
                        + " now";
        return own + (own.isEmpty() || above.isEmpty() ? "" : "; ") + above;
    }

    /**
     * Loads a node's identity from its key store.
     *
     * @throws IOException if a file cannot be used; the message names it
     */
    public static Identity identity(Path keyStore, @Nullable Path passwordFile) throws IOException {
        return Identity.load(keyStore, passwordFile == null ? new char[0] : password(passwordFile));
    }

    /**
     * Reads a password from the first line of a file.
     *
     * @throws IOException if the file cannot be read, is empty or is not a password file; the message names it
     */
    public static char[] password(Path file) throws IOException {
        if (Files.size(file) > MAX_PASSWORD_FILE_BYTES) {
            throw new IOException(
                    file + " is not a password file: it is larger than " + MAX_PASSWORD_FILE_BYTES + " bytes");
        }
        Optional<String> line = SecretText.exact(file).lines().findFirst();
        if (line.isEmpty() || line.get().isEmpty()) {
            throw new IOException(file + " is empty: its first line must be the password");
        }
        return line.get().toCharArray();
    }
}
