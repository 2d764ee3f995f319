package egoist.protocol.policy.published;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.protocol.policy.runtime.CountedHops;
import egoist.protocol.policy.runtime.LimitedLinks;
import java.util.List;
import java.util.stream.Stream;

/**
 * Registers the neighbour selection policies that model other systems, such as Bitcoin, GossipSub and Perigee, so that
 * users can compare them with Egoist's own policy. For each policy, it adds the name that users write in configuration
 * files, a description, the parameters and a factory to the registry in {@code BuiltInPolicies}.
 */
public final class PublishedPolicies {
    /**
     * Number of in-links that a GossipSub peer accepts per link that it opens. With a target mesh size of D, a peer
     * opens D / 2 links, so its maximum mesh size (D_hi) is 1.5 D. That is 12 for D = 8, as in Ethereum.
     */
    private static final double GOSSIP_IN_LINKS = 2;

    /** Bitcoin Core's DEFAULT_MAX_PEER_CONNECTIONS. */
    private static final int BITCOIN_CONNECTIONS = 125;

    private PublishedPolicies() {}

    /** Adds all policies of other overlays to the registry, and returns the registry. */
    public static Registry<WiringPolicy> addTo(Registry<WiringPolicy> registry) {
        return addBlockChains(addScoring(addShaping(registry)));
    }

    private static Registry<WiringPolicy> addBlockChains(Registry<WiringPolicy> registry) {
        return registry.add(
                        "bitcoin",
                        "Bitcoin: random neighbours, kept until they leave; links carry traffic in both directions",
                        List.of(Parameter.integer(
                                "most-links",
                                BITCOIN_CONNECTIONS,
                                0,
                                100_000,
                                "greatest number of links of a peer, in-links included; 0 for no limit")),
                        p -> new LimitedLinks(new CloseAndRandom(0), p.integer("most-links"), 0))
                .add(
                        "cardano",
                        "Cardano: random neighbours replace the fifth that deliver the fewest blocks first;"
                                + " links carry traffic in both directions",
                        judging(
                                Parameter.number(
                                        "churn", 0.2, 0, 1, "share of the links replaced in each epoch, at least one"),
                                Parameter.integer("blocks", 180, 1, 10_000, "blocks flooded in an epoch")),
                        p -> judged(
                                new CardanoChurn(
                                        p.number("churn"), p.integer("blocks"), false, WiringPolicy.LinkUse.BOTH_WAYS),
                                p));
    }

    private static Registry<WiringPolicy> addShaping(Registry<WiringPolicy> registry) {
        return registry.add(
                        "close-random",
                        "CougaR: some links to the closest peers, the others to random ones;"
                                + " links carry traffic in both directions",
                        Budgeted.with(LimitedLinks.with(
                                Parameter.number("close", 0.5, 0, 1, "share of the links to the closest"))),
                        p -> Budgeted.of(LimitedLinks.of(new CloseAndRandom(p.number("close")), p), p))
                .add(
                        "x-bot",
                        "X-BOT over HyParView: cheaper links replace random ones, one at a time;"
                                + " links carry traffic in both directions",
                        LimitedLinks.with(
                                Parameter.integer("passive", 30, 1, 10_000, "peers in the passive view"),
                                Parameter.integer("shuffled", 7, 0, 10_000, "number of them replaced in each epoch"),
                                Parameter.integer("candidates", 2, 1, 1_000, "number of them compared in each epoch"),
                                Parameter.number("untouched", 0.25, 0, 1, "share of links never optimised")),
                        p -> LimitedLinks.of(
                                new XBot(
                                        p.integer("passive"),
                                        p.integer("shuffled"),
                                        p.integer("candidates"),
                                        p.number("untouched")),
                                p))
                .add(
                        "t-man",
                        "T-Man: the closest peers, found by gossip",
                        List.of(
                                Parameter.integer("view", 20, 1, 10_000, "number of remembered peers"),
                                Parameter.integer(
                                        "foremost",
                                        10,
                                        1,
                                        10_000,
                                        "number of the best of them from which a partner is selected"),
                                Parameter.integer("strangers", 3, 0, 1_000, "random peers added in each epoch")),
                        p -> new TMan(p.integer("view"), p.integer("foremost"), p.integer("strangers")))
                .add(
                        "short-random-rings",
                        "DGRO's baseline, without its learning: nearest-neighbour rings and random rings;"
                                + " links carry traffic in both directions",
                        List.of(Parameter.number("short", 0.5, 0, 1, "share of the rings that are short")),
                        p -> new ShortAndRandomRings(p.number("short")));
    }

    private static Registry<WiringPolicy> addScoring(Registry<WiringPolicy> registry) {
        Parameter blocks = Parameter.integer("blocks", 100, 1, 10_000, "blocks flooded in an epoch");
        Parameter percentile =
                Parameter.number("percentile", 0.9, 0, 1, "percentile of the delay that neighbours are scored by");
        Parameter explored = Parameter.number("explored", 0.25, 0, 1, "share of the links replaced in each epoch");
        return registry.add(
                        "perigee-vanilla",
                        "Perigee: random neighbours replace those that deliver late;"
                                + " links carry traffic in both directions",
                        judging(blocks, percentile, explored),
                        p -> perigee(Perigee.Score.VANILLA, p, p.number("explored"), 0))
                .add(
                        "perigee-subset",
                        "Perigee: keeps the set of neighbours that delivers first;"
                                + " links carry traffic in both directions",
                        judging(blocks, percentile, explored),
                        p -> perigee(Perigee.Score.SUBSET, p, p.number("explored"), 0))
                .add(
                        "perigee-ucb",
                        "Perigee: replaces a neighbour that is certainly worse than another;"
                                + " links carry traffic in both directions",
                        judging(
                                blocks,
                                percentile,
                                Parameter.number("confidence", 125.0, 0, 1e6, "c of the confidence bounds, in ms")),
                        p -> perigee(Perigee.Score.UCB, p, 0, p.number("confidence")))
                .add(
                        "scramble",
                        "SCRamble: the closest peers, and scored ones of which the worst are replaced;"
                                + " links carry traffic in both directions",
                        Budgeted.with(judging(
                                Parameter.number("close", 0.34, 0, 1, "share of the links to the closest"),
                                Parameter.number("random", 0.33, 0, 1, "share of the links of which half are replaced"),
                                blocks)),
                        p -> Budgeted.of(
                                judged(new Scramble(p.number("close"), p.number("random"), p.integer("blocks")), p), p))
                .add(
                        "gossipsub",
                        "a tuned GossipSub 1.1 with scores: keeps the neighbours that deliver first;"
                                + " links carry traffic in both directions",
                        judging(
                                blocks,
                                Parameter.number(
                                        "threshold", 0.1, 0, 1, "share of blocks the median must deliver first"),
                                Parameter.number("best", 0.67, 0, 1, "share of the mesh kept by score"),
                                Parameter.number("decay", 0.5, 0, 1, "share of a score that remains after an epoch")),
                        p -> judged(
                                new ScoredGossip(
                                        p.integer("blocks"),
                                        p.number("threshold"),
                                        p.number("best"),
                                        p.number("decay")),
                                p))
                .add(
                        "gossipsub-unscored",
                        "GossipSub as deployed by default: a random mesh without scores, of at most 1.5 k links;"
                                + " links carry traffic in both directions",
                        List.of(),
                        p -> new LimitedLinks(new CloseAndRandom(0), TwoWayLinks.ANY_LINKS, GOSSIP_IN_LINKS));
    }

    private static WiringPolicy perigee(Perigee.Score score, Parameters p, double explored, double confidenceMs) {
        return judged(new Perigee(score, p.integer("blocks"), p.number("percentile"), explored, confidenceMs), p);
    }

    /**
     * Returns the parameters of a policy that scores neighbours by when their messages arrive: its own parameters, the
     * link limits and the validation time.
     */
    private static List<Parameter> judging(Parameter... own) {
        return Stream.concat(LimitedLinks.with(own).stream(), Stream.of(CountedHops.VALIDATION))
                .toList();
    }

    private static WiringPolicy judged(WiringPolicy policy, Parameters p) {
        return CountedHops.of(LimitedLinks.of(policy, p), p);
    }
}
