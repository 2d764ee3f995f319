/**
 * Carries published messages on a node. {@code protocol/docs/design/messages.md} explains the design. Start at
 * {@link egoist.node.topic.internal.NodeTopics}.
 *
 * <ul>
 *   <li>{@code TopicState} joins the next three groups. It has no thread and no connection, so tests run it on virtual time.
 *   <li>Publishing: {@code Publishing} stamps and stores a {@code Draft}, and {@code PublishQueue} collects messages into a
 *       {@code Body}. {@code OwnTopics}, {@code OwnWills} and {@code DurableLog} hold what {@code Exchange} answers with.
 *   <li>Subscribing: {@code Deliveries} opens subscriptions, {@code SourceStreams} follows each source's stream,
 *       {@code StreamLosses} finds its gaps, {@code Recovery} fetches what it lacks (see {@code SourceState}), {@code Intake}
 *       applies the rules, and {@code Subscriptions} and {@code StoredSessions} queue for readers.
 *   <li>Storing: {@code Checkpoints} writes what was received. {@code RunHistory} and {@code LostLogs} notice stores from the past.
 *       {@code Replay} compares messages with the {@code RuleHistory}. The package {@code store} has the file, and all SQL.
 *   <li>Time: {@code MessageClock} alone decides how old something is.
 * </ul>
 *
 * <p>The package {@code forwarding} has the connections. A durable message between the MQTT clients of two linked nodes passes
 * these threads:
 *
 * <table>
 *   <caption>The path of a durable message</caption>
 *   <tr><th>thread<th>hands over through
 *   <tr><td>MQTT reader<td>{@code Publishing.held}, {@code Store.writes}
 *   <tr><td>store<td>a sync, {@code PublishQueue}
 *   <tr><td>engine<td>{@code Lane}
 *   <tr><td>channel writer<td>TLS
 *   <tr><td>channel reader<td>{@code StoredSessions.rows}, {@code Store.writes}
 *   <tr><td>store<td>a sync, {@code SessionQueue}
 *   <tr><td>MQTT writer<td>{@code Window}, the socket
 * </table>
 *
 * <p>Only {@code LinkWatch} and {@code ConnectivityWatch} run on the peer's thread. The engine's thread starts with the first
 * message, the store's with its first work, and the one that polls with the first rule or the first thing to keep.
 *
 * <p>Locks are taken in this order: the store's while it works, {@code Engine}'s two, {@code PublishQueue}, {@code Deliveries},
 * {@code Subscriptions}, and then any one of {@code MemberNames}, the store's queue and the others. {@code Deliveries}
 * therefore calls the publishing half only after it has released its lock. No later lock is held while the disk is in use,
 * except while the node starts.
 */
@NullMarked
package egoist.node.topic.internal;

import org.jspecify.annotations.NullMarked;
