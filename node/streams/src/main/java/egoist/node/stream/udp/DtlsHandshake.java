package egoist.node.stream.udp;

import egoist.node.identity.Credentials;
import egoist.node.identity.GlobalId;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * One end of the DTLS 1.2 handshake that creates the keys for forwarding UDP datagrams between two nodes. Each node
 * proves its identity with its private key. The handshake's messages travel over a TCP connection, so DTLS never has to
 * retransmit them. The class is not thread-safe.
 */
final class DtlsHandshake {
    private static final String[] PROTOCOLS = {"DTLSv1.2"};
    private static final String[] SUITES = {"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"};
    private static final int MAX_PACKET = 8192;
    /** More steps than any flight of the handshake needs. It bounds the work that one message can cause. */
    private static final int MAX_STEPS = 200;
    /**
     * The limit on all records from the other end, which normally sends less than 2 KiB. The engine stores records that
     * it cannot process yet, and has no limit of its own.
     */
    private static final int MAX_BYTES = 48 * 1024;

    private final Credentials credentials;
    private final String overlay;
    private final GlobalId peer;
    private final int number;
    private final SSLEngine engine;
    private int receivedBytes;
    private boolean finished;

    /**
     * Begins a handshake.
     *
     * @param number the number of the session that it creates
     * @param client whether this node is the entry
     */
    DtlsHandshake(Credentials credentials, String overlay, GlobalId peer, int number, boolean client)
            throws GeneralSecurityException, SSLException {
        this.credentials = credentials;
        this.overlay = overlay;
        this.peer = peer;
        this.number = number;
        this.engine = credentials.dtls(overlay).createSSLEngine();
        engine.setUseClientMode(client);
        var parameters = engine.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setCipherSuites(SUITES);
        parameters.setNeedClientAuth(!client);
        parameters.setEnableRetransmissions(false);
        parameters.setMaximumPacketSize(MAX_PACKET);
        engine.setSSLParameters(parameters);
        engine.beginHandshake();
    }

    int number() {
        return number;
    }

    boolean isFinished() {
        return finished;
    }

    /** Processes the other end's records, of which there may be none, and returns the messages to send. */
    List<Message> advance(ByteBuffer records) throws SSLException {
        receivedBytes += records.remaining();
        if (receivedBytes > MAX_BYTES) {
            throw new SSLException("the handshake is longer than " + MAX_BYTES + " bytes");
        }
        List<Message> answers = new ArrayList<>();
        ByteBuffer nothing = ByteBuffer.allocate(0);
        ByteBuffer scratch = ByteBuffer.allocate(FlowContext.BUFFER_BYTES);
        for (int step = 0; step < MAX_STEPS; step++) {
            SSLEngineResult.HandshakeStatus status = engine.getHandshakeStatus();
            scratch.clear();
            switch (status) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> {
                    check(engine.wrap(nothing, scratch));
                    if (scratch.flip().hasRemaining()) {
                        answers.add(new Message.Keys(
                                number,
                                ByteBuffer.allocate(scratch.remaining())
                                        .put(scratch)
                                        .flip()));
                    }
                }
                case NEED_UNWRAP_AGAIN -> check(engine.unwrap(nothing, scratch));
                case NEED_UNWRAP -> {
                    if (!records.hasRemaining()) {
                        return answers;
                    }
                    check(engine.unwrap(records, scratch));
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    finished = true;
                    return answers;
                }
            }
        }
        throw new SSLException("the handshake makes no progress");
    }

    private static void check(SSLEngineResult result) throws SSLException {
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new SSLException("the handshake has ended with " + result.getStatus());
        }
    }

    /** Returns the session of the finished handshake. Fails unless the other end has proved the expected key. */
    DtlsSession session(long now) throws SSLException, CertificateException {
        X509Certificate shown = (X509Certificate) engine.getSession().getPeerCertificates()[0];
        GlobalId proved = credentials.trust(overlay).check(shown);
        if (!proved.equals(peer)) {
            throw new SSLException("node " + proved.brief() + " answers instead of " + peer.brief());
        }
        return new DtlsSession(number, engine, now);
    }
}
