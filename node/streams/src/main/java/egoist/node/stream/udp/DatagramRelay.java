package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Relays encrypted UDP datagrams between two other members. The relay has no keys to decrypt them. It sends only to the
 * addresses of members, and never sends more bytes than it has received.
 */
final class DatagramRelay {
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FlowContext context;
    private final FlowNetwork network;
    /** What was looked up in this second, by the first bytes of the member's id. */
    private final Map<Long, Member> members = new HashMap<>();

    private long cachedNanos;

    private record Member(
            GlobalId id, List<InetSocketAddress> addresses, List<InetSocketAddress> sources, boolean mayUseRelay) {}

    /**
     * Identifies a group of datagrams that gets its own part of the entry's share of the rate limit. Datagrams with the
     * length of a ping or pong form a separate group, so that a route which is full of data does not seem dead.
     */
    private record Share(long entry, long exit, boolean toExit, boolean mayBeProbe) {}

    DatagramRelay(FlowContext context) {
        this.context = context;
        this.network = context.network;
    }

    /** Forgets the cached decisions, because the rules have changed. */
    void enforceRules() {
        members.clear();
    }

    /** Passes a datagram on. Returns the reason if it is rejected, otherwise null. */
    @Nullable
    String pass(InetSocketAddress from, boolean toExit, long entryPrefix, long exitPrefix, byte[] bytes, int length) {
        long now = network.nanos();
        if (now - cachedNanos >= CACHE_NANOS) {
            members.clear();
            cachedNanos = now;
        }
        Member entry = member(entryPrefix);
        Member exit = member(exitPrefix);
        if (entry == null || exit == null || !(toExit ? entry : exit).sources.contains(from)) {
            return "flow-unknown-sender";
        }
        if (!entry.mayUseRelay) {
            return "flow-not-relaying";
        }
        Member to = toExit ? exit : entry;
        int message = length - Association.DATA_OVERHEAD + Message.DATA_HEADER;
        boolean mayBeProbe = message <= Message.PING_BYTES || message == Message.MAX_DATAGRAM_BYTES;
        if (to.addresses.isEmpty()) {
            context.drop("no-route");
        } else if (!network.takeRelayRate(entry.id, new Share(entryPrefix, exitPrefix, toExit, mayBeProbe), length)) {
            context.drop("relay-rate");
        } else {
            context.relayed.add(toExit, length);
            network.send(to.id, to.addresses.get(0), toExit, bytes, length);
        }
        return null;
    }

    private @Nullable Member member(long prefix) {
        Member known = members.get(prefix);
        GlobalId id = known == null ? network.member(prefix) : null;
        if (id != null && !context.denies(id)) {
            known = new Member(id, network.addresses(id), network.sources(id), network.relaysFor(id));
            members.put(prefix, known);
        }
        return known;
    }
}
