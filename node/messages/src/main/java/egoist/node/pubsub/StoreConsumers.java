package egoist.node.pubsub;

import egoist.config.Nearest;
import egoist.io.Shell;
import egoist.node.address.NameMatching;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.SessionTable;
import egoist.node.pubsub.store.Store;
import egoist.node.pubsub.store.StoreConsumer;
import egoist.node.pubsub.store.StoreHolder;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the sessions and members for which a node keeps durable messages, and ends them at an operator's command.
 * Thread-safe.
 */
public final class StoreConsumers {
    /** How long {@link #awaitReceipts} waits at most. */
    public static final Duration RECEIPT_TIME = Duration.ofSeconds(2);

    private static final long RECEIPT_STEP_MILLIS = 100;

    private final TopicState state;
    private final TopicContext context;

    StoreConsumers(TopicState state, TopicContext context) {
        this.state = state;
        this.context = context;
    }

    /** Asks the running members how far they have got, and waits for their answers. */
    public void awaitReceipts() throws InterruptedException {
        state.room.recipients.callLacking().ifPresent(call -> state.queue.addParcel(Body.NO_TOPIC, call));
        for (long waited = 0;
                waited < RECEIPT_TIME.toMillis() && !state.room.recipients.isAnswered();
                waited += RECEIPT_STEP_MILLIS) {
            Thread.sleep(RECEIPT_STEP_MILLIS);
        }
    }

    /** Counts the messages of all consumers on the store's thread. The largest consumer comes first. */
    public CompletableFuture<List<StoreConsumer>> list() {
        if (!state.store.exists() && !state.store.isUnreadable()) { // reading would create the file
            return CompletableFuture.completedFuture(describe(Map.of()));
        }
        Map<Long, Long> items = new HashMap<>();
        CompletableFuture<Void> counted = new CompletableFuture<>();
        state.room.recipients.publish();
        state.store.read(
                database -> {
                    recount(database);
                    items.putAll(SessionTable.itemsOfEach(database));
                },
                failure -> Store.complete(counted, failure));
        return counted.thenApply(none -> describe(items));
    }

    private List<StoreConsumer> describe(Map<Long, Long> storedItems) {
        Stream<StoreConsumer> sessions = state.sessions.all().stream()
                .map(session -> describe(session, storedItems.getOrDefault(session.id, 0L)));
        return Stream.concat(sessions, state.publishing.logs() ? state.room.members().stream() : Stream.empty())
                .sorted(Comparator.comparingLong(
                                (StoreConsumer one) -> -one.holder().bytes())
                        .thenComparing(one -> one.holder().name()))
                .toList();
    }

    private StoreConsumer describe(StoredSession session, long storedItems) {
        List<Delivery> inMemory = state.subscriptions.get(session::inMemory);
        Set<GlobalId> behind = state.subscriptions.get(session.backlog::lacked).keySet();
        StoreHolder stored = state.sessions.space.holder(session);
        long bytes =
                stored.bytes() + inMemory.stream().mapToLong(Delivery::bytes).sum();
        return new StoreConsumer(
                new StoreHolder(stored.kind(), stored.name(), stored.id(), bytes, stored.maxBytes()),
                storedItems + inMemory.size(),
                StoreConsumer.away(session.saved().getAwayMillis(), state.clock),
                behind.stream().map(context::verifiedName).sorted().toList());
    }

    /**
     * Returns the consumer that a word means: its {@link StoreHolder#key}, its name, or the start of a member's id.
     *
     * @throws NoSuchElementException if it means none
     * @throws IllegalArgumentException if it means several
     */
    public static StoreConsumer find(List<StoreConsumer> all, String word) {
        List<StoreConsumer> exact =
                all.stream().filter(one -> one.holder().key().equals(word)).toList();
        List<StoreConsumer> found = exact.isEmpty()
                ? all.stream().filter(one -> means(word, one.holder())).toList()
                : exact;
        if (found.isEmpty()) {
            List<String> names = all.stream().map(one -> one.holder().name()).toList();
            throw new NoSuchElementException("this node has no consumer '" + word + "'; "
                    + Nearest.of(word, names)
                            .map(name -> "did you mean '" + name + "'?")
                            .orElse("see 'egoist node consumers'"));
        } else if (found.size() > 1) {
            throw new IllegalArgumentException("'" + word + "' means several consumers; write one of these: "
                    + found.stream().map(one -> Shell.word(one.holder().key())).collect(Collectors.joining(" ")));
        }
        return found.get(0);
    }

    private static boolean means(String word, StoreHolder holder) {
        String prefix = holder.kind().label() + ":";
        String name = word.startsWith(prefix) ? word.substring(prefix.length()) : word;
        return holder.kind() == StoreHolder.Kind.MEMBER
                ? NameMatching.same(name, holder.name()) || NameMatching.isPrefix(name, holder.id())
                : holder.name().equals(word);
    }

    /** Ends sessions with their messages, and stops keeping messages for members. Either gets a gap for what it misses. */
    public void end(List<StoreConsumer> consumers) {
        consumers.forEach(one -> end(one.holder()));
        if (!consumers.isEmpty()) {
            state.store.write(this::recount, failure -> {}); // so that the next message finds the room
        }
    }

    private void recount(Database database) throws SQLException, IOException {
        state.log.space.doubt();
        state.log.begin(database);
        state.sessions.space.measure(database);
    }

    private void end(StoreHolder holder) {
        if (holder.kind() == StoreHolder.Kind.MEMBER) {
            state.room.recipients.end(GlobalId.parse(holder.id()), state.log.tail());
        } else {
            String name = (holder.kind() == StoreHolder.Kind.SESSION ? StoredSessions.API : StoredSessions.MQTT)
                    + holder.id();
            state.subscriptions.run(() -> {
                StoredSession session = state.sessions.find(name);
                if (session != null) {
                    state.sessions.ended.add(name);
                    session.discard();
                }
            });
        }
    }

    /**
     * Stops keeping messages for the absent members with a name or id, or with a name that matches a pattern. Returns
     * whether there were any.
     */
    public boolean forget(String word) {
        Predicate<String> names = NameMatching.pattern(word);
        return state.store.isEnabled()
                && state.room.recipients.forget(
                        (id, name) ->
                                (!name.isEmpty() && names.test(name)) || NameMatching.isPrefix(word, id.toString()),
                        state.log.tail());
    }
}
