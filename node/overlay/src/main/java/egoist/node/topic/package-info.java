/**
 * The API for publishing and subscribing to messages through a node. Start reading at {@link Topics}.
 * {@code egoist.node.pubsub} implements it.
 *
 * <p>The publishing node, called the <em>source</em>, signs each message. The message then travels over the overlay's
 * links to the members that want its topic. Every member can read the message, but a node delivers to its own
 * applications only the messages that its {@link egoist.node.stream.rule.TopicRules} allow.
 */
@NullMarked
package egoist.node.topic;

import org.jspecify.annotations.NullMarked;
