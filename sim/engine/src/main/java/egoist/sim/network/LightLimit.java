package egoist.sim.network;

import egoist.sim.input.GreatCircle;
import egoist.sim.network.JitterModel.Jitter;

/**
 * Wraps a jitter model so that it cannot reduce the delay between two peers below the time that light in fibre needs
 * between their locations. This matters if the delays without jitter are already close to that physical limit.
 *
 * @param points three coordinates for each peer, on a sphere of diameter 1; NaN if its place is unknown
 */
record LightLimit(Jitter jitter, double[] points) implements Jitter {
    /** The delay of light between two opposite places. */
    private static final double HALF_WAY_MICROS = GreatCircle.kilometres(0, 0, 0, 180) * GreatCircle.MICROS_PER_KM;

    static Jitter of(Jitter jitter, Placement placement) {
        if (!jitter.changes()) {
            return jitter;
        }
        double[] points = new double[3 * placement.peers()];
        for (int peer = 0; peer < placement.peers(); peer++) {
            double latitude = StrictMath.toRadians(placement.place(peer).latitudeDegrees());
            double longitude = StrictMath.toRadians(placement.place(peer).longitudeDegrees());
            points[3 * peer] = StrictMath.cos(latitude) * StrictMath.cos(longitude) / 2;
            points[3 * peer + 1] = StrictMath.cos(latitude) * StrictMath.sin(longitude) / 2;
            points[3 * peer + 2] = StrictMath.sin(latitude) / 2;
        }
        return new LightLimit(jitter, points);
    }

    @Override
    public int linkMicros(int baseMicros, int from, int to, long atMicros) {
        int micros = jitter.linkMicros(baseMicros, from, to, atMicros);
        return micros >= baseMicros ? micros : Math.max(micros, Math.min(baseMicros, lightMicros(from, to)));
    }

    /** Returns a slight overestimate of the delay of light in fibre between two peers, or 0 if a place is unknown. */
    private int lightMicros(int from, int to) {
        double x = points[3 * from] - points[3 * to];
        double y = points[3 * from + 1] - points[3 * to + 1];
        double z = points[3 * from + 2] - points[3 * to + 2];
        double chord = Math.sqrt(x * x + y * y + z * z);
        // This is never below the arc, asin(chord), which would be too slow to compute for every message.
        double arc = chord + (Math.PI / 2 - 1) * chord * chord * chord;
        return Double.isNaN(arc) ? 0 : (int) Math.ceil(HALF_WAY_MICROS * arc / (Math.PI / 2));
    }

    @Override
    public boolean changes() {
        return true;
    }

    @Override
    public boolean delaysMessages() {
        return jitter.delaysMessages();
    }

    @Override
    public int messageMicros(int linkMicros, int from, int to, long atMicros) {
        return jitter.messageMicros(linkMicros, from, to, atMicros);
    }
}
