package egoist.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.Environment;
import egoist.protocol.LinkBias;
import egoist.protocol.PeerRecipe;
import egoist.protocol.RingOrder;
import egoist.protocol.Timer;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.Message;
import egoist.protocol.message.Pong;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.WiringProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A decision that rests on the arrivals of real messages is replayed with those arrivals. */
class JournalOfDeliveriesTest {
    private final List<String> lines = new ArrayList<>();
    private final List<WiringProblem> problems = new ArrayList<>();
    private long now;

    /** The lower neighbour is always late. */
    private final Environment world = new BasicEnvironment() {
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
        public WiringProblem withDeliveryCosts(WiringProblem problem) {
            int[] partners = problem.current().toArray();
            return new Arrivals(partners, partners.length == 2 ? new int[][] {{900, 0}, {-1, 0}} : new int[0][])
                    .addTo(problem);
        }

        @Override
        public double localLoad() {
            return 0;
        }
    };

    @Test
    void theJournalHoldsTheArrivals() {
        PeerRecipe recipe = new PeerRecipe(4, "perigee-vanilla", Map.of("explored", "0.5"), "delay", Map.of());
        JournaledPeer peer =
                new JournaledPeer(0, 5, recipe, RingOrder.BY_ID, LinkBias.Source.NOBODY, world, lines::add);
        peer.start();
        peer.receive(Bootstrap.ID, new JoinReply(new int[] {1, 2, 3, 4, 5, 6}));
        now = 40_000;
        for (int member = 1; member <= 6; member++) {
            peer.receive(member, new Pong(0, 0));
        }
        for (Timer timer : List.of(Timer.REWIRE, Timer.REWIRE, Timer.REWIRE, Timer.REWIRE)) {
            peer.expire(timer);
            while (!problems.isEmpty()) {
                int[] before = problems.get(0).current().toArray();
                peer.adopt(recipe.config().policy().choose(problems.remove(0)));
                assertTrue(
                        before.length == 0 || peer.peer().chosen().contains(before[1]), "the faster neighbour stays");
            }
        }
        Replay.Outcome outcome = Replay.of(lines.iterator(), own -> fail("a built-in policy was expected"));
        assertNull(outcome.difference());
        assertEquals(4, outcome.decisions());

        List<String> reversed = lines.stream()
                .map(line -> line.replace(";900,0;-1,0", ";0,900;0,-1"))
                .toList();
        assertFalse(Replay.of(reversed.iterator(), own -> fail("a built-in policy was expected"))
                .identical());
        int last = lines.stream()
                .map(line -> line.startsWith("deliveries "))
                .toList()
                .lastIndexOf(true);
        for (int end : new int[] {last, lines.size() - 2, lines.size() - 1}) {
            for (int length = 1; length < lines.get(end).length(); length++) {
                List<String> cut = new ArrayList<>(lines.subList(0, end));
                cut.add(lines.get(end).substring(0, length));
                assertNull(
                        Replay.of(cut.iterator(), own -> fail("a built-in policy was expected"))
                                .difference(),
                        "cut within its last line");
            }
        }
        List<String> damaged =
                lines.stream().map(line -> line.replace(";900,0", ";900")).toList();
        assertThrows(
                IllegalArgumentException.class,
                () -> Replay.of(damaged.iterator(), own -> fail("a built-in policy was expected")));
    }
}
