package egoist.node.monitor;

import egoist.node.address.NameMatching;
import egoist.node.view.Member;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Produces a warning for each name that several live members of the overlay use, because commands and settings that
 * refer to a member by that name are ambiguous.
 */
public final class Namesakes {
    private Namesakes() {}

    /** Returns one warning for each name that several live members use. */
    public static List<String> among(List<Member> members) {
        TreeMap<String, List<Member>> byName = members.stream()
                .filter(member ->
                        member.state() == Member.State.ALIVE && !member.name().isEmpty())
                .collect(Collectors.groupingBy(
                        member -> NameMatching.key(member.name()), TreeMap::new, Collectors.toList()));
        return byName.entrySet().stream()
                .filter(entry -> entry.getValue().size() > 1)
                .map(entry -> entry.getValue().size() + " members are called "
                        + entry.getValue().get(0).name() + ": "
                        + entry.getValue().stream()
                                .map(member -> OverlaySnapshot.brief(member.id())
                                        + (member.self() ? " (this node)" : " at " + member.address()))
                                .collect(Collectors.joining(", ")))
                .toList();
    }
}
