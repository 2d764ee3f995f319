package egoist.node.cli;

import egoist.cli.ExitCodes;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.config.Nearest;
import egoist.io.FileTrouble;
import egoist.node.config.Secrets;
import egoist.node.files.DurableFiles;
import egoist.node.files.FileChanges;
import egoist.node.fleet.Invitation;
import egoist.node.fleet.KeyFiles;
import egoist.node.fleet.LocalAuthority;
import egoist.node.fleet.Replacement;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code egoist node ca renew}, which signs a new certificate for a member's existing public key, even after
 * the old certificate has expired. The member keeps its id, because the id is derived from the key. The command either
 * updates the member's key store, or writes the certificate to a file that the operator copies to the member.
 */
@Command(
        name = "renew",
        description = "Renews a member's certificate, also after its expiry. The member's key and id stay"
                + " the same, and its private key is not needed.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  egoist node ca renew --name laptop",
            "  egoist node ca renew --ca ca --name n1 --out n1",
            "While a new authority replaces the old one:",
            "  egoist node ca renew --ca new-ca --name n1 --out n1"
        })
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class CaRenewCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--ca",
            defaultValue = "ca",
            paramLabel = "DIRECTORY",
            description = "Directory of the authority (default: ${DEFAULT-VALUE}).")
    private Path authorityDirectory;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "Name of the member.")
    private String name;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Directory with the member's key store, which is replaced. Without it, the new"
                    + " certificate is written to NAME.renewed.crt beside the authority's directory.")
    private @Nullable Path directory;

    @Option(
            names = "--public-key",
            paramLabel = "HEX",
            description =
                    "The member's public key, from 'identity show' (default: the key that the authority knows for its name).")
    private @Nullable String publicKey;

    @Option(
            names = "--days",
            paramLabel = "N",
            description =
                    "Makes the member a guest for this many days, which is not renewed automatically (default: a year). It cannot shorten an earlier term.")
    private @Nullable Integer days;

    @Option(
            names = "--ca-password-file",
            paramLabel = "FILE",
            description = "File with the authority's password (default: ca.password beside ca.p12).")
    private @Nullable Path authorityPasswordFile;

    @Override
    public Integer call() throws GeneralSecurityException {
        if (publicKey != null && (directory != null || !publicKey.matches("[0-9a-fA-F]{64}"))) {
            throw new UserError(
                    "--public-key takes the 64 hexadecimal digits that 'egoist node identity show' prints, and cannot be combined with --out");
        }
        KeyFiles authorityFiles = new KeyFiles(authorityDirectory, "ca");
        authorityFiles.warnIfExposed(authorityPasswordFile, spec.commandLine().getErr());
        try {
            Path passwordFile = authorityPasswordFile == null ? authorityFiles.passwordFile() : authorityPasswordFile;
            CertificateAuthority authority =
                    CertificateAuthority.load(authorityFiles.keyStore(), Secrets.password(passwordFile));
            try (AuthorityFolder folder = LocalAuthority.openBesideNode(
                            authority, authorityDirectory, spec.commandLine().getErr());
                    FileChanges changes = new FileChanges(spec.commandLine().getErr()::println)) {
                folder.publish(); // repairs the revocation list, even if the renewal then fails
                changes.watch(folder.files());
                boolean demotes = days != null && !folder.holders(name).isEmpty() && !folder.isGuest(name);
                if (directory == null) {
                    renewPublicKey(authority, folder, changes);
                } else {
                    renewKeyStore(authority, folder, directory, changes);
                }
                changes.keep();
                if (demotes) {
                    Terminal.say(
                            spec.commandLine().getErr(),
                            "note: " + name + " was a permanent member. With --days it is now"
                                    + " a guest, whose certificate is not renewed automatically");
                }
            }
            return ExitCodes.OK;
        } catch (IOException e) {
            throw new UserError(ExitCodes.ERROR, FileTrouble.text(e));
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCodes.ERROR, String.valueOf(e.getMessage()));
        }
    }

    private void renewKeyStore(CertificateAuthority authority, AuthorityFolder folder, Path out, FileChanges changes)
            throws IOException, GeneralSecurityException {
        KeyFiles files = new KeyFiles(out, name);
        Path trusted = out.resolve("ca.crt");
        changes.watch(trusted, files.keyStore());
        Identity renewed = folder.renew(
                CertificateFiles.identity(files.keyStore(), files.passwordFile()), CaCreateCommand.term(days));
        Replacement.requireNoLongerTerm(folder, renewed.certificate());
        authority.addCertificate(trusted);
        renewed.store(files.keyStore(), Secrets.password(files.passwordFile()));
        report(authority, renewed.certificate(), files.keyStore() + " and " + trusted + " to the node's directory");
    }

    private void renewPublicKey(CertificateAuthority authority, AuthorityFolder folder, FileChanges changes)
            throws IOException, GeneralSecurityException {
        if (!name.matches(Invitation.NAME)) {
            throw new UserError("--name must be 1 to 64 letters, digits, dots, hyphens or underscores");
        }
        PublicKey key = publicKey == null
                ? recordedKey(folder)
                : CertificateAuthority.publicKey(HexFormat.of().parseHex(publicKey));
        X509Certificate renewed = folder.renew(name, key, CaCreateCommand.term(days));
        Replacement.requireNoLongerTerm(folder, renewed);
        Path file = authorityDirectory.resolveSibling(name + "." + CertificateFiles.RENEWED);
        changes.watch(file);
        DurableFiles.write(file, CertificateAuthority.pem(List.of(renewed)), DurableFiles.Readers.EVERYONE);
        report(authority, renewed, file + " into the node's data directory as " + CertificateFiles.RENEWED);
    }

    private PublicKey recordedKey(AuthorityFolder folder) {
        List<X509Certificate> known = folder.certificates(name);
        List<PublicKey> keys = known.stream()
                .filter(one -> !folder.isRevoked(one))
                .map(X509Certificate::getPublicKey)
                .distinct()
                .toList();
        if (known.isEmpty() || keys.size() > 1) {
            String hint = !known.isEmpty()
                    ? ""
                    : Nearest.of(
                                    name,
                                    folder.certificates().stream()
                                            .map(Identity::nameIn)
                                            .toList())
                            .map(near -> " (did you mean '" + near + "'?)")
                            .orElse("");
            throw new UserError("the authority knows " + keys.size() + " keys for " + name + hint
                    + ": add --public-key with the key that 'egoist node identity show' prints on that machine");
        }
        // Renewing a revoked key fails with the reason for its revocation.
        return keys.isEmpty() ? known.get(0).getPublicKey() : keys.get(0);
    }

    private void report(CertificateAuthority authority, X509Certificate renewed, String copy) {
        CaCreateCommand.noteExpiry(
                authority, renewed.getNotAfter().toInstant(), spec.commandLine().getErr());
        spec.commandLine()
                .getOut()
                .println(
                        "renewed " + (CertificateAuthority.isRenewable(renewed) ? "node " : "guest ") + name + ", id "
                                + Identity.idIn(renewed) + ", valid until " + authority.expiry(renewed) + "; copy "
                                + copy
                                + ": the node needs no restart. An expired node fetches it by itself from the node that has the authority");
    }
}
