package egoist.sim.network.transfer;

/**
 * The inputs for simulating data transfers between peers: the speed of each peer's uplink and downlink, how connections
 * share an uplink, and whether TCP's slow start applies. The arrays must not be modified.
 *
 * @param uplinkMbps the uplink rate of each peer id, in Mbit/s; infinite for no limit
 * @param downlinkMbps the downlink rate of each peer id, in Mbit/s; infinite for no limit
 * @param shared whether a peer's connections share its uplink equally; otherwise it sends in the order of submission
 * @param slowStart whether a connection is limited by TCP's congestion window, which is small after a pause
 */
public record SendingSettings(double[] uplinkMbps, double[] downlinkMbps, boolean shared, boolean slowStart) {}
