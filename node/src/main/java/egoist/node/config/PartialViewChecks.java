package egoist.node.config;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.node.PartialViewSettings;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.StreamRules;
import egoist.protocol.PartialViewNeeds;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Applies {@link PartialViewSettings} to a node's configuration. With a partial view, it replaces the defaults that need
 * all links, and reports such values if the operator has chosen them.
 */
final class PartialViewChecks {
    private PartialViewChecks() {}

    static boolean isPartial(Section root) {
        return root.has("protocol")
                && root.sound("protocol")
                && root.section("protocol").parameters().choice("view").equals("partial");
    }

    static Map<String, Object> defaults(Section root) {
        boolean needsRule = isPartial(root)
                && root.sound(MessageKeys.BLOCK)
                && root.section(MessageKeys.BLOCK).origin("forwarding").isDefault();
        return needsRule ? Map.of(MessageKeys.BLOCK + ".forwarding", PartialViewSettings.FORWARDING) : Map.of();
    }

    static List<Problem> problems(Section root) {
        List<Problem> problems = new ArrayList<>();
        WiringPolicy policy =
                root.sound("policy") ? root.made("policy", NodeFormat.POLICIES, WiringPolicy.class) : null;
        if (!isPartial(root)) {
            if (policy != null && root.sound("protocol") && Budgeted.kbpsOf(policy) > 0) {
                problems.add(refusal(
                        root,
                        "policy",
                        "'budget-kbps' must be 0: only a node with 'protocol.view: partial' keeps a budget"));
            }
            return problems;
        }
        if (policy != null) {
            PartialViewNeeds.refusal(policy)
                    .ifPresent(why -> problems.add(root.problem(
                            ConfigCodes.NOT_TOGETHER,
                            "policy",
                            root.selection("policy").name() + " " + why,
                            "choose " + PartialViewSettings.POLICY
                                    + " or another policy that declares what it reads")));
        }
        if (root.sound("journal") && !root.parameters().text("journal").isEmpty()) {
            problems.add(refusal(root, "journal", PartialViewSettings.NO_JOURNAL));
        }
        for (String key : root.sound("links") ? List.of("exclude", "bias") : List.<String>of()) {
            if (!root.section("links").parameters().text(key).isBlank()) {
                problems.add(refusal(root.section("links"), key, PartialViewSettings.NO_LINK_RULES));
            }
        }
        if (root.sound("forward") && followsLinks(root.parameters().text("forward"))) {
            problems.add(refusal(root, "forward", PartialViewSettings.NO_ROUTES_OVER_LINKS));
        }
        if (root.sound(MessageKeys.BLOCK)) {
            Section messages = root.section(MessageKeys.BLOCK);
            if (messages.selection("forwarding")
                    .create(ForwardingRules.registry())
                    .needsOverlay()) {
                problems.add(refusal(messages, "forwarding", PartialViewSettings.NO_TREES));
            }
        }
        return problems;
    }

    private static boolean followsLinks(String forwards) {
        try {
            return StreamRules.forwards(forwards).stream().anyMatch(Forward::followsLinks);
        } catch (IllegalArgumentException e) {
            return false; // NodeChecks reports the syntax
        }
    }

    private static Problem refusal(Section section, String key, String message) {
        return section.problem(ConfigCodes.NOT_TOGETHER, key, message);
    }
}
