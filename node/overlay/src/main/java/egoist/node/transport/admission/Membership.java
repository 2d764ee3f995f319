package egoist.node.transport.admission;

import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.Expiry;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.RevocationList;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.view.Access;
import egoist.node.view.Rollout;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether another node is a member of the overlay. Links, forwarded TCP streams and forwarded UDP datagrams all
 * rely on this one check.
 *
 * <p>Each node publishes a signed record with its addresses and its proof of membership. A node counts as a member only
 * if this node holds such a record, and the record is valid under the current overlay keys, certificate authorities,
 * revocation lists and deny list. A node without a record is refused, so if this node loses its stored data in a
 * restart, it does not admit anyone by mistake. This class is thread-safe.
 */
public final class Membership {
    private static final long RECORD_WAIT_MILLIS = 3000;
    private static final long POLL_MILLIS = 10;

    private final Directory directory;
    private final NodeRecords verifier;
    private final BiConsumer<Integer, OutgoingFrame> sender;
    /** The cached results. Streams ask several times a second, which is too often to verify signatures. */
    private final Map<GlobalId, Verdict> verdicts = new ConcurrentHashMap<>();

    /** The result of verifying a record, with all that it depends on except for the time and the deny list. */
    private record Verdict(KnownNode record, long secrets, List<RevocationList> lists, NodeRecords.Validity validity) {}

    /**
     * Creates the check.
     *
     * @param sender sends a frame to the node with a local id
     */
    public Membership(Directory directory, NodeRecords verifier, BiConsumer<Integer, OutgoingFrame> sender) {
        this.directory = directory;
        this.verifier = verifier;
        this.sender = sender;
    }

    /** Returns whether streams and UDP flows may be carried with, for or through a node. Does not block. */
    public boolean admits(GlobalId id) {
        return id.equals(directory.self().id()) || (!verifier.revocations().isIncomplete() && isMember(id));
    }

    /** Returns whether a node may have a link with this one. */
    public boolean isMember(GlobalId id) {
        KnownNode record = directory.record(id);
        return record != null && refusal(record) == null;
    }

    /** Returns when a node's record ceases to prove membership, or null if this node holds no valid one. */
    public @Nullable Instant admittedUntil(GlobalId id) {
        Verdict verdict = isMember(id) ? verdicts.get(id) : null;
        return verdict == null ? null : verdict.validity.until();
    }

    /**
     * Returns whether a node that has connected through a relay is admitted. The relay's own check proves nothing,
     * because it may hold other keys or an older list, but the relay can supply a record that has not arrived yet.
     */
    public boolean awaitAdmission(GlobalId id, GlobalId relay) throws InterruptedException {
        if (askRelay(id, relay)) {
            for (long waited = 0; waited < RECORD_WAIT_MILLIS && !isMember(id); waited += POLL_MILLIS) {
                Thread.sleep(POLL_MILLIS);
            }
        }
        return admits(id);
    }

    /** Requests a node's record from its relay unless a valid one is held. Returns whether it was requested. */
    public boolean askRelay(GlobalId id, GlobalId relay) {
        int local = id.equals(relay) || isMember(id) ? -1 : directory.local(relay);
        if (local > Directory.SELF) {
            sender.accept(local, LinkFrames.request(List.of(id)));
        }
        return local > Directory.SELF;
    }

    /** Removes the records that are no longer valid, and returns them with the reasons. */
    List<Dropped> dropInvalid() {
        List<Dropped> dropped = directory.others().stream()
                .<Dropped>mapMulti((record, out) -> {
                    String refusal = refusal(record);
                    if (refusal != null && directory.drop(record)) {
                        verifier.expired().refused(record.signed());
                        out.accept(new Dropped(record, refusal));
                    }
                })
                .toList();
        verdicts.keySet().removeIf(id -> directory.record(id) == null);
        return dropped;
    }

    /** Returns the certificates of this node and of all known members, whether or not they are running. */
    public List<Access.MemberCertificate> certificates() {
        if (verifier.credentials().admission() != Credentials.Admission.CERTIFICATE) {
            return List.of();
        }
        List<Expiry> all = new ArrayList<>(List.of(Expiry.of(verifier.credentials())));
        for (KnownNode record : directory.others()) {
            Verdict verdict = refusal(record) == null ? verdicts.get(record.id()) : null;
            if (verdict != null) {
                record.certificate().ifPresent(one -> all.add(new Expiry(one, verdict.validity.until())));
            }
        }
        Instant now = verifier.credentials().now();
        return all.stream()
                .sorted(Comparator.comparing(Expiry::time))
                .map(one -> new Access.MemberCertificate(
                        Identity.idIn(one.certificate()).toString(),
                        one.time(),
                        CertificateAuthority.isRenewable(one.certificate()),
                        one.warning(now).orElse("")))
                .toList();
    }

    /** Returns the latest deployment, and what the members have done with it. Bootstrap nodes have no policy. */
    public Rollout rollout() {
        return new Rollout(
                verifier.deployments().latest(),
                Stream.concat(
                                Stream.of(directory.self()),
                                directory.others().stream().filter(node -> refusal(node) == null))
                        .filter(node -> !node.roster())
                        .map(node ->
                                new Rollout.Member(node.id().toString(), node.name(), node.deployment(), node.links()))
                        .toList());
    }

    /** A former member, and why it is no longer admitted. */
    record Dropped(KnownNode record, String reason) {}

    private @Nullable String refusal(KnownNode record) {
        if (verifier.credentials().denyList().denies(record.id())) {
            return "it is on the deny list";
        }
        // Read these before verifying, so that a concurrent change invalidates the verdict.
        long secrets = verifier.credentials().version();
        List<RevocationList> lists = verifier.revocations().lists();
        Verdict verdict = verdicts.get(record.id());
        if (verdict == null
                || verdict.secrets != secrets
                || !verdict.lists.equals(lists)
                || !verdict.record.signed().equals(record.signed())) {
            verdict = new Verdict(record, secrets, lists, verifier.validity(record));
            if (verdict.validity.refusal() != null) {
                return verdict.validity.refusal(); // not cached, because a wrong clock may be the cause
            }
            verdicts.put(record.id(), verdict);
        }
        return verifier.credentials().now().isAfter(verdict.validity.until())
                ? "its certificate expired at " + verdict.validity.until()
                : null;
    }
}
