package egoist.sim.game;

import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.StrongConnectivity;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.protocol.policy.runtime.LinkAcceptance;
import egoist.protocol.policy.runtime.Mailbox;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.policy.runtime.RingDonation;
import egoist.protocol.policy.runtime.SurplusLinks;
import egoist.protocol.random.SplitMix64;
import egoist.sim.engine.TraceHash;
import egoist.sim.group.Attacker;
import egoist.sim.random.SeedStreams;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the turns of mode {@code game} ({@link WiringGame}), in which one peer after another chooses its links.
 * For each turn, it gets the peer's choice from {@link GameProblems}, drops the links that other peers refuse, updates
 * the overlay, and records the change.
 *
 * <p>Some neighbour selection policies can leave the overlay disconnected. If that happens, this class makes each peer
 * give up one link to form a ring through all peers ({@link RingDonation}). It removes the ring once the peers' own
 * choices connect the overlay again.
 */
final class GameTurns {
    /** The number of times that a peer decides again in one turn because the policies of others refused its links. */
    private static final int MAX_RETRIES = 8;

    /** The number of turns whose peers are loaded into the CPU cache together. */
    private static final int PREFETCHED_TURNS = 16;

    private final WiringPolicy policy;
    private final GameProblems problems;
    private final GameLinks links;
    private final @Nullable RewiringLog log;
    private final GameEvents events;
    private final GameReporter reporter;
    private final IntSupplier threads;
    private final boolean unchanging;
    private final int[] members;
    private final Wiring[] chosen;
    private final StrongConnectivity connectivity = new StrongConnectivity();
    private final TraceHash trace = new TraceHash();
    /**
     * The peers that have made a decision since the overlay last changed, and that would make the same decision again.
     */
    private final BitSet settled = new BitSet();

    /** For each peer, the number of links that it lacks because other peers were full. */
    private final int[] withoutRoom;

    /** The peers whose links are those of a file and never change, so that they take no turns. */
    private final BitSet fixed = new BitSet();

    /** For each peer that has started with too many links and has not chosen yet, those that its policy will see. */
    private final Map<Integer, Wiring> withoutSurplus = new HashMap<>();

    /** The calls whose letters have not been delivered yet; empty between turns. */
    private final Queue<TurnsAhead.Turn> senders = new ArrayDeque<>();

    private boolean ring;
    private long choices;
    private long lostLetters;

    @SuppressWarnings("UnusedVariable") // Storing the sum keeps the compiler from removing the reads.
    private int prefetched;

    /** The links that policies see as their own after the last sample; null until then. */
    private Wiring @Nullable [] afterEnd;

    /** For each peer that has joined, the sum of its path costs to the peers that it reaches; otherwise null. */
    private @Nullable PathSums paths;

    /**
     * @param log null if rewirings are not recorded
     * @param threads supplies the number of threads that may compute decisions now
     * @param unchanging whether a peer's costs and candidates stay the same until some peer rewires
     */
    GameTurns(
            WiringPolicy policy,
            GameProblems problems,
            GameLinks links,
            @Nullable RewiringLog log,
            GameEvents events,
            GameReporter reporter,
            IntSupplier threads,
            boolean unchanging) {
        this.policy = policy;
        this.problems = problems;
        this.links = links;
        this.log = log;
        this.events = events;
        this.reporter = reporter;
        this.threads = threads;
        this.unchanging = unchanging;
        this.members = problems.members();
        this.chosen = new Wiring[members.length];
        Arrays.fill(chosen, Wiring.EMPTY);
        this.withoutRoom = new int[members.length];
    }

    /** Returns the links that each peer chose, without the ring. */
    Wiring[] chosen() {
        return chosen;
    }

    /** Returns the number of times that a peer has chosen other links than it had. */
    long choices() {
        return choices;
    }

    /** Returns the number of links that peers would open if no peer were full. */
    int linksWithoutRoom() {
        // Attackers ask every peer that has a rule for in-links, and are not meant to succeed.
        return Arrays.stream(members)
                .filter(peer -> !(problems.screens() && Attacker.is(PolicyHooks.forPeer(policy, peer))))
                .map(peer -> withoutRoom[peer])
                .sum();
    }

    /** Returns the number of letters so far that had no path, or whose receiver does not talk. */
    long lostLetters() {
        return lostLetters;
    }

    /** Returns the hash of all changes so far. */
    long traceHash() {
        return trace.value();
    }

    /** Installs the initial wirings. */
    void startFrom(Wiring[] first) {
        Arrays.stream(members).forEach(events::joined);
        for (int peer : members) {
            chosen[peer] = screened(peer, first[peer], new TreeSet<>(), 0);
            install(peer, chosen[peer], Cause.START, members, 0);
        }
    }

    /** Installs the initial wirings of a game that starts from a file, whatever the peers' limits and rules say. */
    void startFromFile(Wiring[] first, int[] degrees, SeedStreams seeds) {
        Arrays.stream(members).forEach(events::joined);
        for (int peer : members) {
            chosen[peer] = first[peer];
            install(peer, first[peer], Cause.START, members, 0);
            if (FixedLinks.of(policy, peer) != null) {
                fixed.set(peer);
            } else if (first[peer].size() > degrees[peer]) {
                withoutSurplus.put(peer, SurplusLinks.without(first[peer], degrees[peer], seeds.random("start", peer)));
            }
        }
    }

    /** Closes the links that a peer has too many before its policy first runs, and returns whether it had any. */
    private boolean dropSurplus(int peer, long nowMicros) {
        Wiring drawn = withoutSurplus.isEmpty() ? null : withoutSurplus.remove(peer);
        if (drawn != null) {
            // Far ends may have closed some links since the start.
            Wiring kept = Wiring.of(Arrays.stream(drawn.toArray())
                    .filter(chosen[peer]::contains)
                    .toArray());
            rewire(peer, kept, kept, members, nowMicros);
        }
        return drawn != null;
    }

    /** Lets the peers that start without links choose their first ones, before the first epoch; returns false if stopped. */
    boolean chooseFirstLinks(int[] order, BooleanSupplier stopped) {
        if (PolicyHooks.anyPart(policy, PolicyInputs::choosesFirstLinks) && !problems.flood(-1, stopped)) {
            return false;
        }
        for (int peer : order) {
            if (PolicyInputs.choosesFirstLinks(PolicyHooks.forPeer(policy, peer))) {
                if (stopped.getAsBoolean()) {
                    return false;
                }
                adopt(decide(peer, -1, 0, members), -1, 0, members);
            }
        }
        return true;
    }

    /** Keeps sums of path costs during the first epoch, which speed up decisions while peers join one by one. */
    void keepPathSums() {
        paths = new PathSums(members.length);
    }

    /**
     * Lets each peer decide in turn; returns false if stopped.
     *
     * @param joining whether a peer is present only from its turn on
     */
    boolean take(int epoch, long nowMicros, int[] order, boolean joining, BooleanSupplier stopped) {
        if (!problems.beginEpoch(epoch, nowMicros, threads.getAsInt(), stopped)) {
            return false;
        }
        IntFunction<TurnsAhead.@Nullable Turn> decide =
                turn -> settled.get(order[turn]) || fixed.get(order[turn]) || withoutSurplus.containsKey(order[turn])
                        ? null
                        : decide(
                                order[turn], epoch, nowMicros, joining ? TurnOrder.presentAfter(order, turn) : members);
        TurnsAhead ahead = new TurnsAhead(threads);
        for (int i = 0; i < order.length; i++) {
            if (stopped.getAsBoolean() || !deliverTimers(epoch, i, nowMicros, stopped)) {
                return false;
            }
            if (i % PREFETCHED_TURNS == 0) {
                for (int next = i; next < Math.min(order.length, i + PREFETCHED_TURNS); next++) {
                    prefetched += problems.prefetch(order[next]);
                }
            }
            events.turn(epoch, i);
            if (joining) {
                events.joined(order[i]);
            }
            if (dropSurplus(order[i], nowMicros)) {
                ahead.discard();
            }
            TurnsAhead.Turn decision = ahead.take(i, order.length, decide);
            if (decision != null) {
                adopt(decision, epoch, nowMicros, joining ? TurnOrder.presentAfter(order, i) : members);
                for (int opener : problems.review(order[i], nowMicros)) {
                    close(opener, order[i], Cause.EVICTION, nowMicros);
                    ahead.discard();
                }
            }
            reporter.afterTurn(epoch, i + 1);
        }
        paths = null;
        if (joining) {
            // Peers that joined early have not yet seen the later ones, so those that depend only on the members
            // decide once more. That decision still counts as part of joining.
            for (int peer : order) {
                if (PolicyHints.of(PolicyHooks.forPeer(policy, peer)).followsMembershipAlone()) {
                    adopt(decide(peer, epoch, nowMicros, members), epoch, nowMicros, members);
                }
            }
        }
        return true;
    }

    /**
     * Delivers the timers that are due before a turn; returns false if stopped. All turns of an epoch have its start as
     * their time. A timer has its own, so that one which sets another keeps its period as in mode {@code protocol}.
     */
    boolean deliverTimers(int epoch, int turn, long nowMicros, BooleanSupplier stopped) {
        for (GameTimers.Due timer = problems.dueTimer(nowMicros); timer != null; timer = problems.dueTimer(nowMicros)) {
            if (stopped.getAsBoolean()) {
                return false;
            }
            events.timer(epoch, turn, timer.micros());
            converse(problems.receive(timer, open(timer.envelope().peer())), timer.micros());
        }
        return true;
    }

    /** Delivers the timers of the last epoch for their records; returns false if stopped. The measured overlay no longer changes. */
    boolean deliverLastTimers(int epochs, long endMicros, BooleanSupplier stopped) {
        afterEnd = links.wirings().clone();
        return deliverTimers(epochs, 0, endMicros, stopped);
    }

    /**
     * Takes the turns of peers that decide on shared landmark vectors; returns false if stopped.
     *
     * @param earlier the number of turns that other peers have taken in this epoch
     */
    boolean takeBounded(
            BoundedEpochs epochs,
            GameSearchContext.Costs costs,
            int epoch,
            int[] order,
            int earlier,
            BooleanSupplier stopped) {
        int[] turnOf = new int[members.length];
        IntStream.range(0, order.length).forEach(turn -> turnOf[order[turn]] = earlier + turn);
        // These peers decide on one table of all links, which must have no surplus.
        for (int peer : order) {
            if (withoutSurplus.containsKey(peer)) {
                events.turn(epoch, earlier);
                dropSurplus(peer, costs.nowMicros());
            }
        }
        ObjIntConsumer<Wiring> adopt = (wanted, peer) -> {
            events.turn(epoch, turnOf[peer]);
            Wiring wiring = screened(peer, wanted, new TreeSet<>(), costs.nowMicros());
            rewire(peer, wiring, wiring, members, costs.nowMicros());
        };
        boolean complete = epochs.play(epoch, order, links.wirings(), costs, adopt, taken -> {
            reporter.turned(epoch, earlier + taken);
            return !stopped.getAsBoolean();
        });
        if (links.limits() != null) {
            for (int peer : order) {
                withoutRoom[peer] = epochs.emptySlots(peer, chosen[peer]);
            }
        }
        return complete;
    }

    private TurnsAhead.Turn decide(int peer, int epoch, long nowMicros, int[] present) {
        return problems.decide(
                peer, problems.talks(peer) ? open(peer) : chosen[peer], epoch, nowMicros, present, paths, Set.of());
    }

    /** Returns the links that a talking policy sees. Unlike other policies, it learns which of them the ring has displaced. */
    private Wiring open(int peer) {
        Wiring wiring = (afterEnd == null ? links.wirings() : afterEnd)[peer];
        return wiring.hasDonated() ? Wiring.of(wiring.toArray()) : wiring;
    }

    /** Applies a decision. A peer whose links are refused decides again, as a real one would. */
    private void adopt(TurnsAhead.Turn first, int epoch, long nowMicros, int[] present) {
        int peer = first.problem().self();
        if (problems.talks(peer)) {
            converse(first, nowMicros);
            return;
        }
        Set<Integer> refusing = new TreeSet<>();
        boolean refused = apply(first, refusing, nowMicros);
        for (int retry = 0; refused && retry < MAX_RETRIES; retry++) {
            refused = apply(
                    problems.decide(peer, chosen[peer], epoch, nowMicros, present, null, refusing),
                    refusing,
                    nowMicros);
        }
        if (!refusing.isEmpty()) {
            // The last decision lacked the candidates that had refused, so only the first shows how many links the peer
            // wants.
            withoutRoom[peer] =
                    Math.max(withoutRoom[peer], first.choice().size() + first.withoutRoom() - chosen[peer].size());
        }
    }

    /** Applies the decision of a talking policy, and delivers all letters that follow from it in the order of their sending. */
    private void converse(TurnsAhead.Turn first, long nowMicros) {
        SplitMix64 seeds = new SplitMix64(SplitMix64.mix(~first.problem().seed()));
        int allowance = PolicyMessaging.allowanceOfTurn(members.length)
                - first.result().letters().size();
        // A talking policy is not asked again, so nothing reads which peers have refused.
        Set<Integer> refusing = new TreeSet<>();
        apply(first, refusing, nowMicros);
        senders.add(first);
        while (!senders.isEmpty()) {
            TurnsAhead.Turn sender = senders.remove();
            int from = sender.problem().self();
            for (Envelope envelope : sender.result().letters()) {
                int to = envelope.peer();
                if (problems.delivers(from, to, nowMicros)) {
                    prefetched += problems.prefetch(to);
                    dropSurplus(to, nowMicros);
                    TurnsAhead.Turn next = problems.receive(
                            to,
                            open(to),
                            new Envelope(from, envelope.letter()),
                            seeds.nextLong(),
                            allowance,
                            nowMicros);
                    apply(next, refusing, nowMicros);
                    allowance -= next.result().letters().size();
                    senders.add(next);
                } else {
                    lostLetters++;
                }
            }
        }
    }

    /** Returns a choice without the new links that the rules of their far ends refuse, and closes the in-links that those give up. */
    private Wiring screened(int peer, Wiring choice, Set<Integer> refusing, long nowMicros) {
        Wiring accepted = choice;
        for (int link = 0; problems.screens() && link < choice.size(); link++) {
            int farEnd = choice.neighbour(link);
            // A link of the ring was never screened, so the policy cannot keep it as its own without asking.
            if (choice.donated(link) || (links.wirings()[peer].contains(farEnd) && chosen[peer].contains(farEnd))) {
                continue;
            }
            int[] closed = problems.screen(farEnd, peer, nowMicros);
            boolean unwanted = Arrays.stream(closed).anyMatch(opener -> opener == peer);
            boolean full = problems.staysFull(farEnd, closed.length);
            Arrays.stream(closed)
                    .filter(opener -> opener != peer)
                    .forEach(opener -> close(opener, farEnd, Cause.EVICTION, nowMicros));
            if (unwanted || full) {
                accepted = accepted.without(farEnd);
                refusing.add(farEnd);
                events.refused(peer, farEnd, unwanted ? Cause.CHOICE : Cause.LIMIT);
            }
        }
        return accepted;
    }

    /** Removes a link that its far end closes. */
    private void close(int opener, int farEnd, Cause cause, long nowMicros) {
        chosen[opener] = chosen[opener].without(farEnd);
        withoutRoom[opener]++;
        install(opener, links.wirings()[opener].without(farEnd), cause, members, nowMicros);
    }

    /** Applies a decision, and returns whether any link was refused. */
    private boolean apply(TurnsAhead.Turn decision, Set<Integer> refusing, long nowMicros) {
        WiringProblem problem = decision.problem();
        int peer = problem.self();
        problems.remember(decision, nowMicros);
        events.recorded(peer, decision.result().records());
        if (afterEnd != null) {
            afterEnd[peer] = decision.choice();
            return false;
        }
        withoutRoom[peer] = decision.withoutRoom();
        for (int farEnd : decision.refused()) {
            events.refused(peer, farEnd, Cause.LIMIT);
        }
        if (!decision.rewires() && (!problems.talks(peer) || decision.choice().equals(chosen[peer]))) {
            settled.set(
                    peer,
                    unchanging
                            && !PolicyHints.of(PolicyHooks.forPeer(policy, peer))
                                    .drawsLots()
                            && problems.present(problem) == members);
            return false;
        }
        Wiring choice = screened(peer, decision.choice(), refusing, nowMicros);
        withoutRoom[peer] += decision.choice().size() - choice.size();
        // Only the log needs the members, which a problem may not have listed yet.
        int[] present = log == null ? members : problems.present(problem);
        rewire(peer, choice, donates(peer) ? withRing(problem, choice, nowMicros) : choice, present, nowMicros);
        if (paths != null) {
            paths.add(links.overlay(), peer);
        }
        return choice.size() < decision.choice().size();
    }

    /** Records a peer's new choice, and installs the wiring that results from it. */
    private void rewire(int peer, Wiring choice, Wiring wiring, int[] present, long nowMicros) {
        choices++;
        chosen[peer] = choice;
        install(peer, wiring, Cause.CHOICE, present, nowMicros);
    }

    /** A talking policy may choose peers whose costs its problem lacks, so it just keeps its link of the ring. */
    private Wiring withRing(WiringProblem problem, Wiring choice, long nowMicros) {
        return problems.talks(problem.self())
                ? Mailbox.keepingDonated(choice, links.wirings()[problem.self()], problem.degree())
                : RingDonation.donate(problems.amongAll(problem, nowMicros), choice);
    }

    private boolean donates(int peer) {
        return ring && LinkAcceptance.donates(policy, peer);
    }

    /** Gives a peer a new set of links and records the change. */
    private void install(int peer, Wiring wiring, Cause cause, int[] present, long nowMicros) {
        Wiring replaced = links.wirings()[peer];
        RewiringLog.Links before = log == null ? null : log.beforeChange(peer, replaced, links.overlay());
        links.install(peer, wiring, nowMicros);
        problems.rewired(peer, replaced, wiring, nowMicros);
        settled.clear();
        events.rewired(peer, replaced, wiring, chosen[peer], cause);
        if (log != null && before != null && !wiring.equals(before.wiring())) {
            log.add(peer, logged(cause), before, wiring, links.overlay(), present);
        }
        trace.add(peer, wiring.hashCode());
    }

    /** Returns the cause that {@code rewirings.csv} has for a change. It does not tell an eviction from a limit. */
    private static Rewiring.Cause logged(Cause cause) {
        return cause == Cause.EVICTION ? Rewiring.Cause.LIMIT : Rewiring.Cause.valueOf(cause.name());
    }

    /**
     * Lets the peers that are over their link limit close in-links; returns whether any did.
     *
     * @param donated whether they close the links that were donated to a ring, instead of the others
     */
    boolean enforceLimits(boolean donated, long nowMicros) {
        LinkLimits limits = links.limits();
        if (limits == null) {
            return false;
        }
        List<LinkLimits.Closed> closable = limits.closable(donated);
        for (LinkLimits.Closed link : closable) {
            if (limits.isExceeded(link.farEnd())) {
                close(link.opener(), link.farEnd(), Cause.LIMIT, nowMicros);
            }
        }
        return !closable.isEmpty();
    }

    /**
     * If the links that the peers chose do not let every peer reach every other, makes each peer give one link to a
     * ring through all peers. Otherwise removes that ring.
     */
    void enforceRing(long nowMicros) {
        ring = !connectivity.stronglyConnected(links.shape(chosen), LinkAcceptance.reachable(policy, members));
        for (int peer : members) {
            Wiring wiring = donates(peer)
                    ? RingDonation.donate(problems.problem(peer, members, chosen[peer], 0, nowMicros), chosen[peer])
                    : chosen[peer];
            if (!wiring.equals(links.wirings()[peer])) {
                install(peer, wiring, Cause.RING, members, nowMicros);
            }
        }
    }
}
