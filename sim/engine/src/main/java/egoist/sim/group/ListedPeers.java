package egoist.sim.group;

import egoist.sim.input.NumberMeaning;
import egoist.sim.network.PeerList;
import egoist.sim.network.PeerResolver;
import java.util.stream.IntStream;

/**
 * Finds the ids of the simulated peers that belong to a group if the scenario lists the group's peers explicitly, by
 * name ({@code names}), by location ({@code places}) or by their columns in the table of peers ({@code where}).
 */
final class ListedPeers {
    private ListedPeers() {}

    /** Returns the ids of the listed peers. */
    static IntStream of(Group.Members members, PeerResolver peers) {
        if (!members.names().isEmpty()) {
            return new PeerList(members.names(), peers).ids().stream();
        }
        if (members.places().isEmpty()) {
            return members.rows().stream().mapToInt(Integer::intValue);
        }
        int[] entries = peers.entries(members.places(), NumberMeaning.NODES, true);
        return IntStream.range(0, entries.length).filter(peer -> entries[peer] >= 0);
    }
}
