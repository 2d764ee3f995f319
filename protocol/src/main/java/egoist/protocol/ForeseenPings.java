package egoist.protocol;

import java.util.Arrays;

/**
 * The last pings of a peer whose answers its driver knew beforehand. No message is needed for them; their round trips enter the
 * costs when the answers would have arrived.
 */
public final class ForeseenPings {
    private int first;
    private int end;
    private long sentMicros;
    private final long mostMicros;
    /** One bit for each id whose ping is foreseen, from the word of {@link #first} on. */
    private long[] foreseen = {};
    /** Whether {@link #roundTrips} are those of these pings. */
    private boolean measures;

    private int[] roundTrips = {};

    ForeseenPings(long mostMicros) {
        this.mostMicros = mostMicros;
    }

    /** Whether pings do nothing but measure delays and find the dead. */
    static boolean possible(PeerConfig config) {
        return config.metric().name().equals("delay")
                && !config.ignoresNoise()
                && !config.watchesLoss()
                && !config.keepsCoordinates();
    }

    /** Begins with pings to the ids from {@code first} to before {@code end}, none of which is foreseen yet. */
    void begin(int from, int to, long nowMicros) {
        first = from;
        end = to;
        sentMicros = nowMicros;
        measures = false;
        if (foreseen.length <= word(to)) {
            foreseen = new long[word(to) + 1];
        }
        Arrays.fill(foreseen, 0);
    }

    private int word(int id) {
        return (id >> 6) - (first >> 6);
    }

    /** The first id whose turn it is. */
    public int first() {
        return first;
    }

    /** One more than the last id whose turn it is. */
    public int end() {
        return end;
    }

    /** The time of these pings. */
    public long sentMicros() {
        return sentMicros;
    }

    /** A round trip must be shorter to be foreseen. */
    public long mostMicros() {
        return mostMicros;
    }

    /** Whether a ping with that round trip can be foreseen. */
    public boolean allows(long roundTripMicros) {
        return roundTripMicros > 0 && roundTripMicros < mostMicros;
    }

    /** The ping to that id will be answered after so long. */
    public void foresee(int id, int roundTripMicros) {
        if (roundTrips.length < end - first) {
            roundTrips = new int[end - first];
        }
        measures = true;
        roundTrips[id - first] = roundTripMicros;
        foreseen[word(id)] |= 1L << id;
    }

    /**
     * The pings to these of 64 ids, from 64 times {@code word} on, take as long as all before them, so they change no cost. Either
     * all foreseen pings of a turn are like that or none.
     */
    public void foreseeUnchanged(int word, long ids) {
        foreseen[word - (first >> 6)] = ids;
    }

    /** Whether the ping to that id is foreseen, and its round trip not yet taken into the costs. */
    public boolean has(int id) {
        return id >= first && id < end && (foreseen[word(id)] >>> id & 1) != 0;
    }

    /** The least id from there on whose ping is not foreseen; at most {@link #end}. */
    int nextOther(int from) {
        int id = from;
        long others = ~foreseen[word(id)] >>> id;
        while (others == 0) {
            id = (id | (Long.SIZE - 1)) + 1;
            others = ~foreseen[word(id)];
        }
        return id + Long.numberOfTrailingZeros(others);
    }

    /** Whether any round trip may change a cost. */
    boolean measures() {
        return measures;
    }

    /** The round trip of the ping to that id if it is still to be taken into the costs, else 0. */
    int roundTrip(int id) {
        return measures && has(id) ? roundTrips[id - first] : 0;
    }

    /** Tells of the answers that change no cost, which must all have arrived, and forgets them. */
    void countAnswers(LocalHealth health) {
        if (!measures) {
            for (int id = first; id < end && !health.allPunctual(); id++) {
                if (has(id)) {
                    health.punctual(id);
                }
            }
            Arrays.fill(foreseen, 0);
        }
    }

    /** The ping to that id is not foreseen any more, or its round trip is in the costs. */
    public void forget(int id) {
        foreseen[word(id)] &= ~(1L << id);
    }
}
