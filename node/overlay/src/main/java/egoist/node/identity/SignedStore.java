package egoist.node.identity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps documents that the overlay's certificate authority has signed, such as revocation lists, as files in a node's
 * data directory. One instance holds one kind of document. A document is dropped only when another one supersedes it,
 * or when its authority is no longer trusted, so documents may arrive in any order. This class is thread-safe.
 *
 * <p>A command passes a document to the node by writing it into the directory, whether or not the node is running. Each
 * file's name contains the document's sequence number. Two writers therefore never overwrite each other's documents,
 * and the name of a damaged file still shows which document is missing. Where losing a document would be dangerous, an
 * index file lists the expected files, so that a deletion is noticed too.
 */
final class SignedStore<T> {
    private final Format<T> format;
    private final @Nullable Path directory;
    private final Supplier<List<X509Certificate>> authorities;

    /** The files as they were last parsed, which saves verifying their signatures at every poll. */
    @GuardedBy("this")
    private Map<Path, Parsed<T>> parsed = Map.of();

    /** The authorities against which all documents in effect have been verified. */
    @GuardedBy("this")
    private @Nullable List<X509Certificate> verifiedBy;

    private volatile List<T> documents = List.of();
    private volatile List<Long> stored = List.of();
    private volatile boolean incomplete;

    /** Describes one kind of signed document, and how it is stored in files. */
    interface Format<T> {
        /** Returns the glob of the files to read, which may include some that the operator has named. */
        String glob();

        /** Returns the pattern of {@link #fileName}, whose first group is the number. */
        Pattern ownName();

        String fileName(T document);

        int maxBytes();

        byte[] encode(T document);

        /**
         * Parses and verifies the contents of a file.
         *
         * @throws SignatureException also if no trusted authority has signed them
         */
        T decode(byte[] contents, List<X509Certificate> trusted) throws GeneralSecurityException;

        /**
         * Returns whether the contents of a file fit its name, so that only the trust in their authority is missing.
         */
        boolean isIntact(Path file, byte[] contents);

        long number(T document);

        /** Returns whether a document has no effect, and so is not kept. */
        default boolean isEmpty(T document) {
            return false;
        }

        boolean supersedes(T document, T other);

        /** Returns the name of the index, or null if a deleted file may go unnoticed. */
        default @Nullable String index() {
            return null;
        }

        /** Returns what the loss of a file means, and what the operator can do. */
        String advice(Path file);
    }

    /** @param document null for an intact file of an authority that is no longer trusted */
    private record Parsed<T>(
            byte[] contents,
            List<X509Certificate> authorities,
            @Nullable T document) {}

    /**
     * Creates an empty store; {@link #reload} reads its files.
     *
     * @param directory null for an overlay without an authority
     * @param authorities supplies the authorities that are currently trusted
     */
    SignedStore(Format<T> format, @Nullable Path directory, Supplier<List<X509Certificate>> authorities) {
        this.format = format;
        this.directory = directory;
        this.authorities = authorities;
    }

    /** Returns the documents in effect. The same object is returned until they change. */
    List<T> documents() {
        return documents;
    }

    /** Returns the numbers of the documents in effect that are also on disk, in ascending order. */
    List<Long> stored() {
        return stored;
    }

    /** Returns whether a file is damaged, unreadable or deleted, and no document in effect replaces it. */
    boolean isIncomplete() {
        return incomplete;
    }

    /**
     * Puts a verified document into effect unless it is superseded, and returns whether it is new. The next
     * {@link #reload} stores it.
     */
    synchronized boolean add(T document) {
        if (format.isEmpty(document) || documents.stream().anyMatch(held -> format.supersedes(held, document))) {
            return false;
        }
        List<T> kept = new ArrayList<>(documents);
        kept.removeIf(held -> format.supersedes(document, held));
        kept.add(document);
        documents = List.copyOf(kept);
        verifiedBy = null; // the caller may have trusted other authorities
        return true;
    }

    /**
     * Reads the documents in the directory, writes those that are missing there, and deletes those that are superseded.
     *
     * @return one exception for each file that cannot be used; its message names the file
     */
    synchronized List<IOException> reload() {
        if (directory == null) {
            return List.of();
        }
        dropUntrusted();
        List<IOException> problems = new ArrayList<>();
        try {
            List<Path> damaged = read(directory, problems);
            store(directory, problems);
            deleteObsolete(damaged, problems);
            if (!incomplete && stored.size() == documents.size()) {
                writeIndex(directory);
            }
        } catch (IOException e) {
            problems.add(e);
        }
        return problems;
    }

    @GuardedBy("this")
    private void dropUntrusted() {
        List<X509Certificate> trusted = authorities.get();
        if (!trusted.equals(verifiedBy)) {
            List<T> kept = documents.stream()
                    .filter(document -> isSignedBy(document, trusted))
                    .toList();
            documents = kept.size() == documents.size() ? documents : kept;
            verifiedBy = trusted;
        }
    }

    private boolean isSignedBy(T document, List<X509Certificate> trusted) {
        try {
            format.decode(format.encode(document), trusted);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Puts the valid documents in a folder into effect, without changing the folder.
     *
     * @param problems receives the files that cannot be used, unless a document in effect replaces them
     * @return the damaged and unreadable files that have a number
     */
    synchronized List<Path> read(Path folder, List<IOException> problems) throws IOException {
        List<X509Certificate> trusted = authorities.get();
        Map<Path, Parsed<T>> found = new HashMap<>();
        List<Path> damaged = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, format.glob())) {
            for (Path file : files) {
                try {
                    found.put(file, parse(file, trusted));
                } catch (NoSuchFileException e) {
                    // The file was deleted after the directory was listed.
                } catch (IOException | GeneralSecurityException e) {
                    if (number(file) < 0) {
                        problems.add(new IOException(file + " is ignored: " + e.getMessage(), e));
                    } else {
                        damaged.add(file);
                    }
                }
            }
        }
        parsed = found;
        List<Path> deleted = indexed(folder).stream()
                .map(folder::resolve)
                .filter(file -> !found.containsKey(file) && !damaged.contains(file))
                .toList();
        for (Parsed<T> file : found.values()) {
            if (file.document != null) {
                add(file.document);
            }
        }
        List<Path> missing = Stream.concat(damaged.stream(), deleted.stream())
                .filter(file -> documents.stream().allMatch(document -> format.number(document) < number(file)))
                .toList();
        missing.forEach(file -> problems.add(new IOException(file
                + (deleted.contains(file) ? " has been deleted. " : " is damaged or unreadable. ")
                + format.advice(file))));
        incomplete = !missing.isEmpty();
        return damaged;
    }

    /** Returns the names of the files that a folder had when it was last complete. */
    private List<String> indexed(Path folder) {
        String index = format.index();
        try {
            return index == null || Files.notExists(folder.resolve(index))
                    ? List.of()
                    : Files.readAllLines(folder.resolve(index), StandardCharsets.ISO_8859_1).stream()
                            .filter(format.ownName().asMatchPredicate())
                            .toList();
        } catch (IOException e) {
            return List.of(); // the documents must still take effect, and the index is then rewritten
        }
    }

    @GuardedBy("this")
    private void writeIndex(Path folder) throws IOException {
        String index = format.index();
        List<String> names = documents.stream().map(format::fileName).sorted().toList();
        if (index != null && !names.equals(indexed(folder))) {
            write(folder.resolve(index), (String.join("\n", names) + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }

    @GuardedBy("this")
    private Parsed<T> parse(Path file, List<X509Certificate> trusted) throws IOException, GeneralSecurityException {
        byte[] contents = Files.size(file) <= format.maxBytes() ? Files.readAllBytes(file) : new byte[0];
        Parsed<T> before = parsed.get(file);
        if (before != null && Arrays.equals(before.contents, contents) && before.authorities.equals(trusted)) {
            return before;
        }
        try {
            return new Parsed<>(contents, trusted, format.decode(contents, trusted));
        } catch (SignatureException e) {
            if (number(file) < 0 || !format.isIntact(file, contents)) {
                throw e;
            }
            return new Parsed<>(contents, trusted, null);
        }
    }

    /** Writes the documents that have no file yet. */
    @GuardedBy("this")
    private void store(Path folder, List<IOException> problems) {
        List<Long> numbers = new ArrayList<>();
        for (T document : documents) {
            Path file = folder.resolve(format.fileName(document));
            Parsed<T> found = parsed.get(file);
            try {
                if (found == null || found.document == null) {
                    write(file, format.encode(document));
                }
                numbers.add(format.number(document));
            } catch (IOException e) {
                problems.add(e);
            }
        }
        stored = numbers.stream().sorted().toList();
    }

    @GuardedBy("this")
    private void deleteObsolete(List<Path> damaged, List<IOException> problems) {
        List<Path> obsolete = new ArrayList<>(damaged);
        obsolete.removeIf(
                file -> stored.contains(number(file)) || stored.stream().allMatch(one -> one < number(file)));
        parsed.forEach((file, old) -> {
            if (number(file) >= 0 && old.document != null && isReplacedOnDisk(old.document)) {
                obsolete.add(file);
            }
        });
        for (Path file : obsolete) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                problems.add(e);
            }
        }
    }

    private boolean isReplacedOnDisk(T old) {
        return documents.stream()
                .anyMatch(document -> stored.contains(format.number(document))
                        && format.number(document) > format.number(old)
                        && format.supersedes(document, old));
    }

    /** Writes a document for all users to read, because a command may run as another user than the node. */
    static void write(Path file, byte[] contents) throws IOException {
        DurableFiles.write(file, contents, DurableFiles.Readers.EVERYONE);
    }

    /** Returns the number in a file's name, or -1 for a file that the operator has copied into the directory. */
    private long number(Path file) {
        Matcher own = format.ownName().matcher(String.valueOf(file.getFileName()));
        return own.matches() ? Long.parseLong(own.group(1)) : -1;
    }
}
