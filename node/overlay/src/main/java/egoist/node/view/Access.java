package egoist.node.view;

import java.time.Instant;
import java.util.List;

/**
 * A snapshot of a node's access control. It shows when the members' certificates expire, which certificate revocation
 * lists each member has stored, and whether the node has trouble with its own keys or certificates.
 *
 * @param warnings describes the key and certificate files that cannot be used, and says if this node's own certificate
 *     has expired
 * @param lists the numbers of the revocation lists that this node has stored
 * @param members the revocation lists that each other known node has stored, whether or not that node is running
 * @param certificates the certificates of this node and of the other known nodes; empty in an overlay without a
 *     certificate authority
 */
public record Access(
        List<String> warnings, List<Long> lists, List<Confirmation> members, List<MemberCertificate> certificates) {
    public static final Access NONE = new Access(List.of(), List.of(), List.of());

    public Access {
        warnings = List.copyOf(warnings);
        lists = List.copyOf(lists);
        members = List.copyOf(members);
        certificates = List.copyOf(certificates);
    }

    public Access(List<String> warnings, List<Long> lists, List<Confirmation> members) {
        this(warnings, lists, members, List.of());
    }

    /**
     * How long a node is admitted.
     *
     * @param expiry the end of its certificate or of the authority, whichever is earlier
     * @param renewable whether the certificate is renewed automatically; false for a member with a fixed term
     * @param warning advice from 30 days before the expiry, otherwise empty
     */
    public record MemberCertificate(String id, Instant expiry, boolean renewable, String warning) {}

    /**
     * The revocation lists that a node has stored, according to the latest signed description that it has published.
     *
     * @param supported false if the overlay has no certificate authority
     */
    public record Confirmation(String id, String name, boolean supported, List<Long> lists) {
        public Confirmation {
            lists = List.copyOf(lists);
        }
    }
}
