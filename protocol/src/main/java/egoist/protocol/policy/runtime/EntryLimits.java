package egoist.protocol.policy.runtime;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds a common set of parameters to every registered neighbour selection policy, so that users can compare policies
 * under equal conditions. Three parameters limit the links per peer ({@code most-links}, {@code in-links}) and the
 * control traffic ({@code budget-kbps}). The parameter {@code ring} says whether a partitioned overlay is reconnected
 * by linking all peers in a ring. If a policy declares its own parameter with one of these names, the policy's
 * declaration and default take precedence.
 */
public final class EntryLimits {
    /** Turns the ring on or off. */
    public static final Parameter RING = Parameter.choice(
            "ring",
            "auto",
            List.of("auto", "true", "false"),
            "whether a ring is added if the overlay is disconnected; auto: as the policy declares, but pull links"
                    + " and most models of other systems are simulated without it");

    /** All these parameters. */
    public static final List<Parameter> PARAMETERS = Stream.concat(
                    Budgeted.with(LimitedLinks.with()).stream(), Stream.of(RING))
            .toList();

    private EntryLimits() {}

    /** Returns a registry whose entries all accept the limits. */
    public static Registry<WiringPolicy> addTo(Registry<WiringPolicy> policies) {
        Registry<WiringPolicy> limited = new Registry<>(policies.kind());
        policies.entries().stream()
                .map(entry -> addTo(entry, PARAMETERS))
                .forEach(entry -> limited.add(entry.name(), entry.description(), entry.parameters(), entry.factory()));
        return limited;
    }

    /**
     * Returns the entry of a user's policy with the limits, and with the validation time that the policies of other
     * systems can count.
     */
    public static Registry.Entry<WiringPolicy> addToOwn(Registry.Entry<?> entry) {
        return addTo(
                entry,
                Stream.concat(PARAMETERS.stream(), Stream.of(CountedHops.VALIDATION))
                        .toList());
    }

    private static Registry.Entry<WiringPolicy> addTo(Registry.Entry<?> entry, List<Parameter> wanted) {
        List<String> own = entry.parameters().stream().map(Parameter::name).toList();
        List<Parameter> added = wanted.stream()
                .filter(parameter -> !own.contains(parameter.name()))
                .toList();
        Set<String> names = added.stream().map(Parameter::name).collect(Collectors.toSet());
        return new Registry.Entry<>(
                entry.name(),
                entry.description(),
                Stream.concat(entry.parameters().stream(), added.stream()).toList(),
                given -> limited((WiringPolicy) entry.factory().apply(given), given, names));
    }

    private static WiringPolicy limited(WiringPolicy policy, Parameters given, Set<String> added) {
        int mostLinks = added.contains("most-links") ? given.integer("most-links") : 0;
        double inLinks = added.contains("in-links") ? given.number("in-links") : 0;
        WiringPolicy limited = mostLinks > 0 || inLinks > 0 ? new LimitedLinks(policy, mostLinks, inLinks) : policy;
        limited = added.contains(CountedHops.VALIDATION.name()) ? CountedHops.of(limited, given) : limited;
        limited = added.contains("budget-kbps") ? Budgeted.of(limited, given) : limited;
        String ring = added.contains(RING.name()) ? given.choice(RING.name()) : "auto";
        return ring.equals("auto") ? limited : new RingSetting(limited, Boolean.parseBoolean(ring));
    }
}
