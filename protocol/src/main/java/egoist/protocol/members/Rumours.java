package egoist.protocol.members;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.Limits;
import egoist.protocol.message.ListMessage;
import egoist.protocol.message.ListMessage.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Passes one kind of news about members on to all neighbours. News goes out at once in a quiet overlay. In a busy one,
 * that of one tick shares a message, and the neighbours that have meanwhile sent the same news are spared.
 */
final class Rumours {
    private record Rumour(Announcement entry, List<Integer> informed) {}

    private final MemberContext self;
    private final MemberList list;
    private final Function<List<Version>, ListMessage> messages;
    private final Map<Integer, Rumour> waiting = new LinkedHashMap<>();
    private long quietUntilMicros;

    Rumours(MemberContext self, MemberList list, Function<List<Version>, ListMessage> messages) {
        this.self = self;
        this.list = list;
        this.messages = messages;
    }

    /** Queues news about an entry, for all neighbours but its source. */
    void add(Announcement entry, int source) {
        waiting.put(entry.origin(), new Rumour(entry, new ArrayList<>(List.of(source))));
    }

    /** Notes that a neighbour has sent the same news about a member. */
    void heard(int member, int from) {
        Rumour rumour = waiting.get(member);
        if (rumour != null && !rumour.informed.contains(from)) {
            rumour.informed.add(from);
        }
    }

    /** Sends the queued news, unless some has been sent within the last tick. */
    void flushIfQuiet() {
        if (self.now() >= quietUntilMicros) {
            flush();
        }
    }

    void flush() {
        if (waiting.isEmpty()) {
            return;
        }
        quietUntilMicros = self.now() + self.tickMicros;
        waiting.values().removeIf(rumour -> !rumour.entry.equals(list.entry(rumour.entry.origin())));
        for (int neighbour : self.neighbours) {
            List<Version> news = new ArrayList<>();
            for (Rumour rumour : waiting.values()) {
                if (!rumour.informed.contains(neighbour)) {
                    news.add(list.version(rumour.entry));
                }
            }
            send(neighbour, news);
        }
        waiting.clear();
    }

    /** Sends news to one member, in as many messages as it takes. */
    void send(int to, List<Version> news) {
        for (int at = 0; at < news.size(); at += Limits.SUMMARY) {
            self.send(to, messages.apply(news.subList(at, Math.min(news.size(), at + Limits.SUMMARY))));
        }
    }
}
