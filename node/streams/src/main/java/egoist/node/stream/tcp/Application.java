package egoist.node.stream.tcp;

/**
 * The local program at one end of a forwarded TCP connection, as the forwarding protocol sees it. The program is either
 * the client or the service. The protocol calls this interface to report progress, and to close or reset the program's
 * socket. No method may block.
 */
public interface Application {
    /** Called when the stream has reached its service, before any data are delivered. */
    void opened();

    /** Called when the result of {@link StreamEnd#wantsData} may have changed. */
    void wake();

    /** Closes the connection normally. Both directions have ended. */
    void close();

    /** Resets the connection. */
    void abort();

    /**
     * Returns whether something other than the stream closed the connection, for example the removal of its forwarding
     * rule.
     */
    boolean isClosed();

    /** Called once when the stream has ended, after {@link #close} or {@link #abort}. */
    void finished(Outcome outcome);
}
