package egoist.sim.churn;

import java.util.BitSet;
import java.util.List;

/**
 * Measures how quickly peers join and leave an overlay, as defined in the EGOIST paper (CoNEXT 2008, section 4.4). Each
 * join or departure counts as 1/n, where n is the number of peers present before or after the event, whichever is
 * larger. The churn rate is the sum of these values divided by the observed time. With 50 peers, a rate of 0.01 per
 * second means one event every two seconds.
 *
 * @param perSecond the churn rate
 * @param meanPresent the time-averaged number of present peers
 * @param joins the number of joins
 * @param departures the number of departures
 */
public record ChurnRate(double perSecond, double meanPresent, int joins, int departures) {
    /**
     * Computes the churn rate over an interval.
     *
     * @param events the events of a {@link ChurnModel}, sorted by time
     * @param peers the number of peer ids
     * @throws IllegalArgumentException if the interval is empty
     */
    public static ChurnRate of(List<ChurnEvent> events, int peers, long fromMicros, long untilMicros) {
        if (untilMicros <= fromMicros) {
            throw new IllegalArgumentException("no time from " + fromMicros + " to " + untilMicros + " us");
        }
        BitSet present = atStart(events, peers);
        double sum = 0;
        double peerMicros = 0;
        int joins = 0;
        int departures = 0;
        long last = fromMicros;
        for (ChurnEvent event : events) {
            boolean joining = event.kind() == ChurnEvent.Kind.JOIN;
            if (event.atMicros() >= untilMicros) {
                break;
            }
            if (joining == present.get(event.peer())) {
                continue;
            }
            int before = present.cardinality();
            present.set(event.peer(), joining);
            if (event.atMicros() >= fromMicros) {
                peerMicros += (double) before * (event.atMicros() - last);
                last = event.atMicros();
                sum += 1.0 / Math.max(before, present.cardinality());
                joins += joining ? 1 : 0;
                departures += joining ? 0 : 1;
            }
        }
        peerMicros += (double) present.cardinality() * (untilMicros - last);
        double span = untilMicros - fromMicros;
        return new ChurnRate(sum / (span / 1e6), peerMicros / span, joins, departures);
    }

    /** Returns the peers that are present at the start: all except those whose first event is a join. */
    private static BitSet atStart(List<ChurnEvent> events, int peers) {
        BitSet present = new BitSet(peers);
        present.set(0, peers);
        BitSet seen = new BitSet(peers);
        for (ChurnEvent event : events) {
            if (!seen.get(event.peer())) {
                seen.set(event.peer());
                present.set(event.peer(), event.kind() != ChurnEvent.Kind.JOIN);
            }
        }
        return present;
    }
}
