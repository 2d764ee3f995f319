package egoist.node.stream;

import egoist.node.address.NameMatching;
import egoist.node.files.DurableFiles;
import egoist.node.identity.GlobalId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings can refer to a member of the overlay by its name or by the first digits of its id. This class
 * remembers, in a file, the member that each such reference matched at its first use. A remembered match is called a
 * <em>pin</em>.
 *
 * <p>In an overlay without a certificate authority, members choose their own names, so only the pin stops a member from
 * taking over another member's name. Each line of the file holds a member's full id, followed by the reference.
 */
final class NameMemory {
    private static final int ID_DIGITS = 32;

    private final Path file;
    private @Nullable Map<String, GlobalId> names;

    private final Object saving = new Object();
    private volatile boolean unsaved;

    NameMemory(Path file) {
        this.file = file;
    }

    private Map<String, GlobalId> names() throws IOException {
        Map<String, GlobalId> known = names;
        if (known == null) {
            known = new TreeMap<>();
            if (Files.exists(file)) {
                for (String line : Files.readAllLines(file)) {
                    if (line.length() > ID_DIGITS + 1) {
                        known.put(line.substring(ID_DIGITS + 1), id(line));
                    }
                }
            }
            names = known;
        }
        return known;
    }

    private GlobalId id(String line) throws IOException {
        try {
            return GlobalId.parse(line.substring(0, ID_DIGITS));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": '" + line + "' should be an id and a name", e);
        }
    }

    /**
     * Returns the member that a name referred to at its first use, preferring the exact spelling; null if there is
     * none.
     */
    synchronized @Nullable GlobalId get(String name) throws IOException {
        GlobalId exact = names().get(name);
        if (exact != null) {
            return exact;
        }
        String key = NameMatching.key(name);
        return names().entrySet().stream()
                .filter(entry -> NameMatching.key(entry.getKey()).equals(key))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a member is remembered for exactly this spelling of a name. */
    synchronized boolean hasSpelling(String name) throws IOException {
        return names().containsKey(name);
    }

    /** Remembers that a name refers to a member. The next {@link #save} writes that. */
    synchronized void remember(String name, GlobalId id) throws IOException {
        names().put(name, id);
        unsaved = true;
    }

    /** Forgets the members of all spellings of a name. Returns false if none was remembered. */
    synchronized boolean forget(String name) throws IOException {
        boolean known = names().keySet().removeIf(other -> NameMatching.same(other, name));
        unsaved |= known;
        return known;
    }

    /** Saves if it can. A later call repeats a failed write, so that a pin made on a full disk outlasts the next restart. */
    void trySave() {
        try {
            save();
        } catch (IOException e) {
            // The pins hold until the node stops, and the node reports a failing disk elsewhere.
        }
    }

    /** Writes what has changed. Lookups do not wait for that, because the forwarding of messages depends on them. */
    void save() throws IOException {
        if (!unsaved) {
            return;
        }
        synchronized (saving) {
            StringBuilder text = new StringBuilder();
            synchronized (this) {
                unsaved = false;
                names().forEach((name, id) ->
                        text.append(id).append(' ').append(name).append('\n'));
            }
            try {
                DurableFiles.write(file, text.toString().getBytes(StandardCharsets.UTF_8), DurableFiles.Readers.OWNER);
            } catch (IOException e) {
                unsaved = true;
                throw e;
            }
        }
    }
}
