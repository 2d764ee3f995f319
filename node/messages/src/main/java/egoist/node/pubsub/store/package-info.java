/**
 * Keeps a node's durable messages and persistent subscriptions in the SQLite file {@code messages.db}. Start reading at
 * {@link Store}, which queues the work on the {@code Database} and groups it into transactions. {@code DurableLog}
 * holds the messages that this node has published, and {@code QueueTable} those that wait for a persistent
 * subscription, also called a session. {@link OutdatedRows} keeps a restart from reviving what could not be
 * overwritten. This package knows nothing about connections or about the readers of
 * subscriptions.
 */
@NullMarked
package egoist.node.pubsub.store;

import org.jspecify.annotations.NullMarked;
