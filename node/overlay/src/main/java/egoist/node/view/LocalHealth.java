package egoist.node.view;

/**
 * Reports how much this node is delayed because its own machine is overloaded or was suspended. A node that is delayed
 * extends its timeouts, so that it does not wrongly declare other nodes failed.
 *
 * @param lateMicros the maximum recent lateness of the peer's timers, decaying over a minute; near 0 on a healthy
 *     machine
 * @param stalledMicros the total time for which the process was stalled, during which the peer's clock stopped too
 * @param patience the factor applied to the peer's timeouts; 1 on a healthy machine
 */
public record LocalHealth(long lateMicros, long stalledMicros, int patience) {}
