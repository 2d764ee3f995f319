/**
 * {@link Applications} lists the applications that a scenario can name. It has its own package because it uses all
 * packages of applications, which in turn use {@code egoist.sim.application}.
 */
@NullMarked
package egoist.sim.application.registry;

import org.jspecify.annotations.NullMarked;
