package egoist.sim.engine;

import egoist.protocol.Bootstrap;
import egoist.protocol.Timer;
import egoist.protocol.message.Chirp;
import egoist.protocol.message.Message;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.fault.Fault;
import egoist.sim.fault.Transit;
import egoist.sim.harness.Underlay;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Decides how long each simulated message takes, and whether it is lost or duplicated. It combines the model of the
 * physical network ({@link Underlay}) with the injected faults that are active at the time, such as partitions. It also
 * reports the faults that pause a peer or make its clock drift.
 *
 * <p>The outcome for a message is a pure function of the random seed, the sender, the receiver and the time. It
 * therefore does not depend on how many messages were sent before.
 */
final class SimulatedNetwork {
    /** Returned in place of a delay if the message is lost. */
    static final long LOST = -1;

    private static final Fault[] NONE = new Fault[0];
    private static final int MILLION = 1_000_000;
    /** Exclusive limit on how much all faults together may slow a clock, in parts per million. */
    private static final int MAX_DRIFT_PPM = 900_000;

    /** The number of times that TCP sends a packet before the connection counts as broken. */
    private static final int ATTEMPTS = 6;

    private static final long MIN_RETRANSMIT_MICROS = 1_000;

    private final Underlay underlay;
    private final long bootstrapMicros;
    private final List<Fault> faults;
    private final long seed;
    /**
     * The threshold that implements random loss: a message is dropped if its 53-bit pseudo-random {@link #hash} is
     * below this value.
     */
    private final long lossThreshold;

    private final boolean steady;

    /** The faults that are active from {@link #lastChange} until {@link #nextChange}. */
    private Fault[] activeFaults = NONE;

    private long lastChange;
    private long nextChange;
    private final Transit transit = new Transit();
    private long repeatMicros = LOST;

    SimulatedNetwork(Underlay underlay, SimulatorOptions options, long seed) {
        this.underlay = underlay;
        this.bootstrapMicros = options.bootstrapMicros();
        // Ignore faults whose time window is empty, such as the default fault "none". A crash affects no message.
        this.faults = options.faults().stream()
                .filter(fault -> fault.fromMicros() < fault.untilMicros() && !fault.isCrash())
                .toList();
        this.seed = seed;
        this.lossThreshold = (long) (underlay.lossProbability() * (1L << 53));
        this.steady = underlay.steady() && lossThreshold == 0;
        this.nextChange = faults.isEmpty() ? Long.MAX_VALUE : 0;
    }

    /** Returns the delay of a message in microseconds, or {@link #LOST}. Either id may be {@link Bootstrap#ID}. */
    long delayMicros(int from, int to, long atMicros) {
        long delay = from == Bootstrap.ID || to == Bootstrap.ID
                ? bootstrapMicros
                : underlay.oneWayMicros(from, to, atMicros);
        if (delay == PathAlgebra.NO_LINK || (lossThreshold > 0 && hash(from, to, atMicros) < lossThreshold)) {
            repeatMicros = LOST;
            return LOST;
        }
        return faultActive(atMicros) ? applyFaults(from, to, atMicros, delay) : delay;
    }

    /**
     * Returns the delay of a packet on a TCP connection, which sends it again after a round trip if it is lost. The result
     * is {@link #LOST} only if all attempts fail, as in a partition.
     */
    long resentDelayMicros(int from, int to, long atMicros) {
        long roundTrip = 0;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long delay = delayMicros(from, to, atMicros + attempt * roundTrip);
            if (delay != LOST) {
                return attempt * roundTrip + delay;
            }
            roundTrip = Math.max(MIN_RETRANSMIT_MICROS, 2L * faultFreeDelayMicros(to, from));
        }
        return LOST;
    }

    /**
     * Returns the delay of a letter, which is never duplicated. As on nodes, a peer that accepts connections relays it
     * between two peers behind NAT. Here that is the next one after the receiver in the order of ids that both can
     * reach.
     */
    long letterDelayMicros(int from, int to, long atMicros, int peers, IntPredicate online) {
        long delay = LOST;
        if (!isHidden(from, atMicros) || !isHidden(to, atMicros)) {
            delay = delayMicros(from, to, atMicros);
        } else {
            int via = (to + 1) % peers;
            while (via != to
                    && (!online.test(via)
                            || isHidden(via, atMicros)
                            || isCut(from, via, atMicros)
                            || isCut(via, to, atMicros))) {
                via = (via + 1) % peers;
            }
            long first = delayMicros(from, via, atMicros);
            long second = via == to ? LOST : delayMicros(via, to, atMicros);
            if (first != LOST && second != LOST) {
                delay = first + second;
            }
        }
        repeatMicros = LOST;
        return delay;
    }

    private boolean isCut(int from, int to, long atMicros) {
        return underlay.oneWayMicros(from, to, atMicros) == PathAlgebra.NO_LINK
                || (faultActive(atMicros) && Arrays.stream(activeFaults).anyMatch(fault -> fault.blocks(from, to)));
    }

    private boolean isHidden(int peer, long atMicros) {
        return faultActive(atMicros) && Arrays.stream(activeFaults).anyMatch(fault -> fault.hides(peer));
    }

    /** Returns whether {@link #delayMicros} depends only on the two ids while no fault is active. */
    boolean steady() {
        return steady;
    }

    /** Returns whether {@link #delayMicros} depends only on the two ids at all times. */
    boolean constant() {
        return steady && faults.isEmpty();
    }

    /** Returns the delay between two peers in a {@link #steady} network without active faults, or {@link #LOST}. */
    int faultFreeDelayMicros(int from, int to) {
        int delay = underlay.oneWayMicros(from, to, 0);
        return delay == PathAlgebra.NO_LINK ? (int) LOST : delay;
    }

    private long applyFaults(int from, int to, long atMicros, long delay) {
        transit.begin(from, to, atMicros, delay, seed);
        for (Fault fault : activeFaults) {
            fault.onMessage(transit);
        }
        repeatMicros = transit.lost() ? LOST : transit.repeatMicros();
        return transit.lost() ? LOST : transit.delayMicros();
    }

    /**
     * Returns the delay of a duplicate of the message last passed to {@link #delayMicros}, or {@link #LOST} if it has
     * none.
     */
    long repeatMicros() {
        return repeatMicros;
    }

    /**
     * Returns whether any fault is active. The time may go backwards between calls, because the fast path looks ahead.
     */
    boolean faultActive(long atMicros) {
        if (atMicros >= nextChange || atMicros < lastChange) {
            findActiveFaults(atMicros);
        }
        return activeFaults.length > 0;
    }

    /** Returns whether no fault is active from {@code nowMicros} to {@code upToMicros}, inclusive. */
    boolean faultFree(long nowMicros, long upToMicros) {
        return upToMicros < faultFreeUntilMicros(nowMicros);
    }

    /** Returns a time, {@code nowMicros} or later, before which no fault is active. */
    long faultFreeUntilMicros(long nowMicros) {
        return faultActive(nowMicros) ? nowMicros : nextChange;
    }

    private void findActiveFaults(long atMicros) {
        activeFaults = faults.stream()
                .filter(fault -> fault.fromMicros() <= atMicros && atMicros < fault.untilMicros())
                .toArray(Fault[]::new);
        lastChange = 0;
        nextChange = Long.MAX_VALUE;
        for (Fault fault : faults) {
            foundChange(fault.fromMicros(), atMicros);
            foundChange(fault.untilMicros(), atMicros);
        }
        repeatMicros = LOST;
    }

    private void foundChange(long changeMicros, long atMicros) {
        if (changeMicros > atMicros) {
            nextChange = Math.min(nextChange, changeMicros);
        } else {
            lastChange = Math.max(lastChange, changeMicros);
        }
    }

    /** Returns the time at which a paused peer resumes, or 0 if it is not paused. */
    long pausedUntilMicros(int peer, long atMicros) {
        long until = 0;
        if (faultActive(atMicros)) {
            for (Fault fault : activeFaults) {
                if (fault.pauses(peer)) {
                    until = Math.max(until, fault.untilMicros());
                }
            }
        }
        return until;
    }

    /**
     * Returns whether the peer's clock ever runs fast or slow.
     *
     * @throws IllegalArgumentException if the faults together could almost stop the clock
     */
    boolean drifts(int peer) {
        boolean drifts = false;
        int slowest = 0;
        for (Fault fault : faults) {
            drifts |= fault.driftPpm(peer) != 0;
            slowest += Math.min(0, fault.driftPpm(peer));
        }
        if (slowest <= -MAX_DRIFT_PPM) {
            throw new RefusalException("faults slow the clock of peer " + peer + " by " + -slowest
                    + " ppm; the total must be less than " + MAX_DRIFT_PPM);
        }
        return drifts;
    }

    /** Returns how fast the peer's clock runs at the given time, in parts per million above the true rate. */
    int driftPpm(int peer, long atMicros) {
        int ppm = 0;
        if (faultActive(atMicros)) {
            for (Fault fault : activeFaults) {
                ppm += fault.driftPpm(peer);
            }
        }
        return ppm;
    }

    /** Returns the offset that the peer's clock has accumulated by the given time; negative if it is behind. */
    long aheadMicros(int peer, long atMicros) {
        long ahead = 0;
        for (Fault fault : faults) {
            long ppm = fault.driftPpm(peer);
            if (ppm != 0) {
                long in = Math.max(0, Math.min(atMicros, fault.untilMicros()) - fault.fromMicros());
                ahead += in / MILLION * ppm + in % MILLION * ppm / MILLION;
            }
        }
        return ahead;
    }

    /** Returns the time at which a timer due at {@code dueMicros} actually fires. */
    long wakeMicros(int peer, Timer timer, long dueMicros) {
        return underlay.wakeMicros(peer, timer, dueMicros);
    }

    /**
     * Returns a message as it is delivered. For a chirp (a bandwidth probe), fills in the bandwidth that the receiver
     * would measure.
     */
    Message onArrival(Message message, int from, int to, long atMicros) {
        return message instanceof Chirp chirp
                ? chirp.withEstimate(Math.max(0, underlay.bandwidthKbps(from, to, atMicros)))
                : message;
    }

    int loadThousandths(int peer, long atMicros) {
        return underlay.loadThousandths(peer, atMicros);
    }

    /** Returns 53 pseudo-random bits for one message. */
    private long hash(int from, int to, long atMicros) {
        long pair = (long) from << 32 | (to & 0xFFFFFFFFL);
        return SplitMix64.mix(seed + atMicros * 0x9E3779B97F4A7C15L + pair * 0xD1342543DE82EF95L) >>> 11;
    }
}
