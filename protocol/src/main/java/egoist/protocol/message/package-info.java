/**
 * The control messages that peers exchange to maintain the overlay, and their encoding on the wire. Start reading at
 * {@link Message}, which lists every type of message. The messages that applications publish are in the package
 * {@code forwarding} instead.
 *
 * <h2>Classes</h2>
 *
 * <ul>
 *   <li>Joining and leaving: {@code JoinRequest}, {@code JoinReply}, {@code Leave}.
 *   <li>Measurement: {@code Ping}, {@code Pong}, {@code Chirp} (a bandwidth probe), {@code ChirpReport},
 *       {@code RttVectorRequest}, {@code RttVector}, {@code PathProbe}, {@code PathEcho}.
 *   <li>Failure detection: {@code KeepAlive}, {@code ProbeRequest}, {@code ProbeReply}.
 *   <li>Opening and closing links: {@code LinkOpen}, {@code LinkAccept}, {@code LinkClose}, {@code Nack}.
 *   <li>Link state: {@code Announcement} (with {@code Leaving}), {@code DatabaseSummary}, {@code SyncRequest},
 *       {@code DatabaseSync}.
 *   <li>Messages between the policies of two peers: {@code Letter}.
 *   <li>Messages of peers that know only a sample of the other peers: {@code ViewMessage} and
 *       {@code ListMessage}. {@link ViewCodec} encodes them, with {@code ListCodec}, {@code PeerNames},
 *       {@code WireReader} and {@code WireWriter}.
 *   <li>Dispatch by type: {@code MessageHandler}.
 *   <li>The wire format, which {@code egoist.proto} specifies: {@link MessageCodec}, built on {@code Encoder},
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
 *   <li>Decoding arbitrary bytes has one of three results: a message, null for an unknown type of message, or a
 *       {@code MalformedMessageException}.
 *   <li>Link-state announcements are forwarded byte for byte, so that their signatures stay valid.
 * </ul>
 */
@NullMarked
package egoist.protocol.message;

import org.jspecify.annotations.NullMarked;
