package egoist.protocol;

import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.internal.LinkFacts;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Takes snapshots of this peer's links, for a policy that reads more of them than the link state has. */
final class OwnFacts {

    private final int self;
    private final PeerConfig config;
    private final Environment environment;
    private final Links links;
    private final Membership membership;
    private final LinkProber prober;
    private final Partners partners;
    private final boolean read;

    OwnFacts(PeerContext context, Links links, Membership membership, LinkProber prober, Partners partners) {
        this.self = context.id();
        this.config = context.config();
        this.environment = context.environment();
        this.links = links;
        this.membership = membership;
        this.prober = prober;
        this.partners = partners;
        this.read = LinkFacts.areReadBy(config.policy().forPeer(self), config.degree());
    }

    /** Returns the problem with a snapshot if the policy reads one. It has only the partners that are members. */
    WiringProblem addTo(WiringProblem problem) {
        return read
                ? problem.observations()
                        .withFacts(facts(
                                problem.current().toArray(),
                                peer -> Arrays.binarySearch(problem.members(), peer) >= 0,
                                problem.members()))
                        .in(problem)
                : problem;
    }

    /** Returns the problem that the request of a peer poses to the policy's rule for in-links. */
    WiringProblem request(int requester, Memory memory, long seed) {
        int[] members = IntStream.concat(
                        IntStream.of(self, requester), links.all().stream().mapToInt(link -> link.partner))
                .toArray();
        return facts(new int[] {requester}, peer -> true, members)
                .request(self, config.degree(), config.metric().algebra(), links.wiring(), memory, seed);
    }

    /** @param expected the peers that count as partners even if their links are not open yet */
    private LinkFacts facts(int[] expected, IntPredicate included, int[] members) {
        long now = environment.nowMicros();
        Map<Integer, LinkFacts.Partner> linked = new TreeMap<>();
        for (int peer : expected) {
            if (included.test(peer)) {
                linked.put(peer, new LinkFacts.Partner(peer, false, prober.cost(peer), now));
            }
        }
        for (Links.Link link : links.all()) {
            if ((link.incoming || link.own == Links.Own.OPEN) && included.test(link.partner)) {
                linked.put(
                        link.partner,
                        new LinkFacts.Partner(
                                link.partner, link.incoming, prober.cost(link.partner), link.sinceMicros));
            }
        }
        long[] knownSince = new long[Arrays.stream(members).max().orElse(0) + 1];
        long[] keys = new long[knownSince.length];
        for (int member : members) {
            knownSince[member] = membership.knownSince(member);
            keys[member] = config.ring().place(member);
        }
        return new LinkFacts(now, partners.room(), linked.values().toArray(LinkFacts.Partner[]::new), knownSince, keys);
    }
}
