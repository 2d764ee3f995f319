/**
 * The configuration of a node.
 *
 * <ul>
 *   <li>{@link egoist.node.config.NodeFormat} defines every key, with its default and description. Start there.
 *   <li>{@link egoist.node.config.NodeConfigReader} merges defaults, the YAML file, environment variables and flags
 *       into a {@link egoist.node.config.NodeConfig}; {@code NodeChecks} validates addresses, rules and combinations
 *       of settings.
 *   <li>{@link egoist.node.config.Secrets} loads the keys and passwords that the configuration refers to.
 * </ul>
 *
 * <p>A configuration is immutable and holds only the paths of secrets, so it is safe to print. The package starts no
 * threads.
 */
@NullMarked
package egoist.node.config;

import org.jspecify.annotations.NullMarked;
