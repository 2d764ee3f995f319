package egoist.node.transport.peer;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.WallClock;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Refreshes this node's member records after the machine's clock has jumped. A member record holds one member's
 * addresses and keys, with a timestamp and a signature. The node judges timestamps by its own clock, so before the jump
 * it may have accepted or rejected records by mistake. This class therefore requests the records again from the
 * connected nodes. It also finds the members whose timestamps now lie too far in the future.
 */
public final class RecordRefresh {
    private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);

    private RecordRefresh() {}

    /**
     * Asks the neighbours for current records, and returns those neighbours whose records are now too far ahead. The caller
     * must disconnect them, because only a handshake shows them that they need another clock.
     */
    public static Set<GlobalId> begin(Directory directory, FrameLinks links, WallClock clock) {
        Set<GlobalId> ahead = new HashSet<>();
        List<? extends FrameLink> open = links.links();
        Map<FrameLink, List<GlobalId>> requests = new LinkedHashMap<>();
        for (KnownNode node : directory.others()) {
            int local = directory.local(node.id());
            if (node.issuedMicros() > clock.latestMicros() + DAY_MICROS) {
                ahead.add(node.id());
            } else if (!open.isEmpty()) {
                FrameLink direct = links.link(local);
                FrameLink asked = direct != null ? direct : open.get(Math.floorMod(local, open.size()));
                requests.computeIfAbsent(asked, link -> new ArrayList<>()).add(node.id());
            }
        }
        requests.forEach((link, ids) -> {
            for (int from = 0; from < ids.size(); from += LinkFrames.MAX_RECORDS) {
                link.send(LinkFrames.request(ids.subList(from, Math.min(ids.size(), from + LinkFrames.MAX_RECORDS))));
            }
        });
        return ahead;
    }
}
