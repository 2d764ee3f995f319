package egoist.sim.live.hosts.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import egoist.sim.live.socket.internal.HostReport;
import egoist.sim.live.wire.internal.WireReader;
import egoist.sim.live.wire.internal.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DistortedHostsTest {
    private final DistortedHosts distorted = new DistortedHosts();

    /** Returns a report without events or counts. Only the last one of a cell has the components of a distortion. */
    private static HostReport report(double... distortion) {
        long[] none = {};
        WireWriter out = new WireWriter()
                .number(0)
                .numbers(none)
                .numbers(none)
                .numbers(none)
                .flag(distortion.length > 0);
        Arrays.stream(distortion).mapToLong(Double::doubleToLongBits).forEach(out::number);
        return HostReport.read(new WireReader(out.toArray()));
    }

    private Optional<String> warningAfter(HostReport... reports) throws InterruptedException {
        List<HostReport.Source> hosts = distorted.watch(Arrays.stream(reports)
                .<HostReport.Source>map(report -> () -> report)
                .toList());
        for (int place = 0; place < reports.length; place++) {
            assertSame(reports[place], hosts.get(place).poll());
        }
        return distorted.warning(place -> "node" + place);
    }

    @Test
    void theWarningNamesTheHostsThatExceededABoundInAnyCell() throws InterruptedException {
        HostReport calm = report(2, 10, 0.3, 0.01);
        HostReport stalled = report(2, 3000, 0.3, 0.01);
        HostReport delayed = report(2, 10, 3, 0.1);
        String start = "warning: the distortion exceeded its bounds on ";
        assertEquals(Optional.empty(), warningAfter(calm, report(), null));
        assertEquals(Optional.of(start + "node2"), warningAfter(calm, calm, stalled));
        assertEquals(Optional.of(start + "node0, node2"), warningAfter(delayed, calm, calm));
    }
}
