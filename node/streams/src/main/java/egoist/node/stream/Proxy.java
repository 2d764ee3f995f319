package egoist.node.stream;

import egoist.node.stream.rule.Target;
import egoist.node.transport.socket.PendingClients;
import java.io.IOException;
import java.net.Socket;
import java.util.function.LongSupplier;

/**
 * A node's SOCKS 5 proxy, through which local applications reach the services of other members. An application gives a
 * member's name as the host, and the proxy forwards the connection to the requested port of that member.
 */
final class Proxy {
    private final OutboundStreams outbound;
    private final StreamRegistry registry;
    private final PendingClients pending;

    Proxy(OutboundStreams outbound, StreamRegistry registry, LongSupplier nanoClock) {
        this.pending = new PendingClients(
                nanoClock,
                () -> registry.unfit(
                        "over " + PendingClients.LIMIT + " SOCKS clients have sent no request; closing the oldest"));
        this.outbound = outbound;
        this.registry = registry;
    }

    /** Returns the handler of the proxy's port. */
    Forwards.Use use() {
        return new Forwards.Use("socks", pending::admit, this::serve);
    }

    /** Closes the clients that take too long for their request. Must be called several times a second. */
    void maintain() {
        pending.expire();
    }

    /** Serves one SOCKS client, and returns when its stream has ended. */
    private void serve(Socket socket) {
        try (socket) {
            Target to = SocksRequest.read(socket.getInputStream(), socket.getOutputStream());
            pending.release(socket);
            outbound.carry(socket, to, new Answer(socket));
        } catch (SocksRequest.Unfit e) {
            registry.unfit(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            // The client speaks another protocol, or has disconnected.
        } finally {
            pending.release(socket);
        }
    }

    private record Answer(Socket socket) implements OutboundStreams.Answer {
        @Override
        public void reached() throws IOException {
            SocksRequest.write(SocksRequest.Reply.REACHED, socket.getOutputStream());
        }

        @Override
        public void failed(StreamFailure why) throws IOException {
            SocksRequest.write(reply(why.reason()), socket.getOutputStream());
            socket.close();
        }

        private static SocksRequest.Reply reply(StreamFailure.Reason reason) {
            return switch (reason) {
                case NOT_EXPOSED, CARRIES_NONE -> SocksRequest.Reply.NOT_ALLOWED;
                case UNKNOWN_MEMBER, AMBIGUOUS_NAME, ANOTHER_MEMBER -> SocksRequest.Reply.HOST_UNREACHABLE;
                case UNREACHABLE -> SocksRequest.Reply.NETWORK_UNREACHABLE;
                case SERVICE_DOWN -> SocksRequest.Reply.REFUSED;
                case BUSY, LEAVING, UNKNOWN_OUTCOME -> SocksRequest.Reply.FAILED;
            };
        }
    }
}
