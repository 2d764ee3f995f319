package egoist.node.topic;

import java.util.List;
import java.util.Map;

/**
 * A snapshot of a node's publish-subscribe statistics, such as the messages and bytes that it has published, received
 * and missed since it started. The byte counts of connections exclude the headers of TLS and TCP.
 *
 * @param published the messages that this node has published
 * @param publishedBytes their payload bytes
 * @param publishWaitMicros the total time for which publishers were slowed
 * @param received the messages of other members that have reached this node. This includes the control messages with
 *     which nodes fetch retained messages, and excludes the messages that this node only relayed
 * @param receivedBytes the size of the batches that held them
 * @param missed the messages, on any topic, that this node has given up on
 * @param bytesIn the bytes read from message connections, including notices, requests and duplicates
 * @param bytesOut the bytes written to them
 * @param chunksIn the verified chunks received, including duplicates
 * @param chunksOut the chunks sent
 * @param duplicates the chunks that this node already had
 * @param requestsOut the requests for missing chunks that this node has sent
 * @param retainedBytes the memory that currently holds messages for repair and ordering
 * @param dropped the discarded packets by reason, from a small fixed set
 * @param topics the counters of each entry of the node's setting {@code topics}, and of the last 1,024 other topics on
 *     which this node has published
 * @param partners the members with which this node currently exchanges messages
 * @param subscriptions the open subscriptions
 * @param retainedMessages the topics for which this node holds a {@linkplain Topics#retain retained} message
 */
public record MessageTraffic(
        long published,
        long publishedBytes,
        long publishWaitMicros,
        long received,
        long receivedBytes,
        long missed,
        long bytesIn,
        long bytesOut,
        long chunksIn,
        long chunksOut,
        long duplicates,
        long requestsOut,
        long retainedBytes,
        Map<String, Long> dropped,
        List<Topic> topics,
        List<Partner> partners,
        int subscriptions,
        int retainedMessages) {
    /** The counters of a node that has carried no messages. */
    public static final MessageTraffic NONE =
            new MessageTraffic(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of(), List.of(), List.of());

    public MessageTraffic {
        dropped = Map.copyOf(dropped);
        topics = List.copyOf(topics);
        partners = List.copyOf(partners);
    }

    /** Creates counters without retained messages, in which each subscription has one topic. */
    public MessageTraffic(
            long published,
            long publishedBytes,
            long publishWaitMicros,
            long received,
            long receivedBytes,
            long missed,
            long bytesIn,
            long bytesOut,
            long chunksIn,
            long chunksOut,
            long duplicates,
            long requestsOut,
            long retainedBytes,
            Map<String, Long> dropped,
            List<Topic> topics,
            List<Partner> partners) {
        this(
                published,
                publishedBytes,
                publishWaitMicros,
                received,
                receivedBytes,
                missed,
                bytesIn,
                bytesOut,
                chunksIn,
                chunksOut,
                duplicates,
                requestsOut,
                retainedBytes,
                dropped,
                topics,
                partners,
                topics.stream().mapToInt(Topic::subscribers).sum(),
                0);
    }

    /**
     * The counters of one topic, or of all topics that match one filter of the node's setting {@code topics}. The
     * entries of that setting are called rules.
     *
     * @param delivered the messages that the rules accepted, whether or not anybody had subscribed
     * @param refused the messages from sources that the rules do not accept
     * @param discarded the messages that slow subscribers lost, summed over the subscribers
     * @param subscribers the open subscriptions
     */
    public record Topic(String name, long published, long delivered, long refused, long discarded, int subscribers) {}

    /**
     * The traffic with one member. The counters start again after some minutes without traffic.
     *
     * @param queuedBytes the bytes that wait to be sent to it
     */
    public record Partner(String id, boolean connected, long bytesIn, long bytesOut, long queuedBytes) {}
}
