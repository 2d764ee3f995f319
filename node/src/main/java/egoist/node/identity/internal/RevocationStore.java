package egoist.node.identity.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.files.DurableFiles;
import egoist.program.Sha256;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The revocation lists of a node, each in a file of its data directory. A list is dropped only for one that revokes at
 * least as much, so no order of arrival readmits a member. Thread-safe.
 *
 * <p>Commands pass a list to the node by writing it into the directory, whether or not the node runs. A file's name
 * holds the list's number and a checksum, so two writers never overwrite each other's lists, and the name of a damaged
 * file still shows which list is missing.
 */
public final class RevocationStore {
    /** The maximum number of lists that a node confirms. There is more than one only with several authorities, or copies of one. */
    public static final int MAX_LISTS = 16;

    private static final Pattern OWN_NAME = Pattern.compile("revoked-([0-9]{1,18})-([0-9a-f]{8})\\.crl");
    private static final int CHECKSUM_BYTES = 4;

    private final @Nullable Path directory;
    private final Supplier<List<X509Certificate>> authorities;

    /** The files as they were last parsed, which saves verifying their signatures at every poll. */
    @GuardedBy("this")
    private Map<Path, Parsed> parsed = Map.of();

    private volatile List<RevocationList> lists = List.of();
    private volatile List<Long> stored = List.of();
    private volatile boolean incomplete;

    private record Parsed(byte[] contents, List<X509Certificate> authorities, RevocationList list) {}

    /**
     * Creates an empty store; {@link #reload} reads its files.
     *
     * @param directory null for an overlay without an authority
     * @param authorities supplies the authorities that are currently trusted
     */
    public RevocationStore(@Nullable Path directory, Supplier<List<X509Certificate>> authorities) {
        this.directory = directory;
        this.authorities = authorities;
    }

    /** Returns the lists in effect. The same object is returned until they change. */
    public List<RevocationList> lists() {
        return lists;
    }

    /** Returns the numbers of the latest lists in effect that are also on disk. */
    public List<Long> stored() {
        return stored;
    }

    /** Returns whether a stored list is damaged and has not been replaced, so that removed members may be unknown. */
    public boolean isIncomplete() {
        return incomplete;
    }

    /** Returns the revocation that applies to a node's certificate, or null. */
    public @Nullable Revocation revocationOf(X509Certificate certificate) {
        return lists.stream()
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
    public synchronized boolean add(byte[] der) throws GeneralSecurityException {
        return lists.stream().noneMatch(held -> Arrays.equals(held.der(), der))
                && add(RevocationList.fromDer(der, authorities.get()));
    }

    /** Puts verified lists into effect. The next {@link #reload} stores those of trusted authorities. */
    public synchronized void addAll(List<RevocationList> verified) {
        for (RevocationList list : verified) {
            add(list);
        }
    }

    @GuardedBy("this")
    private boolean add(RevocationList list) {
        if (list.revocations().isEmpty() || lists.stream().anyMatch(held -> held.supersedes(list))) {
            return false;
        }
        List<RevocationList> kept = new ArrayList<>(lists);
        kept.removeIf(list::supersedes);
        kept.add(list);
        lists = List.copyOf(kept);
        return true;
    }

    /**
     * Reads the lists in the directory, writes those that are missing there, and deletes those that are superseded.
     *
     * @return one exception for each file that cannot be used; its message names the file
     */
    public synchronized List<IOException> reload() {
        if (directory == null) {
            return List.of();
        }
        List<X509Certificate> trusted = authorities.get();
        if (!lists.stream().allMatch(list -> list.isSignedByAny(trusted))) {
            lists = lists.stream().filter(list -> list.isSignedByAny(trusted)).toList();
        }
        List<IOException> problems = new ArrayList<>();
        List<Path> damaged = new ArrayList<>();
        try {
            parsed = parseAll(directory, trusted, damaged, problems);
        } catch (IOException e) {
            return List.of(e);
        }
        parsed.values().forEach(file -> add(file.list));
        stored = store(directory, problems);
        deleteObsolete(damaged, problems);
        return problems;
    }

    /** Returns the valid lists in a node's data directory, without changing it. */
    public static List<RevocationList> read(Path directory, List<X509Certificate> authorities) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        RevocationStore store = new RevocationStore(directory, () -> authorities);
        synchronized (store) {
            store.parseAll(directory, authorities, new ArrayList<>(), new ArrayList<>())
                    .values()
                    .forEach(file -> store.add(file.list));
        }
        return store.lists;
    }

    @GuardedBy("this")
    private Map<Path, Parsed> parseAll(
            Path folder, List<X509Certificate> trusted, List<Path> damaged, List<IOException> problems)
            throws IOException {
        Map<Path, Parsed> found = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.crl")) {
            for (Path file : files) {
                Matcher own = OWN_NAME.matcher(String.valueOf(file.getFileName()));
                byte[] contents = new byte[0];
                try {
                    if (Files.size(file) <= 4L * RevocationList.MAX_BYTES) {
                        contents = Files.readAllBytes(file);
                    }
                    found.put(file, parse(file, contents, trusted));
                } catch (NoSuchFileException e) {
                    // The file was deleted after the directory was listed.
                } catch (IOException | GeneralSecurityException e) {
                    if (!own.matches()) {
                        problems.add(new IOException(file + " is ignored: " + e.getMessage(), e));
                    } else if (!(e instanceof SignatureException && own.group(2).equals(checksum(contents)))) {
                        damaged.add(file); // an intact list of an authority that is no longer trusted is ignored
                    }
                }
            }
        }
        return found;
    }

    @GuardedBy("this")
    private Parsed parse(Path file, byte[] contents, List<X509Certificate> trusted) throws GeneralSecurityException {
        Parsed before = parsed.get(file);
        return before != null && Arrays.equals(before.contents, contents) && before.authorities.equals(trusted)
                ? before
                : new Parsed(contents, trusted, RevocationList.fromPem(contents, trusted));
    }

    /** Writes the lists that have no file of their own, and returns the numbers of those that have one now. */
    @GuardedBy("this")
    private List<Long> store(Path folder, List<IOException> problems) {
        List<Long> numbers = new ArrayList<>();
        for (RevocationList list : lists) {
            try {
                if (!parsed.containsKey(file(folder, list))) {
                    write(folder, list);
                }
                numbers.add(list.number());
            } catch (IOException e) {
                problems.add(e);
            }
        }
        return numbers.stream()
                .sorted()
                .skip(Math.max(0, numbers.size() - MAX_LISTS))
                .toList();
    }

    @GuardedBy("this")
    private void deleteObsolete(List<Path> damaged, List<IOException> problems) {
        List<RevocationList> safe =
                lists.stream().filter(list -> stored.contains(list.number())).toList();
        List<Path> obsolete = new ArrayList<>();
        parsed.forEach((file, old) -> {
            if (number(file) >= 0
                    && safe.stream().anyMatch(list -> list.number() > old.list.number() && list.supersedes(old.list))) {
                obsolete.add(file);
            }
        });
        boolean missing = false;
        for (Path file : damaged) {
            if (lists.stream().allMatch(list -> list.number() < number(file))) {
                missing = true;
                problems.add(new IOException(file + " is damaged or unreadable. This node carries no streams or flows"
                        + " until another member has sent it the revocation list again, or you copy ca.crl from the"
                        + " authority's folder into " + file.getParent()
                        + ". If that authority has been replaced, delete the file"));
            } else if (safe.stream().allMatch(list -> list.number() != number(file))
                    && safe.stream().anyMatch(list -> list.number() > number(file))) {
                obsolete.add(file);
            }
        }
        incomplete = missing;
        for (Path file : obsolete) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                problems.add(e);
            }
        }
    }

    /** Writes a list into a node's data directory. A running node reads it within a second. */
    public static void write(Path directory, RevocationList list) throws IOException {
        DurableFiles.write(file(directory, list), list.pem(), DurableFiles.Readers.EVERYONE);
    }

    /** Returns the file of a list in a node's data directory. */
    public static Path file(Path directory, RevocationList list) {
        return directory.resolve("revoked-" + list.number() + "-" + checksum(list.pem()) + ".crl");
    }

    /** Returns the number in a file's name, or -1 for a file that the operator has copied into the directory. */
    private static long number(Path file) {
        Matcher own = OWN_NAME.matcher(String.valueOf(file.getFileName()));
        return own.matches() ? Long.parseLong(own.group(1)) : -1;
    }

    private static String checksum(byte[] contents) {
        return HexFormat.of().formatHex(Sha256.digest().digest(contents), 0, CHECKSUM_BYTES);
    }
}
