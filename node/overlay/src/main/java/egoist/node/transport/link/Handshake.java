package egoist.node.transport.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.io.Labels;
import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Identity;
import egoist.node.identity.Signing;
import egoist.node.identity.Ticket;
import egoist.node.transport.frame.Frames;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.NodeRecords;
import egoist.node.wire.Admission;
import egoist.node.wire.Hello;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Reject;
import egoist.protocol.ViewKind;
import egoist.protocol.message.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The handshake that starts every connection of the overlay protocol: mutually authenticated TLS 1.3, and then a hello
 * message in each direction. If the overlay admits members by a shared key, each end also proves that it knows that
 * key. The proof covers the TLS keys of both ends, so a third party cannot relay it.
 *
 * <p>A member whose certificate has expired may finish TLS, but is then refused. The refusal may contain a renewed
 * certificate for that member.
 */
public final class Handshake {
    /** The protocol version, which is also the oldest one supported. */
    public static final int VERSION = 1;

    private static final int MAX_FRAME = 4096;
    private static final int MAX_NAME = 64;
    private static final int MAX_REFUSAL = 200;
    private static final int LINGER_MILLIS = 1000;
    private static final int CHALLENGE_BYTES = 32;

    private final LinkContext context;
    private final SSLSocket socket;
    private final boolean dialled;
    private final boolean tunnelled;
    private final HelloClocks clocks;
    private final Function<X509Certificate, Optional<X509Certificate>> successors;

    /**
     * Creates one end of a handshake.
     *
     * @param tunnelled whether the connection passes an HTTP proxy, whose address both ends then see
     * @param successors finds a valid certificate for the key in an expired one
     */
    public Handshake(
            LinkContext context,
            SSLSocket socket,
            boolean dialled,
            boolean tunnelled,
            Function<X509Certificate, Optional<X509Certificate>> successors) {
        this.successors = successors;
        this.tunnelled = tunnelled;
        this.clocks =
                new HelloClocks(context.clock(), context.settings().limits().clockSkew());
        this.context = context;
        this.socket = socket;
        this.dialled = dialled;
    }

    /**
     * The authenticated other end.
     *
     * @param aheadMillis how far its clock is ahead of this node's steady clock
     * @param crossesNat whether this node uses a private address, and the other end sees it at a different one
     */
    public record Other(KnownNode node, long bootNonce, long aheadMillis, boolean crossesNat) {}

    /** Thrown when either end refuses the other. */
    public static final class Refused extends IOException {
        private final Reject.Reason reason;
        private final boolean byOther;
        private String name = "";
        private transient @Nullable GlobalId id;
        private transient @Nullable KnownNode tooOld;

        /** Whether the other end has refused this node after TLS has shown that this node trusts its authority. */
        private boolean sameAuthority;

        Refused(Reject.Reason reason, String text, boolean byOther) {
            super(text);
            this.reason = reason;
            this.byOther = byOther;
        }

        /** Refuses an old node. An old node pauses and shows the text only if the reason is admission. */
        Refused(KnownNode tooOld) {
            this(Reject.Reason.ADMISSION, tooOld.name() + " " + tooOld.upgradeAdvice(), false);
            this.tooOld = tooOld;
        }

        /** Reads the other end's refusal, and makes its explanation one line of bounded length. */
        public static Refused of(Reject reject) {
            String text = reject.getText();
            boolean known = reject.getReason() != Reject.Reason.UNRECOGNIZED;
            return new Refused(
                    known ? reject.getReason() : Reject.Reason.REASON_UNSPECIFIED,
                    text.substring(0, Math.min(text.length(), MAX_REFUSAL)).replaceAll("\\p{Cc}", " "),
                    true);
        }

        /**
         * Returns the reason for the refusal as the name under which it is counted, such as {@code overlay} or
         * {@code clock-skew}.
         */
        String reason() {
            return tooOld != null ? "old-version" : Labels.of(reason);
        }

        public boolean byOther() {
            return byOther;
        }

        /** Returns the other end if this node has refused it for its version, or else null. */
        public @Nullable KnownNode tooOld() {
            return tooOld;
        }

        /** Returns the other end's id, or null if it sent no hello. */
        @Nullable
        GlobalId id() {
            return id;
        }

        /**
         * Describes the refusal in one sentence. For most reasons, such as different overlays, each end refuses the
         * other; the sentence then says that the other end refused this node.
         */
        String text(String called) {
            String who = name.isEmpty() ? called : name;
            if (tooOld != null) {
                return "this node refused " + who + ": it " + tooOld.upgradeAdvice();
            }
            String why = switch (reason) {
                case OVERLAY -> "it belongs to another overlay";
                case ADMISSION ->
                    sameAuthority
                            ? String.valueOf(getMessage())
                            : "another overlay key or authority (" + getMessage() + ")";
                case DUPLICATE_ID -> "another node runs with this node's key";
                default -> String.valueOf(getMessage());
            };
            boolean own = !byOther && (reason == Reject.Reason.PENALTY || reason == Reject.Reason.DENIED);
            return own ? "this node refused " + who + ": it " + why : who + " refused this node: " + why;
        }

        /** Describes a refusal that has arrived after the handshake, in which this node has admitted the other end. */
        String lateText(String called) {
            return reason == Reject.Reason.ADMISSION
                    ? called + " refused this node: its certificate is not accepted (" + getMessage() + ")"
                    : text(called);
        }
    }

    /** Thrown when a node other than the expected one answers at the dialled address. */
    static final class AnotherNode extends IOException {
        AnotherNode(GlobalId id) {
            super("node " + id.brief() + " answers there");
        }
    }

    /**
     * Performs the handshake. The caller enforces the timeout.
     *
     * @param only the expected node; null for any
     * @throws IOException if the handshake fails; the caller must close the socket
     */
    public Other perform(@Nullable GlobalId only) throws IOException {
        socket.startHandshake();
        if (Ticket.in(certificate(socket)).isPresent()) {
            throw new JoinCall.TicketShown();
        }
        GlobalId id = idOf(certificate(socket));
        if (only != null && !only.equals(id)) {
            throw new AnotherNode(id);
        }
        OutputStream out = socket.getOutputStream();
        InputStream in = socket.getInputStream();
        if (context.verifier().renewal().hasOnlyExpired(certificate(socket))) {
            throw refuseExpired(certificate(socket), in, out);
        }
        byte[] challenge = new byte[CHALLENGE_BYTES];
        new SecureRandom().nextBytes(challenge);
        send(out, LinkEnvelope.newBuilder().setHello(hello(challenge)).build());
        Hello hello = read(in).getHello();
        long aheadMillis = hello.getClockMillis() - context.clock().steadyMillis();
        KnownNode node;
        try {
            node = judge(hello, id);
            if (context.settings().credentials().admission() == Credentials.Admission.OVERLAY_KEY) {
                send(out, LinkEnvelope.newBuilder().setAdmission(proofs(hello)).build());
                admit(read(in).getAdmission(), challenge);
            }
        } catch (Refused e) {
            e.name = name(hello);
            e.id = id;
            if (!e.byOther()) {
                send(out, LinkEnvelope.newBuilder().setReject(reject(e)).build());
                awaitClose(in);
            }
            throw e;
        }
        if (!tunnelled) {
            seen(id, hello);
        }
        return new Other(node, hello.getBootNonce(), aheadMillis, crossesNat(hello));
    }

    private IOException refuseExpired(X509Certificate expired, InputStream in, OutputStream out) throws IOException {
        Optional<X509Certificate> successor = successors.apply(expired);
        String text = "the certificate of " + Identity.nameIn(expired) + " expired at "
                + expired.getNotAfter().toInstant()
                + (successor.isPresent() ? ", and it was sent the valid one that the authority has issued" : "");
        Refused refused = new Refused(Reject.Reason.ADMISSION, text, false);
        Reject.Builder reject = reject(refused).toBuilder();
        successor.map(NodeRecords::encoded).ifPresent(reject::setCertificate);
        send(out, LinkEnvelope.newBuilder().setReject(reject).build());
        awaitClose(in);
        return new IOException(text, new CertificateExpiredException(text));
    }

    private void acceptSuccessor(ByteString der) throws IOException {
        try {
            context.verifier().renewal().acceptSuccessor(NodeRecords.certificate(der));
        } catch (CertificateException e) {
            throw new Frames.BadFrame("a refusal with a malformed certificate");
        }
    }

    /**
     * Lets the other end read why it is refused. With certificates it has finished its handshake and is sending
     * frames, and closing a socket with unread input would reset the connection.
     */
    private void awaitClose(InputStream in) {
        if (context.settings().credentials().admission() == Credentials.Admission.CERTIFICATE) {
            try {
                socket.shutdownOutput(); // if both ends refuse, neither waits for the other
                socket.setSoTimeout(LINGER_MILLIS);
                in.skipNBytes(Limits.FRAME);
            } catch (IOException e) {
                // The other end has closed the connection or is silent, as expected.
            }
        }
    }

    private boolean crossesNat(Hello hello) {
        InetAddress own = socket.getLocalAddress();
        return own.isSiteLocalAddress()
                && !hello.getSeenAddress().isEmpty()
                && !Arrays.equals(own.getAddress(), hello.getSeenAddress().toByteArray());
    }

    private static String name(Hello hello) {
        try {
            String name = NodeRecord.parseFrom(hello.getRecord().getPayload()).getName();
            return name.length() > MAX_NAME ? name.substring(0, MAX_NAME) : name;
        } catch (InvalidProtocolBufferException e) {
            return "";
        }
    }

    /** Records the address at which the other end, now authenticated, sees this node. */
    private void seen(GlobalId by, Hello hello) {
        if (dialled && socket.getRemoteSocketAddress() instanceof InetSocketAddress remote) {
            context.own().answeredByOther(remote);
        }
        try {
            InetAddress address =
                    InetAddress.getByAddress(hello.getSeenAddress().toByteArray());
            context.own().seen(by, new InetSocketAddress(address, hello.getSeenPort()), !dialled);
        } catch (UnknownHostException | IllegalArgumentException e) {
            // A missing or invalid report of this node's address is no reason to refuse a member.
        }
    }

    private Hello hello(byte[] challenge) {
        return clocks.hello()
                .setMinVersion(VERSION)
                .setMaxVersion(VERSION)
                .setOverlay(context.settings().overlay())
                .setBootNonce(context.bootNonce())
                .setSeenAddress(
                        tunnelled
                                ? ByteString.EMPTY
                                : ByteString.copyFrom(socket.getInetAddress().getAddress()))
                .setSeenPort(socket.getPort())
                .setChallenge(ByteString.copyFrom(challenge))
                .setRecord(context.directory().self().signed())
                .build();
    }

    private KnownNode judge(Hello hello, GlobalId id) throws Refused {
        if (hello.getMinVersion() > VERSION || hello.getMaxVersion() < VERSION) {
            String spoken = hello.getMinVersion() + " to " + hello.getMaxVersion();
            throw new Refused(
                    Reject.Reason.VERSION, "speaks versions " + spoken + ", this node version " + VERSION, false);
        }
        if (!hello.getOverlay().equals(context.settings().overlay())) {
            throw new Refused(Reject.Reason.OVERLAY, "belongs to another overlay", false);
        }
        if (id.equals(context.directory().self().id())) {
            Reject.Reason reason =
                    hello.getBootNonce() == context.bootNonce() ? Reject.Reason.SELF : Reject.Reason.DUPLICATE_ID;
            throw new Refused(reason, "has this node's own key", false);
        }
        // Check the deny list again, because a resumed TLS session skips certificate verification.
        if (context.settings().credentials().denyList().denies(id)) {
            throw new Refused(Reject.Reason.ADMISSION, "is on the deny list", false);
        }
        if (context.penalties().isBanned(id)) {
            throw new Refused(Reject.Reason.PENALTY, "is temporarily banned for invalid input", false);
        }
        Optional<String> skew = clocks.refusal(hello);
        if (skew.isPresent()) {
            throw new Refused(Reject.Reason.CLOCK_SKEW, skew.get(), false);
        }
        try {
            KnownNode node =
                    context.verifier().check(hello.getRecord(), context.clock().latestMicros());
            if (!node.id().equals(id)) {
                throw new Refused(Reject.Reason.ADMISSION, "presented another node's address record", false);
            }
            if (node.isTooOld()) {
                throw new Refused(node);
            }
            if (node.view() != context.view()) {
                throw otherView(node);
            }
            clocks.met(hello, node, context.directory());
            return node;
        } catch (NodeRecords.BadRecord e) {
            throw new Refused(Reject.Reason.ADMISSION, String.valueOf(e.getMessage()), false);
        }
    }

    /** The text names both ends, because each of them shows it. */
    private Refused otherView(KnownNode other) {
        KnownNode self = context.directory().self();
        boolean isOtherPartial = other.view() == ViewKind.PARTIAL;
        String partial = (isOtherPartial ? other : self).name();
        String full = (isOtherPartial ? self : other).name();
        return new Refused(
                Reject.Reason.VIEW,
                partial + " has a partial view and " + full + " a full one; all members need the same protocol.view",
                false);
    }

    private Admission proofs(Hello hello) throws IOException {
        Admission.Builder admission = Admission.newBuilder();
        byte[] challenge = hello.getChallenge().toByteArray();
        for (byte[] proof : context.settings().credentials().proofs(bound(dialled, challenge))) {
            admission.addProofs(ByteString.copyFrom(proof));
        }
        return admission.build();
    }

    private void admit(Admission admission, byte[] challenge) throws IOException {
        List<byte[]> proofs =
                admission.getProofsList().stream().map(ByteString::toByteArray).toList();
        if (!context.settings().credentials().admits(proofs, bound(!dialled, challenge))) {
            throw new Refused(Reject.Reason.ADMISSION, "does not know the overlay key", false);
        }
    }

    /**
     * Returns the data that an admission proof covers: the overlay, the prover's role, both public keys and the
     * challenge.
     */
    private byte[][] bound(boolean byDialler, byte[] challenge) throws IOException {
        byte[] own = context.settings().credentials().identity().publicKey();
        byte[] other = raw(certificate(socket));
        byte[] domain = ("egoist-admit-1|" + context.settings().overlay() + "|" + (byDialler ? "dialler" : "acceptor"))
                .getBytes(StandardCharsets.UTF_8);
        return new byte[][] {domain, dialled ? own : other, dialled ? other : own, challenge};
    }

    /**
     * Tells the other end that a node with the same key is already connected. This refusal follows the handshake,
     * because the existing connection had to be probed first.
     */
    public void runsTwice() throws IOException {
        Refused refused = new Refused(Reject.Reason.DUPLICATE_ID, "another node runs with this key", false);
        send(
                socket.getOutputStream(),
                LinkEnvelope.newBuilder().setReject(reject(refused)).build());
    }

    private static Reject reject(Refused refused) {
        return Reject.newBuilder()
                .setReason(refused.reason)
                .setText(String.valueOf(refused.getMessage()))
                .setMinVersion(VERSION)
                .setMaxVersion(VERSION)
                .build();
    }

    private void send(OutputStream out, LinkEnvelope envelope) throws IOException {
        byte[] frame = Frames.of(envelope.toByteArray());
        out.write(frame);
        out.flush();
        context.counters().sent("handshake", frame.length);
    }

    private LinkEnvelope read(InputStream in) throws IOException {
        byte[] body = Frames.read(in, MAX_FRAME, () -> {});
        if (body == null) {
            throw new IOException("closed during the handshake");
        }
        context.counters().received("handshake", body.length + (long) Frames.HEADER);
        LinkEnvelope envelope;
        try {
            envelope = LinkEnvelope.parseFrom(body);
        } catch (InvalidProtocolBufferException e) {
            throw new Frames.BadFrame("a malformed hello");
        }
        if (envelope.hasReject()) {
            if (!envelope.getReject().getCertificate().isEmpty()) {
                acceptSuccessor(envelope.getReject().getCertificate());
            }
            Refused refused = Refused.of(envelope.getReject());
            refused.sameAuthority = context.settings().credentials().admission() == Credentials.Admission.CERTIFICATE;
            throw refused;
        }
        return envelope;
    }

    private static X509Certificate certificate(SSLSocket socket) throws SSLPeerUnverifiedException {
        return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }

    private static byte[] raw(X509Certificate certificate) {
        byte[] spki = certificate.getPublicKey().getEncoded();
        return Arrays.copyOfRange(spki, spki.length - Signing.KEY_BYTES, spki.length);
    }

    private static GlobalId idOf(X509Certificate certificate) {
        return GlobalId.ofKey(raw(certificate));
    }
}
