package egoist.protocol.members;

import egoist.protocol.Bootstrap;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.Leave;
import egoist.protocol.overlay.RandomSample;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds a newcomer's first members, and introduces other newcomers. The driver leads a request to any member or to a
 * bootstrap node. The peer repeats its request with growing pauses for as long as it has no link.
 */
final class Introductions {
    private final MemberContext self;
    private final MemberList list;
    private final ListExchange exchange;
    private final HostedPartialPeer hosted;
    private long pauseMicros;
    private long nextMicros;
    private boolean listedByBootstrapNode;

    Introductions(MemberContext self, MemberList list, ListExchange exchange, HostedPartialPeer hosted) {
        this.self = self;
        this.list = list;
        this.exchange = exchange;
        this.hosted = hosted;
        this.pauseMicros = self.config.joining().retryMicros();
    }

    /** Asks for members, or renews this peer's entry at a bootstrap node, if either is due. */
    void tick() {
        boolean alone = self.neighbours.length == 0;
        long longest = self.config.joining().retryMaxMicros();
        pauseMicros = alone ? pauseMicros : self.config.joining().retryMicros();
        if (self.now() < nextMicros || !(alone || listedByBootstrapNode)) {
            return;
        }
        self.counters.joins += alone ? 1 : 0;
        self.send(Bootstrap.ID, new JoinRequest(alone));
        long pause = alone ? pauseMicros : longest;
        nextMicros = self.now() + pause / 2 + self.random.nextLong(pause / 2 + 1);
        pauseMicros = Math.min(2 * pauseMicros, longest);
    }

    /** Answers with a view's worth of members, among which this one is no more likely than another. */
    void onRequest(int from, JoinRequest request) {
        if (request.newcomer() && from >= 0) {
            int size = self.config.viewing().size();
            int[] drawn = list.draw(size, member -> member != from && hosted.takesLinks(member));
            IntStream own = drawn.length < size ? IntStream.of(self.id) : IntStream.empty();
            self.send(
                    from,
                    new JoinReply(IntStream.concat(Arrays.stream(drawn), own).toArray()));
        }
    }

    void onReply(int from, JoinReply reply) {
        listedByBootstrapNode |= from == Bootstrap.ID;
        int[] members = reply.members().clone();
        int count = Math.min(members.length, self.config.viewing().size());
        RandomSample.draw(members, 0, count, members.length, self.random);
        hosted.introduce(members);
        if (from >= 0) {
            exchange.compareWith(from);
        } else {
            // The bootstrap node may know members of another part of the overlay.
            Arrays.stream(members)
                    .filter(member -> !list.isAlive(member) && self.dialable.test(member))
                    .limit(1)
                    .forEach(exchange::compareWith);
        }
    }

    void leave() {
        if (listedByBootstrapNode) {
            self.send(Bootstrap.ID, new Leave());
        }
    }
}
