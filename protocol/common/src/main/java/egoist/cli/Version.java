package egoist.cli;

import egoist.protocol.annotation.Internal;

/**
 * The version and the commit of this build, as recorded in the jar.
 *
 * @hidden
 */
@Internal
public final class Version {
    private Version() {}

    /** Returns the version, or {@code development} when not running from a jar. */
    public static String text() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /**
     * Returns the commit that the launcher reported, with {@code -dirty} if there were uncommitted changes, or
     * {@code unknown}.
     */
    public static String commit() {
        return System.getProperty("egoist.commit", "unknown");
    }
}
