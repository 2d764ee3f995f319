package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import java.util.function.Supplier;

/**
 * Creates the input of a policy that only handles a message or a request for a link. Such a {@link WiringProblem} has no
 * link costs and no overlay graph, and is called <em>brief</em>. It is cheap to create, because it lists only a few
 * peers, such as one peer's neighbours. The arguments are neither validated nor copied.
 */
public final class BriefProblems {
    private static final int[] NONE = {};
    private static final Overlay NO_LINKS = new Overlay(0, 1);

    private BriefProblems() {}

    /**
     * Returns the problem from which a policy decides whether to accept a link. It has no candidates or matrix of costs.
     *
     * @param facts must list the requesting peer as well as the partners
     */
    public static WiringProblem request(
            int self, int degree, PathAlgebra algebra, LinkFacts facts, Wiring current, long seed, Memory memory) {
        int[] members = SortedIds.union(facts.peers(), self);
        Surroundings others = new Surroundings.Given(NO_LINKS, NONE, members, members, NONE);
        return new WiringProblem(new Chooser(self, degree, algebra), others, current, seed, memory)
                .with(Observations.NONE.withFacts(facts));
    }

    /**
     * Returns the problem of a talking policy. Its members are the peer, the candidates and any partners in the observations.
     */
    public static WiringProblem talking(
            Chooser who, int[] candidates, Wiring current, long seed, Memory memory, Observations observed) {
        return new WiringProblem(who, few(who.id(), candidates, observed), current, seed, memory).with(observed);
    }

    /**
     * Returns a {@link #talking} problem that lists its candidates and members only if the policy reads them. It must not be
     * saved, or passed to another thread.
     */
    public static WiringProblem talkingOnDemand(
            Chooser who, Supplier<int[]> candidates, Wiring current, long seed, Memory memory, Observations observed) {
        Surroundings others = Surroundings.onDemand(() -> few(who.id(), candidates.get(), observed));
        return new WiringProblem(who, others, current, seed, memory).with(observed);
    }

    private static Surroundings few(int self, int[] candidates, Observations observed) {
        LinkFacts facts = observed.facts();
        int[] members = SortedIds.union(facts == null ? candidates : SortedIds.union(candidates, facts.peers()), self);
        return new Surroundings.Given(NO_LINKS, NONE, members, members, candidates);
    }
}
