/**
 * The identity of a node and the admission of other nodes. Start at {@link egoist.node.identity.Credentials}.
 *
 * <ul>
 *   <li>Identity: {@link egoist.node.identity.Identity} holds the Ed25519 key, {@code GlobalId} is its hash, and
 *       {@code Signing} makes signatures.
 *   <li>Admission: {@code NodeTrust} verifies certificates, {@code OverlayKeys} verifies knowledge of a shared key,
 *       and {@code DenyList} overrides both. Revocation lists are in {@code egoist.node.identity.internal}.
 *   <li>Certificates: {@code CertificateAuthority} issues them, {@code Certificates} encodes them, and
 *       {@code CertificateFiles} reloads them.
 * </ul>
 *
 * <p>The classes are thread-safe and start no threads. A broken file keeps its previous contents in effect, and a reload
 * never changes the node's id.
 */
@NullMarked
package egoist.node.identity;

import org.jspecify.annotations.NullMarked;
