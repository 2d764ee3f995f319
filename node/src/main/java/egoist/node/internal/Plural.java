package egoist.node.internal;

/** Puts a number before a noun with a regular plural. */
public final class Plural {
    private Plural() {}

    /** Returns a text such as {@code 1 member} or {@code 2 members}. */
    public static String of(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
