package egoist.node.transport.member;

import egoist.node.identity.GlobalId;
import org.jspecify.annotations.Nullable;

/**
 * The result of dialling an address: who has answered there. It may be a member, this node itself, a node from outside
 * the overlay, or nobody. The node that answers need not be the one that was expected.
 *
 * @param id the node that answered; null if none has shown a key
 */
public record AnsweringNode(Kind kind, @Nullable GlobalId id) {
    public static final AnsweringNode NOBODY = new AnsweringNode(Kind.NOBODY, null);

    /** What the handshake has shown. */
    public enum Kind {
        NOBODY,
        SELF,
        MEMBER,
        /** An unknown node without this overlay's credentials. */
        STRANGER,
        /** A node that may be a member, but one end has refused the other. */
        REFUSED
    }

    public static AnsweringNode from(GlobalId member) {
        return new AnsweringNode(Kind.MEMBER, member);
    }

    /** Returns whether the answer has come from a node other than the expected one. */
    boolean isFromOtherThan(GlobalId expected) {
        return id != null && !id.equals(expected);
    }

    /** Names who answered, as the subject of a sentence. */
    public String who(Directory directory) {
        if (id == null) {
            return kind == Kind.NOBODY ? "nobody" : "a node";
        }
        KnownNode node = directory.record(id);
        return switch (kind) {
            case SELF -> "this node";
            case STRANGER -> "a stranger (" + id.brief() + ")";
            default -> (node == null || node.name().isEmpty() ? "a node" : node.name()) + " (" + id.brief() + ")";
        };
    }
}
