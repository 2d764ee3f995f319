package egoist.node.fleet;

import egoist.config.Origin;
import egoist.config.Setting;
import egoist.node.PartialViewSettings;
import egoist.node.client.RunningNode;
import egoist.node.config.LinkDefaults;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeFormat;
import egoist.node.doctor.DegreeNotes;
import egoist.node.identity.PolicyEntry;
import egoist.program.NodePrograms;
import egoist.protocol.PeerConfig;
import egoist.protocol.ViewKind;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * The settings for choosing neighbours that a join token passes from the inviting node to the new node, such as the
 * policy and the number of links. A token is untrusted input, so only the values that {@link #accepted} returns may be
 * written to a configuration file.
 *
 * <p>The binary encoding is a sequence of keys and values, each written as by {@link DataOutputStream#writeUTF}.
 *
 * @param bothWays whether the inviter uses its links both ways. It decides which policy replaces one that a token
 *     cannot pass on, and is all that the tokens of versions 0.7 to 0.11 state.
 * @param values the policy, k, and the other settings that the inviter has set, by their keys in {@code config show};
 *     empty if the token states none
 */
public record TokenLinks(boolean bothWays, Map<String, String> values) {
    public static final TokenLinks NONE = new TokenLinks(false, Map.of());

    /** Matches the keys of link settings. */
    public static final String KEYS = "(k|policy|metric|protocol)(\\..*)?";

    private static final String POLICY = "policy.policy";

    public TokenLinks {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public static TokenLinks of(NodeConfig config) {
        Map<String, String> values = new TreeMap<>();
        config.settings()
                .forEach(
                        one -> add(values, one.path(), one.value(), one.origin().isDefault()));
        return new TokenLinks(DegreeNotes.isBothWays(config.recipe()), values);
    }

    /** Returns the settings in effect, which may come from flags or variables that only the node's process has. */
    public static TokenLinks of(RunningNode node, NodeConfig file) throws IOException {
        JsonNode config = node.config(file);
        Map<String, String> values = new TreeMap<>();
        for (JsonNode one : config.path("settings")) {
            boolean isDefault = one.path("origin").asString("").equals(Origin.DEFAULT.text());
            add(values, one.path("key").asString(""), one.path("value").asString(""), isDefault);
        }
        return new TokenLinks(config.path("bothWays").asBoolean(false), values);
    }

    private static void add(Map<String, String> values, String key, String value, boolean isDefault) {
        if (key.equals(POLICY)) {
            values.put(key, PolicyEntry.withoutFolder(value));
        } else if (key.equals("k") || (!isDefault && key.matches(KEYS) && !key.matches("policy\\.(as|jars)"))) {
            // YAML has many ways to write a number.
            Object scalar = new Setting(key, value, Origin.DEFAULT).scalar();
            values.put(
                    key.replace("metric.metric", "metric"),
                    scalar instanceof Number number && Double.isFinite(number.doubleValue())
                            ? new BigDecimal(number.toString())
                                    .stripTrailingZeros()
                                    .toPlainString()
                            : value);
        }
    }

    /** Returns the inviter's policy, which may be a program. */
    PolicyEntry policy() {
        Map<String, Object> options = new TreeMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith("policy.") && !key.equals(POLICY)) {
                options.put(key.substring("policy.".length()), PolicyEntry.scalar(value));
            }
        });
        return new PolicyEntry(values.getOrDefault(POLICY, ""), options);
    }

    /** Returns all settings in YAML, by their keys in a file. The policy with its options is one setting. */
    Map<String, String> stated() {
        Map<String, String> stated = new LinkedHashMap<>(Map.of("policy", policy().yaml()));
        values.forEach((key, value) -> {
            if (!key.startsWith("policy.")) {
                stated.putIfAbsent(key, PolicyEntry.yaml(PolicyEntry.scalar(value)));
            }
        });
        return stated;
    }

    /** Returns the stated settings in the form in which they are compared and printed. */
    Map<String, String> canonical() {
        Map<String, String> canonical = stated();
        canonical.put("policy", policy().canonical(view()).yaml());
        return canonical;
    }

    /** Returns the policy, the metric and k in the words of {@code status}. The token must state its settings. */
    public String text() {
        return policy().canonical(view()).yaml() + " on " + values.getOrDefault("metric", "delay") + ", k "
                + values.get("k") + (view() == ViewKind.PARTIAL ? ", with a partial view" : "");
    }

    /** Returns whether an item of {@code /v1/members} has this policy and k. A program is compared by its name. */
    boolean describes(JsonNode member) {
        PolicyEntry policy = policy();
        return member.path("k").asString("").equals(values.get("k"))
                && (NodePrograms.isProgram(policy.name())
                        ? member.path("policy").asString("").equals(policy.name())
                        : member.path("policyEntry")
                                .asString("")
                                .equals(policy.canonical(view()).yaml()));
    }

    /**
     * Returns the stated settings that are valid and name nothing but built-in code. Any other policy is replaced by
     * best response.
     */
    Map<String, String> accepted() {
        Map<String, String> accepted = stated();
        accepted.keySet().removeIf(key -> !accepts(key, values.getOrDefault(key, "")));
        String ofFullView = bothWays ? DegreeNotes.BOTH_WAYS_POLICY : LinkDefaults.ONE_WAY_POLICY;
        accepted.putIfAbsent("policy", view() == ViewKind.PARTIAL ? PartialViewSettings.POLICY : ofFullView);
        return accepted;
    }

    ViewKind view() {
        return ViewKind.of("partial".equals(values.get(NodeFormat.VIEW)));
    }

    private boolean accepts(String key, String value) {
        return switch (key) {
            case "k" -> value.matches("[0-9]{1,2}");
            case "metric" -> Metrics.find(value) != null;
            case "policy" ->
                BuiltInPolicies.registry().entries().stream()
                        .anyMatch(entry -> entry.name().equals(policy().name())
                                && isValid(entry.parameters(), policy().options()));
            default ->
                key.startsWith("protocol.")
                        && isValid(PeerConfig.parameters(), Map.of(key.substring("protocol.".length()), value));
        };
    }

    /** Refuses free text and paths, even if a parameter takes them. */
    private static boolean isValid(List<Parameter> parameters, Map<String, ?> given) {
        try {
            var unused = new Parameters(
                    parameters.stream()
                            .filter(one -> one.kind() != Parameter.Kind.TEXT && one.kind() != Parameter.Kind.FILE)
                            .toList(),
                    given);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            for (Map.Entry<String, String> setting : values.entrySet()) {
                out.writeUTF(setting.getKey());
                out.writeUTF(setting.getValue());
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the link settings do not fit into a token", e);
        }
        return bytes.toByteArray();
    }

    static TokenLinks decode(boolean bothWays, byte[] bytes) {
        Map<String, String> values = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            while (in.available() > 0) {
                values.put(in.readUTF(), in.readUTF());
            }
        } catch (IOException e) {
            throw Invitation.invalidContents(e);
        }
        return new TokenLinks(bothWays, values);
    }
}
