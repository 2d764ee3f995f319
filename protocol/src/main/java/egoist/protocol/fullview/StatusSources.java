package egoist.protocol.fullview;

import egoist.protocol.PeerStatus;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** The components of a peer from which its {@link PeerStatus} is read. */
record StatusSources(int id, Links links, LinkProber prober, LinkStateDatabase database, SuspectLinks suspects) {
    PeerStatus status(PeerStatus.Phase phase, Wiring wiring, Wiring chosen, int[] members, PeerStatus.Counts counts) {
        int[] costs = Arrays.stream(wiring.toArray()).map(prober::cost).toArray();
        IntPredicate hasCost = member -> member != id && prober.cost(member) >= 0;
        int measured = (int) Arrays.stream(members).filter(hasCost).count();
        return new PeerStatus(
                id,
                phase,
                wiring,
                chosen,
                costs,
                links.incomingIds(),
                members,
                measured,
                database.size(),
                database.digest(),
                prober.loadThousandths(),
                prober.health().patience(),
                suspects.count(),
                counts);
    }
}
