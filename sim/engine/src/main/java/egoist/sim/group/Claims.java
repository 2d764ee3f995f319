package egoist.sim.group;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.Coordinate;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.random.SeedStreams;
import java.util.BitSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Determines which peers cheat in one simulation, and how. A cheating peer may announce false link costs, or refuse to
 * forward traffic. It may also announce false network coordinates, so that other peers misjudge their delay to it. This
 * class also tells whether the peer at the other end of a link would dispute the cost that was announced for the link.
 * The scenario's settings for cheating come from {@link Misbehaviour}.
 */
public final class Claims {
    /** The instance for a run in which all peers announce true costs and relay traffic. */
    public static final Claims HONEST = new Claims(Misbehaviour.NONE, peer -> null, new BitSet(), new SeedStreams(0));

    private static final double MICROS = 1000;

    private final Misbehaviour misbehaviour;
    private final IntFunction<@Nullable Misbehaviour> ofGroup;
    private final BitSet misbehaving;
    private final BitSet silent = new BitSet();
    private final SeedStreams seeds;

    private Claims(
            Misbehaviour misbehaviour,
            IntFunction<@Nullable Misbehaviour> ofGroup,
            BitSet misbehaving,
            SeedStreams seeds) {
        this.misbehaviour = misbehaviour;
        this.ofGroup = ofGroup;
        this.misbehaving = misbehaving;
        this.seeds = seeds;
        misbehaving.stream().filter(peer -> !how(peer).relays()).forEach(silent::set);
    }

    /** Selects the misbehaving peers of one seed. */
    public static Claims of(Misbehaviour misbehaviour, int peers, SeedStreams seeds) {
        return misbehaviour.happens() ? of(misbehaviour, peer -> null, peers, seeds) : HONEST;
    }

    /**
     * Selects the misbehaving peers of one seed, in a scenario with groups.
     *
     * @param misbehaviour sets the audit, and the behaviour of the peers for which {@code ofGroup} returns null
     * @param ofGroup returns the behaviour that a peer's group specifies
     */
    static Claims of(
            Misbehaviour misbehaviour, IntFunction<@Nullable Misbehaviour> ofGroup, int peers, SeedStreams seeds) {
        BitSet misbehaving = misbehaviour.happens() ? misbehaviour.peers(peers, seeds) : new BitSet();
        for (int peer = 0; peer < peers; peer++) {
            Misbehaviour own = ofGroup.apply(peer);
            if (own != null) {
                misbehaving.set(peer, own.happens());
            }
        }
        return new Claims(misbehaviour, ofGroup, misbehaving, seeds);
    }

    /** Returns the behaviour of a misbehaving peer. */
    private Misbehaviour how(int peer) {
        Misbehaviour own = ofGroup.apply(peer);
        return own == null ? misbehaviour : own;
    }

    /** Returns whether no peer misbehaves. */
    public boolean honest() {
        return misbehaving.isEmpty();
    }

    /** Returns whether the peer misbehaves. */
    public boolean misbehaves(int peer) {
        return misbehaving.get(peer);
    }

    /** Returns the peers that refuse to relay. */
    public BitSet silent() {
        return (BitSet) silent.clone();
    }

    /** Returns whether the peer relays other peers' data. */
    public boolean relays(int peer) {
        return !silent.get(peer);
    }

    /** Returns whether a peer multiplies its announced costs by a factor other than 1. */
    public boolean distorts(int peer) {
        return misbehaving.get(peer) && how(peer).costFactor() != 1;
    }

    /** Returns whether {@code to} denies that the link from {@code from} exists. */
    public boolean denies(int from, int to) {
        return misbehaving.get(to) && chosen("denied-links-to-" + to, from, how(to).denied());
    }

    /** Returns whether the peer announces a false network coordinate. */
    public boolean displaces(int peer) {
        return misbehaving.get(peer) && how(peer).displacedMillis() > 0;
    }

    /**
     * Returns the false coordinate that a peer announces: its true one, shifted by the configured distance in a
     * direction that is fixed for the peer.
     */
    public Coordinate displaced(int peer, Coordinate place) {
        double angle = 2 * Math.PI * seeds.random("displaced-peers", peer).nextDouble();
        double by = how(peer).displacedMillis() * MICROS;
        return new Coordinate(
                (int) Math.round(place.xMicros() + by * StrictMath.cos(angle)),
                (int) Math.round(place.yMicros() + by * StrictMath.sin(angle)),
                place.heightMicros(),
                place.errorThousandths());
    }

    /** Returns how peers check announced costs. */
    public PeerConfig.Audit audit() {
        return honest() ? PeerConfig.Audit.NONE : misbehaviour.audit();
    }

    /**
     * Returns the factor by which an announced cost may differ from the independent estimate that other peers check it
     * against.
     */
    public double tolerance() {
        return misbehaviour.tolerance();
    }

    /**
     * Returns the announced cost of a link, or {@link PathAlgebra#NO_LINK} if its owner hides it.
     *
     * @param cost the true cost
     */
    public int announced(int from, int to, int cost) {
        return misbehaving.get(from) && isHidden(from, to) ? PathAlgebra.NO_LINK : distorted(from, cost);
    }

    /**
     * Returns the cost that peer {@code to} reports for a link that leads to it, given the cost {@code back} that it
     * measured. A misbehaving peer distorts the measured cost.
     */
    public int farEnd(int to, int back) {
        return back == PathAlgebra.NO_LINK ? PathAlgebra.NO_LINK : distorted(to, back);
    }

    /**
     * Returns the cost that a link's far end reports if that differs from the announced cost by more than the
     * tolerance; otherwise {@link PathAlgebra#NO_LINK}.
     */
    public int dispute(int to, int announced, int back) {
        int reported = farEnd(to, back);
        return disputed(announced, reported) ? Math.max(1, reported) : PathAlgebra.NO_LINK;
    }

    private boolean disputed(int announced, int farEnd) {
        return announced != PathAlgebra.NO_LINK
                && farEnd != PathAlgebra.NO_LINK
                && (announced > misbehaviour.tolerance() * farEnd || farEnd > misbehaviour.tolerance() * announced);
    }

    private int distorted(int peer, int cost) {
        return misbehaving.get(peer)
                ? (int) Math.min(
                        Math.max(cost, PathAlgebra.MAX_LINK_COST),
                        Math.round(cost * how(peer).costFactor()))
                : cost;
    }

    private boolean isHidden(int from, int to) {
        return chosen("hidden-links-of-" + from, to, how(from).hidden());
    }

    private boolean chosen(String stream, int link, double share) {
        return share > 0 && seeds.random(stream, link).nextDouble() < share;
    }
}
