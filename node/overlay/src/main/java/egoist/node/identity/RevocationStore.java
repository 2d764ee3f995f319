package egoist.node.identity;

import egoist.io.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the certificate revocation lists that a node enforces, and keeps them as files in its data directory. A list is
 * replaced only by one that revokes at least the same certificates. A removed member therefore stays removed, in
 * whatever order the lists arrive. This class is thread-safe.
 */
public final class RevocationStore {
    /**
     * The maximum number of lists whose receipt a node confirms. A node has more than one list only if there are
     * several authorities, or several copies of one authority.
     */
    static final int MAX_LISTS = 16;

    /** The file in the data directory that names the stored lists. */
    public static final String INDEX = "expected-lists";

    private static final ListFormat FORMAT = new ListFormat();

    private final SignedStore<RevocationList> store;
    private final Supplier<List<X509Certificate>> authorities;

    /**
     * Creates an empty store; {@link #reload} reads its files.
     *
     * @param directory null for an overlay without an authority
     * @param authorities supplies the authorities that are currently trusted
     */
    public RevocationStore(@Nullable Path directory, Supplier<List<X509Certificate>> authorities) {
        this.store = new SignedStore<>(FORMAT, directory, authorities);
        this.authorities = authorities;
    }

    /** Returns the lists in effect. The same object is returned until they change. */
    public List<RevocationList> lists() {
        return store.documents();
    }

    /** Returns the numbers of the latest lists in effect that are also on disk. */
    public List<Long> stored() {
        List<Long> numbers = store.stored();
        return numbers.subList(Math.max(0, numbers.size() - MAX_LISTS), numbers.size());
    }

    /**
     * Returns whether a stored list is damaged or deleted and has not been replaced, so that removed members may be
     * unknown.
     */
    public boolean isIncomplete() {
        return store.isIncomplete();
    }

    /** Returns the revocation that applies to a node's certificate, or null. */
    public @Nullable Revocation revocationOf(X509Certificate certificate) {
        return lists().stream()
                .map(list -> list.revocationOf(certificate))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /**
     * Puts a list from another node into effect, unless it adds nothing. The next {@link #reload} stores it.
     *
     * @return whether the list is new
     * @throws GeneralSecurityException if it is malformed, or not signed by a trusted authority
     */
    public boolean add(byte[] der) throws GeneralSecurityException {
        return lists().stream().noneMatch(held -> Arrays.equals(held.der(), der))
                && store.add(RevocationList.fromDer(der, authorities.get()));
    }

    /** Puts verified lists into effect. The next {@link #reload} stores those of trusted authorities. */
    public void addAll(List<RevocationList> verified) {
        verified.forEach(store::add);
    }

    /** Reads new files and writes unsaved lists. Returns one exception for each file that cannot be used. */
    public List<IOException> reload() {
        return store.reload();
    }

    /** Returns the valid lists in a node's data directory, without changing it. */
    public static List<RevocationList> read(Path directory, List<X509Certificate> authorities) throws IOException {
        return read(directory, authorities, new ArrayList<>());
    }

    /**
     * Returns the valid lists in a node's data directory, and adds the files that cannot be used to {@code problems}.
     */
    public static List<RevocationList> read(
            Path directory, List<X509Certificate> authorities, List<IOException> problems) throws IOException {
        SignedStore<RevocationList> store = new SignedStore<>(FORMAT, null, () -> authorities);
        if (Files.isDirectory(directory)) {
            store.read(directory, problems);
        }
        return store.documents();
    }

    /** Writes a list into a node's data directory. A running node reads it within a second. */
    public static void write(Path directory, RevocationList list) throws IOException {
        SignedStore.write(file(directory, list), list.pem());
    }

    /** Returns the file of a list in a node's data directory. */
    public static Path file(Path directory, RevocationList list) {
        return directory.resolve(FORMAT.fileName(list));
    }

    /** A file's name has a checksum, because two copies of an authority may choose the same number. */
    private static final class ListFormat implements SignedStore.Format<RevocationList> {
        private static final Pattern OWN_NAME = Pattern.compile("revoked-([0-9]{1,18})-[0-9a-f]{8}\\.crl");
        private static final int CHECKSUM_BYTES = 4;

        @Override
        public String glob() {
            return "*.crl";
        }

        @Override
        public Pattern ownName() {
            return OWN_NAME;
        }

        @Override
        public String fileName(RevocationList list) {
            return "revoked-" + list.number() + ending(list.pem());
        }

        private static String ending(byte[] contents) {
            return "-" + HexFormat.of().formatHex(Sha256.digest().digest(contents), 0, CHECKSUM_BYTES) + ".crl";
        }

        @Override
        public int maxBytes() {
            return 4 * RevocationList.MAX_BYTES;
        }

        @Override
        public byte[] encode(RevocationList list) {
            return list.pem();
        }

        @Override
        public RevocationList decode(byte[] contents, List<X509Certificate> trusted) throws GeneralSecurityException {
            return RevocationList.fromPem(contents, trusted);
        }

        @Override
        public boolean isIntact(Path file, byte[] contents) {
            return file.toString().endsWith(ending(contents));
        }

        @Override
        public long number(RevocationList list) {
            return list.number();
        }

        @Override
        public boolean isEmpty(RevocationList list) {
            return list.revocations().isEmpty();
        }

        @Override
        public boolean supersedes(RevocationList list, RevocationList other) {
            return list.supersedes(other);
        }

        @Override
        public String index() {
            return INDEX;
        }

        @Override
        public String advice(Path file) {
            return "This node carries no streams or flows, and may link with removed members, until another member has"
                    + " sent it the revocation list again, or you copy ca.crl from the authority's folder into "
                    + file.getParent()
                    + ". If that authority has been replaced, delete " + INDEX + " and any damaged list in that folder";
        }
    }
}
