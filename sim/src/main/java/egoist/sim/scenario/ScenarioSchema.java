package egoist.sim.scenario;

import egoist.config.Format;
import egoist.config.KeyListing;
import egoist.config.Template;
import egoist.protocol.annotation.Internal;
import java.util.List;
import java.util.Map;

/**
 * Generates the JSON Schema, the template and the key reference from {@link ScenarioFormat}.
 *
 * @hidden
 */
@Internal
public final class ScenarioSchema {
    private ScenarioSchema() {}

    /** Returns the JSON Schema (draft 2020-12); {@code scenarios/scenario.schema.json} is a copy. */
    public static String json() {
        return standard().schemaText();
    }

    /**
     * Returns a commented scenario that runs without changes.
     *
     * @param name the name of the scenario
     * @param schema the URL of the JSON Schema, or its path relative to the new scenario
     */
    public static String template(String name, String schema) {
        return Template.text(
                standard(),
                List.of(
                        "# yaml-language-server: $schema=" + schema,
                        "# An Egoist scenario. Check it with 'egoist sim validate', run it with 'egoist sim run'.",
                        "# Every value below is a default, except peers, k and policies, which are required."
                                + " Lines that start with '# '",
                        "# are comments. '#' without a space disables a setting: to enable it, remove the '#'"
                                + " from the setting and from",
                        "# its block's name. Any key can be overridden for one run: --set k=5"),
                Map.of(
                        MeasuresKey.NAME,
                        "[]",
                        "name",
                        "\"" + name.replaceAll("[\"\\\\\\p{Cntrl}]", " ") + "\"",
                        "peers",
                        "50",
                        "k",
                        "2..8",
                        "policies",
                        "[k-random, k-closest, best-response, full-mesh]"));
    }

    /** Returns Markdown tables of every key and every registry entry. */
    public static String keys() {
        return KeyListing.markdown(standard());
    }

    private static Format standard() {
        return ScenarioFormat.of(ScenarioRegistries.standard());
    }
}
