package egoist.node.config;

import egoist.config.Nearest;
import egoist.config.YamlEditor;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes everything from the text of a node's configuration file except the settings that commands need to find the
 * node, its key files and its overlay. A command such as {@code egoist node remove} can then work even if other
 * settings have errors. The filter works line by line, so it can also remove a setting that is not valid YAML.
 */
final class EssentialSettings {
    private static final List<String> KEYS = List.of(
            "name", "listen", "advertise", "hidden", "data-dir", "overlay", "http-proxy", "metric", "security", "api");
    private static final Pattern TOP_LEVEL_KEY = Pattern.compile("[\"']?([A-Za-z][\\w-]*)");

    private EssentialSettings() {}

    /** Returns whether a key is essential, or may be a misspelling of one, which must not be ignored. */
    static boolean includes(String path) {
        List<String> all = NodeFormat.settings().stream()
                .map(setting -> top(setting.path()))
                .distinct()
                .toList();
        String key = top(path);
        return KEYS.contains(all.contains(key) ? key : Nearest.of(key, all).orElse(""));
    }

    /** Returns whether a file's text chooses a partial view, even if its other settings are not valid YAML. */
    static boolean hasPartialView(String text) {
        try {
            String protocol = of(text, path -> top(path).equals("protocol"));
            return new YamlEditor(protocol).get(NodeFormat.VIEW).equals(Optional.of("partial"));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String top(String path) {
        return path.split("\\.", 2)[0];
    }

    /** Returns a file's text with only the wanted settings. */
    static String of(String text, Predicate<String> wanted) {
        StringBuilder kept = new StringBuilder();
        boolean essential = true;
        for (String line : text.lines().toList()) {
            Matcher key = TOP_LEVEL_KEY.matcher(line);
            if (key.lookingAt()) {
                essential = wanted.test(key.group(1));
            }
            kept.append(essential ? line : "").append('\n');
        }
        return withoutInlineSettings(kept.toString(), wanted);
    }

    /** Removes the settings that do not begin a line, as in a file that is indented or written as JSON. */
    private static String withoutInlineSettings(String text, Predicate<String> wanted) {
        try {
            YamlEditor editor = new YamlEditor(text);
            NodeFormat.settings().stream()
                    .map(NodeFormat.Setting::path)
                    .filter(wanted.negate())
                    .forEach(editor::remove);
            return editor.text();
        } catch (IllegalArgumentException e) {
            return text; // reading it reports the error
        }
    }
}
