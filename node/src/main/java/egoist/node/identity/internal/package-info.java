/**
 * Removal of members from an overlay with a certificate authority. {@code AuthorityFolder} signs a
 * {@code RevocationList}, and each member keeps the lists that it receives in its {@code RevocationStore}.
 */
@NullMarked
package egoist.node.identity.internal;

import org.jspecify.annotations.NullMarked;
