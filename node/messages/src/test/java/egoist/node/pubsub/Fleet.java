package egoist.node.pubsub;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.forwarding.Acceptance;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import egoist.node.topic.StoreLimits;
import egoist.node.wire.ParcelFrame;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.TopicClasses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Nodes with real stores on virtual time. In place of the forwarding core, it gives each node the encoded batches of each
 * source in order, skips the unwanted ones, and reports those that it has held for a minute as missed. A source sends
 * every copy itself, over an uplink that may be slow.
 */
final class Fleet implements AutoCloseable {
    private static final long SECOND = 1_000_000_000L;
    private static final long RETENTION = 60 * SECOND;
    private static final long DETECTION = 5 * SECOND;

    /** What a batch or a part costs besides its content. */
    private static final int HEADER_BYTES = 300;

    private static final List<String> FILES = List.of("messages.db", "messages.db-wal");

    final List<Member> nodes = new ArrayList<>();
    long nanos;

    /** When any node has last sent a batch. */
    long sentNanos;

    private record Batch(long first, Body body, ByteString encoded, long nanos, long arrivalNanos) {}

    private record Part(Member from, long connection, ParcelFrame frame, long arrivalNanos) {}

    /** A node, and its view of the others. */
    final class Member extends Machine {
        final Path directory;
        StoreLimits limits;
        String rules;
        boolean up;
        boolean cut;

        /** Whether the node has no direct connections, but only those of the stream. */
        boolean hidden;

        /** Whether the node's headers show what its stream holds. */
        boolean statesContent = true;

        /** Raising this replaces the node's direct connections, and loses what is on them. */
        int reconnections;

        /** The true time at which the node's certificate ends. */
        long expiryNanos = Long.MAX_VALUE;

        /** The members whose records the node holds, also when it is stopped, each with the end of its certificate. */
        final Map<Member, Long> records = new HashMap<>();

        /** The members whose records had expired when this run began, and those that have expired in it. */
        private final Set<Member> refused = new HashSet<>();

        private final Set<Member> dropped = new HashSet<>();

        long uplinkBitsPerSecond = Long.MAX_VALUE;
        long sentBytes;
        int receivedEntries;

        private long uplinkFreeNanos;
        private final List<Part> parts = new ArrayList<>();

        private final List<Batch> sent = new ArrayList<>();
        private final Map<Member, Integer> received = new HashMap<>();
        final Map<Member, Long> heardNanos = new HashMap<>();
        private final Map<Member, Long> runs = new HashMap<>();
        private final Set<Member> left = new HashSet<>();
        private long next;

        private Member(int number, Path directory, StoreLimits limits, String rules) {
            super(number);
            this.directory = directory;
            this.limits = limits;
            this.rules = rules;
        }

        void start() {
            nanos = Fleet.this.nanos;
            sent.clear();
            next = 0;
            members.clear();
            heardNanos.clear();
            dropped.clear();
            refused.clear();
            discardExpired(refused);
            for (Member other : nodes) {
                other.received.put(this, 0);
                received.put(other, other.sent.size());
            }
            up = true;
            start(directory, limits, 32 << 20, rules);
        }

        private void discardExpired(Set<Member> discarded) {
            records.forEach((other, expiry) -> {
                if (expiry < nanos) {
                    discarded.add(other);
                    heardNanos.remove(other);
                }
            });
            records.keySet().removeAll(discarded);
        }

        @Override
        public Admission admission(GlobalId member) {
            Member other = nodes.stream()
                    .filter(node -> node.id.low() == member.low())
                    .findAny()
                    .orElse(null);
            Long expiry = other == this ? Long.valueOf(expiryNanos) : records.get(other);
            if (expiry == null || expiry < nanos) {
                return refused.contains(other) ? Admission.ended(claimedName(member)) : null;
            }
            long untilMillis = expiry == Long.MAX_VALUE ? expiry : wallMillis + expiry / 1_000_000;
            return new Admission(claimedName(member), untilMillis, runs.getOrDefault(other, 0L));
        }

        @Override
        public boolean isRemoved(GlobalId member) {
            return super.isRemoved(member) || dropped.stream().anyMatch(other -> other.id.equals(member));
        }

        @Override
        void crash() {
            up = false;
            super.crash();
        }

        /** Stops in order. */
        void stop() {
            state.stop("restart");
            runStore();
            crash();
        }

        /** Stops in order, and tells the members within reach. */
        void leave() {
            nodes.stream().filter(this::reaches).forEach(other -> other.left.add(this));
            stop();
        }

        void restart() {
            stop();
            start();
        }

        /** Loses power, and starts again after a time with a clock that is off by so much more. */
        void reboot(Duration off, Duration clockError) {
            if (up) {
                crash();
            }
            skip(off);
            switchOff();
            wallMillis += clockError.toMillis();
            start();
        }

        /** Does nothing and is out of reach while the others act. */
        void sleep(Runnable meanwhile) {
            long began = nanos;
            up = false;
            meanwhile.run();
            sleptNanos += nanos - began;
            up = true;
        }

        /** Returns the files of the store as they are now. */
        Map<String, byte[]> backUp() throws IOException {
            Map<String, byte[]> files = new HashMap<>();
            for (String name : FILES) {
                if (Files.exists(directory.resolve(name))) {
                    files.put(name, Files.readAllBytes(directory.resolve(name)));
                }
            }
            return files;
        }

        /** Ends the run, and starts again from other files. */
        void restore(Map<String, byte[]> files) throws IOException {
            crash();
            for (String name : FILES) {
                Files.deleteIfExists(directory.resolve(name));
                if (files.containsKey(name)) {
                    Files.write(directory.resolve(name), files.get(name));
                }
            }
            start();
        }

        /** Starts again with the same files and name, but another identity, as after a new token. */
        void rejoin() {
            crash();
            for (Member other : nodes) {
                other.removed.add(id);
                other.members.remove(id);
                other.heardNanos.remove(this);
            }
            id = new GlobalId(id.high() + 1, id.low());
            start();
        }

        @CanIgnoreReturnValue
        CompletableFuture<Void> publish(Draft draft) {
            try {
                return state.publishing.publish(draft, 0).stored();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public long recordMicros(GlobalId member) {
            return node((int) member.low()).state.clock.wallMillis() * 1000;
        }

        @Override
        public boolean listens(GlobalId member) {
            return !node((int) member.low()).rules.isEmpty();
        }

        @Override
        public boolean answersDirectly(GlobalId member) {
            return !member.equals(id) && runs.getOrDefault(node((int) member.low()), 0L) != 0;
        }

        @Override
        public boolean isCutOff() {
            return cut;
        }

        @Override
        public boolean isHidden(GlobalId member) {
            return node((int) member.low()).hidden;
        }

        @Override
        public boolean hasLeft(GlobalId member) {
            return left.contains(node((int) member.low()));
        }

        private boolean reaches(Member other) {
            boolean admitted = !removed.contains(other.id)
                    && !other.removed.contains(id)
                    && nanos <= Math.min(expiryNanos, other.expiryNanos);
            return up && other.up && !cut && !other.cut && admitted;
        }

        /** Queues bytes on the uplink, and returns when they will have left it. */
        private long transmit(int bytes, long copies) {
            long total = (HEADER_BYTES + bytes) * copies;
            sentBytes += total;
            uplinkFreeNanos = Math.max(uplinkFreeNanos, nanos) + total * Byte.SIZE * SECOND / uplinkBitsPerSecond;
            return uplinkFreeNanos;
        }

        @Override
        public long connection(GlobalId member) {
            Member other = node((int) member.low());
            return reaches(other) && !hidden && !other.hidden
                    ? incarnation + other.incarnation + reconnections + other.reconnections
                    : 0;
        }

        @Override
        public void sendAsk(GlobalId member, ByteString parcel) {
            for (int offset = 0; connection(member) != 0 && offset < parcel.size(); offset += PART_BYTES) {
                ByteString data = parcel.substring(offset, Math.min(parcel.size(), offset + PART_BYTES));
                ParcelFrame frame = ParcelFrame.newBuilder()
                        .setData(data)
                        .setOffset(offset)
                        .setSize(parcel.size())
                        .build();
                node((int) member.low()).parts.add(new Part(this, connection(member), frame, transmit(data.size(), 1)));
            }
        }

        private boolean receivePart(Member source) {
            Part part =
                    parts.stream().filter(one -> one.from == source).findFirst().orElse(null);
            if (part == null || part.arrivalNanos > nanos) {
                return false;
            }
            parts.remove(part);
            if (part.connection == connection(source.id)) {
                state.deliveries.streams.deliverDirect(source.id, part.frame);
            } else if (!reaches(source)) {
                reconnections++;
            }
            return true;
        }

        private long audience(Body body) {
            return nodes.stream()
                    .filter(other -> other != this && reaches(other) && other.wants(body))
                    .count();
        }

        /** Signs what is queued. */
        boolean send() {
            boolean any = false;
            for (Body body = state.queue.poll(64 << 10); body != null; body = state.queue.poll(64 << 10)) {
                ByteString encoded = body.encode();
                sent.add(new Batch(next, body, encoded, nanos, transmit(encoded.size(), audience(body))));
                next += body.count();
                sentNanos = nanos;
                any = true;
            }
            return any;
        }

        /** Takes the next part or batch of a source, and returns whether there was one. */
        boolean receive(Member source) {
            if (receivePart(source)) {
                return true;
            }
            int index = received.getOrDefault(source, 0);
            if (source == this || !reaches(source) || index == source.sent.size()) {
                return false;
            }
            Batch batch = source.sent.get(index);
            if (batch.arrivalNanos > nanos) {
                return false;
            }
            if (nanos - batch.nanos > RETENTION && heardNanos.getOrDefault(source, -1L) != nanos) {
                return false; // the core waits for some seconds before it gives up, and the records arrive meanwhile
            }
            received.put(source, index + 1);
            long end = batch.first + batch.body.count();
            if (!wants(batch.body)) {
                state.deliveries.streams.skipped(source.id, source.incarnation, batch.first, end);
            } else if (nanos - batch.nanos > RETENTION) {
                state.deliveries.streams.missed(
                        source.id, source.incarnation, batch.first, end, source.contentFrom(index));
            } else {
                try {
                    Body body = Body.decode(batch.encoded, batch.body.count());
                    receivedEntries += body.entries().size();
                    long ageMillis = (nanos - batch.nanos) / 1_000_000;
                    state.deliveries.streams.deliver(source.id, source.incarnation, batch.first, body, ageMillis);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            if (index + 1 == source.sent.size()) {
                state.deliveries.streams.settle();
            }
            return true;
        }

        /** Returns what the node's latest header shows about its batches from an index on. */
        private Content contentFrom(int index) {
            return sent.subList(index, sent.size()).stream()
                    .map(batch -> statesContent ? batch.body.content() : Content.PLAIN)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }

        /** Returns an action that reports what this node lacks of a source's current run, as the core does when neighbours show it late. */
        Runnable lateNews(Member source) {
            int index = received.get(source);
            long run = source.incarnation;
            long first = source.sent.get(index).first;
            long end = source.next;
            Content content = source.contentFrom(index);
            return () -> {
                state.deliveries.streams.missed(source.id, run, first, end, content);
                state.deliveries.streams.settle();
            };
        }

        private Interest interest() {
            return Interest.of(state.deliveries.rules().setting().sources().keySet());
        }

        private boolean wants(Body body) {
            Interest interest = interest();
            return body.entries().stream()
                    .anyMatch(entry -> entry.key() == TopicClasses.EVERYONE
                            || (entry.key() == TopicClasses.ANY_TOPIC
                                    ? !interest.equals(Interest.NONE)
                                    : interest.wants(entry.topic())));
        }

        private void tick() {
            discardExpired(dropped);
            for (Member other : nodes) {
                if (other != this && reaches(other)) {
                    heardNanos.put(other, nanos);
                    runs.put(other, other.run);
                    interests.put(
                            other.id,
                            Acceptance.of(
                                    other.interest(),
                                    other.state.deliveries.rules().setting()));
                    left.remove(other);
                    records.put(other, other.expiryNanos);
                    refused.remove(other);
                    dropped.remove(other);
                }
                if (heardNanos.containsKey(other) && !removed.contains(other.id)) {
                    long run = runs.get(other);
                    members.put(
                            other.id,
                            new Standing(
                                    run, run != 0, !left.contains(other) && nanos - heardNanos.get(other) < DETECTION));
                } else {
                    members.remove(other.id);
                }
            }
            state.poll();
        }
    }

    /** Starts a node for each set of rules. */
    Fleet(Path directory, StoreLimits limits, String... rules) throws IOException {
        for (int i = 1; i <= rules.length; i++) {
            nodes.add(new Member(i, Files.createDirectories(directory.resolve("n" + i)), limits, rules[i - 1]));
        }
        nodes.forEach(Member::start);
    }

    static Draft draft(String topic, String text) {
        return new Draft(topic, ByteString.copyFromUtf8(text));
    }

    /** Takes the direct connections from the nodes that the bits of a seed select. Every fifth seed has headers that rule out no content. */
    void hideSome(int seed) {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).hidden = (seed >> i & 1) != 0;
            nodes.get(i).statesContent = seed % 5 != 4;
        }
    }

    Member node(int number) {
        return nodes.get(number - 1);
    }

    List<Member> running() {
        return nodes.stream().filter(node -> node.up).toList();
    }

    /** Lets time pass in which no node does anything. */
    void skip(Duration time) {
        nanos += time.toNanos();
        nodes.forEach(node -> node.nanos = nanos);
    }

    void tick() {
        skip(Duration.ofSeconds(1));
        running().forEach(Member::tick);
    }

    /** Runs the stores and the network until nothing is left to do. */
    void settle() {
        for (boolean busy = true; busy; ) {
            busy = false;
            for (Member node : running()) {
                busy |= node.stepStore();
                busy |= node.send();
                for (Member source : nodes) {
                    while (node.receive(source)) {
                        busy = true;
                    }
                }
            }
        }
    }

    void run(int seconds) {
        settle();
        for (int i = 0; i < seconds; i++) {
            tick();
            settle();
        }
    }

    @Override
    public void close() {
        running().forEach(Member::crash);
    }
}
