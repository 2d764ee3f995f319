package egoist.node.identity;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The credentials that a join token carries to a new member of an overlay with a certificate authority: a private key,
 * its certificate, and the certificates of the trusted authorities. The encoding is small enough to paste. It consists
 * of the 32 bytes of the private key, followed by the certificates in DER.
 */
public record IssuedIdentity(Identity identity, List<X509Certificate> authorities) {
    public IssuedIdentity {
        authorities = List.copyOf(authorities);
    }

    /** Returns the encoding, which contains the private key. */
    public byte[] encode() throws GeneralSecurityException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(((EdECPrivateKey) identity.privateKey()).getBytes().orElseThrow());
        out.writeBytes(identity.certificate().getEncoded());
        for (X509Certificate authority : authorities) {
            out.writeBytes(authority.getEncoded());
        }
        return out.toByteArray();
    }

    /**
     * Parses the result of {@link #encode}. Does not check the certificates' validity.
     *
     * @throws GeneralSecurityException if the bytes are malformed, or the key does not belong to the certificate
     */
    public static IssuedIdentity decode(byte[] bytes) throws GeneralSecurityException {
        if (bytes.length <= Signing.KEY_BYTES) {
            throw new GeneralSecurityException("there is no certificate");
        }
        PrivateKey key = KeyFactory.getInstance("Ed25519")
                .generatePrivate(
                        new EdECPrivateKeySpec(NamedParameterSpec.ED25519, Arrays.copyOf(bytes, Signing.KEY_BYTES)));
        ByteArrayInputStream in = new ByteArrayInputStream(bytes, Signing.KEY_BYTES, bytes.length);
        try {
            X509Certificate own = certificate(in);
            List<X509Certificate> authorities = new ArrayList<>();
            do {
                authorities.add(certificate(in));
            } while (in.available() > 0);
            if (!Identity.publicKeyOf(key).equals(own.getPublicKey())) {
                throw new GeneralSecurityException("the key does not belong to the certificate");
            }
            Identity identity = Identity.certified(new KeyPair(own.getPublicKey(), key), List.of(own));
            return new IssuedIdentity(identity, authorities);
        } catch (RuntimeException e) {
            // The parsers of keys and names report some malformed input by unchecked exceptions.
            throw new GeneralSecurityException("a certificate is malformed", e);
        }
    }

    private static X509Certificate certificate(InputStream in) throws GeneralSecurityException {
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }

    /** Writes the authorities' certificates as PEM, the format of {@code security.truststore}. */
    public void writeAuthorities(Path file) throws IOException {
        CertificateAuthority.write(file, authorities);
    }
}
