package egoist.node.service.internal;

import egoist.node.log.internal.NodeLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What a service runs, independent of the init system.
 *
 * @param name the service's name, such as {@code egoist-node-laptop}
 * @param configuration the absolute path of the node's configuration file
 * @param node the command line that runs the node
 * @param reload the command line that reloads its configuration, and fails if the node refuses it
 * @param user the account as which a service of root runs; null if it is the installing account
 */
record ServiceDefinition(
        String name,
        Path configuration,
        List<String> node,
        List<String> reload,
        SortedMap<String, String> environment,
        @Nullable String user) {
    Path folder() {
        return configuration.resolveSibling("");
    }

    /**
     * Returns the node's command line, with its output appended to the log. A shell opens the log, because systemd
     * would open it as root, and so follow any link that the folder's owner has put in its place. If the log
     * cannot be opened, as on a read-only disk, the output goes to the init system.
     */
    List<String> command() {
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", "-c", "true >>\"$0\" && exec >>\"$0\" 2>&1; exec \"$@\""));
        command.add(NodeLog.beside(configuration).toString());
        command.addAll(node);
        return command;
    }
}
