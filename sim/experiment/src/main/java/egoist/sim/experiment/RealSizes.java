package egoist.sim.experiment;

import egoist.protocol.message.Message.Kind;
import egoist.sim.harness.Traffic;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.Scenario;
import java.util.List;

/**
 * Estimates how much control traffic a simulated overlay would cause on a real network. The estimate is for overlays in
 * which each peer knows only a sample of the others ({@code protocol.view: partial}). All sizes are in bytes.
 *
 * <p>The simulator counts only the encoded messages, so this class adds the IP, UDP, TCP and TLS headers. Some messages
 * also list other peers. A real node would send a signed record with the address of each listed peer, so this class
 * adds the size of those records too.
 */
final class RealSizes {
    /** All other messages are frames on a link. */
    private static final List<Kind> DATAGRAMS =
            List.of(Kind.SHUFFLE, Kind.SURVEY, Kind.SURVEY_REPLY, Kind.PING, Kind.PONG);
    /** IPv4 and UDP. */
    private static final int DATAGRAM_HEADERS = 20 + 8;
    /** A TLS 1.3 record with the padding that Java adds, IPv4 and TCP with timestamps, and an acknowledgement. */
    private static final int FRAME_HEADERS = 38 + 52 + 52;
    /** A signed record in an overlay with a shared key, as the node's {@code NodeRecordsTest} measures it. */
    private static final int KEY_RECORD = 223;
    /** The same in an overlay with certificates. */
    private static final int CERTIFICATE_RECORD = 636;
    /** A record replaces a named peer's id, address and port. Its age or cost and the framing remain. */
    private static final int REPLACED = 16 + 4 + 2;
    /** The headers of the datagram in which a node sends its own record to a stranger. */
    private static final int INTRODUCTION_HEADERS = DATAGRAM_HEADERS + 8;

    private RealSizes() {}

    static List<Measured> measures(Scenario scenario, Traffic traffic, double peerSeconds) {
        if (!scenario.measuresRealSizes()) {
            return List.of();
        }
        long datagrams =
                DATAGRAMS.stream().mapToLong(traffic::originatedMessages).sum();
        long frames = traffic.messages() - datagrams;
        long headers = traffic.bits() / Byte.SIZE + DATAGRAM_HEADERS * datagrams + FRAME_HEADERS * frames;
        long key = headers + traffic.namedPeers() * (KEY_RECORD - REPLACED);
        long certificate = headers + traffic.namedPeers() * (CERTIFICATE_RECORD - REPLACED);
        // Every second shuffle is a reply.
        long requests = traffic.originatedMessages(Kind.SURVEY) + traffic.originatedMessages(Kind.SHUFFLE) / 2;
        long keyIntroduced = key + requests * (INTRODUCTION_HEADERS + KEY_RECORD);
        long certificateIntroduced = certificate + requests * (INTRODUCTION_HEADERS + CERTIFICATE_RECORD);
        return List.of(
                rate("headers", headers, peerSeconds),
                rate("key", key, peerSeconds),
                rate("key-introduced", keyIntroduced, peerSeconds),
                rate("certificate", certificate, peerSeconds),
                rate("certificate-introduced", certificateIntroduced, peerSeconds));
    }

    private static Measured rate(String variant, long bytes, double peerSeconds) {
        return new Measured("real-bits-per-s", variant, Byte.SIZE * bytes / peerSeconds);
    }
}
