package egoist.node.stream;

import egoist.io.Labels;
import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.RouteReport;
import egoist.node.stream.route.TrafficClass;
import egoist.node.view.MeasuredRoute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Converts a node's measurements of its routes to other members into the {@link MeasuredRoute} records that the node
 * shows to its operator. Each record has a route's round-trip time, loss and throughput, and says which kinds of
 * traffic use the route.
 */
final class MeasuredRoutes {
    private MeasuredRoutes() {}

    static List<MeasuredRoute> of(Map<GlobalId, RouteReport> reports, Map<GlobalId, Route> detours) {
        List<MeasuredRoute> routes = new ArrayList<>();
        reports.forEach((exit, report) ->
                report.routes().forEach(one -> routes.add(route(exit, report, one, detours.get(exit)))));
        return routes;
    }

    private static MeasuredRoute route(
            GlobalId exit, RouteReport report, RouteReport.Measured one, @Nullable Route detour) {
        Map<String, Long> rates = new HashMap<>();
        one.throughput().forEach((traffic, rate) -> rates.put(label(traffic), Math.round(rate)));
        Map<String, String> chosen = new HashMap<>();
        report.choices().forEach((traffic, choice) -> {
            if ((detour == null || traffic == TrafficClass.DATAGRAMS)
                    && choice.route().equals(one.route())) {
                chosen.put(label(traffic), label(choice.reason()));
            }
        });
        if (one.route().equals(detour)) {
            chosen.put(label(TrafficClass.INTERACTIVE), label(Choice.Reason.FAILOVER));
        }

        return new MeasuredRoute(
                exit.toString(), one.route().relayIds(), quality(one.tcp()), quality(one.udp()), rates, chosen);
    }

    private static MeasuredRoute.Quality quality(RouteReport.Quality quality) {
        long nanos = quality.roundTripNanos();
        return new MeasuredRoute.Quality(
                nanos < 0 ? -1 : TimeUnit.NANOSECONDS.toMicros(nanos), quality.outboundLoss(), quality.inboundLoss());
    }

    private static String label(Enum<?> constant) {
        return constant == TrafficClass.DATAGRAMS ? MeasuredRoute.UDP : Labels.of(constant);
    }
}
