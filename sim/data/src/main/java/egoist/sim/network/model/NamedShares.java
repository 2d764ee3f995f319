package egoist.sim.network.model;

import egoist.sim.data.format.StakeFile;
import egoist.sim.network.PeerResolver;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Distributes the weights in a user's file, such as the stakes of blockchain validators, over the simulated peers. If
 * one entry of the file matches several peers, they share its weight equally. For example, if the file gives Europe the
 * weight 60 and three peers are in Europe, each of them gets 20. A peer that matches no entry gets 0.
 *
 * <p>The class can also distribute weights over real hosts, to decide on which of them simulated peers are placed. Each
 * weight is then the number of peers at one location, and is divided equally among the hosts there.
 */
public final class NamedShares {
    private final StakeFile read;
    private final int[] entries;
    private final int[] holders;

    /** @param entries the file's entry for each peer or node, or -1 */
    public NamedShares(StakeFile read, int[] entries) {
        this.read = read;
        this.entries = entries;
        this.holders = new int[read.stakes().length];
        Arrays.stream(entries).filter(entry -> entry >= 0).forEach(entry -> holders[entry]++);
    }

    /** Returns the share of each peer or node. */
    public double[] shares() {
        return Arrays.stream(entries)
                .mapToDouble(entry -> entry < 0 ? 0 : read.stakes()[entry] / holders[entry])
                .toArray();
    }

    /** Describes the entries that nobody gets, such as "1 of the 10 stakes in a.csv ('Rom'), 5.00 % of the total". */
    public Optional<String> unused(String plural, boolean withNames) {
        double[] stakes = read.stakes();
        int[] unused = IntStream.range(0, stakes.length)
                .filter(entry -> holders[entry] == 0 && stakes[entry] > 0)
                .toArray();
        if (unused.length == 0) {
            return Optional.empty();
        }
        double share = Arrays.stream(unused).mapToDouble(entry -> stakes[entry]).sum()
                / Arrays.stream(stakes).sum();
        String names = withNames
                ? " "
                        + PeerResolver.some(Arrays.stream(unused)
                                .mapToObj(read.names()::get)
                                .toList())
                : "";
        return Optional.of(String.format(
                Locale.ROOT,
                "%d of the %d %s in %s%s, %.3g %% of the total",
                unused.length,
                stakes.length,
                plural,
                read.file().getFileName(),
                names,
                100 * share));
    }
}
