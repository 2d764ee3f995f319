package egoist.protocol.policy.broadcast;

import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;

/** Registers the broadcast policies by name in the registry of {@link egoist.protocol.policy.WiringPolicies}. */
public final class BroadcastPolicies {
    private BroadcastPolicies() {}

    /** Adds all broadcast policies to the registry, and returns the registry. */
    public static Registry<WiringPolicy> addTo(Registry<WiringPolicy> registry) {
        return registry.add(
                        "max-min-broadcast",
                        "maximises the least of the maximum flows to all others;"
                                + " links carry traffic in both directions; practical for up to tens of peers",
                        List.of(),
                        p -> BroadcastBestResponse.maxMin())
                .add(
                        "max-sum-broadcast",
                        "maximises the sum of the maximum flows to all others;"
                                + " links carry traffic in both directions; practical for up to tens of peers",
                        List.of(),
                        p -> BroadcastBestResponse.maxSum())
                .add(
                        "widest-of-random",
                        "the k widest links to a random subset of twice as many peers;"
                                + " links carry traffic in both directions",
                        List.of(),
                        p -> new WidestOfRandom());
    }
}
