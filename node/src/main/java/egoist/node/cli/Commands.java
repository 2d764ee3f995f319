package egoist.node.cli;

import egoist.cli.ExplainCommand;
import egoist.config.ConfigCodes;
import java.io.InputStream;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** The picocli factory that creates commands and passes them the environment, the SIGHUP handler and standard input. */
final class Commands implements IFactory {
    private final Map<String, String> environment;
    private final HangUps hangUps;
    private final InputStream in;

    Commands(Map<String, String> environment, HangUps hangUps, InputStream in) {
        this.in = in;
        this.environment = Map.copyOf(environment);
        this.hangUps = hangUps;
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        if (type == ConfigOptions.class) {
            return type.cast(new ConfigOptions(environment));
        }
        if (type == ConfigFileOption.class) {
            return type.cast(new ConfigFileOption(environment));
        }
        if (type == ExplainCommand.class) {
            return type.cast(new ExplainCommand(ConfigCodes.all()));
        }
        if (type == StartCommand.class) {
            return type.cast(new StartCommand(hangUps));
        }
        if (type == JoinCommand.class) {
            return type.cast(new JoinCommand(in));
        }
        if (type == ServiceOptions.class) {
            return type.cast(new ServiceOptions(environment));
        }
        if (type == BootstrapCommand.class) {
            return type.cast(new BootstrapCommand(hangUps));
        }
        return type == ClientOptions.class
                ? type.cast(new ClientOptions(environment))
                : CommandLine.defaultFactory().create(type);
    }
}
