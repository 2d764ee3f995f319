package egoist.sim.application;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.Carriage;
import egoist.sim.group.Membership;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.Place;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The input for measuring how well an overlay would serve an application, such as a file transfer. It holds the
 * overlay's links at the end of a simulation, the delays and bandwidths of the underlying network, and the properties
 * of the peers.
 *
 * @param overlay the links, with the costs that the peers assigned to them
 * @param delays one-way delay of each pair in microseconds
 * @param bandwidths available bandwidth of each ordered pair in kbit/s
 * @param weights one row of preference weights per peer, or null for uniform preferences
 * @param atMicros virtual time of the measurement
 * @param present ids of the peers that are online, ascending
 * @param seed seed of the application's random numbers, the same for all policies
 * @param places location of each peer
 * @param carriage transports single messages while the simulation continues; null if the links are fixed
 * @param silent peers that send their own data but relay nothing; not modified
 * @param stakes the weight of each peer as a source and a receiver of messages; empty if all are equal
 * @param groups the group of each peer
 * @param outbursts for each peer that creates a message, the peers to which it sends the message besides its neighbours
 * @param routing how the peers chose their links and choose their routes
 */
@Value.Builder
public record ApplicationContext(
        Overlay overlay,
        LinkCosts delays,
        LinkCosts bandwidths,
        int @Nullable [] @Nullable [] weights,
        long atMicros,
        int[] present,
        long seed,
        IntFunction<Place> places,
        @Nullable Carriage carriage,
        BitSet silent,
        double[] stakes,
        Membership groups,
        IntFunction<int[]> outbursts,
        Routing routing) {
    /** Creates an application's input for peers of equal weight, without groups. */
    public ApplicationContext(
            Overlay overlay,
            LinkCosts delays,
            LinkCosts bandwidths,
            int @Nullable [] @Nullable [] weights,
            long atMicros,
            int[] present,
            long seed,
            IntFunction<Place> places,
            @Nullable Carriage carriage,
            BitSet silent) {
        this(
                overlay,
                delays,
                bandwidths,
                weights,
                atMicros,
                present,
                seed,
                places,
                carriage,
                silent,
                new double[0],
                Membership.NONE,
                source -> new int[0],
                Routing.SHORTEST);
    }

    /** Creates an application's input for an overlay in which every peer relays the data of others. */
    public ApplicationContext(
            Overlay overlay,
            LinkCosts delays,
            LinkCosts bandwidths,
            int @Nullable [] @Nullable [] weights,
            long atMicros,
            int[] present,
            long seed,
            IntFunction<Place> places,
            @Nullable Carriage carriage) {
        this(overlay, delays, bandwidths, weights, atMicros, present, seed, places, carriage, new BitSet());
    }

    /** Creates an application's input for an overlay whose links do not change and whose peers are all online. */
    public ApplicationContext(
            Overlay overlay,
            LinkCosts delays,
            LinkCosts bandwidths,
            int @Nullable [] @Nullable [] weights,
            long atMicros) {
        this(overlay, delays, bandwidths, weights, atMicros, allPeers(overlay), 0, peer -> Place.UNKNOWN, null);
    }

    private static int[] allPeers(Overlay overlay) {
        return IntStream.range(0, overlay.peers()).toArray();
    }

    /** Returns a copy with the given seed for the application's random numbers. */
    public ApplicationContext drawing(long from) {
        return new ApplicationContextBuilder().from(this).seed(from).build();
    }

    /** Returns a copy in which only the given peers are online and messages travel through the running simulation. */
    public ApplicationContext alive(int[] online, Carriage transport) {
        return new ApplicationContextBuilder()
                .from(this)
                .present(online)
                .carriage(transport)
                .build();
    }

    /** Returns a copy in which the given peers relay nothing. */
    public ApplicationContext withSilent(BitSet peers) {
        return new ApplicationContextBuilder().from(this).silent(peers).build();
    }

    /**
     * Returns a copy in which some peers have failed, and no peer has replaced its links to them. A running simulation still
     * has those links, so the failed peers are also silent.
     */
    public ApplicationContext without(BitSet failed) {
        Overlay rest = overlay.withoutLinks(peers());
        for (int from = failed.nextClearBit(0); from < peers(); from = failed.nextClearBit(from + 1)) {
            for (int link = overlay.first(from); link < overlay.first(from) + overlay.degree(from); link++) {
                if (!failed.get(overlay.targets()[link])) {
                    rest.add(from, overlay.targets()[link], overlay.costs()[link]);
                }
            }
        }
        BitSet quiet = (BitSet) silent.clone();
        quiet.or(failed);
        return new ApplicationContextBuilder()
                .from(this)
                .overlay(rest)
                .present(IntStream.of(present).filter(peer -> !failed.get(peer)).toArray())
                .silent(quiet)
                .build();
    }

    /** Returns a copy with the given weight of each peer. */
    public ApplicationContext withStakes(double[] byPeer) {
        return new ApplicationContextBuilder().from(this).stakes(byPeer).build();
    }

    /** Returns a copy in which the source of a message also sends it to peers that are not its neighbours. */
    public ApplicationContext withOutbursts(IntFunction<int[]> bySource) {
        return new ApplicationContextBuilder().from(this).outbursts(bySource).build();
    }

    /** Returns a copy with the given groups of peers. */
    public ApplicationContext grouped(Membership membership) {
        return new ApplicationContextBuilder().from(this).groups(membership).build();
    }

    /** Returns a copy in which the peers route as given. */
    public ApplicationContext routedBy(Routing rules) {
        return new ApplicationContextBuilder().from(this).routing(rules).build();
    }

    /**
     * Returns the links that can carry a source's data: all links except those that leave a peer, other than the
     * source, that refuses to relay.
     */
    Overlay carrying(Overlay links, int source) {
        if (silent.isEmpty()) {
            return links;
        }
        Overlay carrying = links.copy();
        silent.stream().filter(peer -> peer != source).forEach(carrying::clear);
        return carrying;
    }

    public int peers() {
        return overlay.peers();
    }

    /** Returns the overlay with each link's delay as its cost. */
    public Overlay inDelay() {
        return withCosts(delays);
    }

    /** Returns the overlay with each link's bandwidth as its cost. */
    Overlay inBandwidth() {
        return withCosts(bandwidths);
    }

    private Overlay withCosts(LinkCosts costs) {
        Overlay weighted = overlay.withoutLinks(peers());
        for (int from = 0; from < peers(); from++) {
            int first = overlay.first(from);
            for (int link = first; link < first + overlay.degree(from); link++) {
                int to = overlay.targets()[link];
                int cost = costs.cost(from, to, atMicros);
                if (cost != PathAlgebra.NO_LINK) {
                    weighted.add(from, to, cost);
                }
            }
        }
        return weighted;
    }
}
