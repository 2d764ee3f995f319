package egoist.program;

import egoist.protocol.parameter.RefusalException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's Java code as if its libraries were on the class path. A library finds its service providers and
 * resources through the thread's context class loader, which is otherwise Egoist's.
 */
public final class ProgramContext {
    /** Null for Egoist's own classes, such as the one that runs a script. */
    private final @Nullable ClassLoader loader;

    private ProgramContext(@Nullable ClassLoader loader) {
        this.loader = loader;
    }

    /** Returns the context of the program to which a class belongs. */
    public static ProgramContext of(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return new ProgramContext(
                loader != null && RefusalException.USER_CODE.equals(loader.getName()) ? loader : null);
    }

    /** Runs code of the program on this thread, and returns its result. */
    public <T extends @Nullable Object> T get(Supplier<T> code) {
        if (loader == null) {
            return code.get();
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return code.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    void run(Runnable code) {
        var unused = get(() -> {
            code.run();
            return true;
        });
    }
}
