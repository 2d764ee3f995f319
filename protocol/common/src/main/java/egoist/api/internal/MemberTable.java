package egoist.api.internal;

import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/** Builds the file {@code NAME.members.csv}, which tells a study what the members of a real overlay run. */
public final class MemberTable {
    public static final String HEADER = "name,hidden,policy,k,options\n";

    private MemberTable() {}

    /** Returns the line for an item of {@code /v1/members}. The policy is empty if the member does not state all of it. */
    public static String row(String name, JsonNode member) {
        boolean stated = member.path("policyOptions").isObject();
        StringJoiner options = new StringJoiner(" ");
        member.path("policyOptions").forEachEntry((key, value) -> options.add(key + "=" + value.asString("")));
        return String.join(
                        ",",
                        quoted(name),
                        String.valueOf(member.path("hidden").asBoolean(false)),
                        stated ? quoted(member.path("policy").asString("")) : "",
                        stated ? String.valueOf(Math.max(1, member.path("k").asInt(1))) : "",
                        quoted(options.toString()))
                + "\n";
    }

    /** Returns a text as one cell of a CSV file. */
    public static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
