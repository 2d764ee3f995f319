package egoist.sim.policy.file;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.EntryLimits;
import egoist.sim.data.format.LinkFile;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.ReadSummary;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The maximum number of intermediate peers on a path, for an overlay whose links are read from a file. The user can set
 * this limit. By default, a full mesh gets the limit of the neighbour selection policy that originally chose its links,
 * and other overlays have no limit. A simulation's result file {@code wirings.csv} stores only the policy's name, so
 * this class looks the limit up by that name.
 *
 * @param explanation adds to the file's summary how the limit was chosen
 */
record RelayLimit(int most, UnaryOperator<ReadSummary> explanation) {
    static final Parameter PARAMETER = Parameter.choice(
            "relays",
            "auto",
            List.of("auto", "any", "one", "none"),
            "the most relays on a path; auto: as for the policy that wirings.csv names, else any");

    private static final RelayLimit ANY = new RelayLimit(WiringPolicy.ANY_RELAYS, UnaryOperator.identity());

    /**
     * Returns the limit that a setting gives, or else that of the policy whose links are used.
     *
     * @param of the label of that policy; empty if the file has only one
     */
    static RelayLimit of(String setting, LinkFile file, String of, Registry<WiringPolicy> policies) {
        return switch (setting) {
            case "none" -> new RelayLimit(0, UnaryOperator.identity());
            case "one" -> new RelayLimit(1, UnaryOperator.identity());
            case "any" -> ANY;
            default ->
                file.links().entrySet().stream()
                        .filter(overlay -> !overlay.getKey().get(0).isEmpty())
                        .filter(overlay ->
                                of.isEmpty() || overlay.getKey().get(0).equalsIgnoreCase(of))
                        .findFirst()
                        .map(overlay -> recorded(overlay.getKey().get(0), overlay.getValue(), policies))
                        .orElse(ANY);
        };
    }

    private static RelayLimit recorded(String label, List<Ends> links, Registry<WiringPolicy> policies) {
        if (!isMesh(links)) {
            return ANY;
        }
        if (!policies.names().contains(label)) {
            return new RelayLimit(
                    ANY.most,
                    read -> read.warned("the links of " + label + " are a full mesh, on which paths may use any"
                            + " relays; if that policy had a limit, set 'relays' to one or none"));
        }
        Registry.Entry<WiringPolicy> policy = policies.get(label);
        // A policy with parameters of its own may not be complete without them.
        int most = EntryLimits.PARAMETERS.containsAll(policy.parameters())
                ? policy.create(Map.of()).mostRelays()
                : ANY.most;
        return most == ANY.most
                ? ANY
                : new RelayLimit(most, read -> read.noted("relays on a path: at most " + most + ", as for " + label));
    }

    /** Returns whether most peers link to most others. Peers that have just joined or left make a mesh incomplete. */
    private static boolean isMesh(List<Ends> links) {
        long owners = links.stream().map(Ends::from).collect(Collectors.toSet()).size();
        return 2L * links.size() > owners * (owners - 1) * 3 / 2;
    }
}
