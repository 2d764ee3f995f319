package egoist.sim.churn.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.sim.churn.ChurnModel;
import egoist.sim.churn.OnOffChurn;
import egoist.sim.churn.OnOffChurn.Lengths;
import egoist.sim.data.NeededSettings;
import egoist.sim.data.format.TableSettings;
import egoist.sim.network.NameMatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the churn models that a scenario file can select by name, with their settings. A churn model decides when
 * simulated peers join and leave. It either draws their online periods from an exponential, Pareto or Weibull
 * distribution, or replays a measured trace.
 */
public final class ChurnModels {
    static final double MAX_COMPRESSION = 1e6;

    private static final Parameter COMPRESSION = Parameter.number(
            "compression",
            1.0,
            1e-6,
            MAX_COMPRESSION,
            "factor by which time is compressed, and so the churn rate multiplied");

    private static final Parameter CRASHES = Parameter.number(
            "crashes", 0.5, 0, 1, "share of departures that are crashes, without notice to other peers");

    private static final Parameter BEGIN =
            Parameter.duration("begin", "0s", "0s", "10000d", "time before which no peer leaves");

    private static final List<Parameter> ON_OFF = List.of(
            Parameter.duration("session", "30m", "1ms", "10000d", "mean time that a peer is online"),
            Parameter.duration("absence", "3m", "1ms", "10000d", "mean time that a peer is offline"),
            COMPRESSION,
            CRASHES,
            BEGIN);

    private static final List<Parameter> TRACE = TableSettings.after(Stream.concat(
                    Stream.of(
                            Parameter.file(
                                    "file",
                                    null,
                                    "when measured nodes were online: their sessions, events, periods with a state or outages"),
                            Parameter.choice(
                                    "nodes",
                                    "all",
                                    List.of("all", "changing"),
                                    "which nodes of the trace to use: all, or those seen both up and down"),
                            Parameter.duration(
                                    "from", "0s", "0s", "100000d", "time of the trace at which the run begins"),
                            COMPRESSION,
                            CRASHES,
                            BEGIN,
                            NameMatch.ASSIGN),
                    TraceSettings.PARAMETERS.stream())
            .toList());

    private ChurnModels() {}

    /** Returns a new registry of all churn models, with the default first. */
    public static Registry<ChurnModel> registry() {
        return new Registry<ChurnModel>("churn model")
                .add("none", "all peers stay", List.of(), parameters -> (peers, until, seeds) -> List.of())
                .add(
                        "exponential",
                        "exponentially distributed (memoryless) sessions and absences",
                        ON_OFF,
                        parameters -> onOff(
                                parameters,
                                OnOffChurn.exponential(parameters.micros("session")),
                                OnOffChurn.exponential(parameters.micros("absence"))))
                .add(
                        "pareto",
                        "heavy-tailed sessions: most short, some very long",
                        withShape(2.0, 1.05, "tail index of session lengths; smaller is heavier"),
                        parameters -> onOff(
                                parameters,
                                OnOffChurn.pareto(parameters.micros("session"), parameters.number("shape")),
                                OnOffChurn.exponential(parameters.micros("absence"))))
                .add(
                        "weibull",
                        "Weibull-distributed sessions, as measured in file-sharing overlays",
                        withShape(
                                0.5,
                                0.1,
                                "shape of the distribution of session lengths; below 1, long sessions tend to"
                                        + " last even longer"),
                        parameters -> onOff(
                                parameters,
                                OnOffChurn.weibull(parameters.micros("session"), parameters.number("shape")),
                                OnOffChurn.exponential(parameters.micros("absence"))))
                .add(
                        "trace",
                        "sessions from a measured trace, optionally compressed in time",
                        TRACE,
                        ChurnModels::trace);
    }

    private static ChurnModel trace(Parameters parameters) {
        SessionTrace trace = NeededSettings.read(
                file(parameters),
                more -> TraceFile.read(file(parameters), TraceSettings.of(parameters.withDefaults(more))));
        return new TraceChurn(
                trace,
                parameters.choice("assign"),
                parameters.choice("nodes").equals("changing"),
                trace.since(parameters.micros("from")),
                parameters.number("compression"),
                parameters.number("crashes"),
                parameters.micros("begin"));
    }

    private static Path file(Parameters parameters) {
        String file = parameters.file("file");
        if (file == null) {
            throw new RefusalException("'file' must be given: a CSV file of sessions of measured nodes");
        }
        return Path.of(file);
    }

    private static List<Parameter> withShape(double value, double min, String description) {
        List<Parameter> parameters = new ArrayList<>(ON_OFF);
        parameters.add(Parameter.number("shape", value, min, 20, description));
        return parameters;
    }

    private static ChurnModel onOff(Parameters parameters, Lengths sessions, Lengths absences) {
        double compression = parameters.number("compression");
        return new OnOffChurn(
                uniform -> sessions.micros(uniform) / compression,
                uniform -> absences.micros(uniform) / compression,
                parameters.number("crashes"),
                parameters.micros("begin"));
    }
}
