package egoist.node.cli;

import egoist.cli.Columns;
import egoist.protocol.annotation.Internal;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/**
 * Prints the best paths to all members.
 *
 * @hidden
 */
@Internal
@Command(
        name = "routes",
        description = "Prints the best overlay path from this node to each member, and the cost of the direct"
                + " connection.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  egoist node routes", "  egoist node routes --format json"})
public final class RoutesCommand extends Reading {
    RoutesCommand() {
        super("/v1/routes");
    }

    @Override
    void print(JsonNode document, PrintWriter out) {
        String unit = document.path("unit").asString("");
        Columns columns = new Columns("to", ">cost", ">direct", ">hops", "next", "since", "streams");
        for (JsonNode route : document.path("routes")) {
            JsonNode hops = route.path("hops");
            boolean reachable = route.path("reachable").asBoolean();
            columns.row(
                    Texts.label(route.path("to")),
                    reachable ? Texts.cost(route.path("cost"), unit) : "no path",
                    Texts.cost(route.path("directCost"), unit),
                    reachable ? Integer.toString(hops.size()) : "",
                    reachable ? Texts.label(hops.path(0)) : "",
                    route.path("since").asString(""),
                    streams(route.path("streams")));
        }
        columns.print(out);
    }

    /** Describes the route of recent streams to a member; returns an empty string if there were none. */
    private static String streams(JsonNode streamRoute) {
        if (streamRoute.has("relay")) {
            return "by " + Texts.label(streamRoute.path("relay"));
        }
        return streamRoute.isMissingNode() ? "" : "direct";
    }
}
