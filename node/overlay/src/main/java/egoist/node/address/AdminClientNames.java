package egoist.node.address;

/**
 * Creates and recognizes the names of the temporary nodes that administrative commands start. If no node runs on the
 * administrator's machine, a command such as {@code egoist node remove} joins the overlay briefly with a node of its
 * own, to deliver a signed change. Reports recognize such a node by its name, and do not list it as a member.
 */
public final class AdminClientNames {
    private static final String PREFIX = "egoist-courier-";

    private AdminClientNames() {}

    public static String of(long number) {
        return PREFIX + number;
    }

    public static boolean includes(String name) {
        return name.matches(PREFIX + "[0-9]+");
    }
}
