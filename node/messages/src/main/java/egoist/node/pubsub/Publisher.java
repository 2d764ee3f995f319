package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Outdated;
import java.util.List;

/**
 * The interface through which a node's code for receiving published messages calls the node's code for sending them.
 * For example, the receiving code calls it to ask another node for messages that this node has missed. When such a
 * request arrives from another node, the receiving code hands it to this interface, which sends the reply.
 * {@link Exchange} is the implementation.
 */
interface Publisher {
    /** Returns whether members may ask this node for something. */
    boolean isAnnounced();

    /** Learns that an incarnation of this node has found its store to be older than its last run. */
    void restored(long incarnation);

    /** Asks sources to restate their retained messages. */
    void request(List<GlobalId> sources);

    /** Takes the payload of a {@code Body.Kind.REQUEST}. */
    void requested(ByteString sources);

    /** Takes an accepted retained message, which may replace one of this node's. */
    void yieldTo(Delivery message);

    /** Learns that another source's retained message has ended, for which this node may have given up its own. */
    void exposed();

    /** Asks for a page. Without a position, it omits what is certainly older than {@code ageMillis}. */
    void ask(Ask ask, long ageMillis);

    void asked(GlobalId asker, Ask ask, long ageMillis);

    /** Tells a source that it has restated outdated values. */
    void report(Outdated report);

    /**
     * Takes another member's report that this node has restated outdated values. It cannot raise a stamp above
     * {@code latestStamp}.
     */
    void outdated(List<Item> values, long latestStamp);
}
