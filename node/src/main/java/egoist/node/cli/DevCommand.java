package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Seconds;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.GivenSetting;
import egoist.io.FileTrouble;
import egoist.io.Shell;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.PartialViewSettings;
import egoist.node.client.NodePresence;
import egoist.node.config.ConfigSource;
import egoist.node.config.LinkDefaults;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.NodeFormat;
import egoist.node.demo.DevFolder;
import egoist.node.demo.DevMessages;
import egoist.node.demo.DevNodes;
import egoist.node.demo.DevStreams;
import egoist.node.demo.RecipeSettings;
import egoist.node.demo.StartProgress;
import egoist.node.doctor.DegreeNotes;
import egoist.node.http.About;
import egoist.node.http.StatusServer;
import egoist.node.http.Token;
import egoist.node.log.LogSetup;
import egoist.protocol.PeerRecipe;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code egoist node dev}, which lets a user try Egoist on one machine. It runs a bootstrap node and several
 * ordinary nodes in one process, with emulated network delays between them. It also generates sample traffic, serves a
 * live map of the overlay over HTTP, and prints commands for the user to try.
 */
@Command(
        name = "dev",
        description = "Runs a local test overlay in one process: a bootstrap node and several nodes on the loopback"
                + " interface, with emulated delays between them. Prints the address of the live map. In the"
                + " folder where it was started, 'egoist node deploy' changes its policy.",
        subcommands = {DevNodeCommand.Crash.class, DevNodeCommand.Revive.class},
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist node dev",
            "  egoist node dev --nodes 12 --policy k-random",
            "  egoist node dev --nodes 20 --view partial --policy bitcoin",
            "  egoist node dev --nodes 12 --k 4 --api-port 0",
            "  egoist node dev crash n3"
        })
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class DevCommand implements Callable<Integer> {
    private static final int CLEANUP_SECONDS = 3;
    private static final int CLEANUP_ROUNDS = 40;
    private static final Path HERE = Path.of(".");

    /** Up to this number, nodes can ping and announce often. The work grows with its square. */
    private static final int FEW_NODES = 16;

    /** The default k of an overlay so small that the usual one would link every node to all others. */
    private static final int SMALL_DEGREE = 2;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of nodes (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
            names = "--k",
            paramLabel = "K",
            description = "Number of links per node, as in 'deploy'. A link that is used both ways counts twice"
                    + " (default: " + LinkDefaults.DEGREE + ", or " + SMALL_DEGREE
                    + " with fewer than eight nodes).")
    private @Nullable Integer degree;

    @Option(
            names = "--epoch",
            paramLabel = "DURATION",
            defaultValue = "10s",
            description = "How often each node chooses its links (default: ${DEFAULT-VALUE}).")
    private String epoch;

    @Option(
            names = "--view",
            paramLabel = "VIEW",
            defaultValue = "full",
            description = "With full, each node knows all links; with partial, only a sample of the members, as in the"
                    + " simulation of thousands (default: ${DEFAULT-VALUE}).")
    private String view;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            description = "Policy that chooses the links: a name, a script, a Java file, a jar, or a scenario's entry"
                    + " with options (default: " + LinkDefaults.POLICY + ", or " + PartialViewSettings.POLICY
                    + " with a partial view).")
    private @Nullable String policy;

    @Option(
            names = "--api-port",
            paramLabel = "PORT",
            defaultValue = "" + NodeFormat.API_PORT,
            description = "Port of the live map; 0 for any free port (default: ${DEFAULT-VALUE}).")
    private int apiPort;

    @Option(
            names = "--for",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            defaultValue = "0",
            description = "Stop after this many seconds; 0 runs until interrupted (default: ${DEFAULT-VALUE}).")
    private long seconds;

    @Option(names = "--details", description = "Also print route changes, and the trees along which messages spread.")
    private boolean details;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile boolean signalled;
    private volatile @Nullable DevFolder created;
    private volatile @Nullable DevNodes running;

    @Override
    public Integer call() throws Exception {
        if (nodes < 2 || nodes > 50) {
            throw new UserError("--nodes must be 2 to 50, not " + nodes);
        }
        if (apiPort < 0 || apiPort > 65_535) {
            throw new UserError("--api-port must be 0 to 65535, not " + apiPort);
        }
        LogSetup.apply(log("warn"));
        PeerRecipe recipe = recipe();
        try {
            // Register the hook before creating the temporary directory, so that a signal cannot leave the directory
            // behind.
            Runtime.getRuntime().addShutdownHook(new Thread(this::endOnSignal, "signal"));
        } catch (IllegalStateException e) {
            return ExitCodes.INTERRUPTED;
        }
        try {
            DevFolder folder = DevFolder.create();
            created = folder;
            run(recipe, folder);
        } catch (IOException e) {
            if (!signalled) { // after a signal, a starting node may find its folder deleted
                throw e;
            }
        } finally {
            deleteFiles();
            done.countDown();
        }
        return ExitCodes.OK;
    }

    @SuppressWarnings("try") // the address stays published while the block runs
    private void run(PeerRecipe recipe, DevFolder folder) throws Exception {
        boolean marked = mark(folder); // first, so that the next 'dev' finds the files if this one is killed
        StartProgress progress = new StartProgress(nodes, spec.commandLine().getOut(), System::nanoTime);
        try (DevNodes devOverlay = new DevNodes(folder, recipe)) {
            running = devOverlay;
            // The API comes before the other nodes, so that a port in use is reported at once.
            devOverlay.add();
            try (StatusServer api = startApi(devOverlay.running().get(0), Token.keptIn(token(folder)));
                    Closeable published = NodePresence.publish(
                            folder.data(DevFolder.FIRST_NODE), new Endpoint("127.0.0.1", api.port()))) {
                String overlayOption = marked && DevOverlayOption.isOnlyOverlay(folder, System.getenv())
                        ? ""
                        : DevOverlayOption.argument(folder);
                for (int started = 1; started < nodes && ended.getCount() > 0; started++) {
                    progress.started(started);
                    devOverlay.add();
                }
                if (ended.getCount() > 0) {
                    serve(devOverlay, folder, api, overlayOption, progress);
                }
            }
            if (!signalled) {
                devOverlay.leave();
            }
        }
    }

    private static Path token(DevFolder folder) {
        return folder.data(DevFolder.FIRST_NODE).resolve("api.token");
    }

    private synchronized void deleteFiles() {
        DevFolder folder = created;
        if (folder == null) {
            return;
        }
        try {
            folder.delete(HERE);
        } catch (IOException e) {
            spec.commandLine()
                    .getErr()
                    .println("egoist node: " + folder.path() + " could not be deleted: " + FileTrouble.text(e));
        }
    }

    /**
     * Stops the overlay on a signal, and delays the JVM's exit until the main thread has deleted the temporary files.
     * On a busy machine, stopping the nodes can take longer than the sender of the signal waits, so this thread
     * meanwhile deletes the files itself. It repeats that, because a running node writes some of them again.
     */
    private void endOnSignal() {
        signalled = true;
        ended.countDown();
        LogSetup.apply(log("error"));
        Optional.ofNullable(running).ifPresent(DevNodes::disconnect);
        try {
            for (int round = 0; round < CLEANUP_ROUNDS && !done.await(CLEANUP_SECONDS, TimeUnit.SECONDS); round++) {
                deleteFiles();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        LogSetup.drain();
    }

    private static NodeConfig.Log log(String level) {
        return new NodeConfig.Log(level, false, 60_000_000, true);
    }

    private void serve(
            DevNodes devOverlay, DevFolder folder, StatusServer api, String overlayOption, StartProgress progress)
            throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter events = details ? out : new PrintWriter(Writer.nullWriter());
        try (DevStreams streams = new DevStreams(devOverlay.running(), events);
                DevMessages messages = new DevMessages(devOverlay.running(), events, api::showSpread)) {
            String address = "127.0.0.1:" + api.port();
            out.println(
                    "a bootstrap node and " + nodes + " nodes run on 127.0.0.1, k " + degree() + ", epoch " + epoch);
            out.println("  live map  http://" + address + "/");
            out.println("  a page    " + streams.address() + " of n2, by n1's fastest route");
            streams.pinnedAddress()
                    .ifPresent(pinned -> out.println("            " + pinned + " the same, along the links"));
            out.println("  messages  " + messages.text());
            out.println("  files     " + folder.path());
            String apiOption = api.port() == NodeFormat.API_PORT && !hasRealNode() ? "" : " --api " + address;
            String tokenOption = overlayOption.isEmpty() ? "" : " --token-file " + Shell.word(token(folder));
            suggest(out, apiOption, overlayOption, tokenOption);
            devOverlay.connect();
            for (long second = 0; (seconds <= 0 || second < seconds) && !ended.await(1, TimeUnit.SECONDS); second++) {
                devOverlay.poll(out, revived -> {
                    streams.attach(revived);
                    messages.attach(revived);
                });
                messages.expect(devOverlay.running());
                if (progress.ends(devOverlay::warmUp)) {
                    api.restartChart();
                }
            }
        }
    }

    /**
     * Returns whether commands in this folder go to a configured node, unless options select the demonstration overlay.
     */
    private static boolean hasRealNode() {
        return Files.exists(ConfigSource.DEFAULT_FILE)
                || Stream.of("EGOIST_CONFIG", "EGOIST_API").anyMatch(System.getenv()::containsKey);
    }

    /** Lets commands in this folder find the overlay, and returns whether that has worked. */
    private static boolean mark(DevFolder folder) {
        try {
            folder.mark(HERE);
            return true;
        } catch (IOException e) {
            return false; // the folder may be read-only
        }
    }

    private void suggest(PrintWriter out, String api, String overlayOption, String token) {
        String victim = "n" + Math.min(nodes, 3);
        out.println("In a second terminal, in this folder:");
        out.println("  study     egoist sim what-if" + api);
        out.println("  deploy    egoist node deploy --policy POLICY --k K" + overlayOption);
        out.println("  break     egoist node dev crash " + victim + overlayOption);
        out.println("  repair    egoist node dev revive " + victim + overlayOption);
        out.println("  look      egoist node why n2" + api);
        out.println("            egoist node streams" + api);
        out.println("            egoist node subscribe " + DevMessages.TOPIC + api + token);
        out.println("Stop it with Ctrl-C, or: egoist node leave" + api + token);
        out.flush();
    }

    /** Returns k, whose default is the same for all policies. */
    private int degree() {
        return Objects.requireNonNullElse(degree, nodes > LinkDefaults.DEGREE + 1 ? LinkDefaults.DEGREE : SMALL_DEGREE);
    }

    private PeerRecipe recipe() {
        // The variables of a real node on this machine must not affect the demonstration overlay.
        Map<String, String> environment = new HashMap<>(System.getenv());
        NodeFormat.settings().forEach(setting -> environment.remove(setting.variable()));
        List<GivenSetting> flags = new ArrayList<>(List.of(GivenSetting.flag("--view", NodeFormat.VIEW, view)));
        if (policy != null) {
            flags.add(GivenSetting.flag("--policy", "policy", policy));
        }
        PeerRecipe given = ConfigSource.valid(new NodeConfigReader(environment).read(null, flags))
                .recipe();
        try {
            PeerRecipe recipe = new PeerRecipe(
                            degree(), given.policy(), given.policyParameters(), given.metric(), Map.of(), given.own())
                    .with("epoch", epoch)
                    .with("ping", nodes <= FEW_NODES ? "2s" : "5s")
                    .with("ping-timeout", nodes <= FEW_NODES ? "2s" : "3s")
                    .with("refresh", nodes <= FEW_NODES ? "4s" : "20s")
                    // The emulated network is constant and loses nothing, so a late reply only shows a busy machine.
                    .with("link-ping", "0s")
                    .with("path-probe", "0s")
                    .with("boot-delay", "2s")
                    .with("repair", "immediate");
            recipe = given.hasPartialView() ? recipe.with("view", view) : recipe;
            recipe.config();
            DegreeNotes.of(recipe)
                    .forEach(note -> Terminal.say(spec.commandLine().getErr(), "note: " + note));
            return recipe;
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()));
        }
    }

    private StatusServer startApi(Node node, Token token) {
        About about = RecipeSettings.about(node);
        node.runBy(restarts -> ended.countDown(), Optional::empty);
        try {
            return StatusServer.start(new Endpoint("127.0.0.1", apiPort), node, about, token);
        } catch (IOException e) {
            String cause = Objects.requireNonNullElse(e.getCause(), e).getMessage();
            throw new UserError("the live map cannot listen on port " + apiPort + ": " + cause
                    + "; '--api-port 0' takes a free one");
        }
    }
}
