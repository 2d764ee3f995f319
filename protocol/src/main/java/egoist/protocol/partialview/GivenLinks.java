package egoist.protocol.partialview;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.runtime.FixedLinks;
import org.jspecify.annotations.Nullable;

/**
 * The links that a simulation gives a peer at its start, from a file.
 *
 * @param fixed whether they are the only links that the peer ever opens; otherwise its policy takes over in the first epoch
 * @param openByMicros the time by which the requests of other peers for their given links have arrived
 */
record GivenLinks(Wiring links, boolean fixed, long openByMicros) {
    /** Returns the links of a peer that starts now, or null if it joins as usual. */
    static @Nullable GivenLinks of(PartialPeerContext self) {
        Wiring fixed = FixedLinks.of(self.config.policy(), self.id);
        Wiring links = fixed != null ? fixed : self.environment.facts().firstLinks();
        long openByMicros = self.now() + self.config.probing().timeoutMicros();
        return links == null ? null : new GivenLinks(links, fixed != null, openByMicros);
    }

    /** Returns whether the links are to stay. A peer that has lost them all does not wait for its first epoch. */
    boolean stay(NeighbourLinks table, long nowMicros) {
        return fixed || table.size() > 0 || nowMicros < openByMicros;
    }
}
