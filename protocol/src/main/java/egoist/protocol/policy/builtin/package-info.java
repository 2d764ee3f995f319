/**
 * The list of all built-in neighbour selection policies, {@link BuiltInPolicies}. It has a package of its own because it
 * uses every package that holds a policy, and those use the interfaces in {@code egoist.protocol.policy}.
 */
@NullMarked
package egoist.protocol.policy.builtin;

import org.jspecify.annotations.NullMarked;
