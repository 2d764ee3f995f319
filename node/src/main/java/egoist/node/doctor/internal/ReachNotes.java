package egoist.node.doctor.internal;

import egoist.node.client.internal.Texts;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Describes for {@code status} and {@code doctor} how a running node is reached, from its status document. */
public final class ReachNotes {
    private static final int MAX_NAMES = 5;

    private static final int MAX_LOST = 10;

    private ReachNotes() {}

    /** Returns one line on how other members reach the node; empty if the node's version does not report it. */
    public static String summary(JsonNode status) {
        if (!status.has("hidden")) {
            return "";
        }
        if (!status.path("hidden").asBoolean()) {
            return "open: other members dial this node";
        }
        JsonNode vias = status.path("vias");
        return vias.isEmpty() ? "hidden" : "hidden: called back through " + names(vias);
    }

    /** Returns the problems that the operator can solve, each with what to set. */
    public static List<String> warnings(JsonNode status) {
        List<String> warnings = new ArrayList<>();
        if (status.path("hidden").asBoolean() && status.path("vias").isEmpty()) {
            warnings.add("no open member of this version is in reach to forward call-back requests;"
                    + " run 'egoist node start' on a machine with an open port");
        }
        JsonNode stranded = status.path("withoutRelay");
        if (!stranded.isEmpty()) {
            warnings.add("streams cannot reach " + names(stranded) + " directly; set relay: all on an open member");
        }
        return warnings;
    }

    private static String names(JsonNode members) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_NAMES, members.size()); i++) {
            names.add(Texts.label(members.path(i)));
        }
        int more = members.size() - names.size();
        return String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
    }

    /** Describes the members that the node has lost most recently. */
    public static List<String> lost(JsonNode status) {
        JsonNode lost = status.path("lost");
        List<String> lines = new ArrayList<>();
        for (JsonNode member : lost.valueStream().limit(MAX_LOST).toList()) {
            lines.add("%s (%s) since %s: %s"
                    .formatted(
                            Texts.label(member),
                            Texts.brief(member.path("id").asString()),
                            member.path("since").asString(),
                            member.path("text").asString()));
        }
        if (lost.size() > MAX_LOST) {
            lines.add("and " + (lost.size() - MAX_LOST) + " more; 'egoist node status --format json' lists all");
        }
        return lines;
    }
}
