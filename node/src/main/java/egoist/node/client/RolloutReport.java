package egoist.node.client;

import egoist.cli.Terminal;
import egoist.config.ErrorWording;
import egoist.node.identity.Deployment;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.PolicyEntry;
import egoist.protocol.metric.Metrics;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reports the progress of {@code egoist node deploy}, which tells all members of an overlay to switch to a new
 * neighbour selection policy or number of links. The report groups the members, for example into those that have
 * switched, have failed to switch, or are offline. It also compares the mean cost of the overlay's paths before and
 * after the change.
 *
 * @param deployment the signed change of policy and k
 * @param document the latest API response {@code /v1/deployment}
 * @param start the same response just before the change was signed; null if an earlier command has signed it
 */
public record RolloutReport(
        Deployment deployment, JsonNode document, @Nullable JsonNode start) {
    /** The groups of members in the report. */
    private enum Group {
        SWITCHED("switched", ""),
        OWN_SETTINGS(
                "keep their own settings",
                "Such a member follows once its operator removes that setting; 'egoist node config show --origin' there"
                        + " shows where it is. A policy that needs a full view is not followed with a partial one."
                        + " A node that a Java program has started never follows."),
        FAILED("cannot run it", "'egoist node status' on such a member gives the reason."),
        WAITING("not switched yet", "'egoist node deploy --check' shows this report again."),
        CUT_OFF("out of reach since it was signed", "Unless they have failed, it has cut them off."),
        ABSENT("absent", "They follow when they return."),
        LATER(
                "have a later deployment",
                "This one is outdated. To replace that one, deploy your --policy and --k again."),
        IMPLAUSIBLE(
                "report an impossible deployment", "No clock gives its number. Check those machines, or remove them.");

        private final String heading;
        private final String advice;

        Group(String heading, String advice) {
            this.heading = heading;
            this.advice = advice;
        }
    }

    private Group groupOf(JsonNode member) {
        long number = member.path("number").asLong(0);
        String stage = number == deployment.number() ? member.path("stage").asString("") : "";
        // A member that knows the new deployment has run since, even if the previous deployment had cut it off.
        boolean hasRun = wasRunning(member) || (start != null && !stage.isEmpty());
        if (isSilent(member) && (hasRun || stage.equals("waiting"))) {
            return Group.CUT_OFF;
        }
        if (number > deployment.number()) {
            return number > Deployment.MAX_REPORTED ? Group.IMPLAUSIBLE : Group.LATER;
        }
        return switch (stage) {
            case "switched" -> Group.SWITCHED;
            case "own-settings" -> Group.OWN_SETTINGS;
            case "failed" -> Group.FAILED;
            default -> member.path("alive").asBoolean() ? Group.WAITING : Group.ABSENT;
        };
    }

    /** Returns whether a member is gone without having announced that. */
    private static boolean isSilent(JsonNode member) {
        return !member.path("alive").asBoolean() && !member.path("left").asBoolean(false);
    }

    private boolean wasRunning(JsonNode member) {
        return start != null
                && start.path("members")
                        .valueStream()
                        .anyMatch(one -> one.path("id").equals(member.path("id"))
                                && one.path("alive").asBoolean());
    }

    private List<JsonNode> members(Group group) {
        return document.path("members")
                .valueStream()
                .filter(member -> groupOf(member) == group)
                .toList();
    }

    /** Returns whether no running member is still to switch. */
    public boolean isComplete() {
        return members(Group.WAITING).isEmpty();
    }

    /** Returns whether a member cannot run the deployment, or has a later one. */
    public boolean hasFailures() {
        return Stream.of(Group.FAILED, Group.LATER, Group.IMPLAUSIBLE)
                .anyMatch(group -> !members(group).isEmpty());
    }

    /** Describes the paths and members that have gone missing since the deployment was signed, if any. */
    public Optional<String> damage() {
        // A deployment records a cost only if no path was missing.
        long before = start != null
                ? start.path("missingPaths").asLong(0)
                : deployment.costBefore().isPresent() ? 0 : Long.MAX_VALUE;
        long lost = document.path("missingPaths").asLong(0) - before;
        List<String> parts = new ArrayList<>();
        if (lost > 0) {
            parts.add(ErrorWording.count(lost, "path"));
        }
        if (!members(Group.CUT_OFF).isEmpty()) {
            parts.add(ErrorWording.count(members(Group.CUT_OFF).size(), "member"));
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(" and ", parts) + " went missing after this deployment");
    }

    public String progress() {
        return members(Group.SWITCHED).size() + " of "
                + ErrorWording.count(document.path("members").size(), "member") + " switched";
    }

    /**
     * Prints the members by their state, and the cost of paths.
     *
     * @param improving the time for which the new policy may still improve its links; 0 or less once it has had its epochs
     */
    public void print(PrintWriter out, Duration improving) {
        for (Group group : Group.values()) {
            String names = members(group).stream()
                    .map(member -> name(member) + remark(member, group))
                    .collect(Collectors.joining(", "));
            if (!names.isEmpty()) {
                Terminal.say(out, group.heading + ": " + PolicyEntry.printable(names));
            }
            if (!names.isEmpty() && !group.advice.isEmpty()) {
                Terminal.say(out, "  " + group.advice);
            }
        }
        boolean settled = document.has("settledCost") || improving.compareTo(Duration.ZERO) <= 0;
        Terminal.say(out, "mean path cost: " + costs(settled));
        if (!settled && isComplete()) {
            Terminal.say(
                    out,
                    "  The links are still settling. Run 'egoist node deploy --check' in "
                            + ErrorWording.count(improving.toMinutes() + 1, "minute") + ".");
        }
    }

    private String remark(JsonNode member, Group group) {
        if (group == Group.OWN_SETTINGS) {
            return " (" + ownSettings(member) + ")";
        }
        return group == Group.SWITCHED && isSilent(member) ? " (now out of reach)" : "";
    }

    private static String name(JsonNode member) {
        String name = member.path("name").asString("");
        return name.isEmpty() ? member.path("id").asString() : name;
    }

    /** Returns the settings in which a member differs from the deployment. */
    private String ownSettings(JsonNode member) {
        String policy =
                member.path("policyEntry").asString(member.path("policy").asString());
        String degree = member.path("k").asString(LinkSettings.UNKNOWN);
        List<String> own = new ArrayList<>();
        if (!policy.equals(deployment.links().policy().yaml())) {
            own.add("policy " + policy);
        }
        if (!degree.equals(String.valueOf(deployment.links().degree()))) {
            own.add("k " + degree);
        }
        return own.isEmpty() ? "set by its program" : String.join(", ", own);
    }

    private String costs(boolean settled) {
        long before = deployment.costBefore().orElse(0);
        long now = document.path("meanCost").asLong(0);
        long missing = document.path("missingPaths").asLong(0);
        String text = cost(before) + " before, " + cost(now) + " now"
                + (document.path("metric").asString().equals("delay") ? ", one way" : "");
        long judged = document.path("settledCost").asLong(0);
        if (before > 0 && judged > 0) { // later crashes and joins change only the present cost
            String lack = missing > 0 ? " with " + ErrorWording.count(missing, "path") + " missing" : "";
            return text + lack + "; " + cost(judged) + " when it had settled" + change(before, judged, "");
        }
        if (!isComplete()) {
            return text + ", while members are still to switch";
        }
        if (missing > 0) {
            return text + ", but " + missing + " of the paths between running members are missing";
        }
        // Fewer members have shorter paths, which is no gain.
        if (!members(Group.CUT_OFF).isEmpty()
                || members(Group.SWITCHED).stream().anyMatch(RolloutReport::isSilent)) {
            return text + ", without the members that are out of reach";
        }
        return before > 0 && now > 0 ? text + change(before, now, settled ? "" : " so far") : text;
    }

    private static String change(long before, long after, String remark) {
        return String.format(Locale.ROOT, " (%+.1f %%%s)", 100.0 * (after - before) / before, remark);
    }

    private String cost(long thousandths) {
        String unit = Metrics.unit(document.path("metric").asString());
        return thousandths == 0
                ? LinkSettings.UNKNOWN
                : String.format(Locale.ROOT, "%.1f %s", thousandths / 1000.0, unit)
                        .strip();
    }
}
