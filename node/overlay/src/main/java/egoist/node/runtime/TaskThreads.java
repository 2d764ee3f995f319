package egoist.node.runtime;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Creates threads for tasks that spend most of their time blocked, for example on a socket. On Java 24 and later they
 * are virtual threads, which saves memory. On earlier versions they are platform threads, because there a virtual
 * thread that blocks in a {@code synchronized} block pins its carrier thread (JEP 491).
 */
final class TaskThreads {
    private static final int FIRST_VERSION = 24;
    private static final int STACK_BYTES = 256 * 1024;
    private static final @Nullable Builder VIRTUAL = builder();

    private TaskThreads() {}

    /** Reflective access to {@code Thread.ofVirtual()}, which Java 17 lacks. */
    private record Builder(Method ofVirtual, Method name, Method unstarted) {
        private Thread build(String title, Runnable task) throws ReflectiveOperationException {
            return (Thread) unstarted.invoke(name.invoke(ofVirtual.invoke(null), title), task);
        }
    }

    private static @Nullable Builder builder() {
        if (Runtime.version().feature() < FIRST_VERSION) {
            return null;
        }
        try {
            Class<?> type = Class.forName("java.lang.Thread$Builder");
            Builder builder = new Builder(
                    Thread.class.getMethod("ofVirtual"),
                    type.getMethod("name", String.class),
                    type.getMethod("unstarted", Runnable.class));
            builder.build("first to wait", TaskThreads::await).start();
            return builder;
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /**
     * Blocks briefly on a socket to make the JDK initialise its poller for virtual threads now. The initialisation
     * needs file descriptors; if it happened later when none are left, no virtual thread could ever read from a socket
     * again.
     */
    private static void await() {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(1);
            socket.receive(new DatagramPacket(new byte[1], 1));
        } catch (IOException e) {
            // The timeout is expected, because nothing sends to this port.
        }
    }

    /** Creates a daemon thread without starting it. */
    static Thread of(String name, Runnable task) {
        if (VIRTUAL != null) {
            try {
                return VIRTUAL.build(name, task);
            } catch (InvocationTargetException e) {
                throw new IllegalStateException(e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        Thread thread = new Thread(null, task, name, STACK_BYTES);
        thread.setDaemon(true);
        return thread;
    }
}
