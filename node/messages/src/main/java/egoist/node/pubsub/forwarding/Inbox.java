package egoist.node.pubsub.forwarding;

import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import egoist.node.wire.ParcelFrame;

/**
 * The interface through which the forwarding layer hands received messages to the node's subscription layer. Each
 * publishing node numbers its messages in one sequence across all topics, and the calls for that publisher arrive in
 * this order. A call delivers a range of messages, or reports that a range is lost, or reports that a range contained
 * nothing for this node. Thread-safe.
 */
public interface Inbox {
    /** Returns whether bodies need not be decoded. */
    boolean isIdle();

    /**
     * Delivers another member's batch, unless that has happened before. The core can repeat one, because it forgets a source
     * whose membership is interrupted.
     *
     * @param ageMillis the time since the batch was signed
     */
    void deliver(GlobalId id, long incarnation, long first, Body body, long ageMillis);

    /** Delivers a batch that the core has not seen yet, if it directly follows the last one of its source. Runs {@code before} if so. */
    void deliverIfNext(GlobalId id, long incarnation, long first, Body body, long ageMillis, Runnable before);

    /** Takes a part of what a member has sent through its {@link DirectLinks}. */
    void deliverDirect(GlobalId id, ParcelFrame part);

    /** Notes that a range of a source's messages has none for this node. */
    void skipped(GlobalId id, long incarnation, long first, long end);

    /** Notes that messages of a source are lost. The next batch may show how many of them each topic had. */
    void missed(GlobalId id, long incarnation, long first, long end, Content content);

    /** Notes that a source is no longer a member, although some of its messages were still under way. */
    void abandoned(GlobalId id);

    /** Takes a source's report that its previous run may have lost messages. */
    void lossReported(GlobalId id, long incarnation, long end);

    /** Reports the lost messages that no batch has followed. Must follow each input to the core. */
    void settle();
}
