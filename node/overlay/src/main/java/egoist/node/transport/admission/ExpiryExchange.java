package egoist.node.transport.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.ExpiredMembers;
import egoist.node.transport.member.ExpiredMembers.Entry;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.Expiries;
import egoist.node.wire.LinkEnvelope;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Spreads expired membership certificates through the overlay, so that even a node that was offline learns whose
 * membership has ended. On each new connection, a node lists the expired certificates that it has, and the other end
 * sends the missing ones. If a node learns that one of these certificates was renewed, it sends the new certificate to
 * the connected nodes that hold the old one. Thread-safe.
 */
final class ExpiryExchange {
    /** The certificates for one neighbour at one poll, which stay below its limit on signature checks. */
    private static final int MAX_AT_ONCE = 16;

    private final Directory directory;
    private final ExpiredMembers expired;
    private final FrameLinks links;

    /** The digests of the certificates that each neighbour has. A neighbour appears here once its list has arrived. */
    @GuardedBy("this")
    private final Map<GlobalId, Set<Long>> held = new HashMap<>();

    @GuardedBy("this")
    private Set<FrameLink> greeted = Set.of();

    ExpiryExchange(Directory directory, ExpiredMembers expired, FrameLinks links) {
        this.directory = directory;
        this.expired = expired;
        this.links = links;
    }

    /** Must be called once a second. */
    synchronized void poll() {
        Set<FrameLink> open = links.links().stream()
                .filter(link -> link.node().revocationLists() != null)
                .collect(Collectors.toSet());
        held.keySet().retainAll(open.stream().map(link -> link.node().id()).collect(Collectors.toSet()));
        expired.all().forEach(entry -> withdrawIfRenewed(entry, open));
        List<Entry> entries = expired.all();
        for (FrameLink link : open) {
            if (!greeted.contains(link)) {
                send(
                        link,
                        Expiries.newBuilder()
                                .addAllHeld(entries.stream().map(Entry::digest).toList()));
            }
            Set<Long> its = held.get(link.node().id());
            for (int i = entries.size() - 1, sent = 0; its != null && i >= 0 && sent < MAX_AT_ONCE; i--) {
                if (its.add(entries.get(i).digest())) {
                    send(
                            link,
                            Expiries.newBuilder()
                                    .setCertificate(
                                            NodeRecords.encoded(entries.get(i).certificate())));
                    sent++;
                }
            }
        }
        greeted = open;
    }

    @GuardedBy("this")
    private void withdrawIfRenewed(Entry entry, Set<FrameLink> open) {
        KnownNode node = directory.record(entry.id());
        if (node == null
                || node.certificate()
                        .filter(one -> one.getNotAfter().toInstant().isAfter(entry.end()))
                        .isEmpty()) {
            return;
        }
        expired.renewed(entry);
        for (FrameLink link : open) {
            Set<Long> its = held.get(link.node().id());
            if (its != null && its.remove(entry.digest())) {
                LinkFrames.records(List.of(node)).forEach(link::send);
            }
        }
    }

    synchronized void received(GlobalId from, Expiries message) throws CertificateException {
        if (message.getCertificate().isEmpty()) {
            held.put(
                    from,
                    message.getHeldList().stream()
                            .limit(ExpiredMembers.MAX)
                            .collect(Collectors.toCollection(HashSet::new)));
            return;
        }
        Entry entry = expired.received(message.getCertificate());
        Set<Long> its = held.get(from);
        if (entry != null && its != null) {
            its.add(entry.digest());
        }
    }

    private static void send(FrameLink link, Expiries.Builder message) {
        link.send(OutgoingFrame.of(
                LinkEnvelope.newBuilder().setExpiries(message).build().toByteArray(), "expiries"));
    }
}
