/**
 * {@link egoist.node.stream.circuit.Refusal}, and the released implementation of version 1 of the stream protocol.
 *
 * <p>{@code Circuit} reads frames on one thread and passes them to a {@code StreamUser}; {@code Splice} is the user that copies to
 * and from a socket. Nodes use {@link egoist.node.stream.internal} instead, which speaks both versions. These classes remain for
 * programs that were written against them.
 */
@NullMarked
package egoist.node.stream.circuit;

import org.jspecify.annotations.NullMarked;
