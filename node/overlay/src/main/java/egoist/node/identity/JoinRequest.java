package egoist.node.identity;

import com.google.protobuf.ByteString;
import egoist.node.wire.Redemption;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * A new machine's request to the overlay's certificate authority to exchange a single-use join token for a certificate.
 * The request is signed twice: with the key in the token, and with the key that the machine has generated. The first
 * signature keeps a member that forwards the request from substituting another key. The second keeps the token's holder
 * from requesting a certificate for somebody else's key.
 *
 * <p>A machine that is a member already asks to keep its key instead. The authority then spends the token, and revokes
 * nobody. That request is signed for another purpose, so that nobody can turn it into one that replaces the member.
 *
 * @param ticket the certificate from the join token
 * @param key the public key that the machine wants to have certified
 * @param held the certificate of a member that asks to keep its key; otherwise null
 * @param message the request in its wire format, without the fields of the reply
 */
public record JoinRequest(
        Ticket ticket, PublicKey key, @Nullable X509Certificate held, Redemption message) {
    /** Signs a request with the key in a token and with the new member's key. */
    public static JoinRequest sign(Identity token, Identity member, String overlay) throws GeneralSecurityException {
        return signToKeep(token, member, null, overlay);
    }

    /** Signs the request of a member that has the certificate {@code held}, or with null, that of a new member. */
    public static JoinRequest signToKeep(
            Identity token, Identity member, @Nullable X509Certificate held, String overlay)
            throws GeneralSecurityException {
        Redemption.Builder message = Redemption.newBuilder()
                .setTicket(ByteString.copyFrom(token.certificate().getEncoded()))
                .setPublicKey(ByteString.copyFrom(member.publicKey()));
        if (held != null) {
            message.setCertificate(ByteString.copyFrom(held.getEncoded()));
        }
        byte[] signed = message.getTicket().concat(message.getPublicKey()).toByteArray();
        message.setTicketSignature(ByteString.copyFrom(token.sign(purpose(held), overlay, signed)))
                .setKeySignature(ByteString.copyFrom(member.sign(purpose(held), overlay, signed)));
        return new JoinRequest(
                Ticket.in(token.certificate()).orElseThrow(),
                member.certificate().getPublicKey(),
                held,
                message.build());
    }

    private static String purpose(@Nullable X509Certificate held) {
        return held == null ? "join" : "keep";
    }

    /**
     * Parses a request and verifies its two signatures, but not the authority's signature on the ticket.
     *
     * @throws GeneralSecurityException if it is malformed or forged
     */
    static JoinRequest verify(Redemption message, String overlay) throws GeneralSecurityException {
        Ticket ticket = Ticket.in(certificate(message.getTicket()))
                .orElseThrow(() -> new CertificateException("a request to join has no ticket"));
        X509Certificate held = message.getCertificate().isEmpty() ? null : certificate(message.getCertificate());
        byte[] key = message.getPublicKey().toByteArray();
        byte[] signed = message.getTicket().concat(message.getPublicKey()).toByteArray();
        byte[] byTicket = message.getTicketSignature().toByteArray();
        if (!CertificateAuthority.hasSigned(ticket.certificate(), purpose(held), overlay, signed, byTicket)
                || !Signing.verify(
                        key,
                        purpose(held),
                        overlay,
                        signed,
                        message.getKeySignature().toByteArray())) {
            throw new CertificateException("a request to join has a wrong signature");
        }
        return new JoinRequest(
                ticket,
                CertificateAuthority.publicKey(key),
                held,
                requestIn(message).toBuilder()
                        .setCertificate(message.getCertificate())
                        .build());
    }

    /** Returns the part of a request that its reply repeats. */
    public static Redemption requestIn(Redemption answer) {
        return Redemption.newBuilder()
                .setTicket(answer.getTicket())
                .setPublicKey(answer.getPublicKey())
                .setTicketSignature(answer.getTicketSignature())
                .setKeySignature(answer.getKeySignature())
                .build();
    }

    /** Parses a certificate in a request or a reply, without verifying it. */
    public static X509Certificate certificate(ByteString der) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(der.newInput());
    }

    /** Returns a reply without a certificate. */
    public Redemption answer(Redemption.Outcome outcome) {
        return requestIn(message).toBuilder().setOutcome(outcome).build();
    }

    Redemption admit(X509Certificate issued) throws CertificateException {
        return message.toBuilder()
                .setOutcome(held == null ? Redemption.Outcome.ADMITTED : Redemption.Outcome.KEPT)
                .setCertificate(ByteString.copyFrom(issued.getEncoded()))
                .build();
    }
}
