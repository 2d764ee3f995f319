package egoist.protocol.policy.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a policy that was released without being held to its declaration. Enforcing that now would change its first links, and so
 * its results. A new policy must not have this mark.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface UnenforcedReads {}
