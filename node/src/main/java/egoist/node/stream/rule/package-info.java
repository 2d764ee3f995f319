/**
 * The operator's rules for streams, as immutable values with their parsers.
 * {@link egoist.node.stream.rule.StreamRules} holds each {@code Exposure} (a local service and the {@code Audience}
 * that may use it) and each {@code Forward} (a local port and its {@code Target}).
 * {@link egoist.node.stream.rule.TopicRules} has the same grammar for the sources of messages. {@code RuleText} and {@code Ports}
 * help to parse them. The package opens no sockets, and does not resolve names to members.
 */
@NullMarked
package egoist.node.stream.rule;

import org.jspecify.annotations.NullMarked;
