package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Seconds;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.io.Shell;
import egoist.node.client.NodeExitCodes;
import egoist.node.client.RolloutReport;
import egoist.node.client.RunningNode;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeFormat;
import egoist.node.demo.DevFolder;
import egoist.node.doctor.DegreeNotes;
import egoist.node.doctor.SecurityNotes;
import egoist.node.fleet.AdminClient;
import egoist.node.fleet.DeploymentPlan;
import egoist.node.fleet.LocalAuthority;
import egoist.node.fleet.NodeSetup;
import egoist.node.http.StatusServer;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.Deployment;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.RevocationList;
import egoist.node.view.Rollout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * Implements {@code egoist node deploy}, which changes the neighbour selection policy and the number of links (k) on
 * all members of a running overlay. The command signs the change with the key of the overlay's certificate authority,
 * and hands it to one node, from which it spreads to all members. The command then waits, and reports which members
 * have switched.
 */
@Command(
        name = "deploy",
        description = "Gives all members a built-in --policy and --k, without a restart. Run it where the certificate"
                + " authority is: it signs the change, which spreads to all members, and reports which of them have"
                + " switched. A member keeps the settings that its operator has chosen.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist node deploy --policy balanced-best-response --k 6",
            "  egoist node deploy --policy \"{policy: balanced-best-response, busy-at: 12}\"",
            "  egoist node deploy --check"
        })
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class DeployCommand implements Callable<Integer> {
    /** The settings that locate the overlay. Any other would look as if it were deployed. */
    private static final String LOCATING =
            "name|listen|data-dir|protocol\\.view|(api|overlay|security|http-proxy)\\..*";

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_MILLIS = 500;

    /** The time that missing paths get to return. */
    private static final Duration HEALING = Duration.ofSeconds(15);

    @Spec
    private CommandSpec spec;

    @Mixin(name = ConfigOptions.MIXIN)
    private ConfigOptions options;

    @Mixin
    private AuthorityOptions authority;

    @Mixin
    private DevOverlayOption devOverlayOption;

    @Option(
            names = "--check",
            description = "Change nothing; wait for the members again, and report the mean path cost before and now.")
    private boolean check;

    @Option(
            names = "--force",
            description = "Also deploy a choice that may leave members behind a NAT or firewall without links.")
    private boolean force;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            converter = Seconds.AsInt.class,
            defaultValue = "120",
            description =
                    "How long to wait for running members to switch (default: ${DEFAULT-VALUE}). With 0, those that have not are no error.")
    private int waitSeconds;

    @Override
    public Integer call() throws GeneralSecurityException, InterruptedException {
        Duration limit = AuthorityOptions.waitTime(waitSeconds);
        Map<String, String> choice = choice();
        DevFolder devOverlay = devOverlayOption.unlessReal(options, authority);
        if (devOverlay != null) {
            devOverlay.api().ifPresent(api -> say("the overlay of 'egoist node dev' at " + api));
        }
        Path file = devOverlay != null ? devOverlay.path().resolve(ConfigSource.DEFAULT_FILE) : NodeSetup.file(options);
        NodeConfig config = devOverlay != null
                ? devOverlay.config()
                : options.essential(Files.exists(file) || options.file() != null ? file : null);
        if (config.security().authority() == null && SecurityNotes.isChosen(config)) {
            throw new UserError("this overlay does not use certificates, so it has no authority that could sign a"
                    + " deployment. On each member, set policy and k in node.yaml, and run 'egoist node reload'");
        }
        try {
            return run(authority.load(file, config, spec.commandLine().getErr()), choice, limit);
        } catch (IOException e) {
            throw new UserError(ExitCodes.ERROR, FileTrouble.text(e));
        } finally {
            out().flush();
        }
    }

    /** Returns the policy and k on the command line, after checking them. */
    private Map<String, String> choice() {
        Map<String, String> given = new TreeMap<>(options.sets());
        given.putAll(options.flags());
        given.keySet().removeIf(key -> key.matches(LOCATING));
        for (String key : given.keySet()) {
            if (!List.of("policy", "k").contains(key)) {
                boolean known = NodeFormat.settings().stream()
                        .anyMatch(one -> one.path().equals(key));
                throw new UserError("a deployment carries only --policy, with its options in braces, and --k"
                        + (known ? ". Set " + key + " in each member's node.yaml" : ", not " + key));
            }
        }
        if (given.isEmpty() != check) {
            throw new UserError("give either the --policy or --k to deploy, or --check");
        }
        DeploymentPlan.check(given);
        return given;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    private void say(String line) {
        Terminal.say(out(), line);
        out().flush();
    }

    private int run(LocalAuthority local, Map<String, String> choice, Duration limit)
            throws IOException, GeneralSecurityException, InterruptedException {
        local.noteUnusableFiles(out());
        RunningNode running = local.deployingNode();
        if (running != null) {
            return run(local, choice, limit, local.config().dataDirectory(), running::deployment);
        }
        say("no node here can spread the change, so this command contacts the others itself");
        RevocationList revoked;
        try (AuthorityFolder folder = local.open()) {
            revoked = folder.list();
        }
        return AdminClient.visit(local, revoked, JOIN_TIMEOUT.plus(limit), node -> {
            if (!AdminClient.hasContacts(node) || !node.awaitReady(JOIN_TIMEOUT)) {
                throw new UserError(
                        NodeExitCodes.UNREACHABLE,
                        "no member answers, so nothing has changed. Start this machine's node, or add"
                                + " '--overlay.bootstrap ADDRESS', where ADDRESS is that of a running member");
            }
            int code = run(local, choice, limit, node.settings().dataDirectory(), () -> StatusServer.deployment(node));
            node.readSecrets(); // after a short wait, the temporary node has not read and sent the deployment yet
            return code;
        });
    }

    /** Deploys through a member, given its data directory and its document {@code /v1/deployment}. */
    private int run(
            LocalAuthority local, Map<String, String> choice, Duration limit, Path data, Supplier<JsonNode> overlay)
            throws IOException, InterruptedException {
        Deployment deployment = local.latestDeployment(data);
        JsonNode start = null;
        if (!check) {
            JsonNode now = overlay.get();
            DeploymentPlan plan = new DeploymentPlan(choice, deployment, now);
            if (deployment == null || !plan.repeats(deployment)) {
                start = now;
                deployment = sign(local, plan, data);
            }
        }
        if (deployment == null) {
            say("nothing has been deployed");
            return ExitCodes.OK;
        }
        DeploymentStore.write(data, deployment);
        out().println(deployment.name() + ": " + deployment.links().policy().yaml() + ", k "
                + deployment.links().degree());
        LinkSettings before = deployment.before();
        String undo = before == null
                ? "no command undoes it, because no member reported a built-in policy before"
                : "to undo it: " + command(before);
        out().println(undo); // first, because the operator may want to interrupt the wait
        RolloutReport report = await(deployment, start, overlay, limit);
        report.print(out(), improving(deployment, report, local.config()));
        String damage = waitSeconds > 0 ? report.damage().orElse(null) : null;
        if (damage != null) {
            say(damage);
            out().println(undo);
        }
        boolean unfinished = !report.isComplete() && waitSeconds > 0;
        return report.hasFailures() || unfinished || damage != null ? ExitCodes.ERROR : ExitCodes.OK;
    }

    /**
     * Returns the time until all members have had their turn and their epochs. A deployment's number is the time of its
     * signing, unless an earlier one was signed with a clock that was ahead.
     */
    private static Duration improving(Deployment deployment, RolloutReport report, NodeConfig config) {
        // A running node knows its epoch, which the configuration of 'dev' lacks.
        long seconds = report.document()
                .path("settlingSeconds")
                .asLong(Rollout.improving(config.recipe().config()).toSeconds());
        Duration whole =
                Deployment.duration(report.document().path("members").size()).plusSeconds(seconds);
        long ageMillis = System.currentTimeMillis() - deployment.number();
        if (ageMillis < 0) {
            return report.start() == null ? Duration.ZERO : whole;
        }
        return whole.minusMillis(ageMillis);
    }

    private Deployment sign(LocalAuthority local, DeploymentPlan plan, Path data) throws IOException {
        String danger = force ? null : plan.danger().orElse(null);
        if (danger != null) {
            throw new UserError("this may leave members behind a NAT or firewall without links: " + danger + ". Choose "
                    + DegreeNotes.recommendedPolicy(plan.recipe()) + ", or add --force");
        }
        DegreeNotes.of(plan.recipe()).forEach(note -> say("note: " + note));
        return local.deploy(plan, data);
    }

    /** Waits until the members have switched, and have closed their old links. */
    private RolloutReport await(
            Deployment deployment, @Nullable JsonNode start, Supplier<JsonNode> overlay, Duration limit)
            throws InterruptedException {
        long began = System.nanoTime();
        long completed = began;
        String shown = "";
        while (true) {
            RolloutReport report = new RolloutReport(deployment, overlay.get(), start);
            long now = System.nanoTime();
            if (!report.progress().equals(shown)) {
                shown = report.progress();
                say(shown);
            }
            completed = report.isComplete() ? completed : now;
            Duration watch = report.damage().isPresent() ? HEALING : start == null ? Duration.ZERO : Rollout.SETTLING;
            if ((report.isComplete() && now - completed >= watch.toNanos()) || now - began >= limit.toNanos()) {
                return report;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Returns the command line that would deploy the given policy and k from this working directory. */
    private String command(LinkSettings links) {
        Stream<String> locating = Stream.concat(options.flags().entrySet().stream(), options.sets().entrySet().stream())
                .filter(flag -> flag.getKey().matches(LOCATING))
                .map(flag -> " --" + flag.getKey() + " " + Shell.word(flag.getValue()));
        return "egoist node deploy --policy " + Shell.word(links.policy().yaml()) + " --k " + links.degree()
                + ConfigSource.configOption(options.file()) + authority.arguments() + devOverlayOption.arguments()
                + locating.collect(Collectors.joining());
    }
}
