package egoist.protocol.fullview;

import egoist.protocol.DriverFacts;
import egoist.protocol.Environment;
import egoist.protocol.PeerListener;
import egoist.protocol.PingShortcuts;
import egoist.protocol.Timer;
import egoist.protocol.policy.WiringProblem;

/** An environment that intercepts some calls of one peer and delegates the rest. */
interface Lens extends Environment {
    /** Returns the environment to delegate to. */
    Environment world();

    @Override
    default long nowMicros() {
        return world().nowMicros();
    }

    @Override
    default void wake(Timer timer, long delayMicros) {
        world().wake(timer, delayMicros);
    }

    @Override
    default void solve(WiringProblem problem) {
        world().solve(problem);
    }

    @Override
    default double localLoad() {
        return world().localLoad();
    }

    @Override
    default boolean screen(WiringProblem problem, int requester) {
        return world().screen(problem, requester);
    }

    @Override
    default PeerListener listener() {
        return world().listener();
    }

    @Override
    default DriverFacts facts() {
        return world().facts();
    }

    @Override
    default PingShortcuts pings() {
        return world().pings();
    }
}
