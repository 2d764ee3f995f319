/**
 * Reads configuration files: YAML text to a tree that knows where every value was written, checked against the description that
 * the JSON Schema and the documentation are generated from. Start at {@link egoist.config.ConfigReader}.
 *
 * <p>A {@link egoist.config.Format} describes a kind of file as a {@link egoist.config.Shape}. Reading goes in five steps, and
 * the errors of all steps are reported together, in the order of the file:
 *
 * <ol>
 *   <li>{@link egoist.config.SourceText}: bytes to text, within a size limit;
 *   <li>{@link egoist.config.YamlReader}: text to {@link egoist.config.YamlValue}s, each with its {@link egoist.config.Origin};
 *   <li>{@link egoist.config.Overrides}: {@code --set key.path=value}, flags and environment variables override the file;
 *   <li>{@link egoist.config.ValueCheck}: keys, types, ranges, files that must exist, settings that do not go together;
 *   <li>{@link egoist.config.Defaults}: fills in omitted keys, so that a {@link egoist.config.Section} has every value
 *       and knows whether it is a default, a line of the file or an override.
 * </ol>
 */
@NullMarked
package egoist.config;

import org.jspecify.annotations.NullMarked;
