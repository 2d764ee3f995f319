package egoist.sim.application;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.OverlayGraphView;
import egoist.protocol.overlay.ShortestPaths;
import egoist.sim.measure.Measured;
import java.util.List;
import java.util.stream.IntStream;
import org.jgrapht.alg.flow.PushRelabelMFImpl;

/**
 * Measures how well an overlay supports n-way broadcast, in which every peer distributes its own file to all other
 * peers in chunks, as in BitTorrent. It reports how long the transfers take. It also reports the maximum flows between
 * peers, which some neighbour selection policies try to maximize.
 *
 * <p>The experiment comes from Smaragdakis and others (INFOCOM 2008), and from chapter 4 of Smaragdakis's dissertation.
 * Both plot an average and a worst finish time, but do not define the average. This class therefore reports two
 * averages. One is the mean time that a file takes to reach a single receiver. The other is the mean time that a file
 * takes to reach all receivers.
 */
public final class Broadcast implements Application {
    /**
     * Largest number of peers for which the broadcast is measured. With more peers, simulating the chunks and
     * computing all maximum flows takes minutes.
     */
    private static final int MAX_PEERS = 200;

    private final int chunks;
    private final double fileKbit;

    /**
     * Creates the measurement for one file size.
     *
     * @param fileMbytes size of each file in megabytes
     * @param chunks number of chunks per file, at least 1
     */
    public Broadcast(double fileMbytes, int chunks) {
        this.chunks = chunks;
        this.fileKbit = fileMbytes * 8_000;
    }

    @Override
    public List<Measured> measure(ApplicationContext context) {
        int[] present = context.present();
        int peers = present.length;
        if (peers < 2 || context.peers() > MAX_PEERS) {
            return List.of();
        }
        Overlay links = context.inBandwidth();
        double[][] finished = Swarm.finishedSeconds(links, chunks, fileKbit, context.silent());
        double pairs = 0;
        double files = 0;
        double worst = 0;
        for (int file : present) {
            double last = 0;
            for (int peer : present) {
                pairs += finished[peer][file];
                last = Math.max(last, finished[peer][file]);
            }
            files += last;
            worst = Math.max(worst, last);
        }
        return List.of(
                finish("pairs", pairs / peers / (peers - 1)),
                finish("files", files / peers),
                finish("worst", worst),
                flow("least", context, links, true),
                flow("mean", context, links, false));
    }

    private static Measured finish(String at, double seconds) {
        return new Measured("broadcast-finish-s", at, Double.isInfinite(seconds) ? Double.NaN : seconds);
    }

    /**
     * Takes the minimum or the mean of each source's maximum flows to all other peers, and averages it over the
     * sources, in Mbit/s.
     */
    private static Measured flow(String at, ApplicationContext context, Overlay links, boolean minimum) {
        double sum = 0;
        for (int from : context.present()) {
            var flow =
                    new PushRelabelMFImpl<>(new OverlayGraphView(context.carrying(links, from), ShortestPaths.NOBODY));
            var flows = IntStream.of(context.present())
                    .filter(target -> target != from)
                    .mapToDouble(target -> flow.getMaximumFlowValue(from, target));
            sum += (minimum ? flows.min() : flows.average()).orElse(0);
        }
        return new Measured("broadcast-flow-mbps", at, sum / context.present().length / 1000);
    }
}
