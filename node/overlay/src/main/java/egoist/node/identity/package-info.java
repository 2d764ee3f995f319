/**
 * Defines the cryptographic identity of a node, and decides which other nodes may join its overlay. A node proves its
 * right to join with a certificate or with a shared key. Start reading at {@link Credentials}, and for the certificate
 * authority at {@link AuthorityFolder}.
 *
 * <ul>
 *   <li>Identity: {@link Identity} holds the node's Ed25519 key. {@code GlobalId}, the node's id, is a hash of the
 *       public key. {@code Signing} makes signatures.
 *   <li>Admission: {@code NodeTrust} verifies certificates, and {@code OverlayKeys} verifies that a node knows the
 *       shared key. {@code DenyList} rejects the listed nodes even if they pass those checks.
 *   <li>Certificates: {@code CertificateAuthority} signs them, {@code AuthorityFolder} keeps the authority's records,
 *       and {@code CertificateFiles} loads a node's own. {@code Renewal} and {@code RenewalIssuer} renew them
 *       automatically. A certificate with a fixed term is not renewed, and its holder is called a guest.
 *   <li>Single-use join tokens, called one-off tokens in the code: a token contains a {@code Ticket}, which a
 *       {@code JoinRequest} exchanges for a member's certificate.
 *   <li>Signed instructions to all members: a {@code RevocationList} removes members, and a {@code Deployment} changes
 *       their policy. {@code RevocationStore} and {@code DeploymentStore} keep them on each node, in a
 *       {@code SignedStore}.
 * </ul>
 *
 * <p>The classes start no threads. Those that a node's threads share, such as {@code Credentials} and the stores, are
 * thread-safe. If a file is invalid when it is reloaded, its previous contents stay in effect. A reload never changes
 * the node's id.
 */
@NullMarked
package egoist.node.identity;

import org.jspecify.annotations.NullMarked;
