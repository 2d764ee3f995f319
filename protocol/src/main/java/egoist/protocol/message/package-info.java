/**
 * The messages between peers and their wire format. Start at {@link egoist.protocol.message.Message}, which lists
 * every kind.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Joining and leaving: {@code JoinRequest}, {@code JoinReply}, {@code Leave}.
 *   <li>Measurement: {@code Ping}, {@code Pong}, {@code Chirp}, {@code ChirpReport}, {@code RttVectorRequest},
 *       {@code RttVector}, {@code PathProbe}, {@code PathEcho}.
 *   <li>Failure detection: {@code KeepAlive}, {@code ProbeRequest}, {@code ProbeReply}.
 *   <li>Links: {@code LinkOpen}, {@code LinkAccept}, {@code LinkClose}, {@code Nack}.
 *   <li>Link state: {@code Announcement} (with {@code Leaving}), {@code DatabaseSummary}, {@code SyncRequest},
 *       {@code DatabaseSync}.
 *   <li>Dispatch: {@code MessageHandler}.
 *   <li>Wire format ({@code egoist.proto}): {@link egoist.protocol.message.MessageCodec}, built on {@code Encoder},
 *       {@code Decoder} and {@code WireSize}, with {@code IdMap}, {@code Signatures} and {@code Limits}.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>Messages are immutable and may be shared between threads. A codec must be used by one thread at a time.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Decoding any bytes yields a message, null for an unknown kind, or a {@code MalformedMessageException}.
 *   <li>Announcements are forwarded byte for byte, so signatures stay valid.
 * </ul>
 */
@NullMarked
package egoist.protocol.message;

import org.jspecify.annotations.NullMarked;
