/**
 * Implements publishing and subscribing on a node. Start reading at {@link NodeTopics}.
 * {@code protocol/docs/design/messages.md} explains the design.
 *
 * <p>A <em>source</em> is a publishing node, and its <em>stream</em> is the numbered sequence of its messages. A
 * <em>gap</em> is a range of messages that a subscriber has missed. A source keeps its <em>durable</em> messages in a
 * log on disk, from which other nodes can fetch them later. Each reply with a part of that log is a <em>page</em>.
 * Messages that are not durable are <em>plain</em>. A <em>session</em> is a persistent subscription, and the
 * <em>rules</em> are the entries of the setting {@code topics}. A <em>run</em>, or <em>incarnation</em>, of a node
 * lasts from one start to the next stop. A member's <em>record</em> is the signed description of itself that it floods
 * through the overlay.
 *
 * <ul>
 *   <li>{@code TopicState} joins the classes for publishing, subscribing and storing. It has no thread and no
 *       connection, so tests can run it on a simulated clock.
 *   <li>Publishing: {@code Publishing} timestamps and stores a new message ({@code Draft}), and {@code PublishQueue}
 *       collects messages into a batch ({@code Body}). {@code Exchange} answers the requests of other nodes from
 *       {@code OwnTopics}, {@code OwnWills} and {@code DurableLog}, which hold the retained messages, the last-will
 *       messages and the log.
 *   <li>Subscribing: {@code Deliveries} opens subscriptions. {@code SourceStreams} follows the stream of each source,
 *       {@code StreamLosses} finds its gaps, and {@code Recovery} fetches the missing messages (see
 *       {@code SourceState}). {@code Intake} applies the {@code topics} setting, and {@code Subscriptions} and
 *       {@code StoredSessions} queue the messages for their readers. A session without room keeps its own position
 *       ({@code SessionBacklog}), from which {@code BacklogFetcher} reads the source's log again.
 *   <li>Storing: {@code Checkpoints} writes the received messages to disk. {@code RunHistory} and {@code LostLogs}
 *       detect that a store has gone back to an older state, as after restoring a backup. {@code Replay} uses the
 *       {@code RuleHistory} to drop fetched messages that were published before this node accepted their topic. The
 *       package {@code store} has the database file and all SQL.
 *   <li>Time: only {@code MessageClock} decides how old a message is.
 * </ul>
 *
 * <p>The package {@code forwarding} has the connections. A durable message from an MQTT client of one node to an MQTT
 * client of a neighbouring node passes through these threads:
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
 * <p>Only {@code LinkWatch} and {@code ConnectivityWatch} run on the thread of the peer. The other threads start on
 * demand: that of the {@code Engine} with the first message, that of the store with its first work, and the polling
 * thread as soon as there is a topic to accept or something to store.
 *
 * <p>Locks are taken in this order: the lock that the store holds while it works, the two locks of {@code Engine},
 * {@code PublishQueue}, {@code Deliveries}, {@code Subscriptions}, and then any one of the remaining locks, such as
 * those of {@code MemberNames} and of the store's queue. {@code Deliveries} therefore releases its lock before it calls
 * the publishing classes. Except while the node starts, only the first of these locks is held during disk access.
 * While the disk fails, {@code OutdatedRows} also writes under the others, but does not wait for the disk there.
 *
 * <p>The code that stores messages keeps these rules:
 *
 * <ul>
 *   <li>A store belongs to one identity in one overlay.
 *   <li>The past never replaces the present, even after an old store has been restored from a backup.
 *   <li>After a write has failed, nothing older than what the node has confirmed or passed on becomes current again.
 *       A change waits for the disk or is refused, or else {@code OutdatedRows} makes the next run drop the old row.
 *   <li>A member gets every message since its entry in {@code topics} took effect, or a gap.
 *   <li>No stored or reported position passes a durable message that a session lacks on the disk, unless the session's
 *       own position goes with it. Only an operator deletes a message that a consumer lacks.
 *   <li>One write fails alone. Only a failure of the disk fails a whole transaction, which is then tried again.
 *   <li>The store takes no more disk space than the manual says.
 *   <li>Clients see what an MQTT broker would show them. A fetched value that is news to a subscription therefore has
 *       no RETAIN flag.
 * </ul>
 *
 * <p>In the store, a topic may hold at most 16 times the space that is still free, and so may a session. Each busy
 * topic therefore stops while there is room for quieter ones.
 */
@NullMarked
package egoist.node.pubsub;

import org.jspecify.annotations.NullMarked;
