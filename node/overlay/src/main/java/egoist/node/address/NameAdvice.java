package egoist.node.address;

import egoist.io.Shell;

/**
 * Builds the advice that an operator gets when a node rejects a member because of its name. A node pins a member's name
 * to that member's public key, so it rejects a replacement machine with the same name but a new key. The advice gives
 * the command {@code egoist node members --forget}, which removes the pin. Commands and logs share this class, so that
 * they all give the same advice.
 */
public final class NameAdvice {
    /**
     * The text with which a node refuses a member whose name it has bound to another. Other versions of Egoist compare
     * this text, so it must not change.
     */
    public static final String TAKEN = "the name belongs to another member";

    private NameAdvice() {}

    /** Returns the command that releases a name, in a form that a shell reads unchanged. */
    public static String forget(String name) {
        return forget(name, Shell.local());
    }

    /**
     * Puts the command in quotes, unless the name is quoted already. Members choose their own names, and outer quotes
     * could cancel the quotes that make a name safe for the shell.
     */
    private static String forget(String name, Shell shell) {
        String command = "egoist node members --forget" + (name.startsWith("-") ? "=" : " ") + shell.quote(name);
        return command.contains("'") ? command : "'" + command + "'";
    }

    /** Describes a refusal by {@code member} of this node, whose name is {@code self}. That machine's shell is unknown. */
    public static String refused(String member, String self) {
        return member + " does not accept this node as " + self + ": " + TAKEN
                + " there; if this machine replaces that member, run " + forget(self, Shell.POSIX) + " on " + member;
    }
}
