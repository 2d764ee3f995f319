package egoist.sim.realtime;

import egoist.sim.measure.Measured;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records which machines distorted the timing in an experiment that runs real peers on several machines. It adds three
 * values for each machine to the experiment's results. Two say how late the machine's timers fired: the 99th percentile
 * and the maximum. The third says how far the real network delays were from the intended ones. This class can later
 * find the machines whose values were too high, so that a warning can say which machine was overloaded.
 */
public final class DistortedHosts {
    private static final String TIMERS = "host-late-timers-ms";
    private static final String WORST_TIMER = "host-latest-timer-ms";
    private static final String DELAY_SHARE = "host-delay-error";

    private DistortedHosts() {}

    /** Returns the worst distortion of any host, and then that of each. Both lists are in the order of the hosts. */
    public static List<Measured> measures(List<Host> hosts, List<List<Measured>> ofEach) {
        List<Measured> measures =
                new ArrayList<>(ofEach.stream().reduce(Distortion::raised).orElseThrow());
        for (int place = 0; place < hosts.size(); place++) {
            String host = hosts.get(place).toString();
            Distortion distortion = Distortion.in(ofEach.get(place));
            measures.add(new Measured(TIMERS, host, distortion.timerMillis()));
            measures.add(new Measured(WORST_TIMER, host, distortion.worstTimerMillis()));
            measures.add(new Measured(DELAY_SHARE, host, distortion.delayShare()));
        }
        measures.removeIf(measure -> Double.isNaN(measure.value()));
        return measures;
    }

    static boolean isOfHost(Measured measure) {
        return List.of(TIMERS, WORST_TIMER, DELAY_SHARE).contains(measure.name());
    }

    /** Returns the hosts that exceeded a bound in a simulation. */
    public static Stream<String> in(List<Measured> measures) {
        return measures.stream()
                .filter(measure -> measure.name().equals(TIMERS))
                .map(Measured::at)
                .filter(host -> distortion(measures, host).exceedsBounds());
    }

    private static Distortion distortion(List<Measured> measures, String host) {
        return new Distortion(
                Distortion.value(measures, TIMERS, host),
                Distortion.value(measures, WORST_TIMER, host),
                Double.NaN,
                Distortion.value(measures, DELAY_SHARE, host));
    }
}
