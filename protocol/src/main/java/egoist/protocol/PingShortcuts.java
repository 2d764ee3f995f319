package egoist.protocol;

/**
 * Lets the simulator recognize messages whose effect is predictable, such as a ping to a healthy peer. It saves time by
 * computing that effect instead of delivering the message. The rules of {@link Environment} apply.
 */
public interface PingShortcuts {
    /** For a driver that delivers every ping. */
    PingShortcuts NONE = new PingShortcuts() {};

    /**
     * Lets the driver predict ("foresee") pings that would change nothing at either end except the measured delay, and
     * so need not be sent. Returns the number predicted. Only a driver that simulates both ends can predict any.
     */
    default int foresee(ForeseenPings pings) {
        return 0;
    }

    /**
     * Reports that a member is <em>regular</em>: it answered a ping within the time that {@link ForeseenPings#allows},
     * and this peer awaits nothing from it. Another pong would only update the measured delay, and a new announcement
     * would not change its membership status.
     */
    default void regular(int member) {}

    /**
     * Reports that a member is no longer {@linkplain #regular regular}, so the simulator may no longer predict its
     * replies instead of delivering them. Predicted pings and pongs in flight to or from that member must now be
     * delivered as messages.
     */
    default void irregular(int member) {}
}
