package egoist.node.http;

import egoist.protocol.PeerStatus;
import java.util.Locale;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Adds the state and the counters of a node's protocol code to the JSON document of its status. */
final class PeerDocuments {
    private PeerDocuments() {}

    static void add(ObjectNode document, PeerStatus peer) {
        document.put("phase", peer.phase().name().toLowerCase(Locale.ROOT));
        document.put("members", peer.members().length);
        document.put("measured", peer.measured());
        document.put("announced", peer.announced());
        document.put("doubtedLinks", peer.doubted());
        document.put("outLinks", peer.wiring().size());
        document.put(
                "ringLinks",
                IntStream.range(0, peer.wiring().size())
                        .filter(peer.wiring()::donated)
                        .count());
        document.put("inLinks", peer.inLinks().length);
        document.put("digest", String.format("%016x", peer.digest()));
        PeerStatus.Counts counts = peer.counts();
        document.putObject("counts")
                .put("announcementsOriginated", counts.announcementsOriginated())
                .put("announcementsForwarded", counts.announcementsForwarded())
                .put("duplicates", counts.duplicates())
                .put("stale", counts.stale())
                .put("expired", counts.expired())
                .put("pingsSent", counts.pingsSent())
                .put("pingsLost", counts.pingsLost())
                .put("deaths", counts.deaths())
                .put("rewirings", counts.rewirings())
                .put("linksChanged", counts.linksChanged())
                .put("linksOpened", counts.linksOpened())
                .put("linksLost", counts.linksLost())
                .put("refusals", counts.refusals())
                .put("joins", counts.joins());
    }
}
