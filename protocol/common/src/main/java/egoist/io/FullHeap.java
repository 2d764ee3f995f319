package egoist.io;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes that Java's heap was full, which is a limit that the user can raise, and no bug. */
public final class FullHeap {
    /** Java throws the same error if it cannot start a thread, which a larger heap would not help. */
    private static final Pattern ERROR = Pattern.compile("OutOfMemoryError: (Java heap space|GC overhead)");

    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 100;

    private FullHeap() {}

    /** Returns whether a full heap caused a failure, however it was wrapped. Some wrappers keep only its text. */
    public static boolean caused(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(each -> ERROR.matcher(each.toString()).find());
    }

    /** Returns the message for the user, with the remedy. */
    public static String message() {
        long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
        return "the Java heap of " + mebibytes + " MiB is full; raise its limit, as with JDK_JAVA_OPTIONS=-Xmx"
                + 4 * mebibytes + "m";
    }
}
