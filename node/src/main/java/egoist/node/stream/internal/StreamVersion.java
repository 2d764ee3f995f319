package egoist.node.stream.internal;

/** The versions of the stream protocol, the preferred one first. The two ends of a circuit agree on one in TLS. */
public enum StreamVersion {
    /** Acknowledges as often as the sender asks, and on a second circuit if necessary. Since Egoist 0.15. */
    WINDOWED("egoist-stream/3"),
    /** Acknowledges data, and resumes streams on other circuits. Since Egoist 0.3. */
    RESUMABLE("egoist-stream/2"),
    /** As released in commit 3876b80. */
    PLAIN("egoist-stream/1");

    private final String protocolName;

    StreamVersion(String protocolName) {
        this.protocolName = protocolName;
    }

    /** Returns the name for TLS's negotiation of the application protocol. */
    public String protocolName() {
        return protocolName;
    }
}
