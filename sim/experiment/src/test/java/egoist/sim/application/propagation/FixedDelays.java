package egoist.sim.application.propagation;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.Carriage;
import egoist.sim.network.LinkCosts;
import java.util.Arrays;
import java.util.SplittableRandom;

/** An overlay with fixed delays, usable by both {@link FirstArrivals} and {@link EveryCopy}. */
record FixedDelays(int[][] micros, Overlay links, double loss) implements LinkCosts, Carriage {
    /**
     * Creates two-way links from descriptions such as {@code "AB 10"}: two peers as letters, and the delay in
     * milliseconds.
     */
    static FixedDelays of(int peers, String... descriptions) {
        int[][] micros = new int[peers][peers];
        Overlay links = new Overlay(peers, peers);
        for (String description : descriptions) {
            int from = description.charAt(0) - 'A';
            int to = description.charAt(1) - 'A';
            int delay = 1000 * Integer.parseInt(description.substring(3));
            micros[from][to] = delay;
            micros[to][from] = delay;
            links.add(from, to, delay);
            links.add(to, from, delay);
        }
        return new FixedDelays(micros, links, 0);
    }

    /**
     * Creates random links and a random delay for each ordered pair.
     *
     * @param step granularity of the delays; a large value makes many copies arrive simultaneously
     */
    static FixedDelays random(int peers, int degree, int step, boolean bothWays, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int[][] micros = new int[peers][peers];
        for (int[] row : micros) {
            Arrays.setAll(row, i -> step * (1 + random.nextInt(150_000 / step)));
        }
        Overlay links = new Overlay(peers, 2 * degree);
        for (int peer = 0; peer < peers; peer++) {
            for (int i = 0; i < degree; i++) {
                int to = random.nextInt(peers);
                if (to != peer && links.cost(peer, to) == PathAlgebra.NO_LINK) {
                    links.add(peer, to, micros[peer][to]);
                    if (bothWays && links.cost(to, peer) == PathAlgebra.NO_LINK) {
                        links.add(to, peer, micros[to][peer]);
                    }
                }
            }
        }
        return new FixedDelays(micros, links, 0);
    }

    FixedDelays losing(double probability) {
        return new FixedDelays(micros, links, probability);
    }

    @Override
    public int peers() {
        return micros.length;
    }

    @Override
    public int cost(int from, int to, long atMicros) {
        return from == to ? PathAlgebra.NO_LINK : micros[from][to];
    }

    @Override
    public void row(int from, long atMicros, int[] costs) {
        Arrays.setAll(costs, to -> cost(from, to, atMicros));
    }

    @Override
    public long nowMicros() {
        return 0;
    }

    @Override
    public int[] neighbours(int peer, long atMicros) {
        int first = peer * links.stride();
        return Arrays.copyOfRange(links.targets(), first, first + links.degree(peer));
    }

    @Override
    public long delayMicros(int from, int to, long atMicros) {
        return new SplittableRandom((atMicros * peers() + from) * peers() + to).nextDouble() < loss
                ? LOST
                : micros[from][to];
    }
}
