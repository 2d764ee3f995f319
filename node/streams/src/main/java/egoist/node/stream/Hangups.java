package egoist.node.stream;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * Finds out whether the kernel has dropped a TCP connection, without reading from it or writing to it. A read cannot
 * show this once the other side has closed its output. The read then always reports the end of the data, even after
 * TCP's keep-alive has found that the other socket is gone.
 */
final class Hangups {
    private Hangups() {}

    /**
     * Returns false if the connection exists, or if this system cannot tell. No other thread may be reading or writing,
     * and the socket's output must still be open.
     */
    static boolean isDropped(Socket socket) {
        SocketChannel channel = socket.getChannel();
        if (channel == null) {
            return false;
        }
        boolean blocking = channel.isBlocking();
        try {
            try (Selector selector = Selector.open()) {
                // A connected channel is selected for this operation only because of an error or a hang-up.
                channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
                return selector.selectNow() > 0;
            } finally {
                channel.configureBlocking(blocking);
            }
        } catch (IOException | CancelledKeyException e) {
            return false; // the socket has been closed, or no descriptor is free
        }
    }
}
