package egoist.node.internal;

/** Words the advice for a name that is bound to an earlier member, so that all commands and logs give the same. */
public final class NameAdvice {
    /** The text with which a node refuses a member whose name it has bound to another. Other versions compare it. */
    public static final String TAKEN = "the name belongs to another member";

    private NameAdvice() {}

    /** Returns the command that releases a name, in a form that a shell reads unchanged. */
    public static String forget(String name) {
        boolean plain = name.matches("[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}._-]*");
        String argument = plain ? " " + name : "=\"" + name.replaceAll("[\"$`\\\\]", "\\\\$0") + "\"";
        return "'egoist node members --forget" + argument + "'";
    }

    /** Describes a refusal by {@code member} of this node, whose name is {@code self}. */
    public static String refused(String member, String self) {
        return member + " does not accept this node as " + self + ": " + TAKEN
                + " there; if this machine replaces that member, run " + forget(self) + " on " + member;
    }
}
