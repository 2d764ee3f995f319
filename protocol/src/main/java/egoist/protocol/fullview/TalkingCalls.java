package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.Timer;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.IdSet;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.TalkingPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.Mailbox;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link TalkingPolicy}, a neighbour selection policy that exchanges its own messages with other peers, on a
 * {@link Peer}. This class prepares the policy's input for each periodic decision, incoming message and expired timer.
 * After each call, it stores the policy's state and sends the policy's messages. {@link Mailbox} determines the order
 * of the calls and limits the rate of messages.
 */
final class TalkingCalls implements PolicyCalls {
    private final int self;
    private final PeerContext context;
    private final Environment environment;
    private final RandomGenerator random;
    private final Membership membership;
    private final View view;
    private final OwnFacts facts;
    private final ConnectingLinks connecting;
    private final Refusals refusals;
    private final Mailbox mailbox = new Mailbox();
    private Memory memory = Memory.NONE;

    /**
     * Whether an id was given to another peer during the policy's pending call. The call's result is then discarded.
     */
    private boolean outdated;

    TalkingCalls(
            PeerContext context,
            Membership membership,
            View view,
            OwnFacts facts,
            ConnectingLinks connecting,
            Refusals refusals) {
        this.self = context.id();
        this.context = context;
        this.environment = context.environment();
        this.random = context.random();
        this.membership = membership;
        this.view = view;
        this.facts = facts;
        this.connecting = connecting;
        this.refusals = refusals;
    }

    @Override
    public Memory memory() {
        return memory;
    }

    @Override
    public void nextEpoch() {
        mailbox.nextEpoch();
    }

    @Override
    public @Nullable Wiring withoutDecision(Wiring chosen) {
        return mailbox.isRoundDue() ? null : withRing(chosen, chosen);
    }

    @Override
    public WiringProblem widened(WiringProblem snapshot) {
        // Refusals must not cost the policy its rounds.
        WiringProblem problem = snapshot.linkable().length > 0
                ? snapshot
                : view.freeze(new IdSet(), snapshot.current(), memory, snapshot.seed());
        Reads reads = context.ownPolicy().reads(context.degree());
        return reads.allows(Reads.Input.COSTS) || reads.scoresDeliveries() ? withNeighbours(problem) : problem;
    }

    /** Makes all neighbours candidates, because a missing one would look as if its link had failed. An unknown cost is the worst. */
    private WiringProblem withNeighbours(WiringProblem problem) {
        int[] neighbours = problem.current().toArray();
        int[] costs = problem.linkCosts().clone();
        for (int peer : neighbours) {
            if (costs[peer] == PathAlgebra.NO_LINK) {
                costs[peer] = problem.algebra() == PathAlgebra.ADDITIVE ? PathAlgebra.MAX_LINK_COST : 0;
            }
        }
        int[] members = SortedIds.union(problem.members(), neighbours);
        return new WiringProblem(
                new Chooser(self, problem.degree(), problem.algebra(), problem.weights(), problem.ties()),
                new Surroundings.Given(
                        problem.overlay(),
                        costs,
                        members,
                        context.config().ring().sorted(members),
                        SortedIds.union(problem.linkable(), neighbours)),
                problem.current(),
                problem.seed(),
                memory);
    }

    @Override
    public WiringProblem begin(WiringProblem problem) {
        mailbox.beginRound();
        return pose(problem, null);
    }

    @Override
    public int waitingLetters() {
        return mailbox.size();
    }

    @Override
    public void woke() {
        mailbox.woke();
    }

    @Override
    public void arrived(Envelope envelope) {
        if (!mailbox.offer(envelope)) {
            environment.listener().letterDropped();
        }
    }

    @Override
    public @Nullable WiringProblem nextLetter(Wiring chosen) {
        Envelope envelope = mailbox.poll(environment.nowMicros());
        if (envelope == null) {
            mailbox.sleep(environment.nowMicros(), delay -> environment.wake(Timer.POLICY, delay));
            return null;
        }
        return pose(facts.letter(envelope, chosen, memory, random.nextLong()), envelope);
    }

    private WiringProblem pose(WiringProblem problem, @Nullable Envelope envelope) {
        outdated = false;
        return mailbox.pose(problem, envelope, environment.nowMicros());
    }

    @Override
    public Wiring finish(WiringProblem problem, Decision answer, Wiring chosen) {
        Wiring wanted = outdated ? Wiring.EMPTY : apply(problem, answer);
        return PolicyMessaging.letterOf(problem) == null
                ? withRing(chosen, wanted)
                : Mailbox.keepingDonated(wanted, chosen, context.degree());
    }

    /** Keeps the memory of a call and sends its letters. Returns its links without those that cannot open. */
    private Wiring apply(WiringProblem problem, Decision answer) {
        // Peer.decided(Wiring) passes on only the links.
        Decision decision = answer.memory() == null ? Decision.of(context.policy(), problem) : answer;
        memory = decision.nextMemory(context.policy(), problem);
        mailbox.send(decision, environment.nowMicros(), (letter, to) -> environment.send(to, letter));
        decision.records().forEach(each -> environment.listener().recorded(each.name(), each.value()));
        int[] links =
                Arrays.stream(answer.links().toArray()).filter(this::mayLinkTo).toArray();
        for (int peer : links) {
            membership.learn(peer);
            refusals.peers.clear(peer);
        }
        return Wiring.of(links);
    }

    private boolean mayLinkTo(int peer) {
        return !membership.dead(peer)
                && !membership.distant(peer)
                && PolicyHooks.acceptsLinks(context.policy(), peer)
                && !context.config().bias().to(peer).excluded();
    }

    /** Applies the ring rule to the links, which may lead to peers that their problem lacked. */
    private Wiring withRing(Wiring chosen, Wiring next) {
        return connecting.hasRing()
                ? connecting.withRing(view.freeze(refusals.peers, next, memory, 0), chosen, next)
                : next;
    }

    @Override
    public void failed(Envelope envelope) {
        dropped(mailbox.mute(envelope.peer()));
    }

    private void dropped(int letters) {
        for (int i = 0; i < letters; i++) {
            environment.listener().letterDropped();
        }
    }

    /** Discards the memory, the timers, the waiting letters and the pending call, because an id in them may now name another peer. */
    @Override
    public void idReused() {
        memory = Memory.NONE;
        outdated = true;
        dropped(mailbox.clear());
    }
}
