package egoist.node.stream.route;

/**
 * A kind of application traffic, such as downloads or UDP datagrams. A node chooses a route for each kind separately,
 * because some kinds need a short delay and others a high throughput.
 */
public enum TrafficClass {
    /** Streams that carry little. They want the lowest expected delay, including retransmissions. */
    INTERACTIVE,
    /** Bulk streams from the destination. Like the next two classes, they want the highest throughput. */
    DOWNLOAD,
    /** Bulk streams to the destination. */
    UPLOAD,
    /** Streams that carry bulk data in both directions at once. Their throughput is the sum of both. */
    DUPLEX,
    /** UDP flows. They want little loss and a short round trip. */
    DATAGRAMS;

    public boolean isBulk() {
        return this != INTERACTIVE && this != DATAGRAMS;
    }

    Transport transport() {
        return this == DATAGRAMS ? Transport.UDP : Transport.TCP;
    }
}
