package egoist.node.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.wire.DeployedLinks;
import egoist.node.wire.DeploymentState;
import egoist.node.wire.DeploymentState.Stage;
import egoist.node.wire.SignedDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest {@link Deployment} in a node's data directory, and tracks whether the node has applied it. A
 * deployment is a signed instruction that tells all members which neighbour selection policy to run. The last
 * deployment that the node applied is kept in a separate file, as a fallback in case the node cannot run a later one.
 * This class is thread-safe.
 */
public final class DeploymentStore {
    private static final String PURPOSE = "deployment";
    private static final String LATEST = "deployment-";
    private static final String FOLLOWED = "followed-deployment-";

    private final DeploymentFormat format;
    private final Supplier<List<X509Certificate>> authorities;
    private final SignedStore<Deployment> latest;
    private final SignedStore<Deployment> followed;
    private volatile DeploymentState reported = DeploymentState.getDefaultInstance();
    private volatile Stage unreported = Stage.WAITING;

    /**
     * Creates an empty store; {@link #reload} reads its files.
     *
     * @param directory null for an overlay without an authority
     * @param authorities supplies the authorities that are currently trusted
     */
    public DeploymentStore(@Nullable Path directory, String overlay, Supplier<List<X509Certificate>> authorities) {
        this.format = new DeploymentFormat(LATEST, overlay);
        this.authorities = authorities;
        this.latest = new SignedStore<>(format, directory, authorities);
        this.followed = new SignedStore<>(new DeploymentFormat(FOLLOWED, overlay), directory, authorities);
    }

    public static Deployment sign(CertificateAuthority authority, DeployedLinks links) {
        SignedDeployment signed = SignedDeployment.newBuilder()
                .setPayload(links.toByteString())
                .setSignature(ByteString.copyFrom(authority.sign(PURPOSE, links.toByteArray())))
                .build();
        return Deployment.of(links, signed.toByteString());
    }

    public @Nullable Deployment latest() {
        return latest.documents().stream().findAny().orElse(null);
    }

    /** Returns the last deployment that the node has followed, in this run or an earlier one. */
    public @Nullable Deployment followed() {
        return followed.documents().stream().findAny().orElse(null);
    }

    /**
     * Returns the latest deployment's number and what the node has done with it, which the node publishes to other
     * members.
     */
    public DeploymentState state() {
        Deployment now = latest();
        long number = now == null ? 0 : now.number();
        DeploymentState last = reported;
        return last.getNumber() == number ? last : state(number, unreported);
    }

    private static DeploymentState state(long number, Stage stage) {
        return DeploymentState.newBuilder().setNumber(number).setStage(stage).build();
    }

    /**
     * Records what the node has done with a deployment. One that the node follows is stored at once, so that a crash
     * cannot bring back earlier settings. If that fails, {@link #reload} tries again and reports the problem.
     */
    public void report(Deployment deployment, Stage stage) {
        if (stage != Stage.FAILED && followed.add(deployment)) {
            followed.reload();
        }
        reported = state(deployment.number(), stage);
    }

    /**
     * Records that the node only forwards deployments, because the program that has started it chooses its settings.
     */
    public void followNone() {
        unreported = Stage.OWN_SETTINGS;
    }

    /**
     * Takes a deployment from another node, unless it is outdated. The next {@link #reload} stores it.
     *
     * @return whether it is new
     * @throws GeneralSecurityException if it is malformed, or not signed by a trusted authority
     */
    public boolean add(ByteString signed) throws GeneralSecurityException {
        return latest.documents().stream().noneMatch(held -> held.signed().equals(signed))
                && latest.add(format.decode(signed.toByteArray(), authorities.get()));
    }

    /** Reads new files and writes unsaved deployments. Returns one exception for each file that cannot be used. */
    public List<IOException> reload() {
        List<IOException> problems = new ArrayList<>(followed.reload());
        followed.documents().forEach(latest::add); // it also replaces a damaged file
        problems.addAll(latest.reload());
        return problems;
    }

    /**
     * Reads the valid deployments in some folders, without changing them. Unreadable folders are skipped.
     *
     * @param problems receives the files that cannot be used
     */
    public static DeploymentStore read(
            List<Path> folders, String overlay, List<X509Certificate> authorities, List<IOException> problems) {
        DeploymentStore store = new DeploymentStore(null, overlay, () -> authorities);
        for (Path folder : folders) {
            try {
                store.followed.read(folder, problems);
                store.followed.documents().forEach(store.latest::add);
                store.latest.read(folder, problems);
            } catch (IOException e) {
                // The folder may not exist yet, or this user may be kept out of it on purpose.
            }
        }
        return store;
    }

    /** Writes a deployment into a folder. A node that runs there reads it within a second. */
    public static void write(Path folder, Deployment deployment) throws IOException {
        SignedStore.write(file(folder, deployment), deployment.signed().toByteArray());
    }

    public static Path file(Path folder, Deployment deployment) {
        return folder.resolve(fileName(LATEST, deployment));
    }

    private static String fileName(String prefix, Deployment deployment) {
        return prefix + deployment.number() + ".signed";
    }

    /** Version 1 of the file is that of commit 20028987. */
    private record DeploymentFormat(String prefix, String overlay) implements SignedStore.Format<Deployment> {
        private static final Pattern OWN_NAME = Pattern.compile("[a-z-]+([0-9]{1,18})\\.signed");
        private static final int MAX_BYTES = 8192;

        @Override
        public String glob() {
            return prefix + "*.signed";
        }

        @Override
        public Pattern ownName() {
            return OWN_NAME;
        }

        @Override
        public String fileName(Deployment deployment) {
            return DeploymentStore.fileName(prefix, deployment);
        }

        @Override
        public int maxBytes() {
            return MAX_BYTES;
        }

        @Override
        public byte[] encode(Deployment deployment) {
            return deployment.signed().toByteArray();
        }

        @Override
        public Deployment decode(byte[] contents, List<X509Certificate> trusted) throws GeneralSecurityException {
            try {
                SignedDeployment signed = SignedDeployment.parseFrom(contents);
                byte[] payload = signed.getPayload().toByteArray();
                byte[] signature = signed.getSignature().toByteArray();
                if (trusted.stream()
                        .noneMatch(one -> CertificateAuthority.hasSigned(one, PURPOSE, overlay, payload, signature))) {
                    throw new SignatureException("it is not signed by this overlay's authority");
                }
                return Deployment.of(DeployedLinks.parseFrom(payload), ByteString.copyFrom(contents));
            } catch (InvalidProtocolBufferException e) {
                throw new SignatureException("it is malformed", e);
            }
        }

        @Override
        public boolean isIntact(Path file, byte[] contents) {
            try {
                SignedDeployment signed = SignedDeployment.parseFrom(contents);
                long number = DeployedLinks.parseFrom(signed.getPayload()).getNumber();
                return !signed.getSignature().isEmpty() && file.toString().endsWith("-" + number + ".signed");
            } catch (InvalidProtocolBufferException e) {
                return false;
            }
        }

        @Override
        public long number(Deployment deployment) {
            return deployment.number();
        }

        @Override
        public boolean supersedes(Deployment deployment, Deployment other) {
            return deployment.number() >= other.number();
        }

        @Override
        public String advice(Path file) {
            return "This node cannot use that deployment. Let the node's user read the file, or else delete it;"
                    + " members send the latest deployment again";
        }
    }
}
