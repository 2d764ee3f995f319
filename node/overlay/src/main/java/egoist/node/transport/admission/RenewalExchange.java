package egoist.node.transport.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.JoinRequest;
import egoist.node.identity.Renewal;
import egoist.node.runtime.Backoff;
import egoist.node.runtime.TokenBucket;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.LinkFrames;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.CertificateRenewal;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Redemption;
import egoist.protocol.message.IdMap;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries members' requests for a new certificate to the issuers, the nodes that hold a certificate authority, and
 * carries the replies back. If a member cannot connect to an issuer, other members relay its request. Thread-safe.
 *
 * <p>A member whose certificate has expired cannot connect to anybody. When a node refuses such a member, the node asks
 * the issuers for a new certificate on the member's behalf. The member receives that certificate when it next tries to
 * connect. A node also forwards the requests of new machines that join with a single-use token.
 */
public final class RenewalExchange {
    private static final Backoff PAUSE_NANOS = new Backoff(TimeUnit.SECONDS.toNanos(2), TimeUnit.MINUTES.toNanos(10));
    /** The limit on the requests that this node answers, each of which may read the authority's records. */
    private static final double PER_SECOND = 5;

    private static final double BURST = 50;
    /**
     * How long a request on behalf of another node is kept: longer than the pause between an expired member's attempts.
     */
    private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Directory directory;
    private final Renewal renewal;
    private final FrameLinks links;
    private final BiConsumer<Integer, OutgoingFrame> sender;
    private final LongSupplier nanoClock;
    private final TokenBucket answers;

    /** Requests to join have their own limit, so that the holder of an old token cannot hold up renewals. */
    private final TokenBucket joins;

    /** Limits the signature checks for relayed frames, which do not count towards any connection's limit. */
    private final TokenBucket distantFrames;

    private final AtomicInteger turns = new AtomicInteger();

    @GuardedBy("this")
    private final Retries requests = new Retries(PAUSE_NANOS);

    /** The expired certificates about which this node has asked. The limit on requests bounds their number. */
    private final Map<X509Certificate, Inquiry> inquiries = new ConcurrentHashMap<>();

    private record Inquiry(long sentNanos, @Nullable X509Certificate answer) {}

    /** The requests to join that this node has forwarded. An answer that comes late serves the machine's next attempt. */
    private final Map<Redemption, Joining> joining = new ConcurrentHashMap<>();

    private record Joining(long sentNanos, CompletableFuture<Redemption> answer) {}

    /** @param sender sends a frame to the node with a local id, and connects to it if necessary */
    public RenewalExchange(
            Directory directory,
            Renewal renewal,
            FrameLinks links,
            BiConsumer<Integer, OutgoingFrame> sender,
            LongSupplier nanoClock) {
        this.directory = directory;
        this.renewal = renewal;
        this.links = links;
        this.sender = sender;
        this.nanoClock = nanoClock;
        this.answers = new TokenBucket(PER_SECOND, BURST, nanoClock);
        this.joins = new TokenBucket(PER_SECOND, BURST, nanoClock);
        this.distantFrames = new TokenBucket(10 * PER_SECOND, 10 * BURST, nanoClock);
    }

    /** Asks each issuer, with growing pauses, while this node's certificate is due. Called once a second. */
    synchronized void poll() {
        inquiries.values().removeIf(inquiry -> nanoClock.getAsLong() - inquiry.sentNanos > KEEP_NANOS);
        joining.values().removeIf(one -> nanoClock.getAsLong() - one.sentNanos > KEEP_NANOS);
        if (!renewal.isDue()) {
            requests.clear();
            return;
        }
        long now = nanoClock.getAsLong();
        for (KnownNode node : directory.others()) {
            if (node.renewalRole() == NodeRecord.RenewalRole.ISSUER) {
                requests.attempt(node, now).ifPresent(attempt -> request(message(node.id()), node.id(), attempt));
            }
        }
    }

    /** Returns a valid certificate for an expired member that has proved its key, or asks the issuers for one. */
    public Optional<X509Certificate> successor(X509Certificate expired) {
        if (!renewal.isEnabled() || !answers.tryTake(1)) {
            return Optional.empty();
        }
        Optional<X509Certificate> found = onRecord(expired)
                .or(() -> Optional.ofNullable(inquiries.remove(expired))
                        .map(Inquiry::answer)
                        .filter(answer -> renewal.succeeds(answer, expired)));
        if (found.isEmpty()) {
            inquiries.put(expired, new Inquiry(nanoClock.getAsLong(), null));
            for (KnownNode node : directory.others()) {
                if (node.renewalRole() == NodeRecord.RenewalRole.ISSUER) {
                    request(
                            message(node.id()).setExpired(NodeRecords.encoded(expired)),
                            node.id(),
                            turns.getAndIncrement());
                }
            }
        }
        return found;
    }

    /**
     * Answers a machine's request to join, or forwards it to the node that its ticket names. The result never completes if
     * that node is out of reach. A caller that stops waiting must complete it, so that a late answer is kept.
     *
     * @throws GeneralSecurityException if the request is malformed or forged
     */
    public CompletableFuture<Redemption> redeem(Redemption message) throws GeneralSecurityException {
        if (!joins.tryTake(1)) {
            return new CompletableFuture<>();
        }
        JoinRequest request = renewal.verify(message);
        GlobalId issuer = request.ticket().terms().issuer();
        if (issuer.equals(directory.self().id())) {
            return CompletableFuture.completedFuture(redeemHere(request));
        }
        Redemption key = JoinRequest.requestIn(request.message());
        Joining asked =
                joining.computeIfAbsent(key, same -> new Joining(nanoClock.getAsLong(), new CompletableFuture<>()));
        if (!asked.answer.isDone() && directory.record(issuer) != null) {
            request(message(issuer).setRedemption(request.message()), issuer, turns.getAndIncrement());
        }
        return asked.answer.thenApply(answer -> {
            joining.remove(key);
            return answer;
        });
    }

    private Redemption redeemHere(JoinRequest request) {
        return renewal.redeem(
                request,
                directory.others().stream()
                        .flatMap(node -> node.certificate().stream())
                        .toList());
    }

    private void receivedRedemption(Consumer<OutgoingFrame> reply, GlobalId from, Redemption message) {
        if (message.getOutcome() != Redemption.Outcome.UNANSWERED) {
            Optional.ofNullable(joining.get(JoinRequest.requestIn(message)))
                    .ifPresent(asked -> asked.answer.complete(message));
        } else if (joins.tryTake(1)) {
            try {
                JoinRequest request = renewal.verify(message);
                if (request.ticket().terms().issuer().equals(directory.self().id())) {
                    reply.accept(frame(
                            message(from).setRedemption(redeemHere(request)).build()));
                }
            } catch (GeneralSecurityException e) {
                // The neighbour that has forwarded it is not to blame, so it gets no penalty.
            }
        }
    }

    private Optional<X509Certificate> onRecord(X509Certificate expired) {
        return renewal.successor(
                expired,
                Optional.ofNullable(directory.record(Identity.idIn(expired)))
                        .flatMap(KnownNode::certificate)
                        .orElse(null));
    }

    /**
     * Sends a request to an issuer. If this node cannot connect to the issuer, the request travels along the overlay's
     * links. Those links may not lead to the issuer yet. While this node has no connection to the issuer, it therefore
     * also asks one neighbour to pass the request on.
     *
     * <p>The neighbour need not be trusted: an issuer renews only the certificate that the member has published, and
     * the new certificate is useless without the member's private key.
     */
    private void request(CertificateRenewal.Builder message, GlobalId issuer, int attempt) {
        OutgoingFrame request = frame(message.build());
        int local = directory.local(issuer);
        List<? extends FrameLink> neighbours =
                links.links().stream().filter(link -> takesPart(link.node())).toList();
        if (links.link(local) == null && !neighbours.isEmpty()) {
            neighbours.get(Math.floorMod(attempt, neighbours.size())).send(request);
        }
        sender.accept(local, request);
    }

    private static boolean takesPart(@Nullable KnownNode node) {
        return node != null && node.renewalRole() != NodeRecord.RenewalRole.RENEWAL_ROLE_UNSPECIFIED;
    }

    /**
     * Forwards, answers or accepts a frame.
     *
     * @throws CertificateException if it is malformed
     */
    public void received(FrameLink link, CertificateRenewal message) throws CertificateException {
        received(link.node().id(), link::send, message);
    }

    /** Does the same with a frame that has come over a path of links. */
    public void received(KnownNode origin, CertificateRenewal message) throws CertificateException {
        if (distantFrames.tryTake(1)) {
            received(origin.id(), frame -> sender.accept(directory.local(origin.id()), frame), message);
        }
    }

    private void received(GlobalId previous, Consumer<OutgoingFrame> reply, CertificateRenewal message)
            throws CertificateException {
        GlobalId from = id(message.getFrom());
        GlobalId to = id(message.getTo());
        if (!to.equals(directory.self().id())) {
            if (from.equals(previous)
                    && takesPart(directory.record(to))
                    && message.getSerializedSize() <= 2 * NodeRecords.MAX_RECORD) {
                sender.accept(directory.local(to), frame(message));
            }
        } else if (message.hasRedemption()) {
            receivedRedemption(reply, from, message.getRedemption());
        } else if (!message.getExpired().isEmpty()) {
            receivedInquiry(reply, from, message);
        } else if (!message.getCertificate().isEmpty()) {
            X509Certificate answer = NodeRecords.certificate(message.getCertificate());
            if (!renewal.accept(answer)) {
                renewal.acceptSuccessor(answer);
            }
        } else if (answers.tryTake(1)) {
            answer(reply, from);
        }
    }

    private void receivedInquiry(Consumer<OutgoingFrame> reply, GlobalId from, CertificateRenewal message)
            throws CertificateException {
        X509Certificate expired = NodeRecords.certificate(message.getExpired());
        if (!message.getCertificate().isEmpty()) {
            X509Certificate answer = NodeRecords.certificate(message.getCertificate());
            inquiries.computeIfPresent(expired, (same, inquiry) -> new Inquiry(inquiry.sentNanos, answer));
        } else if (answers.tryTake(1) && renewal.hasOnlyExpired(expired)) {
            onRecord(expired)
                    .ifPresent(found -> reply.accept(frame(message(from)
                            .setExpired(message.getExpired())
                            .setCertificate(NodeRecords.encoded(found))
                            .build())));
        }
    }

    private void answer(Consumer<OutgoingFrame> reply, GlobalId member) {
        Optional.ofNullable(directory.record(member))
                .flatMap(KnownNode::certificate)
                // The operator may have given the member a fixed term since.
                .flatMap(held -> Optional.ofNullable(renewal.issue(held)).or(() -> renewal.successor(held, null)))
                .ifPresentOrElse(
                        renewed -> reply.accept(frame(message(member)
                                .setCertificate(NodeRecords.encoded(renewed))
                                .build())),
                        // The member's record may be missing or outdated here.
                        () -> reply.accept(LinkFrames.request(List.of(member))));
    }

    private static GlobalId id(ByteString bytes) throws CertificateException {
        if (bytes.size() != IdMap.GLOBAL_BYTES) {
            throw new CertificateException("an id of " + bytes.size() + " bytes");
        }
        return GlobalId.of(bytes.toByteArray());
    }

    private CertificateRenewal.Builder message(GlobalId to) {
        return CertificateRenewal.newBuilder()
                .setFrom(ByteString.copyFrom(directory.self().id().bytes()))
                .setTo(ByteString.copyFrom(to.bytes()));
    }

    private static OutgoingFrame frame(CertificateRenewal message) {
        return OutgoingFrame.of(
                LinkEnvelope.newBuilder().setCertificateRenewal(message).build().toByteArray(), "certificate_renewal");
    }
}
