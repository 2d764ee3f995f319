package egoist.sim.game;

import egoist.program.CheckedPolicy;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Call;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.FloodedBlocks;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.bestresponse.CandidateFilter;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.LinkAcceptance;
import egoist.protocol.policy.runtime.Mailbox;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.CostTable;
import egoist.sim.policy.Baselines;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the neighbour selection policy for a peer's new links when the peer has its turn in mode {@code game}
 * ({@link WiringGame}). It builds the policy's input ({@link WiringProblem}), which holds the candidate neighbours, the
 * link costs and the current overlay. It also stores the state and the timers that the policy keeps between turns.
 *
 * <p>Several threads may compute decisions at once while the links do not change. The exception is an overlay that
 * uses {@link Shortlists}, which is not thread-safe.
 */
final class GameProblems {
    private static final int[] NOBODY = {};

    private final WiringPolicy policy;
    private final int[] degrees;
    private final int @Nullable [] @Nullable [] weights;
    private final GameLinks links;
    private final CostTable seen;
    private final @Nullable CostTable filter;
    private final int filterSize;
    private final @Nullable Shortlists shortlists;
    private final SeedStreams seeds;
    private final int[] members;
    /** The members that accept links. */
    private final int[] accepting;

    private final Memory[] memories;
    private final GameTimers timers = new GameTimers();
    /** The peers whose policies send and receive letters. */
    private final BitSet talking = new BitSet();

    private final @Nullable GameInLinks inLinks;
    private final GameLandmarks landmarks;
    private final GameFloods floods;
    private long timersHandled;

    /**
     * @param degrees the number of links that each peer opens
     * @param seen the link costs by which peers decide
     * @param filter the costs by which {@code filterSize} candidates are preselected; null if all peers are candidates
     * @param shortlists null if the policy needs all members
     */
    GameProblems(
            WiringPolicy policy,
            int[] degrees,
            int @Nullable [] @Nullable [] weights,
            GameLinks links,
            CostTable seen,
            @Nullable CostTable filter,
            int filterSize,
            @Nullable Shortlists shortlists,
            SeedStreams seeds) {
        this.policy = policy;
        this.degrees = degrees;
        this.weights = weights;
        this.links = links;
        this.seen = seen;
        this.filter = filter;
        this.filterSize = filterSize;
        this.shortlists = shortlists;
        this.seeds = seeds;
        this.members = IntStream.range(0, degrees.length).toArray();
        this.accepting = LinkAcceptance.accepting(policy, members);
        Arrays.stream(members)
                .filter(peer -> PolicyMessaging.isUsedBy(PolicyHooks.forPeer(policy, peer)))
                .forEach(talking::set);
        this.memories = new Memory[members.length];
        Arrays.fill(memories, Memory.NONE);
        this.inLinks = GameInLinks.of(policy, degrees, links.wirings(), seen);
        this.landmarks = new GameLandmarks(policy, degrees, members, links, seen, seeds);
        this.floods = new GameFloods(policy, degrees, members, links.costs(), weights);
    }

    /** Returns the ids of all peers. It is always the same array, so that it can be recognised by identity. */
    int[] members() {
        return members;
    }

    /** Returns the problem of a peer without links at time 0, with all members and costs. */
    WiringProblem atStart(int peer, long seed) {
        return problem(peer, members, Wiring.EMPTY, seed, 0);
    }

    /** Returns the peers that a peer can link to at time 0, regardless of the filter. */
    int[] linkableAtStart(int peer) {
        return atStart(peer, 0).withCandidates(accepting).linkable();
    }

    /** Computes what all peers observe throughout an epoch; returns false if stopped. */
    boolean beginEpoch(int epoch, long nowMicros, int threads, BooleanSupplier stopped) {
        landmarks.spread(epoch, nowMicros, threads);
        return flood(epoch, stopped);
    }

    /** Floods the blocks that peers score in an epoch; returns false if stopped. */
    boolean flood(int epoch, BooleanSupplier stopped) {
        return floods.flood(links, seeds.seed("blocks", epoch), stopped);
    }

    /**
     * Computes a peer's decision on the current links.
     *
     * @param paths the path sums of the peers that have joined, if this peer is joining and they are known
     * @param refusing the peers whose policies have refused a link in this turn
     */
    TurnsAhead.Turn decide(
            int peer,
            Wiring current,
            int epoch,
            long nowMicros,
            int[] present,
            @Nullable PathSums paths,
            Set<Integer> refusing) {
        long seed = seeds.seed("turn", (long) epoch * members.length + peer) + refusing.size();
        WiringProblem problem = observed(
                posed(peer, current, present, seed, other -> !refusing.contains(other), nowMicros),
                refusing,
                nowMicros);
        if (talks(peer)) {
            return talk(
                    problem.with(problem.observations().withCall(call(peer, PolicyMessaging.BURST, null, nowMicros))),
                    nowMicros);
        }
        WiringProblem asked = findsCandidates(peer) ? problem(peer, present, current, seed, nowMicros) : problem;
        Decision first = choose(asked, peer, nowMicros, paths);
        Wiring choice = first.links();
        LinkLimits limits = links.limits();
        if (limits == null || limits.admitted(problem, choice).size() == choice.size()) {
            return new TurnsAhead.Turn(problem, first, 0);
        }
        IntPredicate hasRoom = other -> limits.admits(other, problem);
        // The peers that refused took places on the shortlist, which the next nearest ones must fill.
        WiringProblem again = shortlists == null
                ? problem
                : observed(posed(peer, current, present, seed, hasRoom, nowMicros), refusing, nowMicros);
        Decision second = shortlists != null && findsCandidates(peer)
                ? new Decision(shortlists.choiceOfBaseline(asked, hasRoom, nowMicros))
                : Decision.of(policy, limits.withRoom(again));
        // A policy with a fixed pattern may ignore the candidates.
        Wiring admitted = limits.admitted(again, second.links());
        int[] refused = IntStream.concat(
                        IntStream.of(choice.toArray()),
                        IntStream.of(second.links().toArray()))
                .filter(hasRoom.negate())
                .filter(other -> !admitted.contains(other))
                .distinct()
                .toArray();
        return new TurnsAhead.Turn(
                again, second.withLinks(admitted), Math.max(0, choice.size() - admitted.size()), refused);
    }

    boolean talks(int peer) {
        return talking.get(peer);
    }

    /** Returns whether a letter reaches a policy that handles it. */
    boolean delivers(int from, int to, long nowMicros) {
        return talks(to) && links.isPossible(from, to, nowMicros);
    }

    /**
     * Reads the state of a peer whose policy will soon run, and returns a meaningless number. In a large overlay that state is in no
     * cache, and reading its parts together lets the CPU wait for them at the same time.
     */
    int prefetch(int peer) {
        Wiring wiring = links.wirings()[peer];
        int kept = memories[peer] instanceof Record ? 1 : 0; // a test of the type has to read the object
        return kept + (wiring.size() == 0 ? 0 : wiring.neighbour(wiring.size() - 1));
    }

    /**
     * Lets a peer handle a letter.
     *
     * @param allowance the number of further letters that this turn may cause
     */
    TurnsAhead.Turn receive(int peer, Wiring current, Envelope envelope, long seed, int allowance, long nowMicros) {
        Observations observed = Observations.ofCall(facts(peer, nowMicros), call(peer, allowance, envelope, nowMicros));
        Supplier<int[]> candidates = () -> Mailbox.candidates(current, envelope);
        return talk(
                BriefProblems.talkingOnDemand(
                        new Chooser(peer, degrees[peer], seen.algebra()),
                        candidates,
                        current,
                        seed,
                        memories[peer],
                        observed),
                nowMicros);
    }

    private Call call(int peer, int allowance, @Nullable Envelope envelope, long nowMicros) {
        return new Call(members.length, allowance, timers.room(peer, nowMicros), envelope);
    }

    /** Removes the earliest timer if it is due; returns null otherwise. */
    GameTimers.@Nullable Due dueTimer(long nowMicros) {
        return timers.poll(nowMicros);
    }

    /** Lets a peer handle a timer, at the time at which it was due. */
    TurnsAhead.Turn receive(GameTimers.Due timer, Wiring current) {
        return receive(
                timer.envelope().peer(),
                current,
                timer.envelope(),
                seeds.seed("timer", timersHandled++),
                PolicyMessaging.BURST,
                timer.micros());
    }

    /** Calls a talking policy. Its refused links just fail, because a second call would repeat a round of its protocol. */
    private TurnsAhead.Turn talk(WiringProblem problem, long nowMicros) {
        Decision decision = Decision.of(policy, problem);
        LinkLimits limits = links.limits();
        Wiring admitted = decision.links();
        if (limits == null
                && accepting.length == members.length
                && links.allArePossible()
                && !admitted.contains(problem.self())) {
            return new TurnsAhead.Turn(problem, decision, 0, NOBODY);
        }
        int[] refused = NOBODY;
        for (int other : decision.links().neighboursNotIn(problem.current())) {
            if (!PolicyHooks.acceptsLinks(policy, other) || !links.isPossible(problem.self(), other, nowMicros)) {
                admitted = admitted.without(other);
            } else if (limits != null && !limits.admits(other, problem)) {
                admitted = admitted.without(other);
                refused = SortedIds.union(refused, other);
            }
        }
        return new TurnsAhead.Turn(problem, decision.withLinks(admitted), refused.length, refused);
    }

    /** Returns a snapshot of a peer's links, or null if its policy reads none. */
    private @Nullable LinkFacts facts(int peer, long nowMicros) {
        return inLinks != null && inLinks.isReadBy(peer) ? inLinks.facts(peer, InLinkRule.NO_REQUEST, nowMicros) : null;
    }

    /** Adds what the policy observes, and removes the candidates that have refused. */
    private WiringProblem observed(WiringProblem posed, Set<Integer> refusing, long nowMicros) {
        int peer = posed.self();
        FloodedBlocks blocks = floods.of(peer);
        WiringProblem problem =
                blocks == null ? posed : posed.with(posed.observations().withFloods(blocks));
        LinkFacts facts = facts(peer, nowMicros);
        if (facts != null) {
            problem = problem.with(problem.observations().withFacts(facts).withLandmarks(landmarks.of(peer)));
        }
        return refusing.isEmpty()
                ? problem
                : problem.withCandidates(Arrays.stream(problem.linkable())
                        .filter(other -> !refusing.contains(other))
                        .toArray());
    }

    /** Returns the in-links that a peer's rule closes for a request, with the requester if it refuses it; none without a rule. */
    int[] screen(int peer, int requester, long nowMicros) {
        InLinkRule rule =
                inLinks == null ? null : PolicyHooks.forPeer(policy, peer).inLinkRule();
        if (inLinks == null || rule == null) {
            return NOBODY;
        }
        long seed = SplitMix64.mix(seeds.seed("request", (long) requester * members.length + peer) + nowMicros);
        LinkFacts facts = inLinks.facts(peer, requester, nowMicros);
        return rule.close(
                BriefProblems.request(
                        peer, degrees[peer], seen.algebra(), facts, links.wirings()[peer], seed, memories[peer]),
                requester);
    }

    /** Returns the in-links that a peer closes after its decision; none unless its policy has declared a review. */
    int[] review(int peer, long nowMicros) {
        return inLinks != null
                        && PolicyHooks.forPeer(policy, peer)
                                .reads(degrees[peer])
                                .has(Reads.Input.REVIEW)
                ? screen(peer, InLinkRule.NO_REQUEST, nowMicros)
                : NOBODY;
    }

    /** Returns whether a peer with a rule must refuse a request although it closes some in-links for it. */
    boolean staysFull(int peer, int closed) {
        return inLinks != null
                && PolicyHooks.forPeer(policy, peer).inLinkRule() != null
                && inLinks.room(peer) + closed <= 0;
    }

    /** Returns whether any policy may have a rule for in-links. */
    boolean screens() {
        return inLinks != null;
    }

    /** Returns whether a peer's policy finds its few candidates itself, among all members. */
    private boolean findsCandidates(int peer) {
        return shortlists != null && Baselines.includes(PolicyHooks.forPeer(policy, peer));
    }

    private Decision choose(WiringProblem problem, int peer, long nowMicros, @Nullable PathSums paths) {
        if (shortlists != null && findsCandidates(peer)) {
            return new Decision(shortlists.choiceOfBaseline(problem, other -> true, nowMicros));
        }
        return paths == null || returnsMoreThanLinks()
                ? Decision.of(policy, problem)
                : new Decision(PolicyHooks.chooseFirst(policy, problem, paths));
    }

    /** Returns whether only {@link Decision#of} may ask the policy. */
    private boolean returnsMoreThanLinks() {
        return PolicyMessaging.isUsedBy(policy)
                || PolicyDecorator.unwrap(policy) instanceof Decision.Maker
                || CheckedPolicy.of(policy) != null;
    }

    /** Returns the peers that were present for a decision, which a shortlist does not all have. */
    int[] present(WiringProblem posed) {
        return shortlists == null ? posed.members() : members;
    }

    /** Returns a problem that has all present peers. */
    WiringProblem amongAll(WiringProblem posed, long nowMicros) {
        return shortlists == null ? posed : problem(posed.self(), members, posed.current(), posed.seed(), nowMicros);
    }

    private WiringProblem posed(
            int peer, Wiring current, int[] present, long seed, IntPredicate hasRoom, long nowMicros) {
        WiringProblem whole = problem(peer, present, current, seed, nowMicros);
        return shortlists == null
                ? whole
                : shortlists.of(
                        whole,
                        PolicyInputs.nearestNeeded(PolicyHooks.forPeer(policy, peer), degrees[peer]),
                        hasRoom,
                        nowMicros);
    }

    /** Stores the memory and the timers of a decision that was applied. */
    void remember(TurnsAhead.Turn decision, long nowMicros) {
        timers.set(decision.problem().self(), decision.result().timers(), nowMicros);
        memories[decision.problem().self()] = decision.result().nextMemory(policy, decision.problem());
    }

    /** Must be called after a peer's wiring has changed in the overlay. */
    void rewired(int peer, Wiring before, Wiring after, long nowMicros) {
        if (inLinks != null) {
            inLinks.rewired(peer, before, nowMicros);
        }
        if (shortlists != null) {
            shortlists.rewired(peer, before, after);
        }
    }

    /** Returns the problem that a peer with its chosen links faces now, among all present peers. */
    WiringProblem problem(int peer, int[] present, Wiring current, long seed, long nowMicros) {
        AllPeers others = new AllPeers(
                peer,
                seen,
                nowMicros,
                links.seenBy(peer, nowMicros),
                present,
                candidates(peer, present, current, seed));
        int[] own = weights == null ? null : weights[peer];
        return new WiringProblem(
                new Chooser(peer, degrees[peer], seen.algebra(), own), others, current, seed, memories[peer]);
    }

    /** Returns the peers that a peer may choose from; null for all that are present. */
    private int @Nullable [] candidates(int peer, int[] present, Wiring current, long seed) {
        int[] open = present == members ? accepting : LinkAcceptance.accepting(policy, present);
        // The links of a file are not chosen, so the filter must not remove any.
        if (filter == null || PolicyHooks.forPeer(policy, peer) instanceof LinksFromFile) {
            return open.length == present.length ? null : open;
        }
        int[] row = filter.row(peer, 0);
        return CandidateFilter.candidates(peer, row, filterSize, open, current.toArray(), seed);
    }
}
