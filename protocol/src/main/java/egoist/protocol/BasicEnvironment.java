package egoist.protocol;

import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.policy.WiringProblem;

/**
 * A base for a driver that is its own listener, and answers the peer's questions itself. Unless the driver overrides a
 * method, it ignores the report, or gives the default answer.
 */
public abstract class BasicEnvironment implements Environment, PeerListener, DriverFacts {
    @Override
    public final PeerListener listener() {
        return this;
    }

    @Override
    public final DriverFacts facts() {
        return this;
    }

    @Override
    public PingShortcuts pings() {
        return PingShortcuts.NONE;
    }

    @Override
    public boolean screen(WiringProblem problem, int requester) {
        return false;
    }

    @Override
    public void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause) {}

    @Override
    public void inLinkJudged(int opener, boolean rejected) {}

    @Override
    public void letterDropped() {}

    @Override
    public void recorded(String name, double value) {}

    @Override
    public void carryingChanged() {}

    @Override
    public void floodTargetsChanged() {}
}
