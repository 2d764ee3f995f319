package egoist.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.Timer;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.Message;
import egoist.protocol.message.Pong;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.protocol.policy.runtime.UndeclaredPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that a replay offers a policy the links that the recorded peer did. */
class JournalOfCurrentLinksTest {
    private static final class Keeps implements WiringPolicy {
        @Override
        public Wiring choose(WiringProblem problem) {
            return problem.current();
        }
    }

    private static final class World extends BasicEnvironment {
        final List<WiringProblem> problems = new ArrayList<>();
        long now;

        @Override
        public long nowMicros() {
            return now;
        }

        @Override
        public void send(int to, Message message) {}

        @Override
        public void wake(Timer timer, long delayMicros) {}

        @Override
        public void solve(WiringProblem problem) {
            problems.add(problem);
        }

        @Override
        public double localLoad() {
            return 0;
        }
    }

    private final World world = new World();
    private final List<String> lines = new ArrayList<>();

    private static PeerConfig config(WiringPolicy policy) {
        return new PeerRecipe(2, "k-random", Map.of(), "delay", Map.of())
                .config()
                .withPolicy(new RingSetting(policy, false), 2);
    }

    /** Returns a peer that knows the members 1 and 2, of which only the first answers. */
    private JournaledPeer joined(WiringPolicy policy) {
        JournaledPeer peer = new JournaledPeer(0, 5, config(policy), world, lines::add);
        peer.start();
        peer.receive(Bootstrap.ID, new JoinReply(new int[] {1, 2}));
        world.now = 1000;
        peer.receive(1, new Pong(0, 0));
        return peer;
    }

    private Wiring recordDecision(WiringPolicy policy) {
        JournaledPeer peer = joined(policy);
        peer.adopt(Wiring.of(1, 2));
        peer.expire(Timer.REWIRE);
        Decision decision = Decision.of(policy, world.problems.get(0));
        peer.decided(decision);
        return decision.links();
    }

    private boolean replays(WiringPolicy policy) {
        return Replay.of(lines.iterator(), 0, 5, config(policy), opener -> false)
                .identical();
    }

    @Test
    void aPolicySeesOnlyTheLinksThatItMayKeep() {
        WiringPolicy policy = new UndeclaredPolicy(new Keeps());
        assertEquals(Wiring.of(1), recordDecision(policy));
        assertTrue(replays(policy));
    }
}
