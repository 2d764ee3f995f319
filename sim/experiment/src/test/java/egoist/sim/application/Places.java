package egoist.sim.application;

import egoist.sim.network.Place;
import java.util.function.IntFunction;

/** Gives the peers of a test their places. */
public final class Places {
    private Places() {}

    public static ApplicationContext of(ApplicationContext context, IntFunction<Place> places) {
        return new ApplicationContextBuilder().from(context).places(places).build();
    }
}
