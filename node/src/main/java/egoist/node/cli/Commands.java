package egoist.node.cli;

import egoist.cli.ExplainCommand;
import egoist.config.ConfigCodes;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** The picocli factory that creates commands and passes them the environment variables and the SIGHUP handler. */
final class Commands implements IFactory {
    private final Map<String, String> environment;
    private final HangUps hangUps;

    Commands(Map<String, String> environment, HangUps hangUps) {
        this.environment = Map.copyOf(environment);
        this.hangUps = hangUps;
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        if (type == ConfigOptions.class) {
            return type.cast(new ConfigOptions(environment));
        }
        if (type == ExplainCommand.class) {
            return type.cast(new ExplainCommand(ConfigCodes.all()));
        }
        if (type == StartCommand.class) {
            return type.cast(new StartCommand(hangUps));
        }
        if (type == BootstrapCommand.class) {
            return type.cast(new BootstrapCommand(hangUps));
        }
        return type == ClientOptions.class
                ? type.cast(new ClientOptions(environment))
                : CommandLine.defaultFactory().create(type);
    }
}
