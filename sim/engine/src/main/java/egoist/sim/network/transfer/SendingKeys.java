package egoist.sim.network.transfer;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.network.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Declares and parses the scenario settings for simulating data transfers between peers. They give the speeds of the
 * peers' uplinks and downlinks, say how connections share an uplink, and turn TCP's slow start on or off.
 *
 * @param shared see {@link SendingSettings#shared}
 * @param slowStart see {@link SendingSettings#slowStart}
 */
public record SendingKeys(Rates uplinks, Rates downlinks, boolean shared, boolean slowStart) {
    /** The name of the key that sets uplink rates by region or place. */
    public static final String UPLINKS = "uplinks";

    /** The name of the key that sets downlink rates by region or place. */
    static final String DOWNLINKS = "downlinks";

    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.number("uplink-mbps", 50.0, Rates.MIN_MBPS, Rates.MAX_MBPS, "uplink rate of each peer in Mbit/s"),
            Parameter.text(
                    UPLINKS,
                    "",
                    "uplink rates in Mbit/s for particular regions or places, like europe 20.7, asia 15.7"),
            Parameter.number(
                    "downlink-mbps", 0.0, 0, Rates.MAX_MBPS, "downlink rate of each peer in Mbit/s; 0 for no limit"),
            Parameter.text(
                    DOWNLINKS,
                    "",
                    "downlink rates in Mbit/s for particular regions or places, like europe 80, asia 60"),
            Parameter.choice(
                    "sending",
                    "serial",
                    List.of("serial", "shared"),
                    "serial: one copy after another; shared: all at once, each at its share of the uplink"),
            Parameter.flag(
                    "slow-start",
                    false,
                    "whether an idle connection starts with TCP's window of ten segments; otherwise all are warm"));

    /**
     * Reads the values of {@link #PARAMETERS}.
     *
     * @throws IllegalArgumentException if a rate is malformed or out of range
     */
    public static SendingKeys of(Parameters parameters) {
        double downlink = parameters.number("downlink-mbps");
        if (downlink > 0 && downlink < Rates.MIN_MBPS) {
            throw new RefusalException("'downlink-mbps' must be at least " + Rates.MIN_MBPS + ", or 0 for no limit");
        }
        return new SendingKeys(
                Rates.of(parameters.number("uplink-mbps"), UPLINKS, parameters.text(UPLINKS)),
                Rates.of(downlink == 0 ? Double.POSITIVE_INFINITY : downlink, DOWNLINKS, parameters.text(DOWNLINKS)),
                parameters.choice("sending").equals("shared"),
                parameters.flag("slow-start"));
    }

    /** Returns the regions and places that have their own rates, by the key that lists them. */
    public Map<String, List<String>> places() {
        Map<String, List<String>> places = new LinkedHashMap<>();
        places.put(UPLINKS, List.copyOf(uplinks.named().keySet()));
        places.put(DOWNLINKS, List.copyOf(downlinks.named().keySet()));
        return places;
    }

    /**
     * Returns the settings of a network's peers. A peer's own rate, which its group sets, takes precedence over that of
     * its location; NaN stands for none.
     */
    public SendingSettings settings(
            int peers, IntFunction<Place> places, IntToDoubleFunction ownUplink, IntToDoubleFunction ownDownlink) {
        return new SendingSettings(
                byPeer(uplinks, peers, places, ownUplink),
                byPeer(downlinks, peers, places, ownDownlink),
                shared,
                slowStart);
    }

    private static double[] byPeer(Rates rates, int peers, IntFunction<Place> places, IntToDoubleFunction own) {
        return IntStream.range(0, peers)
                .mapToDouble(peer -> {
                    double mbps = own.applyAsDouble(peer);
                    if (!Double.isNaN(mbps)) {
                        return mbps;
                    }
                    return rates.named().isEmpty() ? rates.mbps() : rates.at(places.apply(peer));
                })
                .toArray();
    }
}
