package egoist.node.identity;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies another node's certificate, for example during a TLS handshake. The certificate must name this overlay, and
 * the node id that follows from its public key. It must be issued by a trusted authority and be currently valid, and
 * its node must not be on the deny list. Host names and addresses are not checked.
 *
 * <p>In an overlay without a certificate authority, the certificate must be self-signed instead. Its dates are then
 * ignored, because its owner chose them.
 */
public final class NodeTrust extends X509ExtendedTrustManager {
    private static final List<String> PURPOSES = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    private final String overlay;
    private final List<X509Certificate> authorities;
    private final DenyList denyList;
    private final InstantSource clock;
    private final boolean expiredMayShakeHands;

    /**
     * Tells the transport whose certificate has failed, which TLS does not reveal after a failed handshake.
     */
    public static final class Untrusted extends CertificateException {
        private final transient GlobalId id;

        private Untrusted(GlobalId id, CertificateException cause) {
            super(cause.getMessage(), cause);
            this.id = id;
        }

        public GlobalId id() {
            return id;
        }
    }

    NodeTrust(String overlay, List<X509Certificate> authorities, DenyList denyList, InstantSource clock) {
        this(overlay, authorities, denyList, clock, false);
    }

    private NodeTrust(
            String overlay,
            List<X509Certificate> authorities,
            DenyList denyList,
            InstantSource clock,
            boolean expiredMayShakeHands) {
        this.expiredMayShakeHands = expiredMayShakeHands;
        this.overlay = overlay;
        this.authorities = authorities;
        this.denyList = denyList;
        this.clock = clock;
    }

    /**
     * Verifies a certificate and returns the id of its node.
     *
     * @throws CertificateException if the certificate is invalid; the message says why
     */
    public GlobalId check(X509Certificate certificate) throws CertificateException {
        return check(certificate, true);
    }

    /**
     * Returns a verifier with which an expired member and the holder of a {@link Ticket} finish TLS, and so prove their
     * keys. {@link #check} still fails for them.
     */
    NodeTrust hearingExpired() {
        return new NodeTrust(overlay, authorities, denyList, clock, true);
    }

    /**
     * Returns whether a certificate has expired, and would pass {@link #check} apart from the dates.
     */
    public boolean hasOnlyExpired(X509Certificate certificate) {
        if (authorities.isEmpty()
                || !clock.instant().isAfter(certificate.getNotAfter().toInstant())) {
            return false;
        }
        try {
            check(certificate, false);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private static GlobalId idOf(X509Certificate certificate) throws CertificateException {
        try {
            return GlobalId.ofKey(Identity.rawKey(certificate.getPublicKey()));
        } catch (IllegalArgumentException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    /** Verifies a certificate, with or without its dates. */
    GlobalId check(X509Certificate certificate, boolean dates) throws CertificateException {
        GlobalId id = idOf(certificate);
        try {
            List<String> uris = Certificates.uris(certificate);
            if (!uris.contains(Certificates.nodeUri(overlay, id))) {
                throw new CertificateException("certificate is for " + uris + ", not for overlay " + overlay);
            }
            List<String> purposes = certificate.getExtendedKeyUsage();
            if (purposes == null || !purposes.containsAll(PURPOSES) || certificate.getBasicConstraints() >= 0) {
                throw new CertificateException("certificate does not belong to a node");
            }
            if (authorities.isEmpty()) {
                certificate.verify(certificate.getPublicKey());
            } else if (dates) {
                Date now = Date.from(clock.instant());
                certificate.checkValidity(now);
                issuer(certificate).checkValidity(now);
            } else {
                issuer(certificate);
            }
        } catch (CertificateException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new CertificateException("certificate is not signed by its own key", e);
        }
        if (denyList.denies(id)) {
            throw new CertificateException("node " + id.brief() + " is on the deny list");
        }
        return id;
    }

    /**
     * Returns the time until which a certificate that passes {@link #check} is valid.
     */
    public Instant expiry(X509Certificate certificate) throws CertificateException {
        if (authorities.isEmpty()) {
            return Instant.MAX;
        }
        Instant own = certificate.getNotAfter().toInstant();
        Instant above = issuer(certificate).getNotAfter().toInstant();
        return own.isBefore(above) ? own : above;
    }

    /** Returns the trusted authority that signed the certificate, or throws if there is none. */
    private X509Certificate issuer(X509Certificate certificate) throws CertificateException {
        for (X509Certificate authority : authorities) {
            if (isSignedBy(certificate, authority)) {
                return authority;
            }
        }
        throw new CertificateException("certificate is not of this overlay's authority");
    }

    public static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Returns whether a certificate is a ticket of a trusted authority. An expired one counts too, so that its holder
     * can be told why it is refused.
     */
    private boolean isTicket(X509Certificate certificate) {
        return Ticket.in(certificate).isPresent()
                && authorities.stream().anyMatch(authority -> isSignedBy(certificate, authority));
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        if (chain.length == 0) {
            throw new CertificateException("no certificate");
        }
        if (!expiredMayShakeHands) {
            check(chain[0]);
        } else if (!hasOnlyExpired(chain[0]) && !isTicket(chain[0])) {
            GlobalId id = idOf(chain[0]);
            try {
                check(chain[0]);
            } catch (CertificateException e) {
                throw new Untrusted(id, e);
            }
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
