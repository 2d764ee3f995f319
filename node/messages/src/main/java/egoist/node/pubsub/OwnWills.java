package egoist.node.pubsub;

import egoist.io.Sha256;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.Will;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.OutdatedRows;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.Tables;
import egoist.node.wire.DurableWire.Parcel;
import egoist.node.wire.DurableWire.Testament;
import egoist.protocol.forwarding.dissemination.Interest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Manages the last-will messages of the MQTT clients that are connected to this node. It stores each will on disk, so
 * that the node can publish it after a crash and restart. It also sends a copy to the nodes that want the will's topic,
 * so that they can deliver it if this node fails. Thread-safe, using the lock of the {@link PublishQueue}.
 */
final class OwnWills {
    /** All wills of a source must fit into one page. */
    static final int MAX_BYTES = 2 << 20;

    private final PublishQueue queue;
    private final Publishing publishing;
    private final Deliveries deliveries;
    private final Store store;
    private final MessageClock clock;
    private final TopicContext context;
    private final Map<Long, Registered> wills = new LinkedHashMap<>();
    private long bytes;

    private final class Registered implements Will {
        private final boolean durable;
        private final int size;
        private Testament will;
        private boolean ended;

        /** For a will of an earlier run, when it is published. */
        private long dueMillis = Long.MAX_VALUE;

        private Registered(Testament will, boolean durable) {
            this.will = will;
            this.durable = durable;
            this.size = will.getSerializedSize();
        }

        /** Returns whether the will was in force until now. */
        private boolean end() {
            boolean current = !ended;
            ended = true;
            bytes -= wills.remove(will.getKey(), this) ? size : 0;
            return current;
        }

        @Override
        public void cancel() {
            synchronized (queue) {
                if (end()) {
                    store.insist(change(will, this::delete));
                    send(Parcel.newBuilder().setCancelled(will.toBuilder().clearMessage()));
                }
            }
        }

        @Override
        public void publish(Duration silence) {
            publishAs(context.stampMillis() - silence.toMillis());
        }

        private void publishAs(long stampMillis) {
            synchronized (queue) {
                if (deliveries.isSuperseded(will)) {
                    cancel();
                } else if (end()) {
                    submit(durable && store.isEnabled(), stampMillis);
                }
            }
        }

        private void submit(boolean durably, long stampMillis) {
            Draft draft = Draft.of(will).durable(durably);
            draft.alongside = this::delete;
            try {
                var unused = publishing.publishWill(draft, stampMillis).stored().whenComplete((none, failure) -> {
                    if (failure != null) {
                        submit(false, stampMillis);
                    }
                });
            } catch (IllegalArgumentException | IllegalStateException e) {
                context.warn("will", "a will on '" + draft.topic + "' was not published: " + e.getMessage());
                if (e instanceof IllegalStateException) {
                    return; // the node is stopping, and its next run publishes the will
                }
                durably = false;
            }
            if (!durably) {
                store.insist(change(will, this::delete));
            }
        }

        /** Leaves a later will with the same key alone, which may be written first. */
        private void delete(Database database) throws SQLException, IOException {
            Tables.deleteWill(database, context.self(), will);
        }

        private void send(Parcel.Builder parcel) {
            queue.addParcel(will.getMessage().getTopic(), parcel.build());
        }
    }

    OwnWills(
            PublishQueue queue,
            Publishing publishing,
            Deliveries deliveries,
            Store store,
            MessageClock clock,
            TopicContext context) {
        this.queue = queue;
        this.publishing = publishing;
        this.deliveries = deliveries;
        this.store = store;
        this.clock = clock;
        this.context = context;
    }

    /** Takes a will of the previous run, whose client lost its connection with that run. */
    void restore(Testament will) {
        Testament current = will.toBuilder().setRun(publishing.announce()).build();
        synchronized (queue) {
            Registered registered = new Registered(current, true);
            registered.dueMillis = clock.millis() + will.getDelayMillis();
            bytes += wills.putIfAbsent(will.getKey(), registered) == null
                    ? registered.size
                    : 0; // its client may be back
        }
    }

    /** Publishes the wills of the previous run that are due. Their stamps are old, since their clients may have moved. */
    void poll() {
        synchronized (queue) {
            wills.values().stream()
                    .filter(one -> one.dueMillis <= clock.millis())
                    .toList()
                    .forEach(one -> one.publishAs(one.will.getSince()));
        }
    }

    Will register(String clientId, Draft draft, Duration delay) {
        draft.check();
        byte[] identity = (draft.topic + "\0" + clientId).getBytes(StandardCharsets.UTF_8);
        long key = ByteBuffer.wrap(Sha256.digest().digest(identity)).getLong();
        long run = publishing.announce();
        synchronized (queue) {
            Testament will = Testament.newBuilder()
                    .setKey(key)
                    .setSince(deliveries.claimWill(key, draft.topic, context.stampMillis()))
                    .setDelayMillis(delay.toMillis())
                    .setMessage(draft.entry(draft.retained ? 1 : 0, clock).item())
                    .setRun(run)
                    .build();
            Registered registered = new Registered(will, draft.durable);
            Registered earlier = wills.get(key);
            if (earlier != null) {
                earlier.cancel();
            }
            if (bytes + registered.size > MAX_BYTES) {
                context.warn(
                        "will", "the wills of this node fill 2 MiB, so further ones are not published if it fails");
            } else {
                share(registered);
            }
            return registered;
        }
    }

    /** Sends a will at once, so that it precedes its client's messages, and again when it is stored. */
    private void share(Registered registered) {
        wills.put(registered.will.getKey(), registered);
        bytes += registered.size;
        registered.send(Parcel.newBuilder().setWill(registered.will));
        Testament stored = registered.will.toBuilder().setStored(true).build();
        store.write(change(stored, database -> Tables.putWill(database, context.self(), stored)), failure -> {
            synchronized (queue) {
                if (failure == null && !registered.ended) {
                    registered.will = stored;
                    registered.send(Parcel.newBuilder().setWill(stored));
                }
            }
        });
    }

    private Store.Work change(Testament will, Store.Work work) {
        return store.outdated.change(OutdatedRows.Kind.WILL, Tables.willKey(context.self(), will), work);
    }

    List<Testament> matching(Interest interest) {
        synchronized (queue) {
            return wills.values().stream()
                    .map(one -> one.will)
                    .filter(will -> interest.wants(will.getMessage().getTopic()))
                    .toList();
        }
    }
}
