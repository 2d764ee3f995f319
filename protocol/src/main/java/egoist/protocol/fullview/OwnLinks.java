package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Leaving;
import egoist.protocol.message.Limits;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Creates the link-state announcements that tell all other peers of this peer's links and their costs. By
 * default, the peer announces when its links change, and repeats an unchanged announcement at long intervals. A token
 * bucket limits the rate, with one new token per {@code announce-interval}. With the setting
 * {@code announce: periodic}, the peer announces at a fixed interval instead, as in the EGOIST paper.
 */
final class OwnLinks {
    /**
     * Number of random low bits in an announcement epoch (the number that identifies one run of a peer), so that peers
     * started in the same microsecond get different epochs.
     */
    private static final int EPOCH_RANDOM_BITS = 10;

    private static final long UNDAMPED_TICK_MICROS = 1_000_000;

    /** Nodes reject a whole announcement if it has a longer delay, which late pongs and losses can add up to. */
    private static final long MAX_DELAY_MICROS = 10_000_000;

    private final int self;
    private final long maxCost;
    private final PeerConfig.Announcing config;
    private final Environment environment;
    private final RandomGenerator random;
    private final Links links;
    private final LinkProber prober;
    private final OwnCoordinate coordinate;
    private final FarEndReports reports;
    private final LinkState linkState;

    private long epoch = -1;
    private long sequence;
    private int budget;
    private boolean dirty;
    private long announcedMicros = Long.MIN_VALUE / 2;
    private Announcement last;
    private Leaving leaving = Leaving.NO;

    OwnLinks(
            PeerContext context,
            Links links,
            LinkProber prober,
            OwnCoordinate coordinate,
            FarEndReports reports,
            LinkState linkState) {
        this.self = context.id();
        // A simulated network with longer delays needs a longer timeout too.
        this.maxCost = context.config().metric().name().equals("delay")
                ? Math.max(MAX_DELAY_MICROS, context.config().probing().timeoutMicros())
                : Long.MAX_VALUE;
        this.config = context.config().announcing();
        this.environment = context.environment();
        this.random = context.random();
        this.links = links;
        this.prober = prober;
        this.coordinate = coordinate;
        this.reports = reports;
        this.linkState = linkState;
        this.budget = config.burst();
        this.last = Announcement.departure(self, 0, 0);
    }

    void start() {
        environment.wake(Timer.ANNOUNCE, random.nextLong(Math.max(1, tickMicros())));
    }

    private long tickMicros() {
        if (config.when() == PeerConfig.Announce.PERIODIC) {
            return config.periodMicros();
        }
        return config.intervalMicros() > 0 ? config.intervalMicros() : UNDAMPED_TICK_MICROS;
    }

    /** Records that a link was opened, closed or lost, and announces it if the rate limit allows. */
    void changed() {
        dirty = true;
        if (config.when() == PeerConfig.Announce.ON_CHANGE && (budget > 0 || config.intervalMicros() == 0)) {
            announce();
        }
    }

    /**
     * Announces changes of this peer's links that could not be announced earlier, because this peer was not linked
     * with any peer that could receive the announcement.
     */
    void neighbourGained() {
        if (dirty) {
            changed();
        }
    }

    /** Announces this peer's links if an announcement is due. Called when the ANNOUNCE timer fires. */
    void tick() {
        environment.wake(Timer.ANNOUNCE, tickMicros());
        if (config.when() == PeerConfig.Announce.PERIODIC) {
            reports.review();
            announce();
            return;
        }
        budget = Math.min(config.burst(), budget + 1);
        boolean due = environment.nowMicros() - announcedMicros >= config.refreshMicros();
        if (reports.review() || dirty || due || costsMoved()) {
            announce();
        }
    }

    private boolean costsMoved() {
        Announcement now = describe(sequence);
        if (now.degree() != last.degree() || coordinate.movedFrom(last.coordinate())) {
            return true;
        }
        for (int i = 0; i < now.degree(); i++) {
            long moved = Math.abs((long) now.cost(i) - last.cost(i));
            boolean costMoved = moved > config.change() * last.cost(i)
                    && moved >= prober.noise().announceThreshold();
            if (now.neighbour(i) != last.neighbour(i) || costMoved) {
                return true;
            }
        }
        return false;
    }

    /**
     * Announces this peer's links, provided that it is linked with at least one peer that can receive the
     * announcement.
     */
    void announce() {
        if (links.floodTargets().length == 0) {
            return;
        }
        dirty = false;
        budget = Math.max(0, budget - 1);
        announcedMicros = environment.nowMicros();
        advanceSequence();
        last = describe(sequence);
        linkState.originate(last);
    }

    /** Returns whether this peer's announcements say that it is staying, about to leave or about to restart. */
    Leaving leaving() {
        return leaving;
    }

    boolean draining() {
        return leaving != Leaving.NO;
    }

    /**
     * Marks all further announcements as coming from a draining peer, that is, one that is about to leave or restart.
     */
    void drain(Leaving how) {
        leaving = how;
    }

    /** Announces the departure. */
    void depart() {
        advanceSequence();
        Announcement departure = Announcement.departure(self, epoch(), sequence);
        linkState.originate(departure);
    }

    /**
     * Builds an announcement of the links that carry this peer's traffic, their costs and this peer's objections to
     * links that others claim to have to it. Links without a measured cost are omitted, because no path can use them.
     */
    private Announcement describe(long number) {
        Wiring wiring = links.carrying();
        int[] neighbours = new int[wiring.size()];
        int[] costs = new int[wiring.size()];
        boolean[] donated = new boolean[wiring.size()];
        int count = 0;
        for (int i = 0; i < wiring.size(); i++) {
            int cost = prober.steadyCost(wiring.neighbour(i));
            if (cost != PathAlgebra.NO_LINK) {
                neighbours[count] = wiring.neighbour(i);
                costs[count] = (int) Math.min(cost, maxCost);
                donated[count++] = wiring.donated(i);
            }
        }
        return new Announcement(
                        self,
                        epoch(),
                        number,
                        false,
                        Arrays.copyOf(neighbours, count),
                        Arrays.copyOf(costs, count),
                        Arrays.copyOf(donated, count),
                        reports.owners(),
                        reports.costs())
                .at(coordinate.now())
                .with(leaving);
    }

    /**
     * Advances the sequence number. Starts a new announcement epoch at the limit, because receivers reject larger
     * numbers.
     */
    private void advanceSequence() {
        sequence++;
        if (sequence >= Limits.SEQUENCES) {
            epoch = epoch() + 1;
            sequence = 1;
        }
    }

    /** Returns when the origin of an announcement started, on that peer's clock. */
    static long startMicros(Announcement announcement) {
        return announcement.epoch() >>> EPOCH_RANDOM_BITS;
    }

    private long epoch() {
        if (epoch < 0) {
            long randomBits = random.nextLong(1L << EPOCH_RANDOM_BITS);
            epoch = (environment.nowMicros() << EPOCH_RANDOM_BITS) + randomBits;
        }
        return epoch;
    }

    /**
     * Handles an announcement in this peer's name that is newer than its own latest. It is either forged or from
     * before a restart. In both cases this peer's next announcement must supersede it.
     */
    void overtaken(Announcement announcement) {
        boolean numbersRunOut = announcement.sequence() >= Limits.SEQUENCES - 1;
        if (numbersRunOut && announcement.epoch() == Long.MAX_VALUE) {
            // The received announcement has a version that no later one could exceed, so it must be forged.
            return;
        }
        epoch = Math.max(epoch(), numbersRunOut ? announcement.epoch() + 1 : announcement.epoch());
        sequence = numbersRunOut ? 0 : announcement.sequence();
        changed();
    }
}
