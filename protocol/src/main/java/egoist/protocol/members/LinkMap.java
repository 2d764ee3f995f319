package egoist.protocol.members;

import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Fetches the other members' links, for the map and for commands that show paths. While somebody looks at them, the
 * peer surveys all members in rounds, at most {@code ping-burst} in a tick. Otherwise this class sends and keeps nothing.
 */
final class LinkMap {
    /** No search sets the highest bit of this request, and the reply repeats it. */
    private static final int REQUEST = 64 | Survey.PARTNERS | Survey.COSTS;

    private static final long WATCH_MICROS = 20_000_000;
    private static final int TICKS_PER_ROUND = 5;

    private final MemberContext self;
    private final MemberList list;
    private final Map<Integer, SortedMap<Integer, Integer>> links = new HashMap<>();
    private final ArrayDeque<Integer> unasked = new ArrayDeque<>();
    private final Set<Integer> awaited = new HashSet<>();
    private boolean watched;
    private long watchedUntilMicros;
    private long askedMicros;
    private int ticks;
    private boolean fetched;

    LinkMap(MemberContext self, MemberList list) {
        this.self = self;
        this.list = list;
    }

    static boolean isReply(SurveyReply reply) {
        return reply.wanted() == REQUEST;
    }

    /** Returns a reply with other links. The peer that has written it does not know those of an earlier policy. */
    static SurveyReply reply(SurveyReply written, int[] links, IntUnaryOperator cost) {
        return new SurveyReply(
                written.sentMicros(),
                REQUEST,
                links.length,
                false,
                written.descends(),
                links,
                Arrays.stream(links).map(cost).toArray(),
                written.nearest(),
                null,
                0);
    }

    void watch() {
        watchedUntilMicros = self.now() + WATCH_MICROS;
        if (!watched) {
            watched = true;
            beginRound();
            ask();
        }
    }

    /** Returns whether the first round is over. */
    boolean isFetched() {
        return fetched || (watched && unasked.isEmpty() && awaited.isEmpty());
    }

    /** Returns the cost of each link of a member; none unless it has answered. */
    SortedMap<Integer, Integer> linksOf(int member) {
        return links.getOrDefault(member, new TreeMap<>());
    }

    private void beginRound() {
        ticks = 0;
        awaited.clear();
        links.keySet().removeIf(member -> !list.isAlive(member));
        list.alive().filter(member -> member != self.id).forEach(unasked::add);
    }

    private void ask() {
        for (int left = self.config.probing().burst(); left > 0 && !unasked.isEmpty(); left--) {
            int member = unasked.remove();
            awaited.add(member);
            askedMicros = self.now();
            self.send(member, new Survey(askedMicros, REQUEST, new int[0]));
        }
    }

    void onReply(int from, SurveyReply reply) {
        if (watched && list.isAlive(from)) {
            awaited.remove(from);
            SortedMap<Integer, Integer> costs = new TreeMap<>();
            for (int i = 0; i < reply.costs().length; i++) {
                costs.put(reply.partners()[i], reply.costs()[i]);
            }
            links.put(from, costs);
        }
    }

    void tick() {
        if (!watched) {
            return;
        }
        ticks++;
        boolean over =
                unasked.isEmpty() && (awaited.isEmpty() || self.now() - askedMicros >= self.pingTimeoutMicros() / 2);
        fetched |= over;
        if (over && self.now() >= watchedUntilMicros) {
            watched = false;
            fetched = false;
            links.clear();
        } else if (over && ticks >= TICKS_PER_ROUND) {
            beginRound();
        }
        ask();
    }
}
