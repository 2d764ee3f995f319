package egoist.protocol.policy.builtin;

import egoist.protocol.overlay.JGraphTDijkstra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.FullMesh;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.KRegular;
import egoist.protocol.policy.SwapOrder;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.bestresponse.BalancedLinks;
import egoist.protocol.policy.bestresponse.HybridBestResponse;
import egoist.protocol.policy.bestresponse.InDegreeCap;
import egoist.protocol.policy.bestresponse.LinkRules;
import egoist.protocol.policy.bestresponse.MinMaxBestResponse;
import egoist.protocol.policy.bestresponse.OneSwapBestResponse;
import egoist.protocol.policy.bestresponse.OptimalWiring;
import egoist.protocol.policy.bestresponse.SampledBestResponse;
import egoist.protocol.policy.bestresponse.SocialBestResponse;
import egoist.protocol.policy.bestresponse.VariableDegree;
import egoist.protocol.policy.bounded.BoundedBestResponse;
import egoist.protocol.policy.published.BroadcastPolicies;
import egoist.protocol.policy.published.PublishedPolicies;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.protocol.policy.runtime.CountedHops;
import egoist.protocol.policy.runtime.EntryLimits;
import egoist.protocol.policy.runtime.LimitedLinks;
import egoist.protocol.policy.search.SwapSearch;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Registers the built-in neighbour selection policies under the names that users write in configuration files. Each
 * entry has a description, the policy's parameters and a factory. To add a built-in policy, register it here.
 *
 * <p>If a new policy lists its inputs in {@link WiringPolicy#reads}, let its factory wrap it with
 * {@code DeclaredPolicy.of}, so that reading any other input throws an exception.
 */
public final class BuiltInPolicies {
    private static final Parameter IMPLEMENTATION = Parameter.choice(
            "search",
            "fast",
            List.of("fast", "plain"),
            "plain: the definition, with JGraphT's shortest paths; the same links, hundreds of times slower");

    private static final List<Parameter> SEARCH = and(
            Parameter.integer(
                    "starts",
                    1,
                    1,
                    1000,
                    "searches for each decision: the first from the present wiring, the others from random ones; 6"
                            + " nearly always find the optimum"),
            Parameter.choice(
                    "swaps",
                    "steepest",
                    List.of("steepest", "block"),
                    "steepest: always the best of all swaps; block: the best of a block of ids, faster if there are"
                            + " many swaps"),
            IMPLEMENTATION);

    private static final Parameter SAMPLE =
            Parameter.integer("sample", 20, 1, 100_000, "m, number of candidates besides the present neighbours");
    private static final Parameter SAMPLED_GAIN =
            Parameter.number("epsilon", 0.0, 0, 1, "share of its cost that a peer must save to rewire");

    private static final Registry<WiringPolicy> REGISTRY =
            EntryLimits.addTo(BroadcastPolicies.addTo(PublishedPolicies.addTo(new Registry<WiringPolicy>("policy")
                    .add("k-random", "k random neighbours, kept until they leave", List.of(), p -> new KRandom())
                    .add("k-closest", "the k cheapest direct links", List.of(), p -> new KClosest())
                    .add(
                            "k-regular",
                            "the same k offsets on the ring of ids for all peers",
                            List.of(),
                            p -> new KRegular())
                    .add(
                            "best-response",
                            "the k links that minimise the sum of path costs, by swaps up to a local optimum",
                            SEARCH,
                            p -> bestResponse(0, 0, p))
                    .add(
                            "best-response-both-ways",
                            "best response with two-way links; links carry traffic in both directions",
                            LinkRules.bothWays(SEARCH),
                            p -> bestResponse(0, 0, p))
                    .add(
                            "balanced-best-response",
                            "best response that avoids busy peers where it can;"
                                    + " links carry traffic in both directions",
                            LimitedLinks.with(BalancedLinks.BUSY_AT, IMPLEMENTATION, CountedHops.VALIDATION),
                            BuiltInPolicies::balanced)
                    .add(
                            "best-response-one-swap",
                            "the 2009 client: the best link replaces a random one",
                            List.of(IMPLEMENTATION),
                            p -> new OneSwapBestResponse(search(p)))
                    .add(
                            "epsilon-best-response",
                            "best response, adopted only if it lowers the peer's cost by more than the share epsilon",
                            Stream.concat(
                                            Stream.of(
                                                    Parameter.number(
                                                            "epsilon",
                                                            0.1,
                                                            0,
                                                            1,
                                                            "share of its cost that a peer must save to rewire"),
                                                    Parameter.integer(
                                                            "early-stop",
                                                            0,
                                                            0,
                                                            100,
                                                            "ends a search if this many more swaps, each as good as the last,"
                                                                    + " would not save epsilon; faster; 0 for never")),
                                            SEARCH.stream())
                                    .toList(),
                            p -> bestResponse(p.number("epsilon"), p.integer("early-stop"), p))
                    .add(
                            "hybrid-best-response",
                            "best response, except for a few links donated to bidirectional rings that survive churn",
                            List.of(
                                    Parameter.integer(
                                            "donated", 2, 2, 64, "links donated: two for each ring, so an even number"),
                                    Parameter.number(
                                            "epsilon", 0.0, 0, 1, "share of its cost that a peer must save to rewire"),
                                    IMPLEMENTATION),
                            p -> new HybridBestResponse(
                                    p.integer("donated"), List.of(), p.number("epsilon"), search(p)))
                    .add(
                            "optimal",
                            "the optimum by exhaustive search; rejects sizes that take too long",
                            List.of(),
                            p -> new OptimalWiring())
                    .add(
                            "full-mesh",
                            "a link to every member: the bound for any wiring",
                            List.of(),
                            p -> new FullMesh())
                    .add(
                            "one-relay",
                            "RON: a link to every member, paths with at most one relay",
                            List.of(),
                            p -> new FullMesh(1))
                    .add(
                            "quorum-mesh",
                            "a link to every member, relays found through quorums: RON's paths with less traffic",
                            List.of(),
                            p -> new FullMesh(1))
                    .add(
                            "direct",
                            "the underlying network: a link to every member, no relays",
                            List.of(),
                            p -> new FullMesh(0))
                    .add(
                            "sampled-best-response",
                            "best response among a random sample of the peers",
                            and(SAMPLE, SAMPLED_GAIN, IMPLEMENTATION),
                            p -> {
                                SampledBestResponse policy = new SampledBestResponse(
                                        p.integer("sample"), p.integer("sample"), 0, steepest(p.number("epsilon"), p));
                                return LinkRules.apply(policy, policy.bothWays(), p);
                            })
                    .add(
                            "bounded-best-response",
                            "best response by distances to a few landmarks and a few probes, for overlays of any size;"
                                    + " links carry traffic in both directions",
                            Budgeted.withDefault(BoundedBestResponse.PARAMETERS),
                            p -> Budgeted.unlessDefault(BoundedBestResponse.of(p), p))
                    .add(
                            "topology-biased-best-response",
                            "BRtp: best response among sampled peers that are central in their neighbourhood",
                            List.of(
                                    SAMPLE,
                                    Parameter.integer(
                                            "drawn",
                                            100,
                                            1,
                                            SampledBestResponse.MAX_DRAWN,
                                            "m', number of random peers that the sample is chosen from"),
                                    Parameter.integer("radius", 2, 0, 100, "r, radius of the neighbourhood in hops"),
                                    SAMPLED_GAIN,
                                    IMPLEMENTATION),
                            p -> new SampledBestResponse(
                                    p.integer("sample"),
                                    p.integer("drawn"),
                                    p.integer("radius"),
                                    steepest(p.number("epsilon"), p)))
                    .add(
                            "min-max-best-response",
                            "the k links that minimise the cost of the worst target; practical for up to hundreds of peers",
                            List.of(),
                            p -> new MinMaxBestResponse())
                    .add(
                            "social-best-response",
                            "the k links that minimise the cost of all peers together, to measure the cost of selfishness;"
                                    + " practical for up to hundreds of peers",
                            List.of(),
                            p -> new SocialBestResponse())
                    .add(
                            "variable-degree",
                            "the fewest links, up to k, with which the longest path meets a target;"
                                    + " practical for up to hundreds of peers",
                            List.of(Parameter.number(
                                    "target",
                                    125.0,
                                    0,
                                    60_000,
                                    "greatest accepted path length, in ms, units of load or Mbit/s")),
                            p -> new VariableDegree(Math.round(p.number("target") * 1000)))
                    .add(
                            "capped-best-response",
                            "best response without links to peers that have n^gamma in-links",
                            List.of(
                                    Parameter.number(
                                            "gamma", 0.5, 0, 1, "exponent of the cap on in-links; 1 for no cap"),
                                    IMPLEMENTATION),
                            p -> new InDegreeCap(p.number("gamma"), steepest(0, p))))));

    private BuiltInPolicies() {}

    private static WiringPolicy bestResponse(double threshold, int earlyStop, Parameters parameters) {
        SwapOrder order = parameters.choice("swaps").equals("block") ? SwapOrder.BLOCK : SwapOrder.STEEPEST;
        BestResponse policy =
                new BestResponse(threshold, parameters.integer("starts"), order, earlyStop).using(search(parameters));
        return LinkRules.apply(policy, policy.bothWays(), parameters);
    }

    /** Returns the best response that a variant without the parameters {@code starts} and {@code swaps} builds on. */
    private static BestResponse steepest(double threshold, Parameters parameters) {
        return new BestResponse(threshold).using(search(parameters));
    }

    private static Supplier<SwapSearch> search(Parameters parameters) {
        return parameters.choice("search").equals("plain")
                ? () -> SwapSearch.plain(new JGraphTDijkstra())
                : SwapSearch::fast;
    }

    private static WiringPolicy balanced(Parameters parameters) {
        WiringPolicy policy = new BalancedLinks(steepest(0, parameters).bothWays(), parameters.integer("busy-at"));
        return CountedHops.of(LimitedLinks.of(policy, parameters), parameters);
    }

    /**
     * Returns a policy's own parameters followed by those of {@code LinkRules}: the direction of links, link limits and
     * validation time.
     */
    private static List<Parameter> and(Parameter... own) {
        return Stream.concat(Stream.of(own), LinkRules.PARAMETERS.stream()).toList();
    }

    public static Registry<WiringPolicy> registry() {
        return REGISTRY;
    }
}
