package egoist.sim.input;

/**
 * Computes the great-circle distance between two locations on the earth. It also defines the delay per kilometre of
 * light in optical fibre.
 */
public final class GreatCircle {
    private static final double EARTH_RADIUS_KM = 6371.0;

    /** The delay of light in fibre, where it travels at two thirds of 299,792 km/s. */
    public static final double MICROS_PER_KM = 1.5e6 / 299_792.458;

    private GreatCircle() {}

    /** Returns the one-way delay of light in fibre over a distance, at least 1 µs. */
    public static int micros(double kilometres) {
        return (int) Math.max(1, Math.round(kilometres * MICROS_PER_KM));
    }

    /** Returns the distance between two locations given in degrees, by the haversine formula. */
    public static double kilometres(double latitude, double longitude, double toLatitude, double toLongitude) {
        double a = StrictMath.toRadians(latitude);
        double b = StrictMath.toRadians(toLatitude);
        double upDown = StrictMath.sin((b - a) / 2);
        double sideways = StrictMath.sin(StrictMath.toRadians(toLongitude - longitude) / 2);
        double h = upDown * upDown + StrictMath.cos(a) * StrictMath.cos(b) * sideways * sideways;
        return 2 * EARTH_RADIUS_KM * StrictMath.asin(Math.sqrt(Math.min(1, h)));
    }
}
