/**
 * The operator's settings for application traffic, as immutable values with their parsers. One entry of such a setting
 * is called a <em>rule</em>. Start reading at {@link StreamRules}, which holds the settings for TCP and UDP. An
 * {@code Exposure} is a local service with the members that may use it ({@code Audience}). A {@code Forward} is a local
 * port with the remote service to which it leads ({@code Target}).
 *
 * <p>{@link TopicRules} uses the same syntax to say whose published messages the node accepts. {@code RuleText} and
 * {@code Ports} help to parse the settings. The package opens no sockets. It does not resolve names to members, but
 * declares {@code SourceNames} for that.
 */
@NullMarked
package egoist.node.stream.rule;

import org.jspecify.annotations.NullMarked;
