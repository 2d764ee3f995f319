package egoist.sim.live.hosts.internal;

import egoist.sim.live.socket.internal.HostReport;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Remembers which hosts have exceeded the bounds on distortion, because a cell's measures hold only the worst values of all hosts. */
final class DistortedHosts {
    private final BitSet places = new BitSet();

    /** Returns sources that yield the same reports, and note the distorted ones. Both lists are in the order of the hosts. */
    List<HostReport.Source> watch(List<HostReport.Source> hosts) {
        return IntStream.range(0, hosts.size())
                .mapToObj(place -> watch(place, hosts.get(place)))
                .toList();
    }

    private HostReport.Source watch(int place, HostReport.Source host) {
        return () -> {
            HostReport report = host.poll();
            if (report != null && report.isDistorted()) {
                places.set(place);
            }
            return report;
        };
    }

    /** Returns a line that names those hosts; empty if there are none. */
    Optional<String> warning(IntFunction<String> names) {
        List<String> named = places.stream().mapToObj(names).toList();
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of("warning: the distortion exceeded its bounds on " + String.join(", ", named));
    }
}
