package egoist.node.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.identity.GlobalId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs a hidden node's choice of rendezvous peers on a virtual clock. */
class RendezvousPeersTest implements RendezvousPeers.Members {
    /** The longest time until a node closes a connection that has fallen silent: a ping interval and its timeout. */
    private static final int SILENCE_SECONDS = 11;

    private final List<RendezvousPeers.Candidate> candidates = new ArrayList<>();
    private final Set<GlobalId> connected = new HashSet<>();
    private final Set<GlobalId> dead = new HashSet<>();
    private final Set<GlobalId> hidden = new HashSet<>();
    private final List<GlobalId> keptAlive = new ArrayList<>();
    private final RendezvousPeers rendezvousPeers = new RendezvousPeers(this);
    private final GlobalId far = add(false, 90);
    private final GlobalId near = add(false, 10);
    private final GlobalId relay = add(true, 200);
    private final GlobalId unmeasured = add(false, -1);
    private long nanos;

    private GlobalId add(boolean relays, long roundTrip) {
        GlobalId id = new GlobalId(candidates.size(), 0);
        candidates.add(new RendezvousPeers.Candidate(id, relays, roundTrip));
        return id;
    }

    @Override
    public List<RendezvousPeers.Candidate> candidates() {
        return candidates.stream().filter(one -> isOpen(one.id())).toList();
    }

    @Override
    public boolean isOpen(GlobalId member) {
        return !hidden.contains(member);
    }

    @Override
    public boolean isConnected(GlobalId member) {
        return connected.contains(member) && !dead.contains(member);
    }

    @Override
    public void keepAlive(GlobalId member) {
        keptAlive.add(member);
        connected.add(member);
    }

    private List<GlobalId> run(int seconds) {
        List<GlobalId> chosen = List.of();
        for (int i = 0; i < seconds; i++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            chosen = rendezvousPeers.poll(nanos);
        }
        return chosen;
    }

    @Test
    void relaysAndNearMembersAreChosenAndKept() {
        assertEquals(List.of(relay, near), run(1));
        add(true, 1);
        assertEquals(List.of(relay, near), run(59));
        assertEquals(12, Collections.frequency(keptAlive, near), "a ping every 5 s");
    }

    @Test
    void aRendezvousPeerThatDiesSilentlyIsReplacedWithinTwentySeconds() {
        run(10);
        dead.add(near);
        assertEquals(List.of(relay, far), run(20 - SILENCE_SECONDS));
        dead.add(far);
        assertEquals(List.of(relay, unmeasured), run(20 - SILENCE_SECONDS));
    }

    @Test
    void aConnectionThatTheNatForgotIsDialledAgainAtOnce() {
        run(7);
        connected.clear();
        assertEquals(List.of(relay, near), run(1));
        assertTrue(isConnected(relay) && isConnected(near));
    }

    @Test
    void aRendezvousPeerThatTurnsOutToBeHiddenIsReplacedAtOnce() {
        run(1);
        hidden.add(near);
        assertEquals(List.of(relay, far), run(1));
    }
}
