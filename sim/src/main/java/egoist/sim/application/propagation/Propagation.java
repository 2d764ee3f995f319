package egoist.sim.application.propagation;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import egoist.sim.application.Application;
import egoist.sim.application.Surroundings;
import egoist.sim.engine.Carriage;
import egoist.sim.measure.Measured;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The time until shares of the peers have a message that every peer passes on to all its partners, as overlays of block chains
 * and publish-subscribe systems are judged. A share is one of weight, and a peer starts messages as often as its weight says.
 * Every mean over sources stands beside the values at the median source and at the one where the slowest tenth begins.
 * So do those of a message without size, because sending decides between overlays with and without hubs. Quantiles over all
 * deliveries together, which other simulators report, are another measure with a name of its own.
 *
 * @param relaying how peers pass the message on, at equal uplinks
 * @param kbytes size of the message
 * @param uplinks where they differ
 * @param exponential whether weights are drawn from an exponential distribution, as Perigee's hash power, instead of all equal
 * @param sources number of messages, each from a peer drawn by weight; if there are no more peers, each of them sends one
 */
public record Propagation(Relaying relaying, double kbytes, Uplinks uplinks, boolean exponential, int sources)
        implements Application {
    /** The setting that names regions and places. */
    public static final String UPLINKS = "uplinks";

    /** Settings of a scenario. */
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.duration("validation", "50ms", "0s", "1h", "time before a peer forwards the message"),
            Parameter.number(
                    "message-kbytes", 0.0, 0, 100_000, "size of the message in kilobytes; 0 for no transmission time"),
            Parameter.number(
                    "uplink-mbps", 50.0, Uplinks.LEAST_MBPS, Uplinks.MOST_MBPS, "uplink rate of each peer in Mbit/s"),
            Parameter.text(
                    UPLINKS,
                    "",
                    "uplink rates in Mbit/s for particular regions or places, like europe 20.7, asia 15.7"),
            Parameter.choice(
                    "sending",
                    "serial",
                    List.of("serial", "shared"),
                    "serial: one copy after another; shared: all at once, each at its share of the uplink"),
            Parameter.choice(
                    "relay",
                    "push",
                    List.of("push", "announce"),
                    "push: send the message; announce: send a notice first, then the message to the peers that"
                            + " request it"),
            Parameter.choice(
                    "power",
                    "uniform",
                    List.of("uniform", "exponential"),
                    "distribution of peer weights, which set how often a peer is a source and how much it counts"
                            + " as a receiver"),
            Parameter.integer(
                    "sources",
                    100,
                    1,
                    1_000,
                    "number of messages; one from each peer if there are no more peers than this"));

    /** The measure with the mean time until each of many shares is reached; its {@code at} is the share in per cent. */
    public static final String CURVE = "propagation-time-ms";

    private static final int[] SHARES = {50, 90, 95, 99};
    private static final int[] CURVE_SHARES = {5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100};
    /** Mean of exponential weights; none is 16 times as large. */
    private static final int USUAL_WEIGHT = 1 << 16;

    /** The measure with the settings of a scenario. */
    public static Propagation of(Parameters parameters) {
        double kbytes = parameters.number("message-kbytes");
        Uplinks uplinks = Uplinks.of(parameters.number("uplink-mbps"), parameters.text(UPLINKS));
        Relaying relaying = new Relaying(
                parameters.micros("validation"),
                Uplinks.copyMicros(kbytes, uplinks.mbps()),
                parameters.choice("sending").equals("shared"),
                parameters.choice("relay").equals("announce"));
        return new Propagation(
                relaying,
                kbytes,
                uplinks,
                parameters.choice("power").equals("exponential"),
                parameters.integer("sources"));
    }

    @Override
    public List<Measured> measure(Surroundings setting) {
        int[] present = setting.present();
        if (present.length == 0) {
            return List.of();
        }
        int[] weights = weights(setting);
        boolean all = present.length <= sources;
        int[] from = all ? present : draw(present, weights, setting.seed());
        int[] often = all ? weights : new int[0];
        Relaying own = relaying.at(uplinks.copyMicros(kbytes, setting.peers(), setting.places()))
                .withSilent(setting.silent());
        List<Measured> measured = new ArrayList<>(figures(spreads(setting, own, from), present, weights, often));
        if (relaying.copyMicros() > 0) {
            figures(spreads(setting, own.withoutSize(), from), present, weights, often).stream()
                    .filter(each ->
                            each.name().startsWith("propagation-p") && each.at().isEmpty())
                    .map(each -> new Measured(each.name(), "without-size", each.value()))
                    .forEach(measured::add);
        }
        return measured;
    }

    private static Spread[] spreads(Surroundings setting, Relaying relaying, int[] from) {
        SendingOrder order = SendingOrder.random(setting.seed());
        Carriage carriage = setting.carriage();
        if (carriage != null) {
            return new EveryCopy(carriage, relaying, order)
                    .from(from, Math.max(setting.atMicros(), carriage.nowMicros()));
        }
        FirstArrivals arrivals =
                new FirstArrivals(setting.inDelay(), setting.delays(), setting.atMicros(), relaying, order);
        return Arrays.stream(from).mapToObj(arrivals::from).toArray(Spread[]::new);
    }

    /** For each peer id its weight. */
    private int[] weights(Surroundings setting) {
        int[] weights = new int[setting.peers()];
        SplitMix64 random = new SplitMix64(setting.seed());
        for (int peer = 0; peer < weights.length; peer++) {
            long drawn = Math.round(-StrictMath.log(1 - random.nextDouble()) * USUAL_WEIGHT);
            weights[peer] = exponential ? (int) Math.max(1, Math.min(drawn, WeightedTimes.MOST_WEIGHT)) : 1;
        }
        return weights;
    }

    /** Sources at even distances along the sum of weights, the first one at random. */
    private int[] draw(int[] present, int[] weights, long seed) {
        long total = Arrays.stream(present).mapToLong(peer -> weights[peer]).sum();
        long first = new SplitMix64(seed + 1).nextLong(total);
        int[] drawn = new int[sources];
        long below = 0;
        int next = 0;
        for (int peer : present) {
            below += weights[peer];
            while (next < sources && (first + next * total) / sources < below) {
                drawn[next++] = peer;
            }
        }
        return drawn;
    }

    /** @param often for each peer id how often its message counts; empty for once each */
    static List<Measured> figures(Spread[] spreads, int[] present, int[] weights, int[] often) {
        WeightedTimes[] bySource = new WeightedTimes[SHARES.length];
        Arrays.setAll(bySource, i -> new WeightedTimes());
        double[] means = new double[SHARES.length];
        double[] curve = new double[CURVE_SHARES.length];
        WeightedTimes deliveries = new WeightedTimes();
        double copies = 0;
        double reached = 0;
        double messages = 0;
        for (Spread spread : spreads) {
            int count = often.length == 0 ? 1 : often[spread.source()];
            WeightedTimes arrivals = new WeightedTimes();
            for (int peer : present) {
                long micros = spread.arrivalMicros()[peer];
                arrivals.add(micros, weights[peer]);
                if (peer != spread.source() && micros != Spread.NEVER) {
                    deliveries.add(micros, count);
                }
            }
            for (int i = 0; i < SHARES.length; i++) {
                long micros = arrivals.of(SHARES[i]);
                bySource[i].add(micros, count);
                means[i] += count * millis(micros);
            }
            for (int i = 0; i < curve.length; i++) {
                curve[i] += count * millis(arrivals.of(CURVE_SHARES[i]));
            }
            copies += (double) count * spread.copies() / present.length;
            reached += count * arrivals.share();
            messages += count;
        }
        List<Measured> measured = new ArrayList<>();
        for (int i = 0; i < SHARES.length; i++) {
            String name = "propagation-p" + SHARES[i] + "-ms";
            measured.add(new Measured(name, means[i] / messages));
            measured.add(new Measured(name, "median-source", millis(bySource[i].of(50))));
            measured.add(new Measured(name, "slowest-tenth", millis(bySource[i].of(90))));
        }
        for (int share : SHARES) {
            measured.add(new Measured("propagation-delivery-p" + share + "-ms", millis(deliveries.of(share))));
        }
        measured.add(new Measured("propagation-copies", copies / messages));
        measured.add(new Measured("propagation-reached", reached / messages));
        for (int i = 0; i < curve.length; i++) {
            measured.add(new Measured(CURVE, Integer.toString(CURVE_SHARES[i]), curve[i] / messages));
        }
        return measured;
    }

    private static double millis(long micros) {
        return micros == Spread.NEVER ? Double.NaN : micros / 1000.0;
    }
}
