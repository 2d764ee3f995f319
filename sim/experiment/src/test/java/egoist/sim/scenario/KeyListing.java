package egoist.sim.scenario;

import egoist.config.Format;
import egoist.config.Key;
import egoist.config.Shape;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Lists every key of a scenario, and every entry of its registries, as Markdown tables for the reference pages.
 */
public final class KeyListing {
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Shape.Selected> registries = new LinkedHashMap<>();

    private KeyListing() {}

    /** Returns the tables, with keys in declaration order, a level-3 heading for each registry, and a level-4 heading for the parameters of each entry. */
    public static String markdown() {
        Format format = ScenarioFormat.of(ScenarioRegistries.standard());
        KeyListing listing = new KeyListing();
        listing.lines.add("| key | value | default | meaning |");
        listing.lines.add("| --- | --- | --- | --- |");
        listing.keys(format.root().keys(), "");
        // The entries of a registry may refer to further registries.
        for (int i = 0; i < listing.registries.size(); i++) {
            listing.registry(List.copyOf(listing.registries.values()).get(i));
        }
        return String.join("\n", listing.lines) + "\n";
    }

    private void keys(List<Key> keys, String prefix) {
        for (Key key : keys) {
            String path = prefix + key.name();
            if (key.shape() instanceof Shape.Block block) {
                row("`" + path + "`", "a block", "", key.description());
                keys(block.keys(), path + ".");
                continue;
            }
            if (key.shape() instanceof Shape.Named named) {
                row("`" + path + "`", "blocks by name", "", key.description());
                keys(named.item().keys(), path + ".NAME.");
                continue;
            }
            String value = key.shape().expects();
            if (key.shape() instanceof Shape.Sweep sweep && sweep.table() != null) {
                registries.putIfAbsent(sweep.table().registry().kind(), sweep.table());
            }
            if (key.shape().single() instanceof Shape.Selected selected) {
                String kind = selected.registry().kind();
                registries.putIfAbsent(kind, selected);
                value = key.shape() instanceof Shape.Several ? "one " + kind + " or a list" : "a " + kind;
            }
            row("`" + path + "`", value, defaultOf(key.defaultValue(), key.required()), key.description());
        }
    }

    private void registry(Shape.Selected selected) {
        String kind = selected.registry().kind();
        lines.add("");
        lines.add("### " + Character.toUpperCase(kind.charAt(0)) + kind.substring(1));
        lines.add("");
        lines.add((selected.registry().names().isEmpty() ? "A file" : "A name") + " alone, or `{"
                + selected.discriminator() + (selected.registry().names().isEmpty() ? ": file" : ": name")
                + ", parameter: value}`" + more(selected) + ".");
        if (selected.registry().names().isEmpty()) {
            return;
        }
        lines.add("");
        lines.add("| " + kind + " | description |");
        lines.add("| --- | --- |");
        selected.registry().entries().forEach(entry -> row("`" + entry.name() + "`", entry.description()));
        for (Registry.Entry<?> entry : selected.registry().entries()) {
            if (!entry.parameters().isEmpty()) {
                lines.addAll(List.of("", "#### Parameters of the " + kind + " `" + entry.name() + "`", ""));
                lines.add("| parameter | value | default | meaning |");
                lines.add("| --- | --- | --- | --- |");
                entry.parameters().forEach(this::parameter);
                keys(selected.nestedKeys(entry), "");
            }
        }
    }

    private static String more(Shape.Selected selected) {
        StringJoiner more = new StringJoiner("");
        selected.more().forEach(parameter -> more.add("; `" + parameter.name() + "`: " + parameter.description()));
        return more.toString();
    }

    private void parameter(Parameter parameter) {
        Key key = Key.of(parameter);
        row(
                "`" + parameter.name() + "`",
                key.shape().expects(),
                defaultOf(key.defaultValue(), key.required()),
                parameter.description());
    }

    private static String defaultOf(@Nullable Object value, boolean required) {
        if (value == null) {
            return required ? "must be given" : "";
        }
        return value.equals("") ? "" : "`" + value + "`";
    }

    private void row(String... cells) {
        StringJoiner row = new StringJoiner(" | ", "| ", " |");
        for (String cell : cells) {
            row.add(cell.replace("|", "\\|").replace("\n", " "));
        }
        lines.add(row.toString());
    }
}
