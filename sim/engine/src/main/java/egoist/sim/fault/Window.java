package egoist.sim.fault;

import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;

/** The period of simulated time in which an injected fault is active, from its start up to but excluding its end. */
record Window(long fromMicros, long untilMicros) {
    static Window of(Parameters parameters) {
        Window window = new Window(parameters.micros("from"), parameters.micros("until"));
        if (window.untilMicros < window.fromMicros) {
            throw new RefusalException("'until' must not be before 'from'");
        }
        return window;
    }
}
