/**
 * Holds what this node knows about the other nodes. Each node publishes a signed statement of its keys and addresses,
 * which the code calls its <em>record</em>.
 *
 * <p>Start reading at {@link Directory}, which stores each record as a {@code KnownNode}, and maps each node's
 * overlay-wide id to the small integer that the protocol code uses. {@code NodeRecords} verifies records.
 * {@code AddressBook} remembers which address of a node works, and {@code DiallablePairs} remembers which of two nodes can dial
 * the other. {@code LostMembers} and {@code ExpiredMembers} track the members that are gone.
 */
@NullMarked
package egoist.node.transport.member;

import org.jspecify.annotations.NullMarked;
