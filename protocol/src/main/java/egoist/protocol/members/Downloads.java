package egoist.protocol.members;

import egoist.protocol.message.Limits;
import egoist.protocol.message.ListMessage.Request;
import egoist.protocol.message.ListMessage.Version;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Requests the entries that other members have offered. Most neighbours offer each entry, but only the first is asked,
 * because an entry and its member's record are forty times as long as an offer. If it does not answer within a tick,
 * the others are asked too. Each source has its own queue, so false offers delay nobody else's.
 */
final class Downloads {
    /** A node verifies two signatures for each entry, and limits that rate for each connection. */
    static final int KEYS_PER_TICK = Limits.SYNC_PART;

    /** Further offers are dropped. A later comparison brings them again. */
    private static final int MAX_WAITING = 16_384;

    /** A source is forgotten after this many ticks without a request, by when its replies have arrived. */
    private static final int IDLE_TICKS = 2;

    private record Wish(Version version, long sinceMicros) {}

    private static final class Source {
        private final ArrayDeque<Wish> wishes = new ArrayDeque<>();
        private int allowance = KEYS_PER_TICK;
        private int idleTicks;
        private boolean bulk;
    }

    private final MemberContext self;
    private final MemberList list;
    private final Map<Integer, Source> sources = new LinkedHashMap<>();
    private final Map<Long, Long> askedMicros = new HashMap<>();
    private int waiting;

    Downloads(MemberContext self, MemberList list) {
        this.self = self;
        this.list = list;
    }

    void want(int from, Version version) {
        Source source = sources.computeIfAbsent(from, member -> new Source());
        // One source cannot fill the room of all.
        if (source.wishes.size() < MAX_WAITING - waiting) {
            source.wishes.add(new Wish(version, self.now()));
            source.bulk |= source.wishes.size() > KEYS_PER_TICK;
            waiting++;
        }
    }

    /** Returns whether a member supplies a large part of the list, as it does to a newcomer. */
    boolean isBulk(int from) {
        Source source = sources.get(from);
        return source != null && source.bulk;
    }

    boolean isCatchingUp() {
        return sources.values().stream().anyMatch(source -> source.bulk);
    }

    /** Requests what one member has offered, as far as the rate allows. */
    void ask(int from) {
        Source source = sources.get(from);
        if (source == null) {
            return;
        }
        long now = self.now();
        long[] keys = new long[Math.min(source.allowance, source.wishes.size())];
        int count = 0;
        waiting -= source.wishes.size();
        for (int left = source.wishes.size(); left > 0 && count < keys.length; left--) {
            Wish wish = source.wishes.remove();
            long key = wish.version.key();
            if (MemberList.compare(wish.version, list.entry(list.find(key))) <= 0) {
                continue;
            }
            if (askedMicros.containsKey(key) && (source.bulk || now - wish.sinceMicros < self.tickMicros)) {
                source.wishes.add(wish);
            } else {
                askedMicros.put(key, now);
                keys[count++] = key;
            }
        }
        waiting += source.wishes.size();
        source.allowance -= count;
        source.idleTicks = count > 0 ? 0 : source.idleTicks;
        if (count > 0) {
            self.send(from, new Request(Arrays.copyOf(keys, count)));
        }
    }

    void tick() {
        askedMicros.values().removeIf(micros -> self.now() - micros >= self.tickMicros);
        sources.forEach((from, source) -> {
            source.allowance = KEYS_PER_TICK;
            source.idleTicks++;
            ask(from);
        });
        sources.values().removeIf(source -> source.wishes.isEmpty() && source.idleTicks >= IDLE_TICKS);
    }
}
