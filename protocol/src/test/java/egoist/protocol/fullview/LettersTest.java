package egoist.protocol.fullview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.PeerRecipe;
import egoist.protocol.Timer;
import egoist.protocol.message.Letter;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.TalkingPolicy;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.random.SplitMix64;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One peer with a full view, whose driver answers the calls of its policy when the test says so. */
class LettersTest {
    private final Queue<WiringProblem> calls = new ArrayDeque<>();
    private final List<String> replies = new ArrayList<>();
    private final WiringPolicy policy = DeclaredPolicy.of(new Counting());
    private final Peer peer = new Peer(
            0,
            new PeerRecipe(2, "counting", Map.of(), "delay", Map.of(), policy).config(),
            new Driver(),
            new SplitMix64(1));
    private long nowMicros;
    private int dropped;

    /** Replies with the number of its calls, and links to the named peers. */
    private record Counting() implements TalkingPolicy {
        record Count(int calls) implements Memory {}

        @Override
        public Choice decide(WiringProblem problem) {
            return new Choice(problem.current(), problem.memory());
        }

        @Override
        public Choice receive(WiringProblem problem, int sender, @Nullable Object value, int[] peers) {
            int count = problem.memory() instanceof Count before ? before.calls + 1 : 1;
            problem.tell(sender, count);
            return new Choice(Wiring.of(peers), new Count(count));
        }

        @Override
        public Connectivity connectivity() {
            return Connectivity.SELFISH;
        }
    }

    private final class Driver extends BasicEnvironment {
        @Override
        public long nowMicros() {
            return nowMicros;
        }

        @Override
        public void send(int to, Message message) {
            if (message instanceof Letter letter) {
                replies.add(letter.value() + " to " + to);
            }
        }

        @Override
        public void wake(Timer timer, long delayMicros) {}

        @Override
        public void solve(WiringProblem problem) {
            assertTrue(calls.isEmpty(), "calls must not overlap");
            calls.add(problem);
        }

        @Override
        public void letterDropped() {
            dropped++;
        }

        @Override
        public double localLoad() {
            return 0;
        }
    }

    private void lettersFrom(int... senders) {
        IntStream.of(senders).forEach(sender -> peer.receive(sender, Letter.of(null)));
    }

    private void answerAll() {
        while (!calls.isEmpty()) {
            peer.decided(Decision.of(policy, calls.remove()));
        }
    }

    @Test
    void lettersWaitInOrderAndEachCallSeesTheMemoryOfTheLast() {
        lettersFrom(5, 6, 5);
        assertEquals(List.of(), replies);
        answerAll();
        assertEquals(List.of("1 to 5", "2 to 6", "3 to 5"), replies);
    }

    @Test
    void aFailureKeepsTheMemoryAndMutesOnlyItsSenderUntilTheNextEpoch() {
        lettersFrom(5);
        answerAll();
        lettersFrom(6, 6, 5);
        peer.decisionFailed(calls.remove().current());
        lettersFrom(6);
        answerAll();
        peer.expire(Timer.REWIRE);
        lettersFrom(6);
        answerAll();
        assertEquals(List.of("1 to 5", "2 to 5", "3 to 6"), replies);
        assertEquals(2, dropped);
    }

    @Test
    void aFloodFromOneSenderLeavesRoomForAnother() {
        lettersFrom(IntStream.generate(() -> 5).limit(2_500).toArray());
        lettersFrom(6);
        while (!calls.isEmpty()) {
            nowMicros += 1_000_000 / PolicyMessaging.PER_SECOND;
            peer.decided(Decision.of(policy, calls.remove()));
        }
        assertEquals(1_499, dropped);
        assertEquals("1002 to 6", replies.get(replies.size() - 1));
    }

    @Test
    void aReusedIdOutdatesTheMemoryAndThePendingCall() {
        lettersFrom(5);
        answerAll();
        lettersFrom(5, 5);
        peer.idReused();
        lettersFrom(5);
        answerAll();
        assertEquals(List.of("1 to 5", "1 to 5"), replies);
    }

    @Test
    void aLinkThatNeverOpensDoesNotLetReplacedOnesPileUp() {
        for (int other = 1; other < 20; other++) {
            peer.receive(other, Letter.of(null, other, 99));
            answerAll();
            peer.receive(other, new LinkAccept(0));
            assertEquals(Wiring.of(other, 99), peer.chosen());
            assertTrue(peer.wiring().contains(other) && peer.wiring().size() <= 2, peer.wiring()::toString);
        }
    }
}
