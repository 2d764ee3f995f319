package egoist.protocol.partialview;

import static egoist.protocol.overlay.SortedIds.union;

import egoist.protocol.Timer;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Discovery;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.Mailbox;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a neighbour selection policy that exchanges its own messages with other peers, on a peer that knows only a
 * sample of the overlay ({@link PartialPeer}). It prepares the policy's input for each periodic choice of links,
 * incoming message and expired timer. {@link Mailbox} determines the order of the calls and limits the rate of
 * messages.
 *
 * <p>Such a policy may remember peer ids for any length of time. It therefore sees each peer's permanent id, whereas
 * other policies see temporary ids ({@link LocalIds}). Its input includes link costs and the links of other peers only
 * if the policy has declared that it needs such information.
 */
final class Talker {
    /** The number of peers from letters that one search measures. */
    private static final int MAX_MEASURED = 32;

    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final @Nullable LocalFacts facts;
    private final GlobalIds globalIds;
    private final transient @Nullable PendingScreens screens;
    final Mailbox mailbox = new Mailbox();
    private Memory memory = Memory.NONE;

    /** The problem that the driver is solving. Letters and timers wait meanwhile. */
    private @Nullable WiringProblem solving;

    private boolean outdated;

    /** The peers from letters that the next search will measure, newest first. */
    private int[] heard = PartialPeerContext.NO_PEERS;

    Talker(
            PartialPeerContext self,
            NeighbourLinks table,
            @Nullable LocalFacts facts,
            GlobalIds globalIds,
            @Nullable PendingScreens screens) {
        this.screens = screens;
        this.self = self;
        this.table = table;
        this.facts = facts;
        this.globalIds = globalIds;
    }

    /** Runs a round without a search, and returns the links that the peer is to have. */
    Wiring round(int[] sample) {
        Wiring current = table.wanted();
        int[] candidates = union(current.toArray(), sample);
        if (facts != null) {
            facts.know(withNeighbours(candidates));
        }
        return call(brief(candidates, current), null);
    }

    /**
     * Runs a round on the results of a search.
     *
     * @param peers the peer of each id of the problem; negative for an unused id
     */
    Wiring round(WiringProblem local, int[] peers, Discovery needs) {
        int unused = Math.max(mailbox.ids(), Arrays.stream(peers).max().orElseThrow() + 1);
        int[] ids = new int[local.linkCosts().length];
        Arrays.setAll(ids, id -> id < peers.length && peers[id] >= 0 ? peers[id] : unused + id);
        WiringProblem problem = globalIds.convert(local, ids, needs.links() || needs.deliveries());
        Wiring current = table.wanted();
        Observations observed = problem.observations().withFacts(facts(problem.members(), current.toArray()));
        return call(
                problem.withDegree(self.config.degree()).after(current, memory).with(observed), null);
    }

    /** Notes the sender and the named peers of a letter, for a policy that reads costs. */
    void measureLater(Envelope envelope) {
        heard = IntStream.concat(IntStream.of(Mailbox.candidates(Wiring.EMPTY, envelope)), IntStream.of(heard))
                .filter(peer -> peer != self.id)
                .distinct()
                .limit(MAX_MEASURED)
                .toArray();
    }

    /** Adds the noted peers to the random ones of a search, and forgets them. */
    int[] withHeard(int[] sample) {
        int[] all = IntStream.concat(IntStream.of(sample), IntStream.of(heard))
                .distinct()
                .toArray();
        heard = PartialPeerContext.NO_PEERS;
        return all;
    }

    /** Handles a letter, and returns the links that the peer is to have. */
    Wiring receive(Envelope envelope) {
        if (!self.environment.facts().runsEveryPolicy()) {
            return open(envelope);
        }
        if (!mailbox.offer(envelope)) {
            self.environment.listener().letterDropped();
        }
        poseNext();
        return table.wanted();
    }

    /** Gives the driver the next waiting letter or due timer, unless it is busy. */
    void poseNext() {
        if (solving == null) {
            Envelope next = mailbox.poll(self.now());
            if (next == null) {
                sleep();
            } else {
                open(next);
            }
        }
    }

    private Wiring open(Envelope envelope) {
        Wiring current = table.wanted();
        return call(brief(Mailbox.candidates(current, envelope), current), envelope);
    }

    /** Passes the due timers to a receiver. */
    void wake(Consumer<Envelope> receiver) {
        if (self.environment.facts().runsEveryPolicy()) {
            mailbox.woke();
            poseNext();
        } else {
            mailbox.deliverTimers(self.now(), receiver);
            sleep();
        }
    }

    private void sleep() {
        mailbox.sleep(self.now(), delay -> self.environment.wake(Timer.POLICY, delay));
    }

    /** Returns the in-links that the policy's rule closes for a request, or in its review. */
    int[] screen(InLinkRule rule, int requester) {
        LinkFacts links = Objects.requireNonNull(facts(
                PartialPeerContext.NO_PEERS, requester < 0 ? PartialPeerContext.NO_PEERS : new int[] {requester}));
        Wiring open = table.wiring(NeighbourLinks.OPEN);
        WiringProblem problem = BriefProblems.request(
                self.id, self.config.degree(), PathAlgebra.ADDITIVE, links, open, self.random.nextLong(), memory);
        if (screens != null) {
            screens.pose(problem, requester, requester, null);
            return PartialPeerContext.NO_PEERS;
        }
        return rule.close(problem, requester);
    }

    private WiringProblem brief(int[] candidates, Wiring current) {
        Observations observed = Observations.NONE.withFacts(facts(candidates, current.toArray()));
        return BriefProblems.talking(
                new Chooser(self.id, self.config.degree(), PathAlgebra.ADDITIVE),
                candidates,
                current,
                self.random.nextLong(),
                memory,
                observed);
    }

    private @Nullable LinkFacts facts(int[] members, int[] expected) {
        if (facts == null) {
            return null;
        }
        int[] peers = withNeighbours(union(union(members, expected), self.id));
        return facts.of(peers, expected).renumbered(at -> peers[at]);
    }

    private int[] withNeighbours(int[] peers) {
        return union(peers, table.peers(NeighbourLinks.OPEN | NeighbourLinks.INCOMING));
    }

    private Wiring call(WiringProblem posed, @Nullable Envelope envelope) {
        WiringProblem problem = mailbox.pose(posed, envelope, self.now());
        if (self.environment.facts().runsEveryPolicy()) {
            solving = problem;
            self.environment.solve(problem);
            return problem.current();
        }
        return apply(problem, Decision.of(self.policy(), problem));
    }

    /** Discards the memory, the timers, the waiting letters and the pending result, because an id in them may now name another peer. */
    void forget() {
        memory = Memory.NONE;
        outdated = solving != null;
        dropped(mailbox.clear());
    }

    private void dropped(int letters) {
        IntStream.range(0, letters)
                .forEach(letter -> self.environment.listener().letterDropped());
    }

    boolean isSolving() {
        return solving != null;
    }

    /** Returns whether the driver runs the policy on a letter or a timer. */
    boolean isReading() {
        return solving != null && PolicyMessaging.letterOf(solving) != null;
    }

    /** See {@link LocalProblems#decided}. A sender whose letter makes the policy fail is ignored until the next epoch. */
    Wiring decided(@Nullable Decision decision) {
        WiringProblem problem = Objects.requireNonNull(solving);
        solving = null;
        Envelope letter = PolicyMessaging.letterOf(problem);
        if (decision == null && letter != null) {
            dropped(mailbox.mute(letter.peer()));
        }
        boolean useless = outdated;
        outdated = false;
        return decision == null || useless ? table.wanted() : apply(problem, decision);
    }

    private Wiring apply(WiringProblem problem, Decision decision) {
        memory = decision.nextMemory(self.policy(), problem);
        mailbox.send(decision, self.now(), (letter, to) -> self.send(to, letter));
        self.report(decision);
        sleep();
        return Mailbox.keepingDonated(decision.links(), problem.current(), problem.degree());
    }
}
