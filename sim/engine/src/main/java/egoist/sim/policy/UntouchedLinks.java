package egoist.sim.policy;

import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.network.PeerResolver;
import egoist.sim.random.SeedStreams;
import org.jspecify.annotations.Nullable;

/**
 * A neighbour selection policy that never changes a peer's initial links. It is the baseline for the policies that try
 * to improve those links. It is used when a scenario's key {@code start} names a file with the initial links.
 *
 * <p>This record wraps the policy named {@code wirings}, which reads the file. The wrapper tells the simulator that the
 * policy needs no information about other peers. The baseline can therefore run on peers that know only a sample of the
 * others. In the simulator's mode {@code game}, in which peers choose their links in turn, it takes time linear in the
 * number of peers.
 */
public record UntouchedLinks(WiringPolicy policy) implements PolicyDecorator {
    /** The key of a scenario, and the label of this policy. */
    public static final String START = "start";

    /** Returns the policy if it is such a baseline, or else null. */
    public static @Nullable UntouchedLinks of(WiringPolicy policy) {
        return policy instanceof UntouchedLinks untouched ? untouched : null;
    }

    public LinksFromFile file() {
        return (LinksFromFile) policy;
    }

    /** Returns the resolver for churn, which may be about the same machines as the start. */
    public static PeerResolver forChurn(@Nullable UntouchedLinks start, PeerResolver peers, SeedStreams seeds) {
        return start == null ? peers : start.file().withMachines(peers, seeds);
    }

    @Override
    public WiringPolicy around(WiringPolicy other) {
        return new UntouchedLinks(other);
    }

    @Override
    public Reads reads(int degree) {
        return Reads.of();
    }
}
