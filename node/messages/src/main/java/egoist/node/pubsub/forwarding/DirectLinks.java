package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;

/**
 * Lets a node send a request for missed messages, or the reply to such a request, straight to one other node. Published
 * messages, in contrast, are forwarded from neighbour to neighbour through the overlay. Implementations are
 * thread-safe. Their methods never block, and never call back into the caller's code.
 */
public interface DirectLinks {
    /**
     * The size of the parts into which a page, the reply to a request, is cut. On a slow line, each part shows the
     * receiver that more is coming.
     */
    int PART_BYTES = 4096;

    /** Sends a parcel of one part, and connects if necessary. */
    void sendAsk(GlobalId member, ByteString parcel);

    /** Sends a parcel of any size, in place of what is left of the previous one for this member. */
    void sendPage(GlobalId member, ByteString parcel);

    /** Returns whether the pages that wait to be sent leave memory for another. */
    boolean hasRoomForPage();

    /**
     * Returns a number that changes whenever a connection to a member opens or closes, and so whenever a parcel may
     * have been lost. Returns 0 if there is no connection.
     */
    long connection(GlobalId member);
}
