package egoist.journal;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.protocol.policy.WiringProblem;

/** A peer environment for tests that discards the peer's output and delivers no events. */
final class StillWorld extends BasicEnvironment {
    long now;

    @Override
    public long nowMicros() {
        return now;
    }

    @Override
    public void send(int to, Message message) {}

    @Override
    public void wake(Timer timer, long delayMicros) {}

    @Override
    public void solve(WiringProblem problem) {}

    @Override
    public double localLoad() {
        return 0;
    }
}
