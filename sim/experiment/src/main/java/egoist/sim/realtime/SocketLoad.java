package egoist.sim.realtime;

import egoist.sim.scenario.Scenario;

/**
 * Estimates how many peers one machine can run in real time on real UDP sockets before CPU load distorts their timing.
 * The estimate is for overlays in which each peer knows only a sample of the others. It counts datagrams, because they
 * take nearly all of the CPU time. The CPU time per datagram and the other constants of this class are rough values for
 * Linux.
 */
public final class SocketLoad {
    /** The share of the processors that peers may use on average. Beyond it, their bursts delay each other. */
    private static final double CPU_SHARE = 0.45;

    private static final double DATAGRAM_CPU_SECONDS = 65e-6;

    /**
     * The datagrams with which a peer probes candidates, exchanges distances and opens links in a busy epoch, for each
     * of its links.
     */
    private static final double EPOCH_DATAGRAMS = 38;

    /** The datagrams for one published message on one link: a copy, a notice and its acknowledgement. */
    private static final double MESSAGE_DATAGRAMS = 3;

    /** A message crosses all links within a few round trips, so its copies must be handled in about this time. */
    private static final double BURST_SECONDS = 0.05;

    private SocketLoad() {}

    /** Returns how many peers run undistorted on a number of cores, if each opens the given number of links. */
    public static double peersOn(double cores, Scenario scenario, int links) {
        double control = scenario.protocol().choice("upkeep").equals("none")
                ? 2 * links * rate(scenario, "epoch") // a message of the policy to each neighbour in each round, and
                // its reply
                : 2 * rate(scenario, "shuffle")
                        + 2 * links * (rate(scenario, "keep-alive") + EPOCH_DATAGRAMS * rate(scenario, "epoch"));
        double datagrams =
                control + 2 * links * MESSAGE_DATAGRAMS * scenario.messages().rate();
        double steady = CPU_SHARE * cores / (datagrams * DATAGRAM_CPU_SECONDS);
        return scenario.publishes()
                ? Math.min(steady, BURST_SECONDS * cores / (2 * links * DATAGRAM_CPU_SECONDS))
                : steady;
    }

    private static double rate(Scenario scenario, String period) {
        long micros = scenario.protocol().micros(period);
        return micros == 0 ? 0 : 1e6 / micros;
    }
}
