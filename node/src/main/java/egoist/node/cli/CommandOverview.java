package egoist.node.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in {@code egoist node --help}: grouped by task, with one line for each. */
final class CommandOverview {
    /** Every command that is not hidden needs a line here. The lines of commands are indented. */
    private static final List<String> LINES = """
        Set up an overlay:
          dev           Run a trial overlay on this machine.
          invite        Found an overlay, or print a token for another machine.
          join          Join an overlay with a token.
          remove        End a member's access everywhere.
          ca            Create an authority and certificates by hand.

        Run this machine's node:
          start         Run the node in a terminal or in the background.
          service       Install or remove the service that starts the node at boot.
          bootstrap     Run a node that only gives the member list to joining nodes.
          reload        Apply a changed configuration.
          leave         Leave the overlay and stop.
          config        Check, show or list the settings.
          identity      Show the node's id, name and certificate.

        Reach services of other members:
          connect       Connect standard input and output to a service.
          streams       List streams and UDP flows, and their routes.
          test          Measure the routes to a member.

        Exchange messages with other members:
          publish       Publish standard input on a topic.
          subscribe     Print the messages on a topic.

        Watch the overlay:
          status        Show the state of the node.
          members       List the members, their addresses and their versions.
          neighbors     List the node's links.
          rtt           Show the round-trip time between two members.
          path          Show the best path between two members.
          routes        List the best path to each member.
          graph         Print all links, also for Graphviz.
          events        Print or follow recent events.
          measurements  Save the members' round-trip times for the simulator.

        Find a fault:
          doctor        Check whether the node can work on this machine.
          why           Explain the path to a member.
          lsdb          Print the link-state database.
          decode        Print captured frames as text.
          explain       Explain an error code.
          help          Show the help of a command.
        """.lines().toList();

    private CommandOverview() {}

    /** Replaces picocli's list of commands in the help of the top-level command. */
    static void install(CommandLine root) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(root.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> System.lineSeparator());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandOverview::render);
        root.getCommandSpec().usageMessage().sectionMap(sections);
    }

    private static String render(Help help) {
        Set<String> commands = help.commandSpec().subcommands().keySet();
        StringBuilder text = new StringBuilder();
        for (String line : LINES) {
            if (!line.startsWith(" ") || commands.contains(line.strip().split(" ")[0])) {
                text.append(line).append(System.lineSeparator());
            }
        }
        return text.toString();
    }
}
