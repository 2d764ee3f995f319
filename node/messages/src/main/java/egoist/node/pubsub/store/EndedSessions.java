package egoist.node.pubsub.store;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.MessageClock;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the names of the persistent subscriptions that an operator has ended, so that a subscriber that returns
 * learns that it has missed messages. Not thread-safe.
 */
public final class EndedSessions {
    private static final String KEY = "ended/";

    /** Most such subscribers never return, so only the latest names are kept. */
    private static final int MAX_NAMES = 8192;

    private final Store store;
    private final MessageClock clock;
    private final Set<String> names = new LinkedHashSet<>();

    public EndedSessions(Store store, MessageClock clock) {
        this.store = store;
        this.clock = clock;
    }

    public void load(Contents contents) {
        contents.facts.entrySet().stream()
                .filter(fact -> fact.getKey().startsWith(KEY))
                .sorted(Map.Entry.comparingByValue(ByteString.unsignedLexicographicalComparator()))
                .forEach(fact -> names.add(fact.getKey().substring(KEY.length())));
    }

    public void add(String name) {
        names.add(name);
        save(
                name,
                ByteString.copyFrom(
                        ByteBuffer.allocate(Long.BYTES).putLong(clock.stamp()).array()));
        if (names.size() > MAX_NAMES) {
            var unused = take(names.iterator().next());
        }
    }

    /** Forgets a name, and returns whether its session was ended. */
    public boolean take(String name) {
        boolean known = names.remove(name);
        if (known) {
            save(name, ByteString.EMPTY);
        }
        return known;
    }

    private void save(String name, ByteString time) {
        store.insist(database -> Tables.putFact(database, KEY + name, time));
    }
}
