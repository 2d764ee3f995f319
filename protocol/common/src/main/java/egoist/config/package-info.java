/**
 * Reads and validates the YAML configuration files of the simulator and the node. Every value remembers where it was
 * written, so an error message can name the file and the line. Start reading at {@link egoist.config.ConfigReader}.
 *
 * <p>A {@link egoist.config.Format} describes one kind of file, and its {@link egoist.config.Shape} lists the allowed
 * keys and values. The JSON Schema and the reference documentation are generated from the same description. Reading a
 * file takes five steps, and the errors of all steps are reported together, in the order in which they occur in the
 * file:
 *
 * <ol>
 *   <li>{@link egoist.config.SourceText} decodes the bytes to text, and enforces a size limit.
 *   <li>{@link egoist.config.YamlReader} parses the text into a tree of {@link egoist.config.YamlValue} objects, each
 *       with its {@link egoist.config.Origin}.
 *   <li>{@link egoist.config.Overrides} applies {@code --set key.path=value}, flags and environment variables, which
 *       take precedence over the file.
 *   <li>{@link egoist.config.ValueCheck} checks keys, types and ranges, that named files exist, and that settings do
 *       not conflict.
 *   <li>{@link egoist.config.Defaults} fills in the omitted keys. The resulting {@link egoist.config.Section} has every
 *       value, and knows whether each came from a default, the file or an override.
 * </ol>
 */
@NullMarked
package egoist.config;

import org.jspecify.annotations.NullMarked;
