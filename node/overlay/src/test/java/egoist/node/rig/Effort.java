package egoist.node.rig;

/** Scales randomized tests: the default run takes a sample, and {@code ./mvnw verify -Pthorough} takes all cases. */
public final class Effort {
    private static final boolean THOROUGH = Boolean.getBoolean("egoist.thorough");

    private Effort() {}

    /** Returns the number of cases for this run. */
    public static int cases(int byDefault, int thorough) {
        return THOROUGH ? thorough : byDefault;
    }
}
