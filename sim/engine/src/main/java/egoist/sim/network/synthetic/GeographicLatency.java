package egoist.sim.network.synthetic;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import egoist.sim.input.GreatCircle;
import egoist.sim.network.AccessLinks;
import egoist.sim.network.Cities;
import egoist.sim.network.City;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.Nodes;
import egoist.sim.network.PairHash;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.Prefetching;
import egoist.sim.network.Proximity;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * A latency model that places the simulated peers in real cities. The one-way delay between two peers starts from the
 * time that light in fibre needs for the great-circle distance between their cities. That time is multiplied by a
 * factor, because real routes are longer. The delay of each peer's access link, drawn from a heavy-tailed distribution,
 * is then added.
 *
 * <p>The factor depends on the two continents and varies randomly between pairs of cities. Some pairs of peers get an
 * additional detour in one or both directions. Memory use is linear in the number of peers.
 * {@code scenarios/findings/validation.md} compares the resulting delays with measured ones.
 */
public final class GeographicLatency implements LatencyModel {
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.choice(
                    "mix",
                    "world",
                    List.of("world", "egoist-2008"),
                    "distribution of peers over cities: by where nodes are hosted today, or by the regions of the"
                            + " 50 nodes of the EGOIST paper (30 North America, 11 Europe, 7 Asia, 1 South America,"
                            + " 1 Oceania)"),
            Parameter.duration(
                    "access", "1200us", "0us", "250ms", "median one-way access delay of a peer (heavy-tailed)"),
            Parameter.number(
                    "access-spread",
                    0.8,
                    0,
                    2,
                    "spread s of access delays: 90 % are below 9^s times the median, 99 % below 99^s times"),
            Parameter.number(
                    "inflation",
                    1.0,
                    0,
                    5,
                    "how much longer routes are than great circles: 0 for not at all, 1 as measured on the"
                            + " Internet"),
            Parameter.number(
                    "inflation-spread",
                    0.09,
                    0,
                    1,
                    "variation of the inflation between city pairs; causes triangle inequality violations"),
            Parameter.number(
                    "detours", 0.025, 0, 1, "share of peer pairs whose route takes an extra detour in both directions"),
            Parameter.number(
                    "asymmetry",
                    0.03,
                    0,
                    1,
                    "share of ordered peer pairs whose route is longer in that direction only"));

    /** The one-way delay between two access links in the same city, which is added to every route. */
    private static final double METRO_MICROS = 250;

    /** The minimum ratio of route length to great-circle distance: fibre never runs quite straight. */
    private static final double MIN_FACTOR = 1.05;

    /** The minimum share that a detour adds to a route. Detours follow a Pareto distribution with exponent 2. */
    private static final double MIN_DETOUR = 0.2;

    private final List<City> cities = Cities.NETWORK.all();
    private final double[] cumulated;
    private final long accessMicros;
    private final double accessSpread;
    private final double inflation;
    private final double inflationSpread;
    private final long[] bothWays;
    private final long[] oneWay;

    public GeographicLatency(Parameters parameters) {
        this.cumulated = CityMix.cumulated(cities, parameters.choice("mix"));
        this.accessMicros = parameters.micros("access");
        this.accessSpread = parameters.number("access-spread");
        this.inflation = parameters.number("inflation");
        this.inflationSpread = parameters.number("inflation-spread");
        this.bothWays = detours(parameters.number("detours"));
        this.oneWay = detours(parameters.number("asymmetry"));
    }

    private static long[] detours(double share) {
        return QuantileFunctions.factorTable(u ->
                u < 1 - share ? 1 : Math.min(10, 1 + MIN_DETOUR * StrictMath.sqrt(share / (1 - u))));
    }

    @Override
    public int maxPeers() {
        return PeerLimit.MAX_PEERS;
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        PeerLimit.requireRoom(peers);
        SplitMix64 random = seeds.random("latency");
        int[] city = new int[peers];
        for (int peer = 0; peer < peers; peer++) {
            city[peer] = CityMix.draw(cumulated, random.nextDouble());
        }
        int[] access = QuantileFunctions.accessMicros(accessMicros, accessSpread, peers, random);
        long seed = random.nextLong();
        return new CityPlacement(this, city, access, seed, routes(seed, city));
    }

    /** Returns the one-way delays in microseconds between cities for one seed, and 0 for cities without a peer. */
    private int[] routes(long seed, int[] cityOfPeer) {
        BitSet used = new BitSet();
        Arrays.stream(cityOfPeer).forEach(used::set);
        int count = cities.size();
        int[] micros = new int[count * count];
        for (int a = used.nextSetBit(0); a >= 0; a = used.nextSetBit(a + 1)) {
            micros[a * count + a] = (int) METRO_MICROS;
            for (int b = used.nextSetBit(a + 1); b >= 0; b = used.nextSetBit(b + 1)) {
                double u = Math.min(1 - 1e-4, Math.max(1e-4, PairHash.unit(PairHash.of(seed, a, b))));
                double longer = (RegionRoutes.factor(cities.get(a), cities.get(b)) - 1) * inflation;
                double factor = Math.max(
                        inflation == 0 ? 1 : MIN_FACTOR, 1 + QuantileFunctions.logLogistic(longer, inflationSpread, u));
                double route = cities.get(a).kilometresTo(cities.get(b)) * GreatCircle.MICROS_PER_KM * factor;
                micros[a * count + b] = (int) Math.round(route + METRO_MICROS);
                micros[b * count + a] = micros[a * count + b];
            }
        }
        return micros;
    }

    /** The assignment of peers to cities in one generated network. */
    private record CityPlacement(GeographicLatency model, int[] city, int[] access, long seed, int[] routes)
            implements Placement, Prefetching, Proximity.Indexed, Nodes.Source, AccessLinks {
        @Override
        public Placement withAccess(int[] micros) {
            return new CityPlacement(model, city, AccessLinks.replaced(access, micros), seed, routes);
        }

        @Override
        public Nodes nodes() {
            return new Nodes(model.cities.stream().map(City::place).toList(), false, true);
        }

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public Proximity proximity(int peers) {
            int cities = model.cities.size();
            return new Proximity.BySite(peers, city, access, cities, (a, b) -> routes[a * cities + b]);
        }

        @Override
        public int peers() {
            return city.length;
        }

        @Override
        public Place place(int peer) {
            return model.cities.get(city[peer]).place();
        }

        /** The table is symmetric. Reading only one half lets both directions of a round trip share a cache line. */
        private int route(int from, int to) {
            return routes[Math.min(city[from], city[to]) * model.cities.size() + Math.max(city[from], city[to])];
        }

        @Override
        public int prefetch(int from, int[] others, int count) {
            int read = 0;
            for (int i = 0; i < count; i++) {
                read += city[others[i]] + access[others[i]];
            }
            for (int i = 0; i < count; i++) {
                read += route(from, others[i]);
            }
            return read;
        }

        @Override
        public int oneWayMicros(int from, int to, long atMicros) {
            if (from == to) {
                return 0;
            }
            long route = route(from, to);
            long pair = PairHash.ofBoth(seed, from, to);
            route = QuantileFunctions.times(route, model.bothWays, pair);
            // Derive a separate random value for each direction from the pair's hash, so that the two directions can
            // differ in delay.
            long direction = PairHash.then(pair, from < to ? 1 : 2);
            route = QuantileFunctions.times(route, model.oneWay, direction);
            return (int) Math.max(1, Math.min(route + access[from] + access[to], PathAlgebra.MAX_LINK_COST));
        }
    }
}
