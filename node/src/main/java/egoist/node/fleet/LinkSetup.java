package egoist.node.fleet;

import egoist.cli.UserError;
import egoist.io.Shell;
import egoist.node.config.LinkDefaults;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeFormat;
import egoist.node.doctor.DegreeNotes;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.PolicyEntry;
import egoist.program.NodePrograms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Writes into a node's configuration file the settings by which the node chooses its neighbours, such as the policy and
 * the number of links. It is used when the node creates or joins an overlay. Each setting that the operator has not
 * chosen is inherited from the node that sent the invitation, or gets its default if the overlay is new. A
 * comment in the file lists the inherited values, so that later commands can tell them from the operator's own choices.
 */
public final class LinkSetup {
    /** The settings of an overlay whose tokens state only that its links carry traffic both ways. */
    private static final TokenLinks EARLIER_OVERLAY = new TokenLinks(
            true, Map.of("policy.policy", LinkDefaults.ONE_WAY_POLICY, "policy.links", "both-ways", "k", "6"));

    /**
     * Begins the comment that lists the inherited values. A setting that differs from this list was edited by the
     * operator.
     */
    private static final String INHERITED = "# inherited from the overlay: ";

    private final ConfigFile text;
    private final NodeConfig given;
    private final boolean example;
    private final Map<String, String> defaults = new HashMap<>();

    /**
     * @param given the settings of the command line and the environment
     * @param example whether the text is the package's example, whose values nobody has chosen
     */
    LinkSetup(ConfigFile text, NodeConfig given, boolean example) {
        this.text = text;
        this.given = given;
        this.example = example;
        NodeFormat.settings().forEach(setting -> defaults.put(setting.path(), setting.defaultValue()));
    }

    /**
     * Writes the policy and k of the node that creates an overlay. They apply to the whole overlay, so they are marked
     * as inherited even if the command line gives them, and a deployment replaces them. A policy that is a user's
     * program is not marked, and neither is a value that the operator wrote into the package's example file.
     *
     * @param planned the settings of the file and the command line together
     */
    public void found(NodeConfig planned) {
        Map<String, String> inherited = inheritedIn(text);
        TokenLinks.of(planned).stated().forEach((key, value) -> {
            boolean isOverlays =
                    key.equals("k") || (key.equals("policy") && planned.recipe().own() == null);
            boolean isInFile = given(key).isEmpty() && chosen(key).isPresent();
            if (isOverlays && !isInFile) {
                text.setYaml(key, value);
                inherited.put(key, value);
            }
        });
        markInherited(inherited);
    }

    /**
     * Writes the settings of a token. A token of an earlier version states only whether links are used both ways.
     *
     * @throws UserError if this node is set to the other view
     */
    public void join(TokenLinks inviter) {
        String view = inviter.view().toString();
        if (!chosen(NodeFormat.VIEW).orElse(view).equals(view)) {
            throw new UserError(
                    "the token's overlay has " + view + " views, and its members refuse a node with another view:"
                            + " omit --view, or remove protocol.view from this node's file. If the overlay has switched"
                            + " since the token was made, get a new one from 'egoist node invite'");
        }
        if (!inviter.values().isEmpty()) {
            inherit(inviter);
        } else if (inviter.bothWays() && !rulesOutTwoWayLinks()) {
            inherit(EARLIER_OVERLAY);
        }
    }

    private boolean rulesOutTwoWayLinks() {
        boolean fewLinks = chosen("k")
                .filter(k -> k.matches("[0-9]") && Integer.parseInt(k) < LinkDefaults.MIN_TWO_WAY_DEGREE)
                .isPresent();
        return fewLinks
                || chosen("policy").isPresent()
                || !chosen("metric").orElse("delay").equals("delay");
    }

    private void inherit(TokenLinks overlay) {
        Map<String, String> inherited = inherited();
        overlay.accepted().forEach((key, value) -> {
            if (chosen(key).isEmpty()) {
                text.setYaml(key, value);
                inherited.put(key, value);
            }
        });
        markInherited(inherited);
    }

    /**
     * Removes the settings that the node inherited from an earlier overlay, unless the next overlay has the same
     * values.
     */
    public void leaveOverlay(TokenLinks next) {
        Map<String, String> kept = new LinkedHashMap<>();
        inherited().forEach((key, value) -> {
            if (value.equals(next.stated().get(key))) {
                kept.put(key, value);
            } else {
                text.remove(key);
            }
        });
        markInherited(kept);
    }

    private void markInherited(Map<String, String> settings) {
        text.setComment(
                INHERITED,
                settings.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .collect(Collectors.joining("; ")));
    }

    /** Returns the inherited settings that the operator has not changed. */
    private Map<String, String> inherited() {
        Map<String, String> unchanged = inheritedIn(text);
        unchanged.keySet().removeIf(key -> given(key).isPresent());
        return unchanged;
    }

    /** Returns the settings that a file marks as inherited, and still has as they were written. */
    static Map<String, String> inheritedIn(ConfigFile text) {
        // Versions up to 0.11 wrote only these two, and no comment.
        String earlier = text.isWrittenAs("policy", DegreeNotes.BOTH_WAYS_POLICY)
                ? "policy=" + DegreeNotes.BOTH_WAYS_POLICY + "; k=6"
                : "";
        Map<String, String> unchanged = new LinkedHashMap<>();
        for (String setting : text.comment(INHERITED).orElse(earlier).split("; ", -1)) {
            String[] parts = setting.split("=", 2);
            if (parts.length == 2 && text.isWrittenAs(parts[0], parts[1])) {
                unchanged.put(parts[0], parts[1]);
            }
        }
        return unchanged;
    }

    /** Returns the value that the command line, the environment or the file gives a setting. */
    private Optional<String> chosen(String key) {
        // An entry with options has its name under policy.policy or metric.metric.
        String written = text.has(key + "." + key) ? key + "." + key : key;
        return given(key)
                .or(() -> text.get(written)
                        .filter(value -> !example || !written.equals(key) || !value.equals(defaults.get(key))));
    }

    private Optional<String> given(String key) {
        return given.settings().stream()
                .filter(one -> (one.path() + ".").startsWith(key + ".")
                        && !one.origin().isDefault())
                .map(one -> one.value())
                .findFirst();
    }

    /**
     * Returns a line that describes the node's link settings, and notes on the token's settings that were not applied.
     */
    public List<String> report(TokenLinks inviter, NodeConfig config, Path file) {
        Map<String, String> own = TokenLinks.of(config).canonical();
        NodeConfig deployed = DeployedConfig.stored(config);
        LinkSettings links = LinkSettings.of(deployed.recipe());
        String runs = links.text()
                + own.entrySet().stream()
                        .filter(one -> one.getKey().startsWith("protocol.")
                                && !one.getValue().equals(defaults.get(one.getKey())))
                        .map(one -> ", " + one.getKey() + " " + one.getValue())
                        .collect(Collectors.joining());
        if (inviter.values().isEmpty()) {
            return List.of("the token does not name the inviter's policy; this node runs " + runs);
        }
        Map<String, String> stated = inviter.canonical();
        List<String> different = Stream.concat(stated.keySet().stream(), own.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(
                        stated.getOrDefault(key, defaults.get(key)), own.getOrDefault(key, defaults.get(key))))
                .toList();
        List<String> lines = new ArrayList<>();
        String exceptions = different.isEmpty() ? "" : ", except for " + String.join(", ", different);
        lines.add((links.equals(LinkSettings.of(config.recipe()))
                        ? "links as its inviter does" + exceptions
                        : "follows the overlay's latest deployment")
                + ": " + runs);
        Map<String, String> accepted = inviter.accepted();
        Map<String, String> effective = TokenLinks.of(deployed).canonical();
        List<String> overridden = new ArrayList<>();
        for (String key : different) {
            if (key.equals("policy") && NodePrograms.isProgram(inviter.policy().name())) {
                lines.add(programNote(inviter.policy(), deployed, file));
            } else if (!Objects.equals(inviter.stated().get(key), accepted.get(key))) {
                lines.add("note: this version does not take '" + key + ": " + stated.get(key) + "' from a token");
            } else if (Objects.equals(own.get(key), effective.get(key))) { // or else a deployment has decided it
                overridden.add("'" + key + ": " + stated.getOrDefault(key, defaults.get(key)) + "'");
            }
        }
        if (!overridden.isEmpty()) {
            lines.add("note: this node's own flags, variables and file win over the inviter's "
                    + String.join(", ", overridden));
        }
        return lines.stream().map(PolicyEntry::printable).toList();
    }

    /**
     * Returns a note if no other member has the token's policy and k, as after a change of the overlay's policy.
     *
     * @param members the items of {@code /v1/members}
     */
    public static Optional<String> staleNote(TokenLinks token, JsonNode members) {
        List<JsonNode> others = members.valueStream()
                .filter(member -> !member.path("self").asBoolean(false)
                        && member.path("state").asString("").equals("alive")
                        && member.has("policyEntry"))
                .toList();
        if (token.values().isEmpty() || others.stream().anyMatch(token::describes)) {
            return Optional.empty();
        }
        return others.stream()
                .findFirst()
                .map(member -> PolicyEntry.printable("the token may be out of date: no other member reports its"
                        + " policy and k, and " + member.path("name").asString("") + " runs "
                        + member.path("policyEntry").asString("") + " with k "
                        + member.path("k").asInt(0)
                        + ". This node follows if that was deployed; compare them in 'egoist node members'"));
    }

    private static String programNote(PolicyEntry policy, NodeConfig config, Path file) {
        String folder = Shell.word(file.toAbsolutePath().resolveSibling("").normalize());
        return "note: a token carries no code. If you trust the inviter's " + PolicyEntry.yaml(policy.name())
                + ", copy it to " + folder
                + (policy.name().matches(".*\\.(java|jar)")
                        ? " with any 'jars' that it needs"
                        : ", run 'egoist sim allow " + folder + "'")
                + ", set 'policy: " + policy.yaml() + "' in " + file + ", and reload the node. Until then it runs "
                + PolicyEntry.of(config.recipe()).yaml();
    }
}
