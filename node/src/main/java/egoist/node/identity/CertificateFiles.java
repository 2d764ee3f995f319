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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The three files of a node that uses certificates: its key store, the password file, and the certificates of the
 * trusted authorities. They are reloaded when none has changed for a moment, because an operator copies them one after
 * another. A key store that cannot be used does not hold back a change of the authorities, nor the other way round.
 */
public final class CertificateFiles {
    private static final long MAX_PASSWORD_FILE_BYTES = 4096;

    private final String overlay;
    private final Path keyStore;
    private final @Nullable Path passwordFile;
    private final Path authorities;
    /** The stamps of the files when they were last loaded. */
    private List<Stamp> read = List.of();
    /** The stamps of the files at the last check for changes. */
    private List<Stamp> seen = List.of();

    /** The file's key reveals a replacement that has the same size and a preserved modification time. */
    private record Stamp(
            FileTime changed, long bytes, @Nullable Object fileKey) {}

    /**
     * Describes the files without reading them.
     *
     * @param passwordFile the file whose first line is the password of {@code keyStore}; null for no password
     * @param authorities the file with one or more authority certificates
     */
    public CertificateFiles(String overlay, Path keyStore, @Nullable Path passwordFile, Path authorities) {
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
        Credentials.Certified found = new Credentials.Certified(
                identity(keyStore, passwordFile), CertificateAuthority.readCertificates(authorities));
        check(found.identity(), new NodeTrust(overlay, found.authorities(), denied, clock));
        read = now;
        return found;
    }

    private void check(Identity own, NodeTrust trust) throws IOException {
        try {
            trust.check(own.certificate());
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
            own = renewed(own, new NodeTrust(overlay, trusted, DenyList.empty(), clock));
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
        return new Credentials.Certified(own, trusted);
    }

    /** Returns the identity in the key store, or the current object if its certificate is the same. */
    private Identity renewed(Identity current, NodeTrust trust) throws IOException {
        Identity found = identity(keyStore, passwordFile);
        if (found.certificate().equals(current.certificate())) {
            return current;
        }
        if (!found.id().equals(current.id())) {
            throw new IOException(keyStore + " holds the key of another node, "
                    + found.id().brief() + ", which needs a restart; this node continues as "
                    + current.id().brief() + " ('egoist node ca renew' keeps the key)");
        }
        check(found, trust);
        return found;
    }

    private List<Stamp> stamps() {
        return List.of(
                stamp(keyStore), stamp(authorities), passwordFile == null ? stamp(keyStore) : stamp(passwordFile));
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
                : "certificate read again, valid until "
                        + now.identity().certificate().getNotAfter().toInstant();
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
