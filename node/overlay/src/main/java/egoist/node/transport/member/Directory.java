package egoist.node.transport.member;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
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
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The table of all nodes that this node knows. For each, it holds the global id, the signed addresses and keys, and a
 * local id, which is the small integer that the overlay protocol uses for the node. This node has the local id 0.
 * Thread-safe.
 *
 * <p>A node counts as <em>verified</em> once it has proved its identity. If the table is full, a newly verified node
 * replaces an entry that is no longer in use, so any number of nodes can come and go over time. Messages can also
 * mention the ids of unverified nodes, which might be made up. The table has a separate, limited space for those ids,
 * so they never displace another node.
 */
public final class Directory implements IdMap {
    /** The local id of this node. */
    public static final int SELF = 0;

    private static final int MAX_FILE_BYTES = 8 << 20;

    private static final int MAX_UNVERIFIED = 512;
    private static final int MAX_UNVERIFIED_PER_SENDER = 64;

    private final int limit;

    /** The former members, for display only: {@code Membership} decides on admission. */
    @GuardedBy("this")
    private final Set<GlobalId> dropped = new HashSet<>();

    /** The names in the stored records that {@link #load} has found invalid. */
    @GuardedBy("this")
    private final Map<GlobalId, String> refusedNames = new HashMap<>();

    @GuardedBy("this")
    private final Map<GlobalId, Integer> locals = new HashMap<>();

    @GuardedBy("this")
    private final List<GlobalId> globals = new ArrayList<>();
    /** The nodes that have a local id without ever having shown a record, each with the node that named it. */
    @GuardedBy("this")
    private final Map<GlobalId, GlobalId> unverified = new HashMap<>();

    /** The number of {@link #unverified} nodes that each sender has named. */
    @GuardedBy("this")
    private final Map<GlobalId, Integer> namedCounts = new HashMap<>();

    /** The local ids of evicted nodes that no other node has taken yet. */
    @GuardedBy("this")
    private final Deque<Integer> free = new ArrayDeque<>();

    /** The global ids as text, cached because snapshots of the node need hundreds of them several times a second. */
    @GuardedBy("this")
    private final List<String> texts = new ArrayList<>();

    @GuardedBy("this")
    private final Map<GlobalId, KnownNode> records = new HashMap<>();

    /**
     * The name in each record's certificate. It is cached because all members' names are read once a second for each
     * active publisher.
     */
    @GuardedBy("this")
    private final Map<ByteString, String> certifiedNames = new WeakHashMap<>();

    @GuardedBy("this")
    private IntPredicate reusable = id -> false;

    @GuardedBy("this")
    private Reuse reuse = (local, before) -> {};

    @GuardedBy("this")
    private Consumer<KnownNode> renewed = node -> {};

    private volatile BiConsumer<KnownNode, KnownNode> replaced = (before, now) -> {};

    @GuardedBy("this")
    private int nextReuse = 1;

    @GuardedBy("this")
    private boolean changed;

    public Directory(KnownNode self, int limit) {
        this.limit = limit;
        locals.put(self.id(), SELF);
        globals.add(self.id());
        texts.add(self.id().toString());
        records.put(self.id(), self);
    }

    /** Receives each local id that is being reassigned. Must not block or call this directory. */
    public interface Reuse {
        void reused(int local, GlobalId before);
    }

    /** Sets the test for which local ids may be reassigned. */
    public synchronized void reuse(IntPredicate allowed) {
        reusable = allowed;
    }

    /** Sets the listener that discards all state of a local id when it is reassigned. */
    public synchronized void onReuse(Reuse listener) {
        reuse = listener;
    }

    /** Sets the listener for records that replace older ones. */
    public synchronized void onRenewal(Consumer<KnownNode> listener) {
        renewed = listener;
    }

    /** Sets the listener that receives each replaced record together with its replacement. */
    public void onReplacement(BiConsumer<KnownNode, KnownNode> listener) {
        replaced = listener;
    }

    public synchronized KnownNode self() {
        return Objects.requireNonNull(records.get(globals.get(SELF)));
    }

    /** Returns the name in a node's certificate; empty if the node is unknown or has none. */
    public synchronized String certifiedName(GlobalId id) {
        KnownNode node = records.get(id);
        return node == null
                ? ""
                : certifiedNames.computeIfAbsent(
                        node.signed().getCertificate(), certificate -> NodeRecords.certifiedName(node.signed()));
    }

    /** Replaces this node's own record. */
    public synchronized void renew(KnownNode self) {
        records.put(globals.get(SELF), self);
    }

    @Override
    public synchronized byte[] globalId(int localId) {
        return globals.get(localId).bytes();
    }

    /** Returns the global id for a local id. */
    public synchronized GlobalId global(int localId) {
        return globals.get(localId);
    }

    /** Returns the global id for a local id, as hexadecimal digits. */
    public synchronized String text(int localId) {
        return texts.get(localId);
    }

    /** Returns the number of local ids in use. */
    public synchronized int size() {
        return globals.size();
    }

    @Override
    public int localId(byte[] globalId) {
        return local(GlobalId.of(globalId));
    }

    /** Returns a node's local id, assigning one on first use, or -1 if none is available. */
    public synchronized int local(GlobalId id) {
        return named(id, globals.get(SELF));
    }

    /** Returns the local id of a node that a sender has named, or -1 if it has none and the quota is used up. */
    synchronized int named(GlobalId id, GlobalId sender) {
        Integer known = locals.get(id);
        if (known != null) {
            return known;
        }
        if (unverified.size() >= MAX_UNVERIFIED || namedCounts.getOrDefault(sender, 0) >= MAX_UNVERIFIED_PER_SENDER) {
            return -1;
        }
        unverified.put(id, sender);
        namedCounts.merge(sender, 1, Integer::sum);
        return assign(id);
    }

    synchronized boolean hasLocal(GlobalId id) {
        return locals.containsKey(id);
    }

    /** Returns the local id of a verified node, which may take another's place, or -1 if the table stays full. */
    public synchronized int admit(GlobalId id) {
        Integer known = locals.get(id);
        if (known != null && !unverified.containsKey(id)) {
            return known;
        }
        if (locals.size() - unverified.size() >= limit && !evict()) {
            return -1;
        }
        if (known == null) {
            return assign(id);
        }
        namedCounts.computeIfPresent(unverified.remove(id), (sender, count) -> count == 1 ? null : count - 1);
        return known;
    }

    @GuardedBy("this")
    private int assign(GlobalId id) {
        Integer local = free.poll();
        if (local == null) {
            local = globals.size();
            globals.add(id);
            texts.add(id.toString());
        } else {
            globals.set(local, id);
            texts.set(local, id.toString());
        }
        locals.put(id, local);
        return local;
    }

    @GuardedBy("this")
    private boolean evict() {
        for (int i = 1; i < globals.size(); i++) {
            int candidate = nextReuse;
            nextReuse = nextReuse + 1 < globals.size() ? nextReuse + 1 : 1;
            GlobalId old = globals.get(candidate);
            if (!unverified.containsKey(old) && !free.contains(candidate) && reusable.test(candidate)) {
                locals.remove(old);
                records.remove(old);
                dropped.remove(old);
                free.add(candidate);
                reuse.reused(candidate, old);
                return true;
            }
        }
        return false;
    }

    public synchronized @Nullable KnownNode record(GlobalId id) {
        return records.get(id);
    }

    public synchronized @Nullable KnownNode record(int localId) {
        return localId < 0 || localId >= globals.size() || free.contains(localId)
                ? null
                : records.get(globals.get(localId));
    }

    /** Returns whether this is exactly the stored record of another node, and so needs no verification. */
    public boolean holds(SignedRecord signed) {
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

    /**
     * Stores a verified record if it is newer than the known one. Returns false if it is not, or if the directory is
     * full.
     */
    public boolean accept(KnownNode node) {
        KnownNode known;
        Consumer<KnownNode> listener;
        synchronized (this) {
            known = records.get(node.id());
            if (known != null && known.issuedMicros() >= node.issuedMicros()) {
                return false;
            }
            if (node.id().equals(globals.get(SELF)) || admit(node.id()) < 0) {
                return false;
            }
            records.put(node.id(), node);
            dropped.remove(node.id());
            refusedNames.remove(node.id());
            changed = true;
            listener = renewed;
        }
        if (known != null) {
            replaced.accept(known, node);
            listener.accept(node);
        }
        return true;
    }

    /** Removes another node's record, which is no longer valid. Returns false if a newer one has replaced it. */
    public synchronized boolean drop(KnownNode node) {
        if (!records.remove(node.id(), node)) {
            return false;
        }
        dropped.add(node.id());
        changed = true;
        return true;
    }

    /** Returns whether a node's record was dropped, and no valid one has arrived since. */
    public synchronized boolean wasDropped(GlobalId id) {
        return dropped.contains(id);
    }

    /** Returns the name in a node's stored record, if that was invalid at the start and no valid one has arrived since. */
    public synchronized Optional<String> refusedName(GlobalId id) {
        return Optional.ofNullable(refusedNames.get(id));
    }

    /** Returns the records of all other nodes, in no particular order. */
    public synchronized List<KnownNode> others() {
        List<KnownNode> others = new ArrayList<>(records.values());
        GlobalId self = globals.get(SELF);
        others.removeIf(node -> node.id().equals(self));
        return others;
    }

    /** Writes the records to a file if they have changed since the last save. */
    public void save(Path file) throws IOException {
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
                changed = true; // retry at the next call: a full disk may have room by then
            }
            throw e;
        }
    }

    /**
     * Loads a file written by {@link #save}, skipping invalid records, and returns the number of records loaded.
     *
     * @throws IOException if the file is damaged or cannot be read
     */
    public int load(Path file, NodeRecords verifier, long nowMicros) throws IOException {
        if (!Files.exists(file)) {
            return 0;
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException(file + " is larger than " + MAX_FILE_BYTES + " bytes");
        }
        int taken = 0;
        try (InputStream in = Files.newInputStream(file)) {
            for (SignedRecord record : Records.parseFrom(in).getRecordsList()) {
                taken += take(record, verifier, nowMicros) ? 1 : 0;
            }
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            throw new IOException(file + " is damaged", e);
        }
        return taken;
    }

    private boolean take(SignedRecord record, NodeRecords verifier, long nowMicros) {
        try {
            return !holds(record) && accept(verifier.check(record, nowMicros));
        } catch (NodeRecords.BadRecord e) {
            noteRefusal(record, verifier.credentials().now());
            verifier.expired().refused(record);
            return false; // the record is expired, denied, or from another overlay
        }
    }

    private synchronized void noteRefusal(SignedRecord signed, Instant now) {
        try {
            NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
            // A record that seems to be from the future is refused only until this machine's clock is set.
            if (record.getIssuedMicros() / 1000 <= now.toEpochMilli()) {
                refusedNames.put(GlobalId.ofKey(record.getPublicKey().toByteArray()), record.getName());
            }
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            // A damaged record names no member.
        }
    }
}
