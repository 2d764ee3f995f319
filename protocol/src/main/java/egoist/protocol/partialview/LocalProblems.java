package egoist.protocol.partialview;

import static egoist.protocol.metric.PathAlgebra.NO_LINK;
import static egoist.protocol.overlay.SortedIds.union;

import egoist.protocol.message.ViewMessage.Survey;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.ArrivalLog;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the input of a neighbour selection policy for a peer that knows only a sample of the overlay, and runs the
 * policy. The input lists only the peer itself, its neighbours and its possible new neighbours. {@link LocalIds}
 * renumbers these peers for the input.
 *
 * <p>Beforehand, the peer may have asked some of the listed peers for their links. The input includes a graph of these
 * reported links and the peer's own links. A reported link may lead to a peer that the input does not list. Such a link
 * gets a placeholder id as its target, so that the policy can still count the links of each listed peer.
 */
final class LocalProblems {
    /** The cost of a link that has not been measured, for a policy that reads no costs. */
    private static final int UNMEASURED = 1;
    /**
     * For a policy that only counts the links of others, a peer has at most this many for each link of the deciding peer.
     * Every row of the overlay is as long as the longest, so a hub would make each problem large.
     */
    private static final int COUNTED_LINKS = 4;

    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final NearestPeers nearest;
    private final ArrivalLog arrivals;
    private final LocalIds ids;
    private final @Nullable LocalFacts facts;
    private final boolean countsLinks;
    private final boolean needsUptime;

    /** Null unless the policy talks. */
    final @Nullable Talker talker;

    /** Null unless the driver runs the policy's rule for in-links, as only a real node does, so checkpoints omit it. */
    final transient @Nullable PendingScreens screens;

    /** Null unless the policy reads the input {@code landmarks}. */
    final @Nullable SurveyedVectors vectors;

    private Memory memory = Memory.NONE;

    /** The problem that the driver is solving. */
    private @Nullable WiringProblem posed;

    LocalProblems(
            PartialPeerContext self,
            NeighbourLinks table,
            NearestPeers nearest,
            ArrivalLog arrivals,
            @Nullable LocalFacts facts,
            @Nullable SurveyedVectors vectors,
            Workspace workspace) {
        this.vectors = vectors;
        this.facts = facts;
        this.screens = self.environment.facts().runsEveryPolicy() ? new PendingScreens(self) : null;
        this.talker = self.talks ? new Talker(self, table, facts, workspace.globalIds, screens) : null;
        this.self = self;
        this.table = table;
        this.nearest = nearest;
        this.arrivals = arrivals;
        this.ids = new LocalIds(self.id);
        this.countsLinks = DeclaredPolicy.readsLinkCounts(self.policy(), self.config.degree());
        this.needsUptime = self.policy().reads(self.config.degree()).has(Input.UPTIME);
    }

    /**
     * Returns the policy's choice, with global ids. The result means nothing if the driver {@link #isSolving} the problem.
     *
     * @param current the links that the policy may keep
     * @param others the other peers that it may link to
     */
    Wiring solve(WiringPolicy policy, Discovery needs, Inquiry inquiry, int degree, int[] current, int[] others) {
        int[] candidates = union(current, others);
        int[] known = union(candidates, table.peers(NeighbourLinks.OPEN | NeighbourLinks.INCOMING));
        ids.assign(known);
        Overlay overlay =
                overlay(known, inquiry, needs.links() ? Integer.MAX_VALUE : COUNTED_LINKS * degree, needs.links());
        int[] costs = new int[overlay.peers()];
        Arrays.fill(costs, NO_LINK);
        for (int peer : known) {
            int cost = cost(peer, inquiry);
            costs[ids.id(peer)] = cost < 0 && !needs.measures() ? UNMEASURED : cost;
        }
        if (talker != null) {
            // Its neighbours stay candidates while their links open. An unknown cost is the worst.
            Arrays.stream(ids.ids(current))
                    .filter(id -> costs[id] < 0)
                    .forEach(id -> costs[id] = PathAlgebra.MAX_LINK_COST);
        }
        int[] members = union(ids.ids(known), new int[] {0});
        int[] weights = new int[overlay.peers()];
        for (int member : members) {
            weights[member] = 1;
        }
        Observations observed = observed(policy.reads(degree), needs, known)
                .withLinkCounts(countsLinks ? linkCounts(known, inquiry) : null)
                .withLandmarks(vectors == null ? null : vectors.distances(inquiry, ids.peersWith()));
        WiringProblem problem = new WiringProblem(
                        new Chooser(
                                0,
                                degree,
                                PathAlgebra.ADDITIVE,
                                weights,
                                self.config.ring().place(self.id)),
                        Surroundings.of(overlay, costs, members).withCandidates(union(ids.ids(candidates))),
                        Wiring.of(ids.ids(current)),
                        inquiry.seed,
                        memory)
                .with(observed);
        if (talker != null) {
            return talker.round(problem, ids.peersWith(), needs);
        }
        if (self.environment.facts().runsEveryPolicy() && policy.equals(self.policy())) {
            posed = problem;
            self.environment.solve(problem);
            return Wiring.EMPTY;
        }
        return apply(policy, problem, Decision.of(policy, problem));
    }

    /** Returns whether the driver owes the result of a call of the policy. */
    boolean isSolving() {
        return posed != null || (talker != null && talker.isSolving());
    }

    /**
     * Takes the driver's result, and returns the links that the peer is to have.
     *
     * @param decision null if the policy has failed
     */
    Wiring decided(@Nullable Decision decision) {
        if (talker != null) {
            return talker.decided(decision);
        }
        WiringProblem problem = Objects.requireNonNull(posed);
        posed = null;
        return decision == null ? table.wiring(NeighbourLinks.OPEN) : apply(self.policy(), problem, decision);
    }

    private Wiring apply(WiringPolicy policy, WiringProblem problem, Decision decision) {
        memory = PolicyHints.of(policy).remembers() ? decision.nextMemory(policy, problem) : Memory.NONE;
        self.report(decision);
        int[] peers = decision.links().toArray();
        Arrays.setAll(peers, i -> ids.peer(peers[i]));
        return Wiring.of(peers);
    }

    /** Notes the uptime in a reply, if it has one. */
    void reported(int from, SurveyReply reply) {
        if (facts != null && needsUptime && (reply.wanted() & Survey.UPTIME) != 0) {
            facts.reported(from, 1_000 * reply.uptimeMillis());
        }
    }

    /** The overlay of a problem shortens the rows of hubs, and cannot show that a peer has not replied. */
    private int[] linkCounts(int[] known, Inquiry inquiry) {
        int[] counts = new int[ids.bound()];
        counts[0] = table.carrying().length;
        for (int peer : known) {
            SurveyReply reply = inquiry.reply(inquiry.slot(peer));
            counts[ids.id(peer)] = reply == null ? -1 : reply.links();
        }
        return counts;
    }

    /**
     * Returns the neighbours whose in-links the policy closes after a decision; none unless it has declared a review.
     */
    int[] review() {
        InLinkRule rule = facts == null ? null : self.policy().inLinkRule();
        return rule != null && self.policy().reads(self.config.degree()).has(Input.REVIEW)
                ? screen(rule, InLinkRule.NO_REQUEST)
                : PartialPeerContext.NO_PEERS;
    }

    /**
     * Returns the neighbours whose in-links a rule closes for a request; they include the requester if it is refused.
     * There are none yet if the driver runs the rule.
     */
    int[] screen(InLinkRule rule, int requester) {
        if (talker != null) {
            return talker.screen(rule, requester);
        }
        int[] named = ids.peersWith(union(
                table.peers(NeighbourLinks.OPEN | NeighbourLinks.INCOMING),
                requester < 0 ? PartialPeerContext.NO_PEERS : new int[] {requester}));
        int[] peers = screens == null ? named : screens.apart(named, requester, ids.bound());
        IntUnaryOperator id = peer -> IntStream.range(0, peers.length)
                .filter(at -> peers[at] == peer)
                .findFirst()
                .orElseThrow();
        Wiring current = Wiring.of(
                Arrays.stream(table.peers(NeighbourLinks.OPEN)).map(id).toArray());
        LinkFacts links = Objects.requireNonNull(facts).of(peers, requester);
        WiringProblem problem = BriefProblems.request(
                        0, self.config.degree(), PathAlgebra.ADDITIVE, links, current, self.random.nextLong(), memory)
                .withTies(self.config.ring().place(self.id));
        int requesterId = requester < 0 ? requester : id.applyAsInt(requester);
        if (screens != null) {
            screens.pose(problem, requesterId, requester, peers);
            return PartialPeerContext.NO_PEERS;
        }
        return Arrays.stream(rule.close(problem, requesterId))
                .map(at -> peers[at])
                .toArray();
    }

    /** Returns the observations that the policy reads. */
    private Observations observed(Reads reads, Discovery needs, int[] known) {
        Observations all = Observations.NONE;
        all = reads.has(Input.VIEW) ? all.withView(ids.ids(nearest.peers())) : all;
        if (facts != null) {
            facts.know(known);
            all = all.withFacts(facts.of(ids.peersWith()));
        }
        if (!needs.deliveries()) {
            return all;
        }
        int[] neighbours = table.peers(NeighbourLinks.OPEN | NeighbourLinks.INCOMING);

        boolean scores = table.count(NeighbourLinks.OPEN) >= self.config.degree() || self.gap.isLasting();
        int[][] lateness = scores ? arrivals.take(neighbours, self.now()) : new int[0][];
        return all.withArrivals(new Arrivals(ids.ids(neighbours), lateness));
    }

    /** Returns the best estimate of the cost of a link to a peer, or {@link PathAlgebra#NO_LINK}. */
    int cost(int peer, Inquiry inquiry) {
        int row = table.find(peer);
        int cost = row >= 0 && table.cost(row) >= 0 ? table.cost(row) : nearest.cost(peer);
        int slot = inquiry.slot(peer);
        return cost >= 0 || inquiry.reply(slot) == null ? cost : inquiry.cost(slot);
    }

    private Overlay overlay(int[] known, Inquiry inquiry, int counted, boolean readsCosts) {
        int mostLinks = table.size();
        for (int peer : known) {
            SurveyReply reply = inquiry.reply(inquiry.slot(peer));
            mostLinks = Math.max(mostLinks, reply == null ? 0 : Math.min(counted, reply.links()));
        }
        Overlay overlay = new Overlay(ids.bound() + mostLinks, mostLinks + 1);
        for (int peer : known) {
            int id = ids.id(peer);
            int row = table.find(peer);
            // A link that has not been measured must not look like the best one.
            int cost = row < 0
                    ? NO_LINK
                    : readsCosts && table.cost(row) < 0
                            ? PathAlgebra.MAX_LINK_COST
                            : Math.max(UNMEASURED, table.cost(row));
            if (table.has(row, NeighbourLinks.CARRYING)) {
                overlay.add(0, id, cost);
            }
            if (table.has(row, NeighbourLinks.INCOMING) || (self.bothWays && table.has(row, NeighbourLinks.OPEN))) {
                overlay.add(id, 0, cost);
            }
            SurveyReply reply = inquiry.reply(inquiry.slot(peer));
            if (reply != null) {
                addReported(overlay, id, reply, counted);
            }
        }
        return overlay;
    }

    private void addReported(Overlay overlay, int id, SurveyReply reply, int counted) {
        int outside = ids.bound();
        for (int i = 0; i < reply.costs().length; i++) {
            int target = ids.id(reply.partners()[i]);
            if (target != 0 && reply.costs()[i] >= 0) {
                overlay.add(id, target < 0 ? outside++ : target, reply.costs()[i]);
            }
        }
        while (overlay.degree(id) < Math.min(counted, reply.links())) {
            overlay.add(id, outside++, PathAlgebra.MAX_LINK_COST);
        }
    }
}
