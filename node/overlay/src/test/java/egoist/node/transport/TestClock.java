package egoist.node.transport;

import egoist.node.runtime.WallClock;
import java.util.function.LongSupplier;

/** Creates the clocks of tests. */
public final class TestClock {
    private TestClock() {}

    /** Returns the machine's clock, for a node's first run. */
    public static WallClock real() {
        return of(System::currentTimeMillis, 0, System::nanoTime);
    }

    /** Returns a clock that the test advances itself. */
    public static WallClock of(LongSupplier wallMillis, long earliestMicros, LongSupplier nanoClock) {
        return new WallClock(wallMillis, earliestMicros, nanoClock, earliestMicros > 0);
    }
}
