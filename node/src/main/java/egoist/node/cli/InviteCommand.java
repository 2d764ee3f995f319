package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.node.Endpoint;
import egoist.node.client.RunningNode;
import egoist.node.client.StoredMembers;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.doctor.AddressNotes;
import egoist.node.doctor.DegreeNotes;
import egoist.node.doctor.SecurityNotes;
import egoist.node.files.FileChanges;
import egoist.node.files.FolderLock;
import egoist.node.fleet.AdvertiseUpdate;
import egoist.node.fleet.DeployedConfig;
import egoist.node.fleet.FounderSetup;
import egoist.node.fleet.Invitation;
import egoist.node.fleet.KeyFiles;
import egoist.node.fleet.LocalAuthority;
import egoist.node.fleet.NodeSetup;
import egoist.node.fleet.PackageLayout;
import egoist.node.fleet.Replacement;
import egoist.node.fleet.SetupChecks;
import egoist.node.fleet.TokenAddresses;
import egoist.node.fleet.TokenLinks;
import egoist.node.fleet.TokenOutput;
import egoist.node.fleet.Tokens;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.OverlayKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code egoist node invite}, which prints a join token: a secret text with which another machine can run
 * {@code egoist node join}. If this machine is not configured for an overlay yet, the command first creates a new
 * overlay, and starts its first node. Only the token goes to standard output, so that it can be piped to another
 * program.
 */
@Command(
        name = "invite",
        description = "Prints a token with which another machine can 'join'. With --for, the token works once, and"
                + " for a week. Otherwise it holds the overlay's shared key, and is a lasting secret. If there is"
                + " no node.yaml (or file given with -c), first creates an overlay: writes that file with the settings on"
                + " the command line, creates the secrets, and starts the node in the background.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist node invite --name server --expose \"22 to laptop\" --for laptop",
            "  egoist node invite --for desktop --days 30",
            "  egoist node invite --withdraw desktop",
            "  egoist node invite -c /etc/egoist/node.yaml"
        })
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class InviteCommand implements Callable<Integer> {
    /** The settings that locate an existing overlay. Any other setting could not take effect. */
    private static final String LOCATING = "advertise|listen|api\\.listen|(overlay|security)\\..*";

    private final @Nullable Path output;

    @Spec
    private CommandSpec spec;

    @Mixin(name = ConfigOptions.MIXIN)
    private ConfigOptions options;

    @Option(
            names = "--ca",
            paramLabel = "DIRECTORY",
            description = "With --for: the directory of the certificate authority (default: ca beside node.yaml)."
                    + " A new overlay gets a new authority if there is none.")
    private @Nullable Path authorityDirectory;

    @Option(
            names = "--for",
            paramLabel = "NAME",
            description = "The name of the invited member. The token then admits one machine under that name, which"
                    + " replaces any other member of that name; without this option it holds a key"
                    + " that all members share.")
    private @Nullable String guest;

    @Option(
            names = "--days",
            paramLabel = "N",
            description =
                    "With --for: invite a guest, which is admitted for this many days. By default, the member's certificate is renewed until the member is removed.")
    private @Nullable Integer days;

    @Option(
            names = "--ca-password-file",
            paramLabel = "FILE",
            description = "With --for: file with the authority's password (default: ca.password beside ca.p12).")
    private @Nullable Path authorityPasswordFile;

    @Option(names = "--no-start", description = "When creating an overlay, only write the files.")
    private boolean noStart;

    @Option(
            names = "--lasting",
            description = "With --for: put the member's key into the token, so that 'join' needs no node beside the"
                    + " authority. Whoever has that token can act as the member for a year.")
    private boolean lasting;

    @Option(names = "--yes", description = "With --lasting: replace the member that has this name, at once.")
    private boolean yes;

    @Option(
            names = "--replace-founder",
            description =
                    "When creating the overlay again with an existing authority: revoke the member that has this machine's name.")
    private boolean replaceFounder;

    @Option(names = "--list", description = "Invite nobody; list the tokens from --for that are still unused.")
    private boolean list;

    @Option(
            names = "--withdraw",
            paramLabel = "NAME",
            description = "Invite nobody; end the unused tokens for this name. A member of that name stays.")
    private @Nullable String withdrawn;

    /** The invited member, if the token holds a certificate. */
    private @Nullable Replacement invited;

    /** @param output the name of standard output in the file system; null if the token is printed elsewhere */
    InviteCommand(@Nullable Path output) {
        this.output = output;
    }

    @Override
    public Integer call() throws GeneralSecurityException, InterruptedException {
        checkArguments();
        try {
            if (list || withdrawn != null) {
                manageTokens();
                return ExitCodes.OK;
            }
            if (output != null) {
                TokenOutput.restrict(output);
            }
            Path file = NodeSetup.file(options);
            if (!foundIfNew(file)) {
                boolean configured = NodeSetup.isConfigured(file);
                invite(configured ? options.essential(file) : options.config(null), configured);
            }
            if (invited != null) {
                invited.spread(err());
                new KeyFiles(authorityDirectory(), "ca").warnIfExposed(authorityPasswordFile, err());
            }
            return ExitCodes.OK;
        } catch (IOException e) {
            throw new UserError(ExitCodes.ERROR, FileTrouble.text(e));
        }
    }

    private void manageTokens() throws IOException, GeneralSecurityException {
        Path file = NodeSetup.file(options);
        NodeConfig config = options.essential(NodeSetup.isConfigured(file) ? file : null);
        if (config.security().authority() == null && SecurityNotes.isChosen(config)) {
            throw new UserError("this overlay does not use certificates, so its tokens are not recorded. To end them,"
                    + " replace the overlay key (security.overlay-key-file) on every machine");
        }
        PrintWriter out = spec.commandLine().getOut();
        if (withdrawn == null) {
            Tokens.list(localAuthority(config), out);
        } else {
            Tokens.withdraw(localAuthority(config), withdrawn, out);
        }
        out.flush();
    }

    /** Creates an overlay unless there is one, or another command is just creating it. Returns whether it has. */
    private boolean foundIfNew(Path file) throws IOException, GeneralSecurityException, InterruptedException {
        if (NodeSetup.isConfigured(file)) {
            if (FolderLock.mayBeHeld(file)) {
                NodeSetup.awaitTurn(file, err()).close();
            }
            if (NodeSetup.isConfigured(file)) { // the other command removes its files if it fails
                return false;
            }
        }
        NodeConfig given = options.config(null);
        if (SecurityNotes.isChosen(given) || !given.bootstraps().isEmpty()) {
            return false;
        }
        try (NodeSetup setup = NodeSetup.begin(options, err(), PackageLayout.SYSTEM)) {
            boolean isNew = !NodeSetup.isConfigured(file);
            if (isNew) {
                found(setup, given);
            }
            return isNew;
        }
    }

    /** Prints the token. This is the last step whose failure undoes the command. */
    private void print(String token) {
        err().println("Run 'egoist node join' on the other machine, and paste this token. "
                + (guest == null || lasting ? "It is a lasting secret:" : "Keep it secret until then:"));
        err().flush();
        PrintWriter out = spec.commandLine().getOut();
        out.println(token);
        // The writer does not learn of errors in the stream below it.
        if (out.checkError() || System.out.checkError()) {
            throw new UserError(
                    ExitCodes.ERROR, "cannot write the token to standard output, so all changes were undone");
        }
    }

    private PrintWriter err() {
        return spec.commandLine().getErr();
    }

    private void checkArguments() {
        if (list || withdrawn != null) {
            if ((list && withdrawn != null) || guest != null || days != null || lasting || replaceFounder) {
                throw new UserError(
                        "give only one of --for, --list and --withdraw; --days, --lasting and --replace-founder need --for");
            }
        } else if (guest == null && (authorityDirectory != null || days != null || authorityPasswordFile != null)) {
            throw new UserError("--ca, --days and --ca-password-file need --for NAME, the invited member's name."
                    + " With a shared key, one token serves all machines, and each names itself with 'join --name'");
        }
        if (guest != null && !guest.matches(Invitation.NAME)) {
            throw new UserError("--for takes the invited member's name: 1 to 64 letters, digits, dots, hyphens or"
                    + " underscores");
        }
    }

    /** Returns the directory that holds the certificate authority, or will hold it. */
    private Path authorityDirectory() {
        return Objects.requireNonNullElse(
                authorityDirectory, NodeSetup.file(options).resolveSibling("ca"));
    }

    /** Returns the options with which a later command finds the same node and authority. */
    private String locatingOptions() {
        Path file = NodeSetup.file(options);
        return ConfigSource.configOption(Files.exists(file) ? file : null)
                + AuthorityOptions.arguments(authorityDirectory, authorityPasswordFile);
    }

    /** Creates an overlay and prints a token for it. */
    private void found(NodeSetup setup, NodeConfig given)
            throws IOException, GeneralSecurityException, InterruptedException {
        if (!noStart) {
            setup.prepareStart(false);
        }
        // Members behind NAT can reach each other only through a relay, and at first this is the only candidate.
        setup.setIfAbsent("relay", "all");
        AuthorityFolder folder = null;
        if (guest == null) {
            setup.install(new Invitation.SharedKey(OverlayKeys.generate()));
        } else {
            folder = new FounderSetup(setup, authorityDirectory(), authorityDirectory != null, authorityPasswordFile)
                    .install(given, guest, replaceFounder, err());
        }
        boolean isNew = folder == null || folder.certificates().size() == 1;
        setup.links().found(setup.planned());
        if (!isNew && !setup.isGiven("policy")) {
            Terminal.say(
                    err(),
                    "note: this overlay has members already, so the node gets the default policy unless one was"
                            + " deployed. If their node.yaml sets policy and k, copy those to this one");
        }
        NodeConfig config = setup.write();
        List<Endpoint> addresses = addresses(config, AddressNotes.announced(config), null);
        TokenLinks links = TokenLinks.of(config);
        String token;
        if (folder == null) {
            token = token(links, config, config.overlay(), addresses, sharedKey(config));
        } else {
            LocalAuthority local = localAuthority(config);
            local.inform(folder);
            token = certifiedToken(links, local, folder, addresses);
            // If the overlay's first node is set up again, it must not admit removed members even for a moment.
            Objects.requireNonNull(invited).handOver(setup.changes());
        }
        if (!noStart) {
            setup.start(config);
        }
        err().println("created overlay " + config.overlay() + " as " + config.name() + "; other machines must reach"
                + " its TCP and UDP port " + config.listen().port());
        Terminal.say(
                err(),
                "its tokens pass on " + LinkSettings.of(config.recipe()).text()
                        + (config.recipe().hasPartialView() ? ", with a partial view" : ""));
        DegreeNotes.of(config.recipe()).forEach(note -> Terminal.say(err(), "note: " + note));
        setup.report();
        print(token);
        setup.commit();
    }

    /**
     * Prints a token for an existing overlay.
     *
     * @param configured whether there is a configuration file
     */
    private void invite(NodeConfig config, boolean configured) throws IOException, GeneralSecurityException {
        Stream.concat(options.flags().keySet().stream(), options.sets().keySet().stream())
                // Without a file, only the command line can give the token its link settings.
                .filter(key -> !key.matches(LOCATING) && (configured || !key.matches(TokenLinks.KEYS)))
                .filter(key -> !configured || !SetupChecks.isInFile(options, options.given(), key))
                .findFirst()
                .ifPresent(key -> {
                    throw new UserError("--" + key + " applies only when creating an overlay, and this one exists"
                            + (configured ? " with another value. " : ". ")
                            + (key.equals("name")
                                    ? "Name the invited member with --for or, if the overlay has a shared key, with 'join --name'"
                                    : key.matches(TokenLinks.KEYS)
                                            ? "Give it to 'join', or change this node's configuration; 'egoist node deploy' changes the policy and k of all members"
                                            : "Change the node's configuration and run 'egoist node reload'"));
                });
        // A machine that only holds the authority has no node, and so no address of its own.
        boolean hasNode = configured || SecurityNotes.isChosen(config);
        RunningNode running = hasNode ? RunningNode.of(config, RunningNode.TIMEOUT) : null;
        boolean oneOff = guest != null && !lasting;
        if (running == null && (oneOff ? hasNode : config.bootstraps().isEmpty())) {
            Terminal.say(
                    err(),
                    "note: no node with this configuration answers here; start it before the other machine joins"
                            + (oneOff ? ", or add --lasting if it stays off" : ""));
        }
        List<Endpoint> own = running != null && config.advertised().isEmpty()
                ? running.addresses()
                : hasNode ? AddressNotes.announced(config) : List.of();
        TokenLinks links = links(config, configured, running);
        List<Endpoint> addresses = addresses(config, own, running);
        if (!links.values().isEmpty()) {
            Terminal.say(err(), "the token passes on " + links.text());
        }
        if (guest == null) {
            print(token(links, config, config.overlay(), addresses, sharedKey(config)));
        } else {
            LocalAuthority local = localAuthority(config);
            try (AuthorityFolder folder = local.open();
                    FileChanges changes = new FileChanges(err()::println)) {
                changes.watch(folder.files());
                print(certifiedToken(links, local, folder, addresses));
                changes.keep();
            }
        }
        if (configured
                && (options.flags().containsKey("advertise") || options.sets().containsKey("advertise"))) {
            Path file = NodeSetup.file(options);
            AdvertiseUpdate.apply(
                    config.advertised(),
                    file,
                    ConfigSource.valid(options.reader().readEssential(file, List.of())),
                    running,
                    err());
        }
    }

    /**
     * Returns the settings with which an existing overlay's members choose links, such as policy and k, or none if this
     * machine does not know them.
     */
    private TokenLinks links(NodeConfig config, boolean configured, @Nullable RunningNode running) throws IOException {
        if (!configured
                && config.settings().stream()
                        .anyMatch(one -> one.path().matches(TokenLinks.KEYS)
                                && !one.origin().isDefault())) {
            return TokenLinks.of(config);
        }
        if (running != null) {
            return TokenLinks.of(running, config);
        }
        if (configured
                && NodeConfigReader.withoutPrograms(options.environment())
                        .read(NodeSetup.file(options), options.given())
                        .ok()) {
            return TokenLinks.of(DeployedConfig.stored(config));
        }
        Terminal.say(
                err(), "note: the token has no link settings; give 'join' the members' --policy, --k and --metric");
        return TokenLinks.NONE;
    }

    private static List<Endpoint> addresses(NodeConfig config, List<Endpoint> own, @Nullable RunningNode running) {
        List<Endpoint> addresses = TokenAddresses.choose(
                config.bootstraps(),
                own,
                running == null ? List.of() : running.members(),
                StoredMembers.addresses(config.dataDirectory()));
        if (addresses.isEmpty()) {
            throw new UserError("this node has no fixed address that others can dial: give one with --advertise");
        }
        return addresses;
    }

    private String token(
            TokenLinks links, NodeConfig config, String overlay, List<Endpoint> addresses, Invitation.Secret secret) {
        try {
            Invitation invitation = new Invitation(overlay, addresses, secret, links);
            err().println("the token leads to " + AddressNotes.text(addresses));
            if (addresses.stream().allMatch(one -> AddressNotes.isLocal(one.host()))) {
                int port = config.listen().port();
                Terminal.say(
                        err(),
                        "note: that is not a public address; to invite a machine from another network, run"
                                + " 'egoist node invite --advertise PUBLIC_ADDRESS"
                                + (port == Endpoint.DEFAULT_PORT || port == 0 ? "" : ":" + port)
                                + (guest == null ? "" : " --for " + guest + (lasting ? " --lasting --yes" : ""))
                                + (days == null ? "" : " --days " + days)
                                + locatingOptions()
                                + "'");
            }
            return invitation.token();
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCodes.ERROR, "cannot make a token: " + e.getMessage());
        }
    }

    private static Invitation.Secret sharedKey(NodeConfig config) throws IOException {
        Path keys = config.security().overlayKeys();
        if (keys != null) {
            return new Invitation.SharedKey(OverlayKeys.from(keys).newest());
        }
        throw new UserError(
                config.security().authority() != null
                        ? "this overlay uses certificates: add --for NAME, the name of the invited member"
                        : "there is no secret to put into a token: set security.overlay-key-file, or use --for");
    }

    private LocalAuthority localAuthority(NodeConfig config) throws IOException {
        Path trustStore = config.security().authority();
        if (trustStore == null && SecurityNotes.isChosen(config)) {
            throw new UserError("this overlay does not use certificates: omit --for"
                    + (authorityDirectory == null ? "" : " and --ca") + ", and name the new member with 'join --name'");
        }
        return new LocalAuthority(authorityDirectory(), authorityPasswordFile, locatingOptions(), config);
    }

    private String certifiedToken(
            TokenLinks links, LocalAuthority local, AuthorityFolder folder, List<Endpoint> addresses)
            throws IOException, GeneralSecurityException {
        String name = Objects.requireNonNull(guest);
        Duration term = CaCreateCommand.term(days);
        Replacement member = lasting
                ? Replacement.issue(local, folder, name, term, yes, err())
                : Replacement.prepare(local, folder, name, term, err());
        invited = member;
        CaCreateCommand.noteExpiry(local.authority(), member.end(), err());
        return token(links, local.config(), local.authority().overlay(), addresses, member.secret(err()));
    }
}
