/**
 * The implementation of version 1 of the protocol that carries TCP connections between members. It remains only for
 * programs that were written against earlier releases. Nodes now use {@link egoist.node.stream.internal}, which speaks
 * both versions, so start reading there. Nodes still use {@link egoist.node.stream.circuit.Refusal}, which lists the
 * reasons for refusing a connection.
 *
 * <p>A {@code Circuit} is an encrypted connection between two nodes. It reads frames on one thread, and passes them to
 * a {@code StreamUser}. {@code Splice} is the {@code StreamUser} that copies data to and from a local socket.
 */
@NullMarked
package egoist.node.stream.circuit;

import org.jspecify.annotations.NullMarked;
