package egoist.node.fleet.internal;

import egoist.cli.internal.Terminal;
import egoist.node.config.NodeConfig;
import egoist.node.doctor.internal.DegreeNotes;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Predicate;

/** Configures links that are used both ways, unless the operator has chosen how the node links. */
final class LinkSetup {
    /** With a smaller k, a node would open only one link. */
    private static final int MIN_DEGREE = 4;

    private LinkSetup() {}

    /**
     * Writes the policy and its k.
     *
     * @param given the settings of the command line and the environment
     * @param example whether the text is the package's example, whose values nobody has chosen
     */
    static void useBothWays(ConfigFile text, NodeConfig given, boolean example, PrintWriter err) {
        Optional<String> degree = chosen("k", "5", text, given, example);
        if (chosen("policy", given.recipe().policy(), text, given, example).isPresent()
                || !chosen("metric", "delay", text, given, example)
                        .orElse("delay")
                        .equals("delay")) {
            return;
        }
        if (degree.filter(k -> k.matches("[0-9]") && Integer.parseInt(k) < MIN_DEGREE)
                .isPresent()) {
            Terminal.say(err, "note: this node uses its links one way, because k is less than " + MIN_DEGREE);
            return;
        }
        text.setYaml("policy", DegreeNotes.BOTH_WAYS_POLICY);
        if (degree.isEmpty()) {
            text.set("k", DegreeNotes.BOTH_WAYS_DEGREE);
        }
    }

    /** Removes the settings of {@link #useBothWays}, unless the command line has them. */
    static void useOneWay(ConfigFile text, Predicate<String> isGiven, PrintWriter err) {
        if (!isGiven.test("policy") && text.isWrittenAs("policy", DegreeNotes.BOTH_WAYS_POLICY)) {
            text.remove("policy");
            if (!isGiven.test("k") && text.get("k").equals(Optional.of(DegreeNotes.BOTH_WAYS_DEGREE))) {
                text.remove("k");
            }
            Terminal.say(err, "note: this node now uses its links one way, as the new overlay does");
        }
    }

    /** Returns the value that the operator has given a setting. */
    private static Optional<String> chosen(
            String key, String exampleValue, ConfigFile text, NodeConfig given, boolean example) {
        return given.settings().stream()
                .filter(one -> one.path().equals(key) && !one.origin().isDefault())
                .map(one -> one.value())
                .findAny()
                .or(() -> text.has(key)
                        ? Optional.of(text.get(key).orElse("")).filter(value -> !example || !value.equals(exampleValue))
                        : Optional.empty());
    }
}
