package egoist.protocol.fullview;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.fullview.Links.Link;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.policy.runtime.SurplusLinks;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a peer chooses its links again: periodically (once per <em>epoch</em>, 60 s by default), and after
 * events such as the loss of a link. For each choice, this class copies what the peer knows about the overlay into a
 * {@link WiringProblem}, and asks the simulator or node to run the neighbour selection policy on that copy.
 * {@link PolicyCalls} processes the policy's result, and {@link LinkMover} opens and closes the links.
 */
final class Rewirer {
    private final int self;
    private final PeerContext context;
    private final Environment environment;
    private final RandomGenerator random;
    private final Counters counters;
    private final Links links;
    private final Membership membership;
    private final OwnLinks own;
    private final Orphans orphans;
    private final View view;
    private final OwnFacts facts;
    private final Refusals refusals;

    /** A checkpoint cannot save it, and need not, because only a real node changes its policy. */
    private final transient Supplier<PolicyCalls> newCalls;

    private final LinkMover mover;
    private final DecisionThrottle pace;

    private PolicyCalls calls;
    private @Nullable WiringProblem pending;
    private boolean again;

    /**
     * Number of candidate neighbours at the last rewiring decision. If that was below k, the allowed number of links,
     * the peer decides again as soon as it measures another member.
     */
    private int choice;

    /** Whether this peer has lost all its links, and has found no member to link to since. */
    private boolean stranded;

    /** Whether a member that was apart has answered since the links last settled. */
    private boolean regained;

    /** Whether the policy has changed, and the new one has not chosen links yet. */
    private boolean starting;

    /** Whether the policy has changed, and the first links of the new one are not open yet. */
    private boolean switching;

    /** Whether this peer started with {@link egoist.protocol.DriverFacts#firstLinks}, which may be more than it may open. */
    private boolean given;

    /** The time before which such a peer does not choose, unless its first epoch begins or it must repair a link. */
    private long waitsUntilMicros = Long.MIN_VALUE;

    Rewirer(
            PeerContext context,
            Links links,
            Membership membership,
            OwnLinks own,
            Orphans orphans,
            View view,
            OwnFacts facts,
            Refusals refusals,
            Supplier<PolicyCalls> newCalls,
            LinkMover mover) {
        this.self = context.id();
        this.context = context;
        this.environment = context.environment();
        this.random = context.random();
        this.counters = context.counters();
        this.links = links;
        this.membership = membership;
        this.own = own;
        this.orphans = orphans;
        this.view = view;
        this.facts = facts;
        this.refusals = refusals;
        this.newCalls = newCalls;
        this.calls = newCalls.get();
        this.mover = mover;
        this.pace = new DecisionThrottle(context.config().rewiring().decisionPauseMicros());
    }

    void start() {
        Wiring first = environment.facts().firstLinks();
        // Before the boot delay has passed, the policy would drop the links that have not been measured yet.
        long delay = first == null ? 0 : context.config().joining().bootDelayMicros();
        if (first != null) {
            given = true;
            waitsUntilMicros = view.hasFixedLinks() ? environment.nowMicros() + delay : Long.MAX_VALUE;
            Arrays.stream(first.toArray()).forEach(membership::learn);
            moveTo(first, true);
        }
        if (context.config().rewiring().epochMicros() > 0) {
            environment.wake(
                    Timer.REWIRE,
                    delay + random.nextLong(context.config().rewiring().epochMicros()));
        }
    }

    /** Forgets the earlier policy's memory and pending call, and lets the new policy choose. */
    void changePolicy(WiringPolicy policy, int degree) {
        context.setPolicy(policy, degree);
        facts.readPolicy();
        mover.beginPolicyChange();
        calls = newCalls.get();
        pending = null;
        again = false;
        starting = true;
        switching = true;
        refusals.peers.clear();
        decide();
    }

    /** Returns the first problem that another policy would get now, or null if there is no candidate. Changes nothing. */
    @Nullable
    WiringProblem trial(WiringPolicy policy, int degree) {
        PeerConfig running = context.config();
        context.setPolicy(policy, degree);
        try {
            facts.readPolicy();
            PolicyCalls first = newCalls.get();
            WiringProblem problem = facts.addTo(first.widened(firstProblem(0)));
            return problem.linkable().length == 0 ? null : first.begin(problem);
        } finally {
            context.setPolicy(running.policy(), running.degree());
            facts.readPolicy();
        }
    }

    /**
     * Returns the problem of a newcomer, which has random links or none. Given the present links, many policies would
     * keep them, and so never build the overlay that a study of them shows.
     */
    private WiringProblem firstProblem(long seed) {
        int[] pool = view.linkable(refusals.peers, true);
        int count = choosesFirstLinks() && !context.talks() ? 0 : Math.min(pool.length, context.degree());
        RandomSample.draw(pool, 0, count, pool.length, new SplitMix64(~seed));
        WiringProblem problem = view.freeze(refusals.peers, Wiring.of(Arrays.copyOf(pool, count)), Memory.NONE, seed);
        for (Link link : links.all()) {
            // A neighbour announces the reverse of a two-way link, which would look like an in-link that stays.
            if (!link.incoming && link.neighbour < problem.overlay().peers()) {
                problem.overlay().remove(link.neighbour, self);
            }
        }
        return problem;
    }

    Memory memory() {
        return calls.memory();
    }

    void idReused() {
        calls.idReused();
    }

    /** Starts an epoch. Called when the REWIRE timer fires. */
    void tick() {
        environment.wake(Timer.REWIRE, nextEpochMicros());
        waitsUntilMicros = Long.MIN_VALUE;
        refusals.nextEpoch();
        orphans.nextEpoch();
        facts.nextEpoch();
        calls.nextEpoch();
        mover.closeKept();
        pace.epochDecisionMade();
        decide();
    }

    /**
     * Returns a randomized epoch length. With equal lengths, peers that once decided simultaneously would always do
     * so, each relying on links that the others are dropping.
     */
    private long nextEpochMicros() {
        long most = (long) (context.config().rewiring().epochMicros()
                * context.config().rewiring().epochJitter());
        return most == 0
                ? context.config().rewiring().epochMicros()
                : context.config().rewiring().epochMicros() - most + random.nextLong(2 * most + 1);
    }

    /** Makes a postponed decision or retries failed links, if either is due. Called when the PROBE timer fires. */
    void decideIfDue() {
        if (pace.isDue(environment.nowMicros())) {
            decideSoon();
        }
        if (context.config().rewiring().retriesLinks()
                && mover.chosen().size() < context.degree()
                && mover.isSettled()
                && pending == null) {
            retry();
        }
        regained &= !mover.isSettled() || pending != null;
        if (switching && !starting && mover.isSettled()) {
            switching = false;
            mover.endPolicyChange();
        }
    }

    /**
     * Tries again to open the missing links. If no other candidate is left, the members that refused a link or did not answer
     * become candidates again.
     */
    private void retry() {
        if (regained) {
            regained = false;
            decideSoon();
            return;
        }
        if (refusals.forgetIfDue(mover.chosen()) && !stranded) {
            decideSoon();
        }
        if (stranded) {
            formOverlay(); // the JOIN timer was set while this peer had links, and may be a minute away
        }
    }

    /**
     * Chooses this peer's links again without waiting for the next epoch, because the overlay changed. The choice is
     * made at once, or after a pause if such unscheduled choices have been frequent.
     */
    void decideSoon() {
        if (context.config().rewiring().epochMicros() > 0 && pace.take(environment.nowMicros())) {
            decide();
        }
    }

    /** Requests a new wiring, or queues the request if one is already pending. */
    void decide() {
        if (own.draining() || waits()) {
            return;
        }
        dropSurplus();
        if (pending != null) {
            again = true;
            return;
        }
        Wiring undecided = calls.withoutDecision(mover.chosen());
        if (undecided != null) {
            change(undecided);
            return;
        }
        WiringProblem snapshot = starting ? firstProblem(random.nextLong()) : freeze(random.nextLong());
        WiringProblem problem = facts.addTo(calls.widened(snapshot));
        orphans.note(snapshot.overlay(), snapshot.members(), mover.chosen());
        choice = problem.linkable().length;
        if (choice > 0) {
            pending = calls.begin(
                    PolicyInputs.observesDeliveries(context.policy()) ? facts.withDeliveries(problem) : problem);
            environment.solve(pending);
        }
    }

    private boolean waits() {
        return environment.nowMicros() < waitsUntilMicros;
    }

    private void dropSurplus() {
        if (given) {
            change(SurplusLinks.without(mover.chosen(), context.degree(), random));
        }
    }

    /** Passes a letter to the policy, after any earlier calls. A policy that does not talk drops it. */
    void onLetter(Envelope envelope) {
        if (own.draining()) {
            environment.listener().letterDropped();
        } else {
            if (context.talks()) {
                dropSurplus();
            }
            calls.arrived(envelope);
            proceed();
        }
    }

    /** Returns the number of letters that have arrived, and that the policy has not handled yet. */
    int unhandledLetters() {
        Envelope envelope = pending == null ? null : PolicyMessaging.letterOf(pending);
        return calls.waitingLetters() + (envelope != null && envelope.peer() != self ? 1 : 0);
    }

    /** Passes the policy's due timers to it, after any earlier calls. Called when the POLICY timer fires. */
    void wake() {
        calls.woke();
        if (!own.draining()) {
            proceed();
        }
    }

    /** Starts the next call that has had to wait. A decision goes first, so that letters cannot starve it. */
    private void proceed() {
        if (again && pending == null) {
            again = false;
            decide();
        }
        if (pending == null) {
            pending = calls.nextLetter(mover.chosen());
            if (pending != null) {
                environment.solve(pending);
            }
        }
    }

    /**
     * Returns whether this peer has fewer links than allowed because it knew too few possible neighbours at its last
     * decision, and has since found another.
     */
    boolean isShort() {
        return (view.hasFixedLinks() || (context.config().rewiring().epochMicros() > 0 && choice < context.degree()))
                && links.own() > 0
                && mover.chosen().size() < context.degree()
                && view.linkable(refusals.peers, true).length > mover.chosen().size();
    }

    /** Returns a snapshot of the overlay as this peer sees it, in the form from which the policy chooses links. */
    WiringProblem freeze(long seed) {
        return view.freeze(refusals.peers, mover.chosen(), calls.memory(), seed);
    }

    /**
     * Changes the links to a wiring from the driver.
     *
     * @return true if the wiring answers a call of {@link #decide}, and false if it answers a letter or the driver has imposed it
     */
    boolean adopt(Decision answer) {
        WiringProblem problem = pending;
        pending = null;
        Wiring wanted = membership.withoutTheDead(answer.links());
        mover.want(wanted);
        boolean decided = problem != null && PolicyMessaging.letterOf(problem) == null;
        Wiring held = starting && decided ? Wiring.EMPTY : mover.chosen();
        starting &= !decided;
        change(problem == null ? wanted : mover.keepingPaths(calls.finish(problem, answer, held)));
        proceed();
        return decided;
    }

    /** Gives up the pending decision, and those queued behind it, which would most likely fail too. */
    void decisionFailed() {
        Envelope envelope = pending == null ? null : PolicyMessaging.letterOf(pending);
        pending = null;
        again &= envelope != null;
        if (envelope != null) {
            calls.failed(envelope);
        } else if (links.own() == 0 && choosesFirstLinks()) {
            // Without links, an operator could not even reach this peer to repair its policy.
            linkAtRandom();
        }
        proceed();
    }

    private boolean choosesFirstLinks() {
        return PolicyInputs.choosesFirstLinks(context.ownPolicy());
    }

    /** Changes the links, unless this peer is leaving. */
    void change(Wiring next) {
        if (!next.equals(mover.chosen()) && !own.draining()) {
            counters.rewirings++;
            counters.linksChanged += next.linksNotIn(mover.chosen());
            moveTo(next, false);
        }
    }

    private void moveTo(Wiring next, boolean drawn) {
        stranded = false;
        mover.moveTo(next, drawn);
    }

    /** Handles the loss or refusal of an out-link. A neighbour that refused is not asked again for some epochs. */
    void lost(Link link, boolean refusal) {
        if (refusal) {
            refusals.peers.set(link.neighbour);
        }
        boolean urgent = link.kept == 0
                && (link.ownDonated || context.config().rewiring().repair() == PeerConfig.Repair.IMMEDIATE);
        mover.lost(link, refusal);
        stranded = links.own() == 0;
        waitsUntilMicros = stranded || urgent ? Long.MIN_VALUE : waitsUntilMicros;
        if (stranded) {
            formOverlay();
        } else if (urgent) {
            decideSoon();
        }
    }

    /** Makes a member that was apart a candidate again. A rescue link gives one path, so the policy must fill the other slots. */
    void regain(int id) {
        refusals.peers.clear(id);
        regained = true;
    }

    /** Treats a peer as if it had refused a link. */
    void avoid(int id) {
        refusals.peers.set(id);
    }

    /** Makes all peers that refused a link candidates again. Used when this peer has no links at all. */
    void forgetRefusals() {
        refusals.peers.clear();
    }

    /** Forgets the refusal of a peer that died or left, so that it can be asked again if it returns. */
    void forget(int id) {
        refusals.peers.clear(id);
    }

    /**
     * Opens links when this peer has just joined or has lost all neighbours. They lead to random members among those that
     * {@link View#linkable} allows, unless the policy chooses its first links. Returns false if there are no candidates.
     */
    boolean formOverlay() {
        if (waits()) {
            return true;
        }
        if (!choosesFirstLinks() || view.linkable(refusals.peers, true).length == 0) {
            return linkAtRandom();
        }
        if (pending == null) {
            decide();
        }
        return pending != null;
    }

    /** Links to random members, preferably measured ones. Returns false if there are none. */
    private boolean linkAtRandom() {
        int[] pool = view.linkable(refusals.peers, true);
        choice = pool.length;
        if (pool.length == 0) {
            pool = view.linkable(refusals.peers, false);
        }
        int count = own.draining() ? 0 : Math.min(pool.length, context.degree());
        RandomSample.draw(pool, 0, count, pool.length, random);
        if (count > 0) {
            moveTo(Wiring.of(Arrays.copyOf(pool, count)), true);
        }
        return count > 0;
    }
}
