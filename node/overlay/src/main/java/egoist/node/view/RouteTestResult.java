package egoist.node.view;

import java.util.List;

/**
 * The result of {@link NodeView#testRoutes}: the delay, loss and throughput from this node to another member. It has
 * one set of measurements for the direct connection, and one for each tested route through relaying members.
 *
 * @param to the member's id
 * @param routes the direct route, followed by the relayed ones
 */
public record RouteTestResult(String to, List<Route> routes) {
    public RouteTestResult {
        routes = List.copyOf(routes);
    }

    /**
     * The measurements of one route. What could not be measured is -1.
     *
     * @param relay the id of the relay, or empty for the direct route; for a path over the links, the ids of its
     *     relays, separated by spaces
     * @param rttMicros the round-trip time without load
     * @param probes the number of datagrams that measured the loss; 0 if the route carries no datagrams
     * @param lossOut the share of datagrams that were lost towards the member, from 0 to 1
     * @param lossIn the share of datagrams that were lost from the member
     * @param bytesPerSecondOut the throughput of one stream towards the member
     * @param bytesPerSecondIn the throughput of one stream from the member
     * @param failure why the route could not be measured completely, or empty
     */
    public record Route(
            String relay,
            long rttMicros,
            int probes,
            double lossOut,
            double lossIn,
            long bytesPerSecondOut,
            long bytesPerSecondIn,
            String failure) {}
}
