package egoist.sim.report.results;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An outgoing link of a peer, as read from the simulator's result files.
 *
 * @param donated whether the link serves to keep the overlay connected, instead of lowering the peer's own cost
 * @param cost the cost in the metric's unit (ms, load or Mbit/s); NaN if unknown
 */
public record Link(int neighbour, boolean donated, double cost) {
    /**
     * Returns each peer's outgoing links: those that it chose, and the reverse direction of two-way links that other
     * peers chose.
     *
     * @param chosen the links that each peer chose
     * @param back the two-way links that each peer chose, with the cost of their reverse direction
     */
    public static Map<Integer, List<Link>> atBothEnds(Map<Integer, List<Link>> chosen, Map<Integer, List<Link>> back) {
        Map<Integer, List<Link>> all = new LinkedHashMap<>(chosen);
        back.forEach((peer, links) -> {
            for (Link link : links) {
                List<Link> there = all.getOrDefault(link.neighbour, List.of());
                if (there.stream().noneMatch(own -> own.neighbour == peer)) {
                    List<Link> more = new ArrayList<>(there);
                    more.add(new Link(peer, link.donated, link.cost));
                    all.put(link.neighbour, more);
                }
            }
        });
        return all;
    }
}
