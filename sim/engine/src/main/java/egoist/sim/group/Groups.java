package egoist.sim.group;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.network.PeerResolver;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Holds the groups of peers that a scenario declares, and assigns each simulated peer to one of them. Peers that no
 * group takes belong to the group {@code others}.
 *
 * <p>Groups that list their peers by name or location are filled first. The remaining peers are shuffled into a list
 * that depends only on the random seed. Each group that gives only a size then takes a block of peers from that list.
 * The first group takes its block from the front, the second from the back, the third from the front again, and so on.
 *
 * <p>This scheme keeps experiments with different group sizes comparable. If a group's size is increased, the group
 * keeps the peers that it had. If no later group takes peers from the same end of the list, the additional peers all
 * come from {@code others}.
 *
 * @param all the groups in the order of the file, followed by {@link Group#OTHERS}; empty if the scenario has none
 * @param drawOrder the indices of the groups with a share or a count, in the order in which they take their peers
 */
public record Groups(List<Group> all, List<Integer> drawOrder) {
    /** The groups of a scenario that declares none. */
    public static final Groups NONE = new Groups(List.of(), List.of());

    /** The rounding error that is tolerated in a sum of shares, in peers. */
    private static final double TOLERANCE = 1e-6;

    public Groups {
        all = List.copyOf(all);
        drawOrder = List.copyOf(drawOrder);
    }

    /**
     * Creates the groups of a scenario.
     *
     * @param all the groups, with {@link Group#OTHERS} last
     * @param swept the names of the groups for whose size the scenario lists several values
     */
    public static Groups of(List<Group> all, Set<String> swept) {
        List<Integer> drawn = IntStream.range(0, all.size() - 1)
                .filter(group -> !all.get(group).members().listed())
                .boxed()
                .toList();
        // With only two groups, each has its own end of the list, so the order need not depend on which size is varied.
        Comparator<Integer> sweptLast = Comparator.comparing(
                group -> drawn.size() > 2 && swept.contains(all.get(group).name()));
        return new Groups(all, drawn.stream().sorted(sweptLast).toList());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the names of the groups, with {@link Group#OTHERS} last; empty if the scenario has no groups. */
    public List<String> names() {
        return all.stream().map(Group::name).toList();
    }

    /** Returns the policies that groups name. */
    public List<Group.Policy> policies() {
        return all.stream().map(Group::policy).filter(Objects::nonNull).toList();
    }

    /**
     * Assigns the peers of one network to the groups.
     *
     * @param seeds the random streams of the simulation's seed
     * @throws IllegalArgumentException if the groups need more peers than there are
     */
    public Membership assign(PeerResolver resolver, SeedStreams seeds) {
        if (isEmpty()) {
            return Membership.NONE;
        }
        int peers = resolver.count();
        int others = all.size() - 1;
        int[] groupOf = new int[peers];
        Arrays.fill(groupOf, others);
        for (int group = others - 1; group >= 0; group--) {
            int index = group;
            ListedPeers.of(all.get(group).members(), resolver).forEach(peer -> groupOf[peer] = index);
        }
        int[] order = IntStream.range(0, peers).toArray();
        RandomSample.draw(order, 0, peers, peers, seeds.random("groups"));
        draw(Arrays.stream(order).filter(peer -> groupOf[peer] == others).toArray(), groupOf);
        return new Membership(all, groupOf);
    }

    private void draw(int[] free, int[] groupOf) {
        int peers = groupOf.length;
        double wanted = drawOrder.stream()
                .mapToDouble(group -> all.get(group).members().drawn(peers))
                .sum();
        if (wanted > free.length + TOLERANCE) {
            throw new RefusalException("the groups need " + (long) Math.ceil(wanted - TOLERANCE + peers - free.length)
                    + " peers, but there are only " + peers);
        }
        int front = 0;
        int back = free.length;
        for (int turn = 0; turn < drawOrder.size(); turn++) {
            int group = drawOrder.get(turn);
            // Shares that fit can exceed the number of peers once each is rounded.
            long count =
                    Math.min(back - front, Math.round(all.get(group).members().drawn(peers)));
            for (int i = 0; i < count; i++) {
                groupOf[free[turn % 2 == 0 ? front++ : --back]] = group;
            }
        }
    }
}
