package egoist.node.transport;

import com.google.protobuf.ByteString;
import egoist.node.transport.admission.RenewalExchange;
import egoist.node.transport.admission.SecretFiles;
import egoist.node.transport.link.Handshake;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.peer.InboundFrames;
import egoist.node.transport.probe.BandwidthMeter;
import egoist.node.transport.probe.RoundTripExchange;
import egoist.node.wire.CallMe;
import egoist.node.wire.CertificateRenewal;
import egoist.node.wire.Expiries;
import egoist.node.wire.LinkEnvelope;
import egoist.node.wire.RelayedLetter;
import egoist.node.wire.RoundTripReply;
import egoist.node.wire.RoundTripRequest;
import egoist.node.wire.StreamPing;
import egoist.node.wire.StreamPong;
import egoist.protocol.message.ChirpReport;
import egoist.protocol.message.Letter;
import java.security.GeneralSecurityException;

/**
 * Passes each control frame that arrives on a connection from another node to the class that handles it. Examples are
 * pings, revocation lists, certificate renewals and requests to connect back.
 */
record LinkFrameDispatch(
        TransportBase base,
        BandwidthMeter meter,
        RoundTripExchange roundTrips,
        SecretFiles secrets,
        RenewalExchange renewals,
        CallReceiver callReceiver,
        LinkRefusals refusals,
        LetterTransport letters)
        implements InboundFrames.Hooks {
    @Override
    public void learned(KnownNode node) {
        base.learned(node);
    }

    @Override
    public void listed(int[] members) {
        base.sightings.listed(members);
    }

    @Override
    public void bandwidthReported(int local, ChirpReport report) {
        meter.reported(local, report);
    }

    @Override
    public void answered(KnownNode node, boolean accepts) {
        refusals.answered(node.id(), node.name(), accepts);
    }

    @Override
    public void shown(KnownNode self) {
        base.own.heard(self);
    }

    @Override
    public void refused(LinkConnection from, Handshake.Refused refusal) {
        base.links.refusedLate(from, refusal);
    }

    @Override
    public void revocationList(byte[] list) throws GeneralSecurityException {
        secrets.received(list);
    }

    @Override
    public void deployment(ByteString signed) throws GeneralSecurityException {
        secrets.receivedDeployment(signed);
    }

    @Override
    public void expiries(LinkConnection from, Expiries message) throws GeneralSecurityException {
        secrets.receivedExpiries(from.node().id(), message);
    }

    @Override
    public void renewal(LinkConnection from, CertificateRenewal message) throws GeneralSecurityException {
        renewals.received(from, message);
    }

    @Override
    public void pinged(LinkConnection from, StreamPing ping) {
        base.pinger.pinged(from.local(), ping);
    }

    @Override
    public void ponged(LinkConnection from, StreamPong pong) {
        base.pinger.ponged(from.local(), pong);
        meter.deliver(from.local());
    }

    @Override
    public void keptAlive(LinkConnection from, StreamPong pong) {
        base.reach.observed(from.node().id(), pong);
    }

    @Override
    public void calledFor(LinkConnection from, CallMe request) {
        String refusal = callReceiver.take(from, request);
        if (refusal != null) {
            base.context.refuse(from.node().id().toString(), refusal, "a call-back request was dropped");
        }
    }

    @Override
    public void letter(LinkConnection from, Letter letter) {
        base.context.letterDropped(from.local(), letters.receive(from, letter));
    }

    @Override
    public void relayed(LinkConnection from, RelayedLetter letter) {
        base.context.letterDropped(from.local(), letters.receive(from, letter, renewals::received));
    }

    @Override
    public boolean ofPartialView(LinkConnection from, LinkEnvelope frame) {
        return base.context.view().gossips()
                && switch (frame.getBodyCase()) {
                    case VIEW ->
                        base.views.receive(
                                from.local(), from.node(), frame.getView().toByteArray());
                    case RECORD_OFFER -> base.offers.received(from, frame.getRecordOffer());
                    default -> base.comparison.compare(from, frame.getRecordDigests());
                };
    }

    @Override
    public void roundTripsRequested(LinkConnection from, RoundTripRequest request) {
        roundTrips.requested(from.local(), request);
    }

    @Override
    public void roundTripsReported(LinkConnection from, RoundTripReply reply) {
        roundTrips.replied(from.local(), reply);
    }
}
