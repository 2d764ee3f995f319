package egoist.protocol;

import egoist.protocol.message.Message;
import egoist.protocol.policy.WiringProblem;

/** Passes every call of a peer to another environment. A subclass overrides the calls that it intercepts. */
public abstract class ForwardingEnvironment implements Environment {
    private final Environment next;

    protected ForwardingEnvironment(Environment next) {
        this.next = next;
    }

    @Override
    public long nowMicros() {
        return next.nowMicros();
    }

    @Override
    public void send(int to, Message message) {
        next.send(to, message);
    }

    @Override
    public void wake(Timer timer, long delayMicros) {
        next.wake(timer, delayMicros);
    }

    @Override
    public void solve(WiringProblem problem) {
        next.solve(problem);
    }

    @Override
    public boolean screen(WiringProblem problem, int requester) {
        return next.screen(problem, requester);
    }

    @Override
    public double localLoad() {
        return next.localLoad();
    }

    @Override
    public PeerListener listener() {
        return next.listener();
    }

    @Override
    public DriverFacts facts() {
        return next.facts();
    }

    @Override
    public PingShortcuts pings() {
        return next.pings();
    }
}
