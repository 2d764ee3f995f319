import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.*;
import java.util.*;
import java.util.stream.IntStream;

/** Gives each link in turn to the peer that leaves the least sum of distances to the landmarks, as landmarks.py does. */
public record Landmarks() implements WiringPolicy {
    public Reads reads(int k) { return Reads.of(Reads.Input.LANDMARKS, Reads.Input.IN_LINKS, Reads.Input.PARTNER_COSTS).with(Reads.Input.SAMPLE, 60); }
    public LinkUse linkUse() { return LinkUse.BOTH_WAYS; }
    public Connectivity connectivity() { return Connectivity.SELFISH; }
    public Wiring choose(WiringProblem problem) {
        Map<Integer, long[]> far = problem.observed().landmarks(), offers = new HashMap<>();
        long[] mine = far.get(problem.self()), least = new long[mine.length];
        far.forEach((peer, its) -> { // A path that may lead back through this peer counts a quarter more.
            long cost = problem.observed().linksHere(peer) ? problem.observed().partnerCost(peer) : problem.linkCosts()[peer];
            offers.put(peer, IntStream.range(0, its.length).mapToLong(i -> cost < 0 ? 1L << 40 : cost + its[i] + (its[i] > mine[i] + cost * 0.9 ? its[i] / 4 : 0)).toArray());
        });
        int empty = problem.degree() - problem.current().size(); // The peer's own id stands for an empty slot.
        int[] links = IntStream.range(0, problem.degree()).map(slot -> slot < empty ? problem.self() : problem.current().neighbour(slot - empty)).toArray();
        for (int slot = 0; slot < links.length; slot++) { // A new link must save 0.3 %.
            int old = links[slot];
            List<Integer> others = IntStream.concat(IntStream.of(links).filter(peer -> peer != old), IntStream.of(problem.observed().inLinks())).boxed().toList();
            Arrays.setAll(least, i -> others.stream().mapToLong(peer -> offers.get(peer)[i]).min().orElse(Long.MAX_VALUE));
            links[slot] = IntStream.of(problem.linkable()).filter(peer -> peer == old || !others.contains(peer)).boxed().min(Comparator.comparingDouble(peer ->
                    (1 + IntStream.range(0, least.length).mapToLong(i -> Math.min(least[i], offers.get(peer)[i])).sum()) * (peer == old ? 1 : 1.003))).orElse(old);
        }
        return Wiring.of(IntStream.of(links).filter(peer -> peer != problem.self()).toArray());
    }
}
