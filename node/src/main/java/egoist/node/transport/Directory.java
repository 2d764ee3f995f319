package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.files.DurableFiles;
import egoist.node.identity.GlobalId;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Records;
import egoist.node.wire.SignedRecord;
import egoist.protocol.message.IdMap;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The known nodes: their global ids, the small ids that the peer uses, and their records. This node has the small id 0. Any
 * thread may call it.
 *
 * <p>When all small ids are in use, those that {@link #reusable} permits are reassigned, so that the number of nodes over time
 * is unlimited.
 */
final class Directory implements IdMap {
    /** The small id of this node. */
    static final int SELF = 0;

    private static final int MAX_FILE_BYTES = 8 << 20;

    private final int limit;

    @GuardedBy("this")
    private final Map<GlobalId, Integer> locals = new HashMap<>();

    @GuardedBy("this")
    private final List<GlobalId> globals = new ArrayList<>();
    /** Ids as text, because pictures of the node need hundreds of them several times a second. */
    @GuardedBy("this")
    private final List<String> texts = new ArrayList<>();

    @GuardedBy("this")
    private final Map<GlobalId, KnownNode> records = new HashMap<>();

    @GuardedBy("this")
    private IntPredicate reusable = id -> false;

    @GuardedBy("this")
    private Reuse reuse = (local, before) -> {};

    @GuardedBy("this")
    private Consumer<KnownNode> renewed = node -> {};

    @GuardedBy("this")
    private int nextReuse = 1;

    @GuardedBy("this")
    private boolean changed;

    Directory(KnownNode self, int limit) {
        this.limit = limit;
        locals.put(self.id(), SELF);
        globals.add(self.id());
        texts.add(self.id().toString());
        records.put(self.id(), self);
    }

    /** Receives each small id that is about to be reassigned. Must not block or call this directory. */
    interface Reuse {
        void reused(int local, GlobalId before);
    }

    /** Decides which small ids can be reassigned. */
    synchronized void reuse(IntPredicate allowed) {
        reusable = allowed;
    }

    /** Adds a user of small ids, which must forget an id before it is reassigned. */
    synchronized void onReuse(Reuse told) {
        reuse = told;
    }

    /** Adds a receiver of records that replace older ones. */
    synchronized void onRenewal(Consumer<KnownNode> told) {
        renewed = told;
    }

    synchronized KnownNode self() {
        return Objects.requireNonNull(records.get(globals.get(SELF)));
    }

    /** Sets this node's record. */
    synchronized void renew(KnownNode self) {
        records.put(globals.get(SELF), self);
    }

    @Override
    public synchronized byte[] globalId(int localId) {
        return globals.get(localId).bytes();
    }

    /** The global id for a small one. */
    synchronized GlobalId global(int localId) {
        return globals.get(localId);
    }

    /** The global id as hexadecimal digits. */
    synchronized String text(int localId) {
        return texts.get(localId);
    }

    /** Number of small ids in use. */
    synchronized int size() {
        return globals.size();
    }

    @Override
    public int localId(byte[] globalId) {
        return local(GlobalId.of(globalId));
    }

    /** The small id of a node, assigned at the first use; -1 if none is left. */
    synchronized int local(GlobalId id) {
        Integer known = locals.get(id);
        if (known != null) {
            return known;
        }
        if (globals.size() < limit) {
            locals.put(id, globals.size());
            globals.add(id);
            texts.add(id.toString());
            return globals.size() - 1;
        }
        for (int i = 1; i < limit; i++) {
            int candidate = nextReuse;
            nextReuse = nextReuse + 1 < limit ? nextReuse + 1 : 1;
            if (reusable.test(candidate)) {
                GlobalId old = globals.set(candidate, id);
                texts.set(candidate, id.toString());
                locals.remove(old);
                records.remove(old);
                reuse.reused(candidate, old);
                locals.put(id, candidate);
                return candidate;
            }
        }
        return -1;
    }

    synchronized @Nullable KnownNode record(GlobalId id) {
        return records.get(id);
    }

    synchronized @Nullable KnownNode record(int localId) {
        return localId < 0 || localId >= globals.size() ? null : records.get(globals.get(localId));
    }

    /** Whether this is exactly the stored record of another node, which needs no further check. */
    boolean holds(SignedRecord signed) {
        try {
            byte[] key =
                    NodeRecord.parseFrom(signed.getPayload()).getPublicKey().toByteArray();
            KnownNode known = record(GlobalId.ofKey(key));
            return known != null
                    && !known.id().equals(self().id())
                    && known.signed().equals(signed);
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** Stores a checked record if it is newer than the known one. False if it is not, or there is no room. */
    boolean accept(KnownNode node) {
        KnownNode known;
        Consumer<KnownNode> told;
        synchronized (this) {
            known = records.get(node.id());
            if (known != null && known.issuedMicros() >= node.issuedMicros()) {
                return false;
            }
            if (node.id().equals(globals.get(SELF)) || local(node.id()) < 0) {
                return false;
            }
            records.put(node.id(), node);
            changed = true;
            told = renewed;
        }
        if (known != null) {
            told.accept(node);
        }
        return true;
    }

    /** Removes the record of a node that may not be a member any more. */
    synchronized void forget(GlobalId id) {
        if (!id.equals(globals.get(SELF))) {
            records.remove(id);
            changed = true;
        }
    }

    /** All records but this node's own, in no order. */
    synchronized List<KnownNode> others() {
        List<KnownNode> others = new ArrayList<>(records.values());
        GlobalId self = globals.get(SELF);
        others.removeIf(node -> node.id().equals(self));
        return others;
    }

    /** Writes the records to a file if they changed since the last call. */
    void save(Path file) throws IOException {
        Records.Builder all = Records.newBuilder();
        synchronized (this) {
            if (!changed) {
                return;
            }
            changed = false;
            others().forEach(node -> all.addRecords(node.signed()));
        }
        try {
            DurableFiles.write(file, all.build().toByteArray(), DurableFiles.Readers.OWNER);
        } catch (IOException e) {
            synchronized (this) {
                changed = true; // a full disk may have room later
            }
            throw e;
        }
    }

    /**
     * Reads a file written by {@link #save}, without invalid records. Returns the number of records.
     *
     * @throws IOException if the file is damaged or cannot be read
     */
    int load(Path file, NodeRecords office, long nowMicros) throws IOException {
        if (!Files.exists(file)) {
            return 0;
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException(file + " is larger than " + MAX_FILE_BYTES + " bytes");
        }
        int taken = 0;
        try (InputStream in = Files.newInputStream(file)) {
            for (SignedRecord record : Records.parseFrom(in).getRecordsList()) {
                taken += take(record, office, nowMicros) ? 1 : 0;
            }
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            throw new IOException(file + " is damaged", e);
        }
        return taken;
    }

    private boolean take(SignedRecord record, NodeRecords office, long nowMicros) {
        try {
            return accept(office.check(record, nowMicros));
        } catch (NodeRecords.BadRecord e) {
            return false; // expired, denied or of another overlay
        }
    }
}
