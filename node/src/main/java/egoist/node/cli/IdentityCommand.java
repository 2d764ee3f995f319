package egoist.node.cli;

import egoist.cli.CommandGroup;
import egoist.protocol.annotation.Internal;
import picocli.CommandLine.Command;

/**
 * Groups the commands for a node's identity.
 *
 * @hidden
 */
@Internal
@Command(
        name = "identity",
        description = "Shows a node's identity.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {IdentityShowCommand.class},
        footerHeading = "%nExamples:%n",
        footer = {"  egoist node identity show -c node.yaml"})
public final class IdentityCommand extends CommandGroup {}
