package egoist.sim.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileSummary;
import egoist.sim.data.Measurements;
import egoist.sim.data.NeededSettings;
import egoist.sim.data.OddRows;
import egoist.sim.data.Quantity;
import egoist.sim.data.format.FileFormats;
import egoist.sim.data.format.OtherTable;
import egoist.sim.data.format.PlainFormat;
import egoist.sim.input.DataException;
import egoist.sim.network.model.DataSettings;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.run.RunFolder;
import egoist.sim.scenario.ScenarioCodes;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code egoist sim data}: shows how Egoist interprets a file of measurements, such as delays or bandwidths, and warns
 * of suspicious values. It can also convert the file to a plain matrix.
 */
@Command(
        name = "data",
        description =
                "Shows how a file of delays, bandwidths, stakes, links or sessions is read, and warns about suspicious"
                        + " values. The subcommands list and download public data sets.",
        mixinStandardHelpOptions = true,
        subcommands = {DataListCommand.class, DataGetCommand.class},
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist sim data rtt.csv",
            "  egoist sim data pings.json --set statistic=minimum --out rtt.csv",
            "  egoist sim data probes.csv --set value=duration_s --set where=phase=rtt",
            "  egoist sim data iperf.csv --bandwidth --set unit=gbps",
            "  egoist sim data validators.json --holds stakes --set value=tokens"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:understood", "1:a bug in Egoist", "2:the file cannot be used, or --out cannot be written"})
final class DataCommand implements Callable<Integer> {
    private enum Holds {
        stakes,
        links,
        sessions
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "a file, or a folder with one file per node")
    private Path file = Path.of("");

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "a setting of the reader: format, from, to, value, where, sheet, transpose, mirror, paths, unit, kind, missing, names or statistic; repeatable")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--bandwidth",
            description = "the file contains bandwidths; --set then takes the settings of the bandwidth model 'matrix'")
    private boolean bandwidth;

    @Option(
            names = "--holds",
            paramLabel = "WHAT",
            description = "the file contains stakes, links or sessions; --set then takes the settings of that model")
    private @Nullable Holds holds;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "write the network in the plain format: round trips in ms (or Mbit/s), nan for what was not"
                    + " measured; names go to FILE.nodes.csv")
    private @Nullable Path out;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (!spec.commandLine().getParseResult().hasMatchedPositional(0)) {
            throw new ParameterException(spec.commandLine(), "Missing required parameter: 'FILE', or 'list' or 'get'");
        }
        Quantity quantity = bandwidth ? Quantity.BANDWIDTH : Quantity.LATENCY;
        PrintWriter print = spec.commandLine().getOut();
        Measurements network;
        try {
            DataFile data = DataFile.of(file);
            if (holds != null || (settings.isEmpty() && OtherTable.of(data) == OtherTable.SESSIONS && out == null)) {
                records(holds == null ? Holds.sessions : holds).forEach(line -> Terminal.say(print, line));
                print.flush();
                return ExitCodes.OK;
            }
            network = NeededSettings.read(file, more -> {
                Map<String, String> all = new LinkedHashMap<>(settings);
                all.putAll(more);
                return FileFormats.read(data, DataSettings.parse(quantity, all));
            });
        } catch (DataException e) {
            throw new UserError(
                    e.getMessage() + "; 'egoist sim explain " + ScenarioCodes.DATA.id()
                            + "' lists the formats and settings",
                    e);
        } catch (RefusalException e) {
            throw new UserError("--set: " + e.getMessage(), e);
        }
        Terminal.say(print, new FileSummary(file, network.summary()).line());
        network.summary().warnings().forEach(warning -> Terminal.say(print, "warning: " + warning));
        OddRows.line(network).ifPresent(line -> Terminal.say(print, line));
        if (out != null) {
            write(network, quantity, out).forEach(written -> print.println("wrote " + written));
        }
        print.flush();
        return ExitCodes.OK;
    }

    private List<String> records(Holds what) {
        if (out != null || bandwidth) {
            throw new ParameterException(spec.commandLine(), "--holds cannot be combined with --out or --bandwidth");
        }
        Map<String, String> values = new LinkedHashMap<>(settings);
        values.put("file", file.toString());
        ScenarioRegistries registries = ScenarioRegistries.standard();
        return switch (what) {
            case stakes -> lines(((Stakes) registries.preferences().get("stake").create(values)).summary(), List.of());
            case links -> {
                LinksFromFile links =
                        (LinksFromFile) registries.policies().get("wirings").create(values);
                yield lines(links.summary(), links.preview());
            }
            case sessions ->
                lines(registries.churns().get("trace").create(values).data().get(0), List.of());
        };
    }

    private static List<String> lines(FileSummary summary, List<String> preview) {
        List<String> lines = new ArrayList<>(List.of(summary.line()));
        lines.addAll(preview);
        summary.understood().warnings().forEach(warning -> lines.add("warning: " + warning));
        return lines;
    }

    private static List<Path> write(Measurements network, Quantity quantity, Path target) {
        try {
            return PlainFormat.write(network, quantity, target);
        } catch (FileAlreadyExistsException e) {
            throw new UserError(e.getFile() + " already exists; it was not changed", e);
        } catch (IOException e) {
            throw new UserError("cannot write " + target + ": " + RunFolder.reason(e), e);
        }
    }
}
