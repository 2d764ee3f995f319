package egoist.io;

import java.util.StringJoiner;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/**
 * Formats the rows of {@code NAME.members.csv}, a file that describes the members of a real overlay so that the
 * simulator can model them. A row gives one member's name, whether the member is behind a NAT or firewall, its
 * neighbour selection policy, and its number of links.
 */
public final class MemberTable {
    /** The columns that every such file begins with. */
    public static final String COLUMNS = "name,hidden,policy,k,options";

    private MemberTable() {}

    /** Returns the first line for items of {@code /v1/members}. Only an overlay with partial views has the column {@code view}. */
    public static String header(Iterable<JsonNode> members) {
        boolean partial = StreamSupport.stream(members.spliterator(), false).anyMatch(MemberTable::hasPartialView);
        return COLUMNS + (partial ? ",view\n" : "\n");
    }

    private static boolean hasPartialView(JsonNode member) {
        return member.path("view").asString("").equals("partial");
    }

    /** Returns the line for an item of {@code /v1/members}. The policy is empty if the member does not state all of it. */
    public static String row(String name, JsonNode member) {
        boolean stated = member.path("policyOptions").isObject();
        StringJoiner options = new StringJoiner(" ");
        member.path("policyOptions").forEachEntry((key, value) -> {
            // Peers with partial views form no ring, whatever the option says.
            if (!(hasPartialView(member) && key.equals("ring"))) {
                options.add(key + "=" + value.asString(""));
            }
        });
        return String.join(
                        ",",
                        Csv.quoted(name),
                        String.valueOf(member.path("hidden").asBoolean(false)),
                        stated ? Csv.quoted(member.path("policy").asString("")) : "",
                        stated ? String.valueOf(Math.max(1, member.path("k").asInt(1))) : "",
                        Csv.quoted(options.toString()))
                + (hasPartialView(member) ? ",partial\n" : "\n");
    }
}
