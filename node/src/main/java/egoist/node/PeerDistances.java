package egoist.node;

import egoist.node.driver.PeerDriver;
import egoist.node.identity.GlobalId;
import egoist.node.stream.Distances;
import egoist.node.transport.NodeTransport;
import egoist.protocol.message.RttVector;
import egoist.protocol.message.RttVectorRequest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Supplies the round-trip times that a node needs in order to choose a relay for application traffic. The round-trip
 * time from this node to a possible relay comes from this node's own pings. For the time between two other members,
 * this class sends a request to one of the two, and matches the reply to the request. The code that chooses overlay
 * links is not involved.
 */
final class PeerDistances implements Distances {
    private static final int MAX_UNANSWERED = 64;

    private final NodeTransport transport;
    private final PeerDriver driver;
    /**
     * The unanswered requests to each member, oldest first. A relay may be asked about several destinations at once.
     */
    private final Map<Integer, Queue<Question>> asked = new ConcurrentHashMap<>();

    private record Question(Set<Integer> about, Answer answer) {}

    PeerDistances(NodeTransport transport, PeerDriver driver) {
        this.transport = transport;
        this.driver = driver;
        transport.roundTrips().onReply(this::complete);
    }

    @Override
    public long roundTripMicros(GlobalId member) {
        int local = transport.local(member);
        if (local > 0 && !transport.view().pingsAll()) {
            transport.refreshRoundTrip(local);
        }
        return local < 0 ? -1 : transport.roundTripMicros(local);
    }

    @Override
    public void ask(GlobalId member, List<GlobalId> others, Answer answer) {
        int to = transport.local(member);
        int[] targets = others.stream()
                .mapToInt(transport::local)
                .filter(local -> local > 0)
                .toArray();
        if (to > 0 && targets.length > 0) {
            Set<Integer> about = Arrays.stream(targets).boxed().collect(Collectors.toSet());
            Queue<Question> questions = asked.computeIfAbsent(to, id -> new ConcurrentLinkedQueue<>());
            questions.removeIf(older -> older.about.equals(about));
            if (questions.size() >= MAX_UNANSWERED) {
                questions.poll();
            }
            questions.add(new Question(about, answer));
            if (transport.roundTrips().costsAreDelays(to)) {
                driver.run(() -> transport.send(to, new RttVectorRequest(targets)));
            } else {
                transport.roundTrips().ask(to, targets);
            }
        }
    }

    /** Handles a member's link costs. Returns false unless they are one-way delays that match a pending request. */
    boolean answered(int from, RttVector vector) {
        Map<Integer, Long> micros = new HashMap<>();
        for (int i = 0; i < vector.targets().length; i++) {
            micros.put(vector.targets()[i], 2L * vector.costs()[i]);
        }
        return transport.roundTrips().costsAreDelays(from) && complete(micros, from);
    }

    /** Completes the oldest request that these round-trip times match, and returns false if there is none. */
    private boolean complete(Map<Integer, Long> micros, int from) {
        Queue<Question> questions = asked.getOrDefault(from, new ConcurrentLinkedQueue<>());
        Question question = questions.stream()
                .filter(one -> one.about.containsAll(micros.keySet()))
                .findFirst()
                .orElse(null);
        if (question == null || !questions.remove(question)) {
            return false;
        }
        Map<GlobalId, Long> roundTrips = new HashMap<>();
        micros.forEach((target, time) -> roundTrips.put(transport.global(target), time));
        question.answer.told(roundTrips);
        return true;
    }
}
