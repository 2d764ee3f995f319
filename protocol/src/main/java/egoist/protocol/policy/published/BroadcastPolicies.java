package egoist.protocol.policy.published;

import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;

/**
 * Registers the neighbour selection policies for overlays in which every peer sends a large file to all others:
 * {@code max-min-broadcast}, {@code max-sum-broadcast} and {@code widest-of-random}. It adds each name, with a
 * description and a factory, to the registry in {@code BuiltInPolicies}, so that users can select the policy in a
 * configuration file.
 */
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
