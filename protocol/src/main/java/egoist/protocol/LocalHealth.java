package egoist.protocol;

/**
 * Detects that this peer itself is late, so that it does not suspect others for it. The peer waits a few times longer for all
 * answers while its timers fire late, while most answers come late, or after others reached members that it suspected (after
 * Dadgar, Phillips and Currey, Lifeguard, DSN-W 2018).
 *
 * <p>Late answers count only if most of the members that answered last were late, each counted once. So a few members cannot make
 * this peer patient by answering late on purpose.
 */
final class LocalHealth {
    /** Number of members remembered, those that answered last. */
    private static final int HEARD = 16;
    /** Least number of late members that counts. */
    private static final int FEWEST = 3;

    private final int most;
    private final long timeoutMicros;
    private int patience = 1;
    private final int[] heard = new int[HEARD];
    /** One bit for each remembered member: whether its last answer was late. */
    private int late;

    private int heardCount;
    /** Index of the newest member. The oldest one follows it, cyclically. */
    private int last;

    private long changedMicros;

    /** @param most greatest factor, at least 1; 1 turns this off */
    LocalHealth(int most, long timeoutMicros) {
        this.most = most;
        this.timeoutMicros = timeoutMicros;
    }

    /** The present factor for timeouts: 1 on a healthy peer. */
    int patience() {
        return patience;
    }

    /** Whether the last members that answered all did in time, so that it does not matter which they are. */
    boolean allPunctual() {
        return late == 0 && heardCount == HEARD;
    }

    /** The PROBE timer fired with that delay. */
    void woke(long lateMicros, long nowMicros) {
        if (3 * lateMicros >= timeoutMicros) {
            need(2 + lateMicros / timeoutMicros, nowMicros);
        }
        if (patience > 1 && nowMicros - changedMicros >= 2 * timeoutMicros) {
            patience--;
            changedMicros = nowMicros;
        }
    }

    /** A member answered a probe, in time or late. */
    void answered(int from, long roundTripMicros, long nowMicros) {
        if (roundTripMicros > timeoutMicros) {
            count(from, true);
            blameMyself(1 + roundTripMicros / timeoutMicros, nowMicros);
        } else {
            punctual(from);
        }
    }

    /** A member answered in time. The order of such answers between two late ones does not matter. */
    void punctual(int from) {
        if (!allPunctual()) {
            count(from, false);
        }
    }

    /** Partners reach a member that this peer suspected. */
    void wasWrong(int target, long nowMicros) {
        count(target, true);
        blameMyself(patience + 1, nowMicros);
    }

    /** Records the member as the newest, in place of its old entry or the oldest one. */
    private void count(int id, boolean isLate) {
        int at = 0;
        while (at < heardCount && heard[at] != id) {
            at++;
        }
        int place = last;
        if (at < heardCount) {
            // The entries after it move forward by one, cyclically.
            for (place = at; place != last; place = at) {
                at = (place + 1) % heardCount;
                put(place, heard[at], (late >>> at & 1) != 0);
            }
        } else if (heardCount < HEARD) {
            place = heardCount++;
        } else {
            place = (last + 1) % HEARD;
        }
        put(place, id, isLate);
        last = place;
    }

    private void put(int place, int id, boolean isLate) {
        heard[place] = id;
        int bit = 1 << place;
        late = isLate ? (late | bit) : (late & ~bit);
    }

    private void blameMyself(long needed, long nowMicros) {
        if (Integer.bitCount(late) >= FEWEST && 2 * Integer.bitCount(late) > heardCount) {
            need(needed, nowMicros);
        }
    }

    private void need(long needed, long nowMicros) {
        patience = (int) Math.min(most, Math.max(patience, needed));
        changedMicros = nowMicros;
    }
}
