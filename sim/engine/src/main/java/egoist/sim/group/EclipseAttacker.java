package egoist.sim.group;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * The neighbour selection policy of a peer in an eclipse attack, in which attackers try to become the only neighbours
 * of honest peers (Singh et al., INFOCOM 2006). An attacker accepts any number of links. It opens its own links to the
 * victims that have the fewest links from other attackers. The attack has two variants:
 *
 * <ul>
 *   <li>Each attacker opens few links, so different attackers link to different victims. If the attackers also announce
 *       falsely low link costs, each seems to offer the best path to its victims. An honest peer that believes these
 *       costs then links to several attackers.
 *   <li>Each attacker opens many two-way links, until the victims have as many links as they allow. An honest peer that
 *       wants to replace a link then finds that only attackers still accept one.
 * </ul>
 */
public final class EclipseAttacker implements WiringPolicy, PolicyHints, Attacker {
    private final double victimShare;
    private final boolean unlimited;
    private final BitSet accomplices;
    private final LinkUse linkUse;

    private EclipseAttacker(double victimShare, boolean unlimited, BitSet accomplices, LinkUse linkUse) {
        this.victimShare = victimShare;
        this.unlimited = unlimited;
        this.accomplices = accomplices;
        this.linkUse = linkUse;
    }

    /** Adds this policy to the registry, and returns the registry. */
    public static Registry<WiringPolicy> addTo(Registry<WiringPolicy> registry) {
        return registry.add(
                "eclipse-attacker",
                "for a group of attackers: each links to the honest peers that the others cover least, and uses links"
                        + " in the same directions as they do",
                List.of(
                        Parameter.choice(
                                "opens",
                                "few",
                                List.of("few", "all"),
                                "few: k links; all: a link to every victim that has room"),
                        Parameter.number("victims", 1.0, 0, 1, "share of the honest peers that the attackers link to")),
                p -> new EclipseAttacker(
                        p.number("victims"), p.choice("opens").equals("all"), new BitSet(), LinkUse.ONE_WAY));
    }

    @Override
    public WiringPolicy alliedWith(BitSet coalition, LinkUse use) {
        return new EclipseAttacker(victimShare, unlimited, coalition, use);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        BitSet victims = victims(problem.members());
        int[] covered = covered(problem);
        return Wiring.of(Arrays.stream(problem.linkable())
                .filter(victims::get)
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(peer -> covered[peer])
                        .thenComparing(peer -> !problem.current().contains(peer))
                        .thenComparingLong(problem::tieOrder))
                .limit(problem.degree())
                .mapToInt(Integer::intValue)
                .toArray());
    }

    /** Selects the same honest members for all attackers, in an order that is unrelated to the ring of ids. */
    private BitSet victims(int[] members) {
        int[] honest =
                Arrays.stream(members).filter(peer -> !accomplices.get(peer)).toArray();
        BitSet victims = new BitSet();
        if (honest.length == 0) {
            // Attackers that know no honest peer stay linked with each other.
            return accomplices;
        }
        Arrays.stream(honest)
                .boxed()
                .sorted(Comparator.comparingLong(peer -> SplitMix64.mix(peer + 1L)))
                .limit(Math.round(victimShare * honest.length))
                .forEach(victims::set);
        return victims;
    }

    /** Returns, for each peer, the number of other attackers that have a link to it. */
    private int[] covered(WiringProblem problem) {
        Overlay overlay = problem.overlay();
        int[] covered = new int[overlay.peers()];
        for (int peer : problem.members()) {
            for (int i = 0; peer != problem.self() && accomplices.get(peer) && i < overlay.degree(peer); i++) {
                covered[overlay.targets()[overlay.first(peer) + i]]++;
            }
        }
        return covered;
    }

    /** An attacker opens k links however they are used, because it need not compete on equal terms. */
    @Override
    public int degree(int configured, int members) {
        return unlimited ? Math.max(1, members - 1) : configured;
    }

    @Override
    public LinkUse linkUse() {
        return linkUse;
    }

    /** An attacker gives no link to the ring. */
    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public boolean drawsLots() {
        return false;
    }

    @Override
    public boolean remembers() {
        return false;
    }
}
