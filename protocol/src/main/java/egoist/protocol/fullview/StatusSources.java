package egoist.protocol.fullview;

import egoist.protocol.PeerStatus;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** The components of a {@link Peer} from which its {@link PeerStatus} is read. */
record StatusSources(Links links, LinkProber prober, LinkStateDatabase database, SuspectLinks suspects) {
    PeerStatus status(Peer peer, PeerStatus.Phase phase, int[] members) {
        Wiring wiring = peer.wiring();
        int[] costs = Arrays.stream(wiring.toArray()).map(prober::cost).toArray();
        IntPredicate hasCost = member -> member != peer.id() && prober.cost(member) >= 0;
        int measured = (int) Arrays.stream(members).filter(hasCost).count();
        return new PeerStatus(
                peer.id(),
                phase,
                wiring,
                peer.chosen(),
                costs,
                links.incomingIds(),
                members,
                measured,
                database.size(),
                database.digest(),
                prober.loadThousandths(),
                prober.health().patience(),
                suspects.count(),
                peer.counts());
    }
}
