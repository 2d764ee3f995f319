package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.node.client.Texts;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/**
 * Implements {@code egoist node rtt}, which asks a running node for the round-trip time between two members of the
 * overlay. The output says whether the node has measured that time itself, or has computed it from the link delays that
 * members announce.
 */
@Command(
        name = "rtt",
        description =
                "Prints the round-trip time from this node to A, or between A and B, and how it was" + " determined.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  egoist node rtt n7", "  egoist node rtt n3 n7 --format json"})
final class RttCommand extends Reading {
    @Mixin
    private Ends ends = new Ends();

    RttCommand() {
        super("/v1/rtt");
    }

    @Override
    String path() {
        return super.path() + ends.query();
    }

    @Override
    int exitCode(JsonNode document) {
        return document.has("rttMicros") ? ExitCodes.OK : ExitCodes.ERROR;
    }

    @Override
    void print(JsonNode document, PrintWriter out) {
        String ends = Texts.label(document.path("from")) + " to " + Texts.label(document.path("to"));
        if (!document.path("alive").asBoolean(true)) {
            out.println(ends + ": unknown, because one of them has failed or left");
            return;
        }
        if (!document.has("rttMicros")) {
            String metric = document.path("metric").asString("delay");
            out.println(ends + ": unknown"
                    + (metric.equals("delay")
                            ? ""
                            : "; with the metric " + metric + ", a node knows only its own round trips"));
            return;
        }
        String how = switch (document.path("how").asString()) {
            case "measured" -> "measured by this node";
            case "announced" -> "twice the delay announced for their link";
            default -> "along the paths in the overlay, in both directions";
        };
        out.println(ends + ": " + Texts.micros(document.path("rttMicros")) + " round trip, " + how);
    }
}
