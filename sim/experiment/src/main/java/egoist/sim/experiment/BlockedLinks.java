package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.sim.fault.Fault;
import java.util.List;

/**
 * Removes from the overlay graph the links that injected faults make unusable at a given time, so that a check of
 * connectivity does not count them. A link is unusable if it crosses a network partition, or if the peer at either end
 * is paused. Such a link delivers nothing, even while its peers have not noticed the fault and still list the link as
 * open.
 */
record BlockedLinks(List<Fault> active) {
    static BlockedLinks at(long micros, List<Fault> faults) {
        // A check precedes the events of its instant.
        return new BlockedLinks(faults.stream()
                .filter(fault -> !fault.isCrash() && fault.fromMicros() < micros && micros <= fault.untilMicros())
                .toList());
    }

    /** Returns a copy of an overlay without the links that deliver no message, or that overlay if it has none. */
    Overlay removedFrom(Overlay links) {
        Overlay rest = null;
        for (Fault fault : active) {
            for (int from = 0; from < links.peers(); from++) {
                for (int link = links.first(from), end = link + links.degree(from); link < end; link++) {
                    int to = links.targets()[link];
                    if (fault.blocks(from, to) || fault.pauses(from) || fault.pauses(to)) {
                        rest = rest == null ? links.copy() : rest;
                        rest.remove(from, to);
                    }
                }
            }
        }
        return rest == null ? links : rest;
    }
}
