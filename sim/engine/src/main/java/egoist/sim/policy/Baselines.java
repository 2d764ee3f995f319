package egoist.sim.policy;

import egoist.protocol.metric.Coordinate;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringPolicy.Connectivity;
import egoist.protocol.policy.WiringPolicy.LinkUse;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.random.SplitMix64;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.VivaldiCosts;
import egoist.sim.policy.StructuredPolicy.Traits;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Registers the neighbour selection policies that imitate well-known overlays for comparison: Chord, Kademlia, Mercury
 * and random regular graphs. Each of these policies builds one structure for the whole overlay, such as Chord's ring of
 * keys, and all peers derive their links from that structure. This class also gives the policies what they need to
 * build it: the simulated network's delays and a source of random numbers.
 */
public final class Baselines {
    private static final Parameter LINKS = Parameter.choice(
            "links",
            "one-way",
            List.of("one-way", "both-ways"),
            "both-ways: links carry traffic both ways, so a peer opens half as many and also sends over its in-links");
    private static final Parameter SAMPLE =
            Parameter.integer("sample", 16, 2, 100_000, "number of peers whose link costs are compared for each link");

    /**
     * The simulation in which a baseline takes part.
     *
     * @param peers the number of peer ids, including those of later newcomers
     * @param degree k
     * @param seeds the random streams of the simulation's seed
     * @param delays returns the delays between all peer ids
     */
    public record Context(int peers, int degree, SeedStreams seeds, Supplier<LinkCosts> delays) {}

    private Baselines() {}

    /** Adds the baselines to the registry, and returns the registry. */
    public static Registry<WiringPolicy> addTo(Registry<WiringPolicy> registry) {
        return registry.add(
                        "random-regular",
                        "a random graph in which every peer has exactly k neighbours; links carry traffic in both directions",
                        List.of(),
                        p -> new StructuredPolicy(
                                new Traits(LinkUse.BOTH_WAYS, Connectivity.SELFISH, false, 0),
                                run -> new RandomRegular(run.peers, run.degree, run.seeds.random("cycles"))))
                .add(
                        "chord",
                        "Chord: the successor, and fingers at doubling distances on a ring of random keys",
                        List.of(LINKS),
                        p -> chord(p, 1))
                .add(
                        "chord-pns",
                        "Chord with proximity neighbour selection: each finger is the cheapest of several in its interval",
                        List.of(SAMPLE, LINKS),
                        p -> chord(p, p.integer("sample")))
                .add(
                        "kademlia",
                        "Kademlia: random contacts in each bucket of XOR distance between random keys",
                        List.of(LINKS),
                        p -> kademlia(p, 1))
                .add(
                        "kademlia-pns",
                        "Kademlia with proximity neighbour selection: each contact is the cheapest of several in its bucket",
                        List.of(SAMPLE, LINKS),
                        p -> kademlia(p, p.integer("sample")))
                .add(
                        "mercury",
                        "Mercury: links within a cluster of network coordinates and random ones; a source sends to many peers at once",
                        List.of(
                                Parameter.integer("clusters", 8, 1, 1_000, "number of clusters"),
                                Parameter.number("inner", 0.5, 0, 1, "share of the links within the peer's cluster"),
                                Parameter.integer(
                                        "outburst",
                                        128,
                                        0,
                                        10_000,
                                        "number of peers to which a source sends a message that spreads without repair; 0 for only its neighbours"),
                                LINKS),
                        Baselines::mercury);
    }

    private static LinkUse linkUse(Parameters p) {
        return p.choice("links").equals("both-ways") ? LinkUse.BOTH_WAYS : LinkUse.ONE_WAY;
    }

    private static Keys keys(Context run) {
        return Keys.of(run.peers, run.seeds);
    }

    private static WiringPolicy chord(Parameters p, int sample) {
        return new StructuredPolicy(
                new Traits(linkUse(p), Connectivity.SELFISH, sample > 1, 0), run -> new Chord(keys(run), sample));
    }

    private static WiringPolicy kademlia(Parameters p, int sample) {
        return new StructuredPolicy(
                new Traits(linkUse(p), Connectivity.RING, sample > 1, 0),
                run -> new Kademlia(keys(run), sample, run.seeds.seed("contacts", 0)));
    }

    private static WiringPolicy mercury(Parameters p) {
        return new StructuredPolicy(new Traits(linkUse(p), Connectivity.RING, false, p.integer("outburst")), run -> {
            VivaldiCosts vivaldi = new VivaldiCosts(run.delays.get(), run.seeds.random("coordinates", 0));
            Coordinate[] points =
                    IntStream.range(0, run.peers).mapToObj(vivaldi::coordinate).toArray(Coordinate[]::new);
            return new Mercury(points, p.integer("clusters"), p.number("inner"), run.seeds.random("clusters"));
        });
    }

    /** Returns a baseline for one simulation, and any other policy unchanged. */
    public static WiringPolicy in(WiringPolicy policy, Context run) {
        return PolicyDecorator.mapInner(
                policy, inner -> inner instanceof SharedStructure baseline ? baseline.in(run) : inner);
    }

    /** Returns whether a policy is one of these baselines. */
    public static boolean includes(WiringPolicy policy) {
        return PolicyDecorator.unwrap(policy) instanceof SharedStructure;
    }

    /**
     * Returns the choice of a baseline without a row of link costs, which takes too long to compute in a large
     * simulation in mode {@code game}.
     *
     * @param whole the problem with all members; its link costs are not read
     * @param costs the cost of a link from the deciding peer to a member
     */
    public static Wiring choose(WiringPolicy baseline, WiringProblem whole, IntUnaryOperator costs) {
        return ((SharedStructure) PolicyDecorator.unwrap(baseline)).choose(whole, costs);
    }

    /** Returns the number of peers to which a source with this policy sends a message; 0 for only its neighbours. */
    public static int outburst(WiringPolicy policy) {
        return PolicyDecorator.unwrap(policy) instanceof SharedStructure baseline ? baseline.outburst() : 0;
    }

    /**
     * Returns, for each source of a message, the random peers that it sends to besides its neighbours.
     *
     * @param neighbours returns a peer's neighbours, which count towards the size of its set of receivers
     * @param present the peers that are online
     */
    public static IntFunction<int[]> outbursts(
            WiringPolicy policy, IntFunction<int[]> neighbours, int[] present, SeedStreams seeds) {
        return source -> {
            int size = outburst(PolicyHooks.forPeer(policy, source));
            if (size == 0) {
                return new int[0];
            }
            Set<Integer> linked = IntStream.of(neighbours.apply(source)).boxed().collect(Collectors.toSet());
            int[] others = IntStream.of(present)
                    .filter(peer -> peer != source && !linked.contains(peer) && PolicyHooks.acceptsLinks(policy, peer))
                    .toArray();
            int count = Math.max(0, Math.min(others.length, size - linked.size()));
            SplitMix64 random = seeds.random("outburst", source);
            RandomSample.draw(others, 0, count, others.length, random);
            return Arrays.copyOf(others, count);
        };
    }
}
