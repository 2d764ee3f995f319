package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Seconds;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.ErrorWording;
import egoist.io.DurationText;
import egoist.node.client.NodeExitCodes;
import egoist.node.client.Texts;
import egoist.node.doctor.MessageNotes;
import egoist.node.doctor.ReachNotes;
import egoist.node.identity.LinkSettings;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * Implements {@code egoist node status}, which prints a summary of a running node: its name and addresses, its links,
 * the number of members, and its current problems. The exit code tells scripts whether the node is ready, that is, has
 * joined the overlay and can carry traffic.
 */
@Command(
        name = "status",
        description = "Prints the state of the node. Exits with 3 if the node is not ready.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  egoist node status", "  egoist node status --wait 30 && echo ready"})
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class StatusCommand extends Reading {
    private static final long PAUSE_MILLIS = 250;
    private static final Duration SOON = Duration.ofDays(60);

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            converter = Seconds.AsInt.class,
            defaultValue = "0",
            description = "Wait up to this many seconds for the node to respond and become ready.")
    private int waitSeconds;

    @Option(
            names = "--alive",
            description = "Only check that the node is running, with or without links, and exit with 0 if so. For"
                    + " health checks.")
    private boolean alive;

    StatusCommand() {
        super("/v1/status");
    }

    @Override
    JsonNode fetch() {
        if (alive) {
            return client().health();
        }
        long deadline = System.nanoTime() + waitSeconds * 1_000_000_000L;
        while (true) {
            boolean last = System.nanoTime() >= deadline;
            try {
                JsonNode document = super.fetch();
                if (last || document.path("ready").asBoolean()) {
                    return document;
                }
            } catch (UserError e) {
                if (last || e.exitCode() != NodeExitCodes.UNREACHABLE) {
                    throw e;
                }
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(ExitCodes.ERROR, "interrupted");
        }
    }

    @Override
    int exitCode(JsonNode document) {
        return document.path(alive ? "alive" : "ready").asBoolean() ? ExitCodes.OK : NodeExitCodes.NOT_READY;
    }

    @Override
    void print(JsonNode status, PrintWriter out) {
        if (alive) {
            out.println(status.path("text").asString());
            return;
        }
        String unit = status.path("unit").asString("");
        boolean ready = status.path("ready").asBoolean();
        line(
                out,
                "node",
                status.path("name").asString() + " (" + status.path("id").asString() + ")");
        line(
                out,
                "state",
                ready ? "ready" : "not ready: " + status.path("notReady").asString(""));
        line(
                out,
                "overlay",
                status.path("overlay").asString() + ", as "
                        + status.path("role").asString());
        line(out, "address", addresses(status));
        if (!ReachNotes.summary(status).isEmpty()) {
            line(out, "reach", ReachNotes.summary(status));
        }
        line(out, "up", DurationText.age(status.path("uptimeSeconds").asLong()));
        if (status.path("role").asString("").equals("bootstrap")) {
            line(out, "members", status.path("members").asInt() + "; a bootstrap node has no links of its own");
        } else {
            wiring(status, unit, out);
        }
        ReachNotes.lost(status).forEach(member -> line(out, "lost", member));
        ReachNotes.former(status).ifPresent(text -> line(out, "former", text));
        ReachNotes.seeds(status).forEach(seed -> line(out, "seed", seed));
        if (!MessageNotes.topics(status).isEmpty()) {
            line(out, "topics", MessageNotes.topics(status));
        }
        if (!MessageNotes.mqtt(status).isEmpty()) {
            line(out, "mqtt", MessageNotes.mqtt(status));
        }
        if (!MessageNotes.traffic(status).isEmpty()) {
            line(out, "messages", MessageNotes.traffic(status));
        }
        MessageNotes.behind(status).forEach(source -> line(out, "behind", source));
        String ends = status.path("certificateEnds").asString("");
        if (!ends.isEmpty() && Instant.parse(ends).isBefore(Instant.now().plus(SOON))) {
            line(out, "expires", ends + " (certificate)");
        }
        for (JsonNode refusal : status.path("refusals")) {
            line(
                    out,
                    "refusal",
                    refusal.path("text").asString() + "; next attempt in "
                            + DurationText.age(refusal.path("againSeconds").asLong()));
        }
        Stream.of(
                        status.path("problems")
                                .valueStream()
                                .map(problem -> problem.path("text").asString()),
                        status.path("accessWarnings").valueStream().map(JsonNode::asString),
                        ReachNotes.warnings(status).stream(),
                        status.path("namesakes").valueStream().map(JsonNode::asString))
                .flatMap(warnings -> warnings)
                .distinct()
                .forEach(warning -> line(out, "warning", warning));
        if (status.path("insecure").asBoolean()) {
            line(out, "warning", "any node can join this overlay, because it uses neither certificates nor a key");
        }
    }

    private static String addresses(JsonNode status) {
        List<String> all = new ArrayList<>();
        status.path("addresses").forEach(address -> all.add(address.asString()));
        return all.isEmpty() ? status.path("advertise").asString() : String.join(", ", all);
    }

    private static void wiring(JsonNode status, String unit, PrintWriter out) {
        String direction = status.has("bothWays")
                ? ", links " + LinkSettings.direction(status.path("bothWays").asBoolean())
                : "";
        line(
                out,
                "policy",
                status.path("policyEntry").asString(status.path("policy").asString()) + " on "
                        + status.path("metric").asString() + ", k "
                        + status.path("k").asInt() + direction + ", every "
                        + status.path("epochSeconds").asDouble() + " s");
        status.path("policyRecords")
                .forEachEntry((name, value) -> line(out, "recorded", name + " = " + value.asDouble()));
        line(
                out,
                "links",
                status.path("outLinks").asInt() + " out, "
                        + status.path("inLinks").asInt() + " in, changed "
                        + ErrorWording.count(
                                status.path("counts").path("rewirings").asLong(), "time"));
        int slower = status.path("doubtedLinks").asInt(0);
        if (slower > 0) {
            line(out, "probes", "found " + slower + " of the other nodes' links slower than announced");
        }
        if (status.path("ringLinks").asInt(0) > 0) {
            line(
                    out,
                    "ring",
                    "holds " + status.path("ringLinks").asInt() + " of this node's "
                            + status.path("outLinks").asInt()
                            + " links, which the policy did not choose; it keeps the overlay connected");
        }
        if (status.path("view").asString("full").equals("partial")) {
            line(out, "members", status.path("members").asString());
            line(out, "view", "partial; 'egoist node routes' asks the members for their links");
            return;
        }
        line(
                out,
                "members",
                status.path("members").asInt() + ", measured "
                        + status.path("measured").asInt() + ", announced "
                        + status.path("announced").asInt());
        JsonNode cost = status.path("cost");
        line(
                out,
                "paths",
                "mean " + Texts.cost(cost.path("meanPath"), unit) + ", direct "
                        + Texts.cost(cost.path("meanDirect"), unit) + Texts.oneWay(unit) + ", "
                        + cost.path("unreachable").asInt()
                        + " unreachable");
    }

    private static void line(PrintWriter out, String title, String text) {
        Terminal.say(out, String.format("%-9s", title), text);
    }
}
