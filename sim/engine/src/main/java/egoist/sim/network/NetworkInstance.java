package egoist.sim.network;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.BandwidthModel.Bandwidths;
import egoist.sim.network.JitterModel.Jitter;
import egoist.sim.network.LoadModel.Loads;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One simulated physical network, generated from one random seed. It gives the delays and bandwidths between the peers,
 * their processor loads, and the probability of message loss. Each value depends only on the seed, the peers concerned
 * and the simulated time, so all algorithms that are compared with one seed see the same network. The class is
 * thread-safe.
 */
public final class NetworkInstance {
    private final Placement placement;
    private final Jitter jitter;
    private final Loads loads;
    private final Bandwidths bandwidths;
    private final double lossProbability;
    private final double speedUp;

    /** Null unless the peers are on several hosts. */
    private final @Nullable HostDelays hosts;

    NetworkInstance(
            Placement placement,
            Jitter jitter,
            Loads loads,
            Bandwidths bandwidths,
            double lossProbability,
            double speedUp,
            @Nullable HostDelays hosts) {
        this.hosts = hosts;
        this.speedUp = speedUp;
        this.placement = placement;
        this.jitter = jitter;
        this.loads = loads;
        this.bandwidths = bandwidths;
        this.lossProbability = lossProbability;
    }

    /** Returns the number of peers; their ids are 0 to peers-1. */
    public int peers() {
        return placement.peers();
    }

    /** Returns a view of this network with only its first {@code peers} peers. */
    public NetworkInstance first(int peers) {
        return peers == peers()
                ? this
                : new NetworkInstance(
                        new FirstPeers(placement, peers), jitter, loads, bandwidths, lossProbability, speedUp, hosts);
    }

    /**
     * Returns a copy of this network with other access (last-mile) delays for some peers. They replace those that the
     * latency model gives to the peers, and are added to the delays of a model that has none.
     *
     * @param micros by id, the one-way delay at a peer's end of each of its links; negative or absent for no change
     */
    public NetworkInstance withAccess(int[] micros) {
        Placement changed =
                placement instanceof AccessLinks own ? own.withAccess(micros) : AddedAccess.to(placement, micros);
        return new NetworkInstance(changed, jitter, loads, bandwidths, lossProbability, speedUp, hosts);
    }

    /**
     * Returns, for each peer, the row of the measured data (one measured node) on which the peer is placed. In a
     * generated network, that number is the peer's id.
     */
    public int[] rows() {
        int[] rows = new int[peers()];
        for (int peer = 0; peer < rows.length; peer++) {
            rows[peer] = placement.row(peer);
        }
        return rows;
    }

    /** Returns the resolver of names and numbers for the peers of this network. */
    public PeerResolver resolver() {
        return PeerResolver.of(placement instanceof FirstPeers first ? first.all() : placement, peers());
    }

    /** Returns a peer's location, as far as it is known. */
    public Place place(int peer) {
        return placement.place(peer);
    }

    /** Returns notes for readers of the results, such as how many pairs have no measurement; usually empty. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(placement.notes());
        notes.addAll(loads.notes());
        notes.addAll(bandwidths.notes());
        return List.copyOf(notes);
    }

    /**
     * Returns the base one-way delay in microseconds at time 0, without jitter: 1 to
     * {@link PathAlgebra#MAX_LINK_COST}; 0 from a peer to itself; {@link PathAlgebra#NO_LINK} for a pair without a
     * measurement.
     */
    public int oneWayMicros(int from, int to) {
        return acrossHosts(placement.oneWayMicros(from, to, 0), from, to);
    }

    private int acrossHosts(int micros, int from, int to) {
        return hosts == null || micros <= 0
                ? micros
                : Math.min(PathAlgebra.MAX_LINK_COST, micros + hosts.micros(from, to));
    }

    /**
     * Returns the one-way delay of a message sent at {@code atMicros}, including the current snapshot, route shifts
     * and jitter: 1 to {@link PathAlgebra#MAX_LINK_COST}; 0 from a peer to itself; {@link PathAlgebra#NO_LINK} for a
     * pair without a measurement, which cannot exchange messages. Messages sent on the same ordered pair in the same
     * microsecond have the same delay.
     */
    public int oneWayMicros(int from, int to, long atMicros) {
        int base = placement.oneWayMicros(from, to, modelTime(atMicros));
        if (base <= 0) {
            return base;
        }
        return acrossHosts(
                jitter.messageMicros(jitter.linkMicros(base, from, to, modelTime(atMicros)), from, to, atMicros),
                from,
                to);
    }

    /** Returns whether {@link #oneWayMicros} is the same at all times. */
    public boolean steady() {
        return !placement.changes() && !jitter.changes() && !jitter.delaysMessages();
    }

    /**
     * Fills {@code costs[to]} with the true one-way delay in microseconds at {@code atMicros}. It includes the current
     * snapshot, route shifts and slow jitter, but not the jitter of single messages. The value is
     * {@link PathAlgebra#NO_LINK} for {@code from} itself and for pairs without a measurement.
     *
     * @param costs at least {@link #peers()} long
     */
    public void delayRow(int from, long atMicros, int[] costs) {
        placement.row(from, modelTime(atMicros), costs);
        costs[from] = PathAlgebra.NO_LINK;
        for (int to = 0; to < peers(); to++) {
            if (costs[to] != PathAlgebra.NO_LINK) {
                costs[to] = acrossHosts(jitter.linkMicros(costs[to], from, to, modelTime(atMicros)), from, to);
            }
        }
    }

    /** Returns the true delay of one link, as defined by {@link #delayRow}. */
    public int delayMicros(int from, int to, long atMicros) {
        int base = linkBase(from, to, atMicros);
        return base == PathAlgebra.NO_LINK
                ? base
                : acrossHosts(jitter.linkMicros(base, from, to, modelTime(atMicros)), from, to);
    }

    private int linkBase(int from, int to, long atMicros) {
        return from == to ? PathAlgebra.NO_LINK : placement.oneWayMicros(from, to, modelTime(atMicros));
    }

    /**
     * Returns the available bandwidth at a time in kbit/s, 1 to {@link PathAlgebra#MAX_WIDTH};
     * {@link PathAlgebra#NO_LINK} from a peer to itself and for a pair without a bandwidth measurement.
     */
    public int bandwidthKbps(int from, int to, long atMicros) {
        return from == to ? PathAlgebra.NO_LINK : bandwidths.kbps(from, to, modelTime(atMicros));
    }

    /**
     * Returns a peer's load at a time in thousandths (1000 = one busy processor), 1 to
     * {@link PathAlgebra#MAX_LINK_COST}.
     */
    public int loadThousandths(int peer, long atMicros) {
        return loads.thousandths(peer, modelTime(atMicros));
    }

    /** Returns the probability that a message is lost, 0 to 1. */
    public double lossProbability() {
        return lossProbability;
    }

    /** Returns the true link costs by delay, in one-way microseconds. */
    public LinkCosts delays() {
        return new LinkCosts() {
            @Override
            public int peers() {
                return NetworkInstance.this.peers();
            }

            @Override
            public boolean changes() {
                return placement.changes() || jitter.changes();
            }

            @Override
            public int cost(int from, int to, long atMicros) {
                return delayMicros(from, to, atMicros);
            }

            @Override
            public int prefetch(int from, int[] others, int count) {
                return placement instanceof Prefetching large ? large.prefetch(from, others, count) : 0;
            }

            @Override
            public void row(int from, long atMicros, int[] costs) {
                delayRow(from, atMicros, costs);
            }

            @Override
            public boolean isComplete() {
                return placement.isComplete();
            }

            @Override
            public @Nullable Proximity proximity() {
                if (changes()) {
                    return null;
                }
                Proximity structured = hosts == null ? Proximity.of(placement, peers()) : null;
                return structured == null ? new Proximity.ByRows(this) : structured;
            }
        };
    }

    /**
     * Returns the true link costs under the metric load: a link costs the processor load of its sender, in thousandths
     * of one busy processor.
     */
    public LinkCosts loads() {
        return new LinkCosts() {
            @Override
            public int peers() {
                return NetworkInstance.this.peers();
            }

            @Override
            public boolean changes() {
                return loads.changes();
            }

            @Override
            public int cost(int from, int to, long atMicros) {
                return linkBase(from, to, atMicros) == PathAlgebra.NO_LINK
                        ? PathAlgebra.NO_LINK
                        : loadThousandths(from, atMicros);
            }

            @Override
            public void row(int from, long atMicros, int[] costs) {
                placement.row(from, modelTime(atMicros), costs);
                costs[from] = PathAlgebra.NO_LINK;
                int load = loadThousandths(from, atMicros);
                for (int to = 0; to < peers(); to++) {
                    costs[to] = costs[to] == PathAlgebra.NO_LINK ? PathAlgebra.NO_LINK : load;
                }
            }
        };
    }

    /** Returns the true link costs by available bandwidth, in kbit/s. */
    public LinkCosts bandwidths() {
        return new LinkCosts() {
            @Override
            public int peers() {
                return NetworkInstance.this.peers();
            }

            @Override
            public boolean changes() {
                return bandwidths.changes();
            }

            @Override
            public int cost(int from, int to, long atMicros) {
                return linkBase(from, to, atMicros) == PathAlgebra.NO_LINK
                        ? PathAlgebra.NO_LINK
                        : bandwidthKbps(from, to, atMicros);
            }

            @Override
            public void row(int from, long atMicros, int[] costs) {
                for (int to = 0; to < peers(); to++) {
                    costs[to] = cost(from, to, atMicros);
                }
            }
        };
    }

    /**
     * Converts a time of the simulation to the clock of the models, which runs faster if the scenario has a speed-up.
     */
    private long modelTime(long atMicros) {
        return speedUp == 1 ? atMicros : Math.round(atMicros * speedUp);
    }
}
