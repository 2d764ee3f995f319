package egoist.cli.internal;

import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in a program's help: grouped by task, with one line for each. */
public final class CommandOverview {

    private CommandOverview() {}

    /**
     * Replaces picocli's list of commands in the help of the top-level command.
     *
     * @param overview headings, and below them an indented line for every command that is not hidden
     */
    public static void install(CommandLine root, String overview) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(root.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> System.lineSeparator());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> overview.replace("\n", System.lineSeparator()));
        root.getCommandSpec().usageMessage().sectionMap(sections);
    }
}
