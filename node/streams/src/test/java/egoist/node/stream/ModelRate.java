package egoist.node.stream;

import egoist.node.identity.GlobalId;

/** A relay's real rate limit for datagrams, for the tests of other packages that run in virtual time. */
public final class ModelRate {
    private final FairRateLimiter<GlobalId> limiter;

    public ModelRate(int bytesPerSecond) {
        limiter = new FairRateLimiter<>(bytesPerSecond, 66_000, 0);
    }

    public boolean take(GlobalId entry, Object flow, int bytes, long nanos) {
        return limiter.takeNow(entry, flow, bytes, nanos);
    }
}
