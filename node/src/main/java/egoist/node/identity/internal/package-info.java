/**
 * What a certificate authority signs for its overlay: renewals, revocation lists and deployments. {@code AuthorityFolder} keeps
 * its records. Each member keeps the lists and deployments that it receives in a {@code SignedStore}, for which
 * {@code RevocationStore} and {@code DeploymentStore} supply the formats.
 */
@NullMarked
package egoist.node.identity.internal;

import org.jspecify.annotations.NullMarked;
