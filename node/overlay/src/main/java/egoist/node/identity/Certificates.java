package egoist.node.identity;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Builds the X.509 certificates of an overlay's nodes and of its certificate authority, and reads Egoist's fields from
 * them. A node's certificate names its overlay and its node id in a subject alternative name of the form
 * {@code egoist:OVERLAY/ID}.
 */
final class Certificates {
    private static final byte[] SPKI_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");
    private static final String SCHEME = "egoist:";
    private static final int URI_NAME = 6; // tag of a uniformResourceIdentifier among subject alternative names
    static final Duration BACKDATED = Duration.ofHours(1); // tolerates clock differences between machines
    private static final int SERIAL_BITS = 127;
    static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);
    /** The alternative name that distinguishes a permanent member from a guest. Earlier versions ignore it. */
    private static final String RENEWABLE = SCHEME + "renewable";

    private Certificates() {}

    static X509Certificate selfSigned(KeyPair keys, String name, String overlay, Duration validity, Instant now)
            throws GeneralSecurityException {
        X500Name self = distinguished(name);
        X509v3CertificateBuilder builder =
                builder(self, newSerial(), self, keys.getPublic(), now.minus(BACKDATED), now.plus(validity));
        return node(builder, keys.getPublic(), overlay, keys.getPrivate(), false);
    }

    static X509Certificate issued(
            X509Certificate authority,
            PrivateKey signer,
            PublicKey key,
            String name,
            String overlay,
            Instant start,
            Instant end,
            boolean renewable)
            throws GeneralSecurityException {
        return node(builder(authority, newSerial(), name, key, start, end), key, overlay, signer, renewable);
    }

    /** Returns the certificate of the member that redeems a ticket. */
    static X509Certificate redeemed(
            X509Certificate authority, PrivateKey signer, PublicKey key, String overlay, Ticket ticket, Instant now)
            throws GeneralSecurityException {
        X509v3CertificateBuilder builder =
                builder(authority, ticket.memberSerial(), ticket.name(), key, ticket.start(), ticket.memberEnd(now));
        return node(builder, key, overlay, signer, ticket.terms().guestUntil() == null);
    }

    static X509Certificate ticket(
            X509Certificate authority,
            PrivateKey signer,
            PublicKey key,
            String name,
            Instant start,
            Instant end,
            Ticket.Terms terms)
            throws GeneralSecurityException {
        X509v3CertificateBuilder builder = builder(authority, newSerial(), name, key, start, end);
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    uriNames(terms.uris().toArray(String[]::new)));
        } catch (CertIOException e) {
            throw new GeneralSecurityException(e);
        }
        return signed(builder, signer);
    }

    static X509Certificate authority(KeyPair keys, String overlay, Duration validity) throws GeneralSecurityException {
        // Other tools tell authorities apart by name alone (RFC 5280, section 5), and a name has at most 64 characters.
        X500Name self = distinguished(
                "authority of %.40s (%.8s)".formatted(overlay, GlobalId.ofKey(Identity.rawKey(keys.getPublic()))));
        Instant now = Instant.now();
        X509v3CertificateBuilder builder =
                builder(self, newSerial(), self, keys.getPublic(), now.minus(BACKDATED), now.plus(validity));
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(Extension.subjectAlternativeName, false, uriNames(SCHEME + overlay));
        } catch (CertIOException e) {
            throw new GeneralSecurityException(e);
        }
        return signed(builder, keys.getPrivate());
    }

    private static BigInteger newSerial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom());
    }

    private static X509v3CertificateBuilder builder(
            X509Certificate authority, BigInteger serial, String name, PublicKey key, Instant start, Instant end)
            throws GeneralSecurityException {
        X500Name issuer =
                X500Name.getInstance(authority.getSubjectX500Principal().getEncoded());
        try {
            return builder(issuer, serial, distinguished(name), key, start, end)
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(authority.getPublicKey()));
        } catch (CertIOException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, BigInteger serial, X500Name subject, PublicKey key, Instant start, Instant end)
            throws GeneralSecurityException {
        try {
            return new JcaX509v3CertificateBuilder(issuer, serial, Date.from(start), Date.from(end), subject, key)
                    .addExtension(
                            Extension.subjectKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
        } catch (CertIOException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static X509Certificate node(
            X509v3CertificateBuilder builder, PublicKey key, String overlay, PrivateKey signer, boolean renewable)
            throws GeneralSecurityException {
        GlobalId id = GlobalId.ofKey(Identity.rawKey(key));
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            builder.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    renewable ? uriNames(nodeUri(overlay, id), RENEWABLE) : uriNames(nodeUri(overlay, id)));
        } catch (CertIOException e) {
            throw new GeneralSecurityException(e);
        }
        return signed(builder, signer);
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey signer)
            throws GeneralSecurityException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer(signer)));
    }

    static ContentSigner signer(PrivateKey key) throws GeneralSecurityException {
        try {
            return new JcaContentSignerBuilder("Ed25519").build(key);
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static GeneralNames uriNames(String... uris) {
        return new GeneralNames(Stream.of(uris)
                .map(uri -> new GeneralName(GeneralName.uniformResourceIdentifier, uri))
                .toArray(GeneralName[]::new));
    }

    /**
     * Returns whether a certificate may be renewed without an operator. Versions up to 0.4 (c128a94), which wrote no
     * key identifiers, did not state that. Their certificates qualify if they have the default validity.
     */
    static boolean isRenewable(X509Certificate certificate) {
        if (certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId()) == null) {
            Duration backdated = Duration.between(
                            certificate.getNotBefore().toInstant(),
                            certificate.getNotAfter().toInstant())
                    .minus(DEFAULT_VALIDITY);
            return !backdated.isNegative() && backdated.compareTo(BACKDATED.plusMinutes(1)) <= 0;
        }
        try {
            return uris(certificate).contains(RENEWABLE);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static X500Name distinguished(String commonName) {
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.CN, commonName)
                .build();
    }

    /** Returns the URI that binds a node's certificate to an overlay and an id. */
    static String nodeUri(String overlay, GlobalId id) {
        return SCHEME + overlay + "/" + id;
    }

    /** Returns the name of the overlay that a node's certificate was issued for. */
    static String overlay(X509Certificate certificate) throws GeneralSecurityException {
        for (String uri : uris(certificate)) {
            int slash = uri.lastIndexOf('/');
            if (uri.startsWith(SCHEME) && slash > 0) {
                return uri.substring(SCHEME.length(), slash);
            }
        }
        throw new GeneralSecurityException("certificate does not belong to a node");
    }

    /** Returns the URIs among a certificate's subject alternative names. */
    static List<String> uris(X509Certificate certificate) throws GeneralSecurityException {
        if (certificate.getSubjectAlternativeNames() == null) {
            return List.of();
        }
        return certificate.getSubjectAlternativeNames().stream()
                .filter(name -> name.get(0).equals(URI_NAME))
                .map(name -> name.get(1).toString())
                .toList();
    }

    static String commonName(X509Certificate certificate) {
        X500Name subject =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return subject.getRDNs(BCStyle.CN).length == 0
                ? subject.toString()
                : IETFUtils.valueToString(
                        subject.getRDNs(BCStyle.CN)[0].getFirst().getValue());
    }

    static PublicKey publicKey(byte[] raw) throws GeneralSecurityException {
        byte[] spki = Arrays.copyOf(SPKI_PREFIX, SPKI_PREFIX.length + raw.length);
        System.arraycopy(raw, 0, spki, SPKI_PREFIX.length, raw.length);
        return KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(spki));
    }
}
