package egoist.node.transport.member;

import egoist.node.identity.GlobalId;
import egoist.protocol.message.IdMap;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates the 16-byte node ids in the messages from one sender into indexes in this node's table of known nodes.
 * Each sender may add only a limited number of unknown ids to the table, so that it cannot fill the table with invented
 * ids. Not thread-safe.
 */
public final class NamedPeers implements IdMap {
    /** The reason for dropping a frame that exceeds the quota. */
    public static final String OVER_QUOTA = "unknown-peers";

    /** Placeholders let the decoder finish, so that all missing records can be requested at once. */
    private static final int FIRST_PLACEHOLDER = 1 << 30;

    private final Directory directory;
    private final GlobalId sender;
    private final Map<GlobalId, Integer> unknown = new LinkedHashMap<>();

    public NamedPeers(Directory directory, GlobalId sender) {
        this.directory = directory;
        this.sender = sender;
    }

    /** Clears the results of the previous frame. */
    public void reset() {
        unknown.clear();
    }

    /** Returns the peers in this frame that had no local id. */
    public List<GlobalId> unknown() {
        return List.copyOf(unknown.keySet());
    }

    /** Returns whether the decoded message holds placeholders, and so must not be delivered. */
    public boolean isOverQuota() {
        return unknown.values().stream().anyMatch(local -> local >= FIRST_PLACEHOLDER);
    }

    public static int[] withoutPlaceholders(int[] locals) {
        return Arrays.stream(locals).filter(local -> local < FIRST_PLACEHOLDER).toArray();
    }

    @Override
    public byte[] globalId(int localId) {
        return directory.globalId(localId);
    }

    @Override
    public int localId(byte[] globalId) {
        GlobalId id = GlobalId.of(globalId);
        boolean known = directory.hasLocal(id);
        int local = directory.named(id, sender);
        if (known && local >= 0) {
            return local;
        }
        return unknown.computeIfAbsent(id, same -> local >= 0 ? local : FIRST_PLACEHOLDER + unknown.size());
    }
}
