package egoist.sim.application;

import egoist.sim.measure.Measured;
import java.util.List;

/**
 * Measures how well the overlay at the end of a simulation would serve one application, such as a file transfer or a
 * multi-player game. Implementations keep no state between calls.
 */
@FunctionalInterface
public interface Application {
    /**
     * Returns the application's measurements on an overlay, or an empty list if the application does not apply to it.
     */
    List<Measured> measure(ApplicationContext context);
}
