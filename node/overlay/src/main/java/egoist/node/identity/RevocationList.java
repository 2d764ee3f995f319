package egoist.node.identity;

import egoist.node.address.NameMatching;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CRLException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bouncycastle.asn1.ASN1Boolean;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.jspecify.annotations.Nullable;

/**
 * An X.509 certificate revocation list (RFC 5280), with which an overlay's certificate authority removes members. This
 * class is immutable.
 *
 * <p>Nodes read the revocations from a private X.509 extension of the list. Each entry there ({@link Revocation})
 * revokes all certificates for one member name that became valid before a given time. Some parsers reject the
 * extension's object identifier as too large, but Egoist 0.4 requires that identifier. {@link PublishedList} therefore
 * writes a second list without the extension for other tools.
 */
public final class RevocationList {
    /** The maximum size of a list in DER, which must fit into one frame. */
    static final int MAX_BYTES = 60_000;

    /**
     * The identifier of the private extension. It is derived from a UUID (ITU-T X.667), and so needs no registration.
     * The extension has this ASN.1 structure, whose fields {@link Revocation} explains:
     *
     * <pre>
     * Revocations ::= SEQUENCE OF SEQUENCE {
     *     name UTF8String, cutoff INTEGER (seconds since 1970), replaced BOOLEAN, ids SEQUENCE OF OCTET STRING,
     *     admitted INTEGER OPTIONAL (seconds; earlier versions than 0.15 ignore it) }
     * </pre>
     */
    private static final ASN1ObjectIdentifier REVOCATIONS =
            new ASN1ObjectIdentifier("2.25.202225879063850390177623248207889100300");

    private static final byte SEQUENCE = 0x30;
    private static final byte INDEFINITE_LENGTH = (byte) 0x80;
    static final String BEGIN = "-----BEGIN X509 CRL-----";
    private static final String END = "-----END X509 CRL-----";

    private final byte[] der;
    private final PublicKey signer;
    private final long number;
    private final Map<BigInteger, Instant> entries;
    private final Map<String, Revocation> byName = new TreeMap<>();
    private final Map<GlobalId, Revocation> byId = new HashMap<>();

    private RevocationList(
            byte[] der,
            PublicKey signer,
            long number,
            Collection<Revocation> revocations,
            Map<BigInteger, Instant> entries) {
        this.der = der;
        this.entries = Map.copyOf(entries);
        this.signer = signer;
        this.number = number;
        for (Revocation one : revocations) {
            byName.put(one.name(), one);
            one.ids().forEach(id -> byId.put(id, one));
        }
    }

    /**
     * Signs a list.
     *
     * @param entries the standard entries: the date of revocation for each serial number
     */
    static RevocationList sign(
            CertificateAuthority authority,
            long number,
            Instant now,
            Collection<Revocation> revocations,
            Map<BigInteger, Instant> entries)
            throws GeneralSecurityException, IOException {
        X509v2CRLBuilder builder = standard(authority, number, now, entries);
        builder.addExtension(
                REVOCATIONS,
                false,
                new DERSequence(revocations.stream().map(RevocationList::encode).toArray(ASN1Encodable[]::new)));
        return new RevocationList(
                builder.build(authority.signer()).getEncoded(),
                authority.certificate().getPublicKey(),
                number,
                revocations,
                entries);
    }

    /** Begins a list with the fields that RFC 5280 requires. */
    static X509v2CRLBuilder standard(
            CertificateAuthority authority, long number, Instant now, Map<BigInteger, Instant> entries)
            throws GeneralSecurityException, IOException {
        X509Certificate issuer = authority.certificate();
        X509v2CRLBuilder builder = new JcaX509v2CRLBuilder(issuer, Date.from(now));
        builder.setNextUpdate(issuer.getNotAfter()); // a list is replaced only when a member is removed
        entries.forEach((serial, date) -> builder.addCRLEntry(serial, Date.from(date), CRLReason.unspecified));
        builder.addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(number)));
        builder.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()));
        return builder;
    }

    /** Returns the date of revocation for each serial number in a list. */
    static Map<BigInteger, Instant> entriesOf(X509CRL crl) {
        Map<BigInteger, Instant> entries = new HashMap<>();
        if (crl.getRevokedCertificates() != null) {
            crl.getRevokedCertificates()
                    .forEach(entry -> entries.put(
                            entry.getSerialNumber(), entry.getRevocationDate().toInstant()));
        }
        return entries;
    }

    Map<BigInteger, Instant> entries() {
        return entries;
    }

    private static ASN1Encodable encode(Revocation revocation) {
        ASN1EncodableVector ids = new ASN1EncodableVector();
        revocation.ids().stream().sorted().forEach(id -> ids.add(new DEROctetString(id.bytes())));
        ASN1EncodableVector fields = new ASN1EncodableVector();
        fields.add(new DERUTF8String(revocation.name()));
        fields.add(new ASN1Integer(revocation.cutoff().getEpochSecond()));
        fields.add(ASN1Boolean.getInstance(revocation.replaced()));
        fields.add(new DERSequence(ids));
        if (revocation.admitted() != null) {
            fields.add(new ASN1Integer(revocation.admitted().toSeconds()));
        }
        return new DERSequence(fields);
    }

    /**
     * Verifies and parses a list in DER.
     *
     * @throws SignatureException if none of the authorities signed it
     * @throws GeneralSecurityException if it is malformed
     */
    static RevocationList fromDer(byte[] der, List<X509Certificate> authorities) throws GeneralSecurityException {
        // The JDK reads indefinite lengths by recursion, with which a crafted list could overflow the stack.
        if (der.length < 2 || der.length > MAX_BYTES || der[0] != SEQUENCE || der[1] == INDEFINITE_LENGTH) {
            throw new CRLException("it is not a revocation list");
        }
        try {
            X509CRL crl = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
            PublicKey signer = signerOf(crl, authorities);
            long number =
                    ASN1Integer.getInstance(extension(crl, Extension.cRLNumber)).longValueExact();
            Map<String, Revocation> revocations = new HashMap<>();
            for (ASN1Encodable entry : ASN1Sequence.getInstance(extension(crl, REVOCATIONS))) {
                Revocation one = decode(ASN1Sequence.getInstance(entry));
                revocations.merge(one.name(), one, Revocation::merge);
            }
            return new RevocationList(crl.getEncoded(), signer, number, revocations.values(), entriesOf(crl));
        } catch (RuntimeException e) {
            // The ASN.1 parsers report malformed input by unchecked exceptions.
            throw new CRLException("it is malformed", e);
        }
    }

    /** Verifies and parses the contents of a file, like {@link #fromDer}. */
    static RevocationList fromPem(byte[] contents, List<X509Certificate> authorities) throws GeneralSecurityException {
        // Dropping the zero bytes makes UTF-16 readable too.
        String text = new String(contents, StandardCharsets.ISO_8859_1).replace("\0", "");
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END, Math.max(0, begin + BEGIN.length()));
        if (begin < 0 || end < 0) {
            return fromDer(contents, authorities);
        }
        try {
            return fromDer(Base64.getMimeDecoder().decode(text.substring(begin + BEGIN.length(), end)), authorities);
        } catch (IllegalArgumentException e) {
            throw new CRLException("it is malformed", e);
        }
    }

    private static PublicKey signerOf(X509CRL crl, List<X509Certificate> authorities) throws SignatureException {
        SignatureException failure = new SignatureException("it is not signed by this overlay's authority");
        for (X509Certificate authority : authorities) {
            try {
                crl.verify(authority.getPublicKey());
                return authority.getPublicKey();
            } catch (GeneralSecurityException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    private static byte[] extension(X509CRL crl, ASN1ObjectIdentifier id) throws CRLException {
        byte[] wrapped = crl.getExtensionValue(id.getId());
        if (wrapped == null) {
            throw new CRLException("it was not written by 'egoist node remove'");
        }
        return ASN1OctetString.getInstance(wrapped).getOctets();
    }

    private static Revocation decode(ASN1Sequence fields) {
        Set<GlobalId> ids = new HashSet<>();
        for (ASN1Encodable id : ASN1Sequence.getInstance(fields.getObjectAt(3))) {
            ids.add(GlobalId.of(ASN1OctetString.getInstance(id).getOctets()));
        }
        return new Revocation(
                ASN1UTF8String.getInstance(fields.getObjectAt(0)).getString(),
                Instant.ofEpochSecond(
                        ASN1Integer.getInstance(fields.getObjectAt(1)).longValueExact()),
                ASN1Boolean.getInstance(fields.getObjectAt(2)).isTrue(),
                ids,
                fields.size() > 4
                        ? Duration.ofSeconds(
                                ASN1Integer.getInstance(fields.getObjectAt(4)).intValueExact())
                        : null);
    }

    public byte[] der() {
        return der.clone();
    }

    byte[] pem() {
        return pem(der).getBytes(StandardCharsets.US_ASCII);
    }

    static String pem(byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return BEGIN + "\n" + body + "\n" + END + "\n";
    }

    /** Returns the number that identifies this list. A later list of an authority has a higher one. */
    public long number() {
        return number;
    }

    /** Returns the revocations in the order of their names. */
    public List<Revocation> revocations() {
        return List.copyOf(byName.values());
    }

    boolean isSignedByAny(List<X509Certificate> authorities) {
        return authorities.stream().anyMatch(one -> one.getPublicKey().equals(signer));
    }

    /** Returns the revocation that applies to a node's certificate, or null. */
    public @Nullable Revocation revocationOf(X509Certificate certificate) {
        Revocation named = byName.get(nameOf(certificate));
        return named != null && certificate.getNotBefore().toInstant().isBefore(named.cutoff())
                ? named
                : byId.get(Identity.idIn(certificate));
    }

    static String nameOf(X509Certificate certificate) {
        return NameMatching.key(Identity.nameIn(certificate));
    }

    /**
     * Returns whether another list is no longer needed beside this one. A higher number is not enough: an authority
     * that was restored from a backup signs lists that lack its latest removals.
     */
    boolean supersedes(RevocationList other) {
        return signer.equals(other.signer)
                && number >= other.number
                && other.byName.values().stream().allMatch(theirs -> {
                    Revocation own = byName.get(theirs.name());
                    return own != null && own.covers(theirs);
                });
    }
}
