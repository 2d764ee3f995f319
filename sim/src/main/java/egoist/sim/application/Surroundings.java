package egoist.sim.application;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.Carriage;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.Place;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An overlay at the end of a run and the network under it.
 *
 * @param overlay its links, at whatever cost its peers counted
 * @param delays one-way delay of each pair in microseconds
 * @param bandwidths available from each peer to each other, in kbit/s
 * @param weights for each peer its row of preference weights, or null for uniform preferences
 * @param atMicros moment at which it is measured
 * @param present ids of the peers that are there, ascending
 * @param seed of what applications draw, the same for all policies
 * @param places where each peer sits
 * @param carriage takes single messages while the peers live on; null where links stand still
 * @param silent peers that send their own data but relay nothing; not modified
 */
public record Surroundings(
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
    /** Surroundings in which every peer relays. */
    public Surroundings(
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

    /** Links that stand still, between peers that are all there. */
    public Surroundings(
            Overlay overlay,
            LinkCosts delays,
            LinkCosts bandwidths,
            int @Nullable [] @Nullable [] weights,
            long atMicros) {
        this(overlay, delays, bandwidths, weights, atMicros, everybody(overlay), 0, peer -> Place.UNKNOWN, null);
    }

    private static int[] everybody(Overlay overlay) {
        return IntStream.range(0, overlay.peers()).toArray();
    }

    /** The same where applications draw by a seed. */
    public Surroundings drawing(long from) {
        return new Surroundings(
                overlay, delays, bandwidths, weights, atMicros, present, from, places, carriage, silent);
    }

    /** The same where it is known where peers sit. */
    public Surroundings sitting(IntFunction<Place> where) {
        return new Surroundings(overlay, delays, bandwidths, weights, atMicros, present, seed, where, carriage, silent);
    }

    /** The same overlay while its peers live on. */
    public Surroundings alive(int[] there, Carriage takes) {
        return new Surroundings(overlay, delays, bandwidths, weights, atMicros, there, seed, places, takes, silent);
    }

    /** Returns the same surroundings in which these peers relay nothing. */
    public Surroundings withSilent(BitSet peers) {
        return new Surroundings(overlay, delays, bandwidths, weights, atMicros, present, seed, places, carriage, peers);
    }

    /** Returns the links that carry the data of a source: all but those that leave other silent peers. */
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

    /** The same links, at their delays. */
    public Overlay inDelay() {
        return at(delays);
    }

    /** The same links, at their bandwidths. */
    Overlay inBandwidth() {
        return at(bandwidths);
    }

    private Overlay at(LinkCosts costs) {
        Overlay priced = new Overlay(peers(), overlay.stride());
        for (int from = 0; from < peers(); from++) {
            int first = from * overlay.stride();
            for (int link = first; link < first + overlay.degree(from); link++) {
                int to = overlay.targets()[link];
                int cost = costs.cost(from, to, atMicros);
                if (cost != PathAlgebra.NO_LINK) {
                    priced.add(from, to, cost);
                }
            }
        }
        return priced;
    }
}
