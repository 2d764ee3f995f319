package egoist.node.stream.route;

/**
 * Limits how often a node moves a bulk transfer to another route in order to measure that route's throughput. Such a
 * <em>trial</em> delays the transfer if the tested route is slower. This class adds up these delays, and postpones
 * further trials so that the delays remain a small share of the transfer's duration. That duration and the waits
 * between trials are measured only while the transfer is active.
 *
 * <p>The delay that a trial causes is its <em>cost</em>. The costs add up to a debt, which falls by 18 ms for each
 * second of the transfer. When a trial may start depends on its reason:
 *
 * <ul>
 *   <li>The direct route is tried at once if it has never been measured.
 *   <li>A relayed route that has never been measured is tried once its possible gain is eight times the trial's cost.
 *       The possible gain is the time that the route, at its best possible rate, would have saved since the previous
 *       trial. The factor of eight doubles after each such trial.
 *   <li>If the throughput has fallen sharply, or is clearly below that of another route, the trial starts after a short
 *       wait. That wait is 2 s at first, and doubles after each such trial.
 *   <li>Otherwise a trial only checks whether another route has improved. It starts when the debt is zero, and after a
 *       wait that doubles each time, from 1 minute up to 30 minutes.
 * </ul>
 */
final class TrialBudget {
    /** The share of a transfer's time that trials may cost in the long run. It leaves room for the pings. */
    private static final double SHARE = 0.018;
    /** The cost that trials may run up in advance when there is reason to expect a better route. */
    private static final double MAX_DEBT = 12;
    /** An untried route is tried once it could have gained this multiple of the trial's cost. */
    private static final double PAYBACK = 8;
    /** The largest gain that is assumed of an untried route. */
    private static final double MAX_ASSUMED_GAIN = 5;

    private static final double FIRST_ROUTINE_PAUSE = 60;
    private static final double FIRST_ALARM_PAUSE = 2;
    private static final double MAX_PAUSE = 1800;

    /** What prompts a trial. */
    enum Cause {
        UNTRIED,
        /** The route in use has fallen far below its own earlier throughput, or below another route's. */
        ALARM,
        /** Nothing has changed on the route in use, but another route may have improved. */
        ROUTINE
    }

    private double debt;
    private double sinceTrial;
    private double routinePause = FIRST_ROUTINE_PAUSE;
    private double alarmPause = FIRST_ALARM_PAUSE;
    private double untriedFactor = 1;

    void elapse(double seconds) {
        sinceTrial += seconds;
        debt = Math.max(0, debt - SHARE * seconds);
    }

    /**
     * Returns whether to try a route for the first time. The less it can gain, the longer the transfer must have lasted.
     *
     * @param gain the factor by which the route's rate limit exceeds the present throughput
     * @param cost the cost of the trial if the route turns out to be useless
     */
    boolean allowsUntried(double gain, double cost) {
        double possibleGain = sinceTrial * (Math.min(gain, MAX_ASSUMED_GAIN) - 1);
        return debt <= MAX_DEBT && possibleGain >= untriedFactor * PAYBACK * cost;
    }

    boolean allowsAlarm() {
        return debt <= MAX_DEBT && sinceTrial >= alarmPause;
    }

    boolean allowsRoutine() {
        return debt == 0 && sinceTrial >= routinePause;
    }

    /** Charges a trial that changed little or nothing, and makes the next one of its kind wait longer. */
    void charge(Cause cause, double cost) {
        debt += cost;
        sinceTrial = 0;
        switch (cause) {
            case UNTRIED -> untriedFactor *= 2;
            case ALARM -> alarmPause = Math.min(MAX_PAUSE, 2 * alarmPause);
            case ROUTINE -> {
                routinePause = Math.min(MAX_PAUSE, 2 * routinePause);
                alarmPause = Math.max(FIRST_ALARM_PAUSE, alarmPause / 2);
            }
        }
    }

    /** Starts afresh, because a trial has gained far more than trials cost. */
    void reset() {
        debt = 0;
        sinceTrial = 0;
        routinePause = FIRST_ROUTINE_PAUSE;
        alarmPause = FIRST_ALARM_PAUSE;
        untriedFactor = 1;
    }
}
