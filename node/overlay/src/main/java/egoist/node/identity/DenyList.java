package egoist.node.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A list of nodes that this node rejects even if their credentials are valid, for example because their key was stolen.
 * The list is read from a file with one node id per line, and is reloaded when the file changes. If the file does not
 * exist, the list starts empty.
 */
public final class DenyList {
    private final @Nullable Path file;
    private volatile Set<GlobalId> denied = Set.of();

    private DenyList(@Nullable Path file) {
        this.file = file;
    }

    /** Returns a list that denies no node. */
    public static DenyList empty() {
        return new DenyList(null);
    }

    /**
     * Loads a deny list from a file.
     *
     * @throws IOException if the file contains anything but ids; the message names the file and the line
     */
    public static DenyList from(Path file) throws IOException {
        DenyList list = new DenyList(file);
        list.reload();
        return list;
    }

    /**
     * Reads the file again, whatever its modification time, which deployment tools may preserve. If a line is invalid
     * or the file has vanished, the nodes that were denied stay denied, and the ids on the valid lines are added.
     *
     * @return whether the list changed
     */
    public synchronized boolean reload() throws IOException {
        if (file == null || (Files.notExists(file) && denied.isEmpty())) {
            return false;
        }
        Set<GlobalId> found = new HashSet<>();
        IOException invalid = null;
        int line = 0;
        for (String text : SecretText.ascii(file).lines().toList()) {
            line++;
            String id = text.replaceAll("(?s)#.*", "").strip();
            try {
                if (!id.isEmpty()) {
                    found.add(GlobalId.parse(id));
                }
            } catch (IllegalArgumentException e) {
                invalid =
                        invalid != null ? invalid : new IOException(file + " line " + line + ": " + e.getMessage(), e);
            }
        }
        if (invalid != null) {
            found.addAll(denied);
            denied = Set.copyOf(found);
            throw invalid;
        }
        boolean differs = !found.equals(denied);
        denied = Set.copyOf(found);
        return differs;
    }

    /** Returns the number of denied nodes. */
    int size() {
        return denied.size();
    }

    public boolean denies(GlobalId id) {
        return denied.contains(id);
    }
}
