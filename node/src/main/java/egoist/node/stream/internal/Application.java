package egoist.node.stream.internal;

/** The connection to the local client or service of a stream. No method may block. */
public interface Application {
    /** The service is connected. Precedes all deliveries. */
    void opened();

    /** The result of {@link StreamEnd#wantsData} may have changed. */
    void wake();

    /** Closes the connection normally. Both directions have ended. */
    void close();

    /** Resets the connection. */
    void abort();

    /** Whether the connection was closed from elsewhere, for example because its forward was removed. */
    boolean isClosed();

    /** The stream is over. Called once, after {@link #close} or {@link #abort}. */
    void finished(Outcome outcome);
}
