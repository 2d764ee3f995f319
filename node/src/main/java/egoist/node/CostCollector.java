package egoist.node;

import egoist.node.driver.PeerDriver;
import egoist.node.identity.GlobalId;
import egoist.node.transport.NodeTransport;
import egoist.node.view.Measurements;
import egoist.node.view.Member;
import egoist.protocol.message.Limits;
import egoist.protocol.message.RttVector;
import egoist.protocol.message.RttVectorRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Builds the matrix of link costs, such as delays, between all members of the overlay, for {@code egoist node
 * measurements} and the node's HTTP API. It asks each member for the costs that the member has measured to all others,
 * and waits for at most 16 members at a time.
 *
 * <p>The costs are collected only when an API client asks for them. A finished matrix is reused for five seconds, so
 * that API clients cannot cause unlimited traffic in the overlay.
 */
final class CostCollector {
    private static final int MAX_PENDING = 16;
    private static final long TIMEOUT_NANOS = 3_000_000_000L;
    private static final long FRESH_NANOS = 5_000_000_000L;

    /**
     * The maximum number of requests to a member that is reached only through relays, which drop excess messages, or that
     * has a partial view. The latter may first need a connection, and must ping all others.
     */
    private static final int MAX_ATTEMPTS = 3;

    private record Asked(int answersDue, long sinceNanos, int attempt) {}

    private final NodeTransport transport;
    private final PeerDriver driver;
    private final Map<Integer, Map<Integer, Integer>> costs = new HashMap<>();
    private final Queue<Integer> next = new ArrayDeque<>();
    private final Map<Integer, Asked> asked = new HashMap<>();
    private List<int[]> targets = List.of();
    private long endedNanos = System.nanoTime() - FRESH_NANOS;

    CostCollector(NodeTransport transport, PeerDriver driver) {
        this.transport = transport;
        this.driver = driver;
    }

    /** Records a member's reply. Drops one that is unsolicited or in another metric. Any thread may call it. */
    synchronized void heard(int from, RttVector answer) {
        Asked question = asked.remove(from);
        if (question == null || transport.reach().hasOtherMetric(from)) {
            return;
        }
        Map<Integer, Integer> row = costs.computeIfAbsent(from, member -> new HashMap<>());
        for (int i = 0; i < answer.targets().length; i++) {
            row.put(answer.targets()[i], answer.costs()[i]);
        }
        if (question.answersDue > 1) {
            asked.put(from, new Asked(question.answersDue - 1, question.sinceNanos, question.attempt));
        }
        endedNanos = System.nanoTime();
    }

    /**
     * Advances the collection of link costs, starting a new one if the last result is stale. Returns the costs between
     * live members once the collection is complete, and until then the number of members that have yet to reply.
     */
    synchronized Measurements poll(List<Member> members) {
        List<Member> present = members.stream()
                .filter(member -> member.state() == Member.State.ALIVE)
                .toList();
        if (next.isEmpty() && asked.isEmpty() && System.nanoTime() - endedNanos >= FRESH_NANOS) {
            begin(present);
        }
        Map.copyOf(asked).forEach((member, question) -> {
            if (System.nanoTime() - question.sinceNanos > TIMEOUT_NANOS) {
                asked.remove(member);
                if (question.attempt < MAX_ATTEMPTS
                        && (transport.isDistant(member) || !transport.view().pingsAll())) {
                    ask(member, question.attempt + 1);
                }
            }
        });
        while (asked.size() < MAX_PENDING && !next.isEmpty()) {
            ask(next.remove(), 1);
        }
        int waiting = next.size() + asked.size();
        return waiting > 0 ? new Measurements(waiting, Map.of()) : new Measurements(0, named(present));
    }

    private void begin(List<Member> present) {
        int[] ids = present.stream()
                .mapToInt(member -> transport.local(GlobalId.parse(member.id())))
                .toArray();
        List<int[]> parts = new ArrayList<>();
        for (int first = 0; first < ids.length; first += Limits.VECTOR) {
            parts.add(Arrays.copyOfRange(ids, first, Math.min(ids.length, first + Limits.VECTOR)));
        }
        targets = parts;
        costs.clear();
        // With a partial view, this node too must first measure its row.
        Arrays.stream(ids)
                .filter(id -> id > 0 || (id == 0 && !transport.view().pingsAll()))
                .forEach(next::add);
        endedNanos = System.nanoTime();
    }

    private void ask(int member, int attempt) {
        asked.put(member, new Asked(targets.size(), System.nanoTime(), attempt));
        List<int[]> about = targets;
        if (member == 0) {
            about.forEach(part -> transport.measureDelays(part, delays -> heard(0, delays)));
        } else {
            driver.run(() -> about.forEach(part -> transport.send(member, new RttVectorRequest(part))));
        }
    }

    private Map<String, Map<String, Long>> named(List<Member> present) {
        Map<String, Map<String, Long>> rows = new HashMap<>();
        for (Member from : present) {
            Map<Integer, Integer> answered = costs.getOrDefault(transport.local(GlobalId.parse(from.id())), Map.of());
            Map<String, Long> row = new HashMap<>();
            for (Member to : present) {
                long cost = from.self() && transport.view().pingsAll()
                        ? to.cost()
                        : answered.getOrDefault(transport.local(GlobalId.parse(to.id())), -1);
                if (cost >= 0 && !from.equals(to)) {
                    row.put(to.id(), cost);
                }
            }
            rows.put(from.id(), row);
        }
        return rows;
    }
}
