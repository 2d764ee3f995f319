package egoist.node.stream.route;

import java.util.List;
import java.util.Map;

/**
 * An immutable snapshot of what a node has measured on its routes to one destination, and of the route that each class
 * of traffic takes.
 *
 * @param routes the measured routes, the direct one first
 * @param choices the route of each class of traffic that has one
 */
public record RouteReport(List<Measured> routes, Map<TrafficClass, Choice> choices) {
    /**
     * The measurements of one route.
     *
     * @param throughput the bytes per second that each bulk class last achieved, if it has used the route
     */
    public record Measured(Route route, Quality tcp, Quality udp, Map<TrafficClass, Double> throughput) {}

    /**
     * The delay and loss of a route for one transport. Unknown values are -1.
     *
     * @param outboundLoss the share of packets lost on the way to the destination, from 0 to 1
     * @param inboundLoss the share of packets lost on the way back
     */
    public record Quality(long roundTripNanos, double outboundLoss, double inboundLoss) {}
}
