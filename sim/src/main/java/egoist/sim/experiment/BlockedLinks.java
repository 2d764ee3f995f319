package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.sim.fault.Fault;
import java.util.List;

/** The faults that are active at one time. A link across a partition carries nothing, even before its peers notice that. */
record BlockedLinks(List<Fault> active) {
    static BlockedLinks at(long micros, List<Fault> faults) {
        // A check precedes the events of its instant.
        return new BlockedLinks(faults.stream()
                .filter(fault -> fault.fromMicros() < micros && micros <= fault.untilMicros())
                .toList());
    }

    /** Returns a copy of an overlay without the links on which all messages are dropped, or that overlay if it has none. */
    Overlay removedFrom(Overlay links) {
        Overlay rest = null;
        for (Fault fault : active) {
            for (int from = 0; from < links.peers(); from++) {
                for (int link = links.first(from), end = link + links.degree(from); link < end; link++) {
                    if (fault.blocks(from, links.targets()[link])) {
                        rest = rest == null ? links.copy() : rest;
                        rest.remove(from, links.targets()[link]);
                    }
                }
            }
        }
        return rest == null ? links : rest;
    }
}
