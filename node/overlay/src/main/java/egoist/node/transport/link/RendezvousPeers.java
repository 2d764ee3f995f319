package egoist.node.transport.link;

import egoist.node.identity.GlobalId;
import egoist.node.transport.member.Reachability;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the rendezvous peers of a node behind a NAT or firewall. These are two reachable members to which the node
 * stays connected, so that they can forward other members' requests for the node to connect back. A rendezvous peer is
 * replaced only when it is lost, because each change must be flooded to the whole overlay. Used by one thread.
 */
public final class RendezvousPeers {
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The time without a connection after which a rendezvous peer is lost. It covers one attempt to dial again. */
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(6);
    /** How long a lost rendezvous peer is not chosen again, unless it connects. */
    private static final long AVOID_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Members members;
    private final Map<GlobalId, RendezvousPeer> chosen = new LinkedHashMap<>();
    private final Map<GlobalId, Long> lostNanos = new HashMap<>();

    /**
     * A reachable member that is connected or answers pings.
     *
     * @param roundTripMicros -1 if unknown
     */
    public record Candidate(GlobalId id, boolean relays, long roundTripMicros) {}

    /** The other members, as this node sees them. */
    public interface Members {
        List<Candidate> candidates();

        /** Returns whether the member's record still states that it is reachable. */
        boolean isOpen(GlobalId member);

        boolean isConnected(GlobalId member);

        /** Pings the connection to a member and closes it if there is no reply, or dials if there is no connection. */
        void keepAlive(GlobalId member);
    }

    private static final class RendezvousPeer {
        private long connectedNanos;
        private long pingedNanos;

        private RendezvousPeer(long nowNanos) {
            connectedNanos = nowNanos;
            pingedNanos = nowNanos - PING_NANOS;
        }
    }

    public RendezvousPeers(Members members) {
        this.members = members;
    }

    /** Chooses the rendezvous peers of the previous run again. Those that do not connect are lost as usual. */
    public void restore(List<GlobalId> former, long nowNanos) {
        former.forEach(id -> chosen.put(id, new RendezvousPeer(nowNanos)));
    }

    /**
     * Keeps the connections to the rendezvous peers alive, replaces lost peers, and returns the current ones. Called
     * once a second.
     */
    public List<GlobalId> poll(long nowNanos) {
        lostNanos.values().removeIf(lost -> nowNanos - lost >= AVOID_NANOS);
        for (Map.Entry<GlobalId, RendezvousPeer> entry : List.copyOf(chosen.entrySet())) {
            GlobalId id = entry.getKey();
            RendezvousPeer rendezvousPeer = entry.getValue();
            if (members.isConnected(id)) {
                rendezvousPeer.connectedNanos = nowNanos;
            }
            if (!members.isOpen(id) || nowNanos - rendezvousPeer.connectedNanos >= LOST_NANOS) {
                chosen.remove(id);
                lostNanos.put(id, nowNanos);
            }
        }
        if (chosen.size() < Reachability.MAX_VIAS) {
            fill(nowNanos);
        }
        chosen.forEach((id, rendezvousPeer) -> {
            if (nowNanos - rendezvousPeer.pingedNanos >= PING_NANOS || !members.isConnected(id)) {
                rendezvousPeer.pingedNanos = nowNanos;
                members.keepAlive(id);
            }
        });
        return List.copyOf(chosen.keySet());
    }

    /**
     * Adds the nearest candidates. Relays come first, because a relay that is also a rendezvous peer reaches this node
     * soonest.
     */
    private void fill(long nowNanos) {
        List<Candidate> best = members.candidates().stream()
                .filter(one -> !chosen.containsKey(one.id))
                .filter(one -> !lostNanos.containsKey(one.id) || members.isConnected(one.id))
                .sorted(Comparator.comparing((Candidate one) -> !one.relays)
                        .thenComparingLong(one -> one.roundTripMicros < 0 ? Long.MAX_VALUE : one.roundTripMicros))
                .limit((long) Reachability.MAX_VIAS - chosen.size())
                .toList();
        best.forEach(one -> chosen.put(one.id, new RendezvousPeer(nowNanos)));
    }

    /** Gives up the rendezvous peers, because the node has become reachable. */
    public void clear() {
        chosen.clear();
    }
}
