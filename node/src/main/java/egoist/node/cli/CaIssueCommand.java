package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.UserError;
import egoist.io.FileTrouble;
import egoist.node.config.Secrets;
import egoist.node.files.FileChanges;
import egoist.node.fleet.KeyFiles;
import egoist.node.fleet.LocalAuthority;
import egoist.node.fleet.Replacement;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Identity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code egoist node ca issue}, which creates a private key for a new member, and a certificate signed by
 * the overlay's certificate authority. It writes both into a directory that the operator copies to the member's
 * machine, and prints the matching lines for the member's configuration file.
 */
@Command(
        name = "issue",
        description = "Creates a key and a certificate for a node, and prints the lines for its configuration.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist node ca issue --ca ca --name n1 --out n1",
            "  egoist node ca issue --ca ca --name n2 --out n2 --days 30"
        })
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class CaIssueCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--ca",
            defaultValue = "ca",
            paramLabel = "DIRECTORY",
            description = "Directory written by 'ca create' (default: ${DEFAULT-VALUE}).")
    private Path authorityDirectory;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "Name of the node.")
    private String name;

    @Option(names = "--out", required = true, paramLabel = "DIRECTORY", description = "Directory for the files.")
    private Path directory;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "A fixed term in days, which is not renewed automatically (default: a year).")
    private @Nullable Integer days;

    @Option(
            names = "--ca-password-file",
            paramLabel = "FILE",
            description = "File with the authority's password (default: ca.password beside ca.p12).")
    private @Nullable Path authorityPasswordFile;

    @Override
    public Integer call() throws GeneralSecurityException {
        if (!name.matches("[A-Za-z0-9._-]{1,64}")) {
            throw new UserError("--name must be 1 to 64 letters, digits, dots, hyphens or underscores");
        }
        KeyFiles authorityFiles = new KeyFiles(authorityDirectory, "ca");
        KeyFiles files = new KeyFiles(directory, name);
        files.refuseToOverwrite();
        PrintWriter err = spec.commandLine().getErr();
        authorityFiles.warnIfExposed(authorityPasswordFile, err);
        Identity identity;
        String overlay;
        Instant expiry;
        try {
            Path passwordFile = authorityPasswordFile == null ? authorityFiles.passwordFile() : authorityPasswordFile;
            CertificateAuthority authority =
                    CertificateAuthority.load(authorityFiles.keyStore(), Secrets.password(passwordFile));
            overlay = authority.overlay();
            try (AuthorityFolder folder = LocalAuthority.openBesideNode(authority, authorityDirectory, err);
                    FileChanges changes = new FileChanges(err::println)) {
                changes.watch(folder.files());
                changes.watch(files.passwordFile(), files.keyStore(), directory.resolve("ca.crt"));
                identity = folder.issue(name, Replacement.term(folder, name, CaCreateCommand.term(days), err));
                Replacement.requireNoLongerTerm(folder, identity.certificate());
                identity.store(files.keyStore(), files.password(null));
                authority.writeCertificate(directory.resolve("ca.crt"));
                changes.keep();
            }
            expiry = authority.expiry(identity.certificate());
        } catch (IOException e) {
            throw new UserError(ExitCodes.ERROR, FileTrouble.text(e));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("# created node " + name + ", id " + identity.id() + ", valid until " + expiry
                + "; its configuration:");
        out.println("name: " + name);
        out.println("overlay:");
        out.println("  name: " + overlay);
        out.println("security:");
        out.println("  keystore: " + files.keyStore());
        out.println("  password-file: " + files.passwordFile());
        out.println("  truststore: " + directory.resolve("ca.crt"));
        return ExitCodes.OK;
    }
}
