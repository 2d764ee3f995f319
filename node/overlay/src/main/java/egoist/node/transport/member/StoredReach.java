package egoist.node.transport.member;

import egoist.node.NodeSettings;
import egoist.node.files.DurableFiles;
import egoist.node.wire.NodeRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Saves to a file whether this node is behind a NAT or firewall, and which members forward connection requests to it. A
 * node detects a NAT or firewall by testing whether others can reach it. Without the file, a restarted node would claim
 * to be reachable until that test had timed out, and other members would dial it in vain.
 */
public final class StoredReach {
    /** The file in the data directory. It holds a {@code NodeRecord} with only the fields of {@link Reachability}. */
    private static final String FILE = "reach";

    private static final int MAX_BYTES = 1024;

    private final Path file;
    private Reachability stored;

    public StoredReach(Path dataDirectory) {
        this.file = dataDirectory.resolve(FILE);
        this.stored = read(file);
    }

    private static Reachability read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return Reachability.of(NodeRecord.parseFrom(in.readNBytes(MAX_BYTES)));
        } catch (IOException e) {
            return Reachability.OPEN; // the node detects its state as at its first start
        }
    }

    /** Returns the stored state; open if there is none. */
    public Reachability get() {
        return stored;
    }

    /**
     * Stores a changed state. While the node has no rendezvous peers, the last ones stay stored, because they are the
     * ones to dial first.
     */
    public void save(Reachability now) throws IOException {
        if (!now.equals(stored) && (now.kind() != stored.kind() || !now.vias().isEmpty())) {
            DurableFiles.write(
                    file, now.writeTo(NodeRecord.newBuilder()).build().toByteArray(), DurableFiles.Readers.OWNER);
            stored = now;
        }
    }

    /**
     * Returns what a node's first record states. Until it is checked, a node that detects its state has the state of
     * its previous run, or counts as open.
     */
    public static Reachability initial(NodeSettings settings) {
        if (settings.role() != NodeSettings.Role.MEMBER || declared(settings) == NodeSettings.Hidden.FALSE) {
            return Reachability.OPEN;
        }
        Reachability stored = new StoredReach(settings.dataDirectory()).get();
        return declared(settings) == NodeSettings.Hidden.TRUE ? Reachability.hidden(stored.vias()) : stored;
    }

    /**
     * Returns the setting {@code hidden}. {@code auto} means true if an HTTP proxy is set, because a network that needs
     * a proxy for outgoing connections allows no incoming ones.
     */
    public static NodeSettings.Hidden declared(NodeSettings settings) {
        boolean proxied = settings.hidden() == NodeSettings.Hidden.AUTO && settings.httpProxy() != null;
        return proxied ? NodeSettings.Hidden.TRUE : settings.hidden();
    }
}
