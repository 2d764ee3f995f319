package egoist.node.view;

import java.util.Locale;

/**
 * A condition that impairs a node or soon will, such as a full disk or an expiring certificate. The node lists the
 * problem in its status until the cause is gone.
 *
 * @param cause the kind of the problem
 * @param text a sentence for the operator that names the file, port or date; never contains a secret
 * @param blocking whether the node cannot serve members meanwhile, and is therefore not ready
 */
public record NodeProblem(Cause cause, String text, boolean blocking) {
    /** The kinds of problems. Later versions may add more. */
    public enum Cause {
        /** This node's certificate is overdue for renewal, expires soon, has expired or was revoked. */
        CERTIFICATE,
        /** The machine's clock is wrong, or was wrong in an earlier run. */
        CLOCK,
        /** The node cannot save its state. */
        DISK,
        /** The configured policy or forwarding rule cannot be used. */
        POLICY,
        /** A port cannot be opened. */
        PORT,
        /** A file with keys, certificates or revocations cannot be used. */
        SECRETS,
        /**
         * The configuration file is invalid or needs a restart, or a member has another metric or too old a version.
         */
        CONFIGURATION,
        /** Two machines run with the same key or the same name. */
        IDENTITY,
        /** A part of the node keeps failing. */
        INTERNAL,
        /** The node lacks memory, threads or file descriptors. */
        RESOURCES,
        /** A setting such as {@code forward} has no effect, or may refer to another member than intended. */
        RULE,
        /** The network path to a member passes only a part of the traffic. */
        NETWORK,
        /** The durable messages that a running member has published do not arrive. */
        MESSAGES;

        /** Returns the name that users see, such as {@code disk}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a problem with which the node still serves members. */
    public static NodeProblem warning(Cause cause, String text) {
        return new NodeProblem(cause, text, false);
    }

    /** Returns a problem that keeps the node from serving members. */
    public static NodeProblem blocking(Cause cause, String text) {
        return new NodeProblem(cause, text, true);
    }
}
