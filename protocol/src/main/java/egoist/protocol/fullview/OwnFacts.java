package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.LinkGap;
import egoist.protocol.policy.runtime.Mailbox;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Adds a peer's local knowledge to the {@linkplain WiringProblem input of its neighbour selection policy}. Some
 * policies need information that the link-state database does not have, such as which neighbours opened a link to this
 * peer, how old each link is, or the current time. This class collects that information for the policies that
 * {@linkplain Reads declare a need for it}.
 */
final class OwnFacts {

    private final int self;
    private final PeerContext context;
    private final Environment environment;
    private final LinkStateDatabase database;
    private final Links links;
    private final Membership membership;
    private final LinkProber prober;
    private final LinkHandshakes handshakes;
    private boolean read;
    private boolean countsLinks;
    private boolean readsUptime;
    private boolean choosesInSilence;
    private boolean talks;

    private final LinkGap gap = new LinkGap();

    OwnFacts(
            PeerContext context,
            LinkStateDatabase database,
            Links links,
            Membership membership,
            LinkProber prober,
            LinkHandshakes handshakes) {
        this.self = context.id();
        this.context = context;
        this.environment = context.environment();
        this.database = database;
        this.links = links;
        this.membership = membership;
        this.prober = prober;
        this.handshakes = handshakes;
        readPolicy();
    }

    /** Must be called when the policy changes. */
    void readPolicy() {
        WiringPolicy own = context.ownPolicy();
        read = LinkFacts.areReadBy(own, context.degree()) || context.inputsMayChange();
        countsLinks = DeclaredPolicy.readsLinkCounts(own, context.degree()) || context.inputsMayChange();
        readsUptime = own.reads(context.degree()).has(Reads.Input.UPTIME) || context.inputsMayChange();
        talks = context.talks();
        choosesInSilence = own.reads(context.degree()).has(Reads.Input.SILENCE) || talks;
    }

    /** Returns the problem with a snapshot if the policy reads one. It has only the neighbours that are members. */
    WiringProblem addTo(WiringProblem posed) {
        WiringProblem problem =
                countsLinks ? posed.with(posed.observations().withLinkCounts(linkCounts(posed))) : posed;
        if (!read) {
            return problem;
        }
        // A talking policy may have neighbours that this peer knows only from a letter.
        int[] current = problem.current().toArray();
        int[] known = talks ? SortedIds.union(problem.members(), current) : problem.members();
        return problem.with(problem.observations()
                .withFacts(facts(current, peer -> Arrays.binarySearch(known, peer) >= 0, known)));
    }

    /** Returns the problem in which a talking policy handles a letter. */
    WiringProblem letter(Envelope envelope, Wiring current, Memory memory, long seed) {
        int[] candidates = Mailbox.candidates(current, envelope);
        Observations observed = Observations.NONE.withFacts(
                read ? facts(current.toArray(), peer -> true, withNeighbours(candidates)) : null);
        return BriefProblems.talking(
                        new Chooser(
                                self,
                                context.degree(),
                                context.config().metric().algebra()),
                        candidates,
                        current,
                        seed,
                        memory,
                        observed)
                .withTies(context.config().ring().place(self));
    }

    /** Returns some peers, this one and its neighbours, ascending. Negative ids are left out. */
    private int[] withNeighbours(int... peers) {
        IntStream linked = links.all().stream().mapToInt(link -> link.neighbour);
        return SortedIds.union(
                IntStream.concat(IntStream.of(peers), linked)
                        .filter(peer -> peer >= 0)
                        .toArray(),
                self);
    }

    private int[] linkCounts(WiringProblem problem) {
        int[] counts = new int[problem.overlay().peers()];
        Arrays.setAll(
                counts,
                id -> id == self
                        ? links.carrying().size()
                        : database.live(id) == null ? -1 : problem.overlay().degree(id));
        return counts;
    }

    /** Must be called when an epoch begins. */
    void nextEpoch() {
        gap.nextEpoch(links.count(Links.Own.OPEN) >= context.degree());
    }

    /** Must be called when a rewiring is complete. */
    void settled() {
        gap.settled(links.count(Links.Own.OPEN) >= context.degree());
    }

    /**
     * Returns the problem with the deliveries of messages. The driver holds those back from a decision that only fills a gap, so a
     * peer whose gap has lasted a whole epoch asks for them as if it had all its links.
     */
    WiringProblem withDeliveries(WiringProblem problem) {
        boolean lasting = gap.isLasting() && problem.current().size() < problem.degree();
        WiringProblem timed = environment
                .facts()
                .withDeliveryCosts(
                        lasting ? problem.withDegree(problem.current().size()) : problem)
                .withDegree(problem.degree());
        return lasting || choosesInSilence ? timed.withCandidates(problem.candidates()) : timed;
    }

    /** Returns the problem that the request of a peer, or {@link InLinkRule#NO_REQUEST}, poses to the policy's rule for in-links. */
    WiringProblem request(int requester, Memory memory, long seed) {

        LinkFacts facts = facts(new int[] {requester}, peer -> peer >= 0, withNeighbours(requester));
        return BriefProblems.request(
                self, context.degree(), context.config().metric().algebra(), facts, links.wiring(), seed, memory);
    }

    /** @param expected the peers that count as neighbours even if their links are not open yet */
    private LinkFacts facts(int[] expected, IntPredicate included, int[] members) {
        long now = environment.nowMicros();
        Map<Integer, LinkFacts.Partner> linked = new TreeMap<>();
        for (int peer : expected) {
            if (included.test(peer)) {
                linked.put(peer, new LinkFacts.Partner(peer, false, prober.cost(peer), now));
            }
        }
        for (Links.Link link : links.all()) {
            if ((link.incoming || link.own == Links.Own.OPEN) && included.test(link.neighbour)) {
                linked.put(
                        link.neighbour,
                        new LinkFacts.Partner(
                                link.neighbour, link.incoming, prober.cost(link.neighbour), link.sinceMicros));
            }
        }
        LinkFacts.Member[] known = new LinkFacts.Member[members.length];
        Arrays.setAll(
                known,
                i -> new LinkFacts.Member(
                        members[i],
                        context.config().ring().place(members[i]),
                        membership.knownSince(members[i]),
                        uptimeMicros(members[i], now)));
        return new LinkFacts(now, handshakes.room(), linked.values().toArray(LinkFacts.Partner[]::new), known);
    }

    /** An announcement's epoch reports the start. A clock that is ahead of this peer's must not give a negative time. */
    private long uptimeMicros(int member, long now) {
        Announcement last = readsUptime ? database.live(member) : null;
        return last == null ? LinkFacts.UNREPORTED : Math.max(0, now - OwnLinks.startMicros(last));
    }
}
