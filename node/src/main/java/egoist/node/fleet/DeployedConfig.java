package egoist.node.fleet;

import egoist.cli.UserError;
import egoist.config.Checked;
import egoist.config.GivenSetting;
import egoist.config.Origin;
import egoist.config.Setting;
import egoist.config.Source;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.config.NodeFormat;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Deployment;
import egoist.node.identity.DeploymentStore;
import egoist.node.identity.LinkSettings;
import egoist.node.identity.PolicyEntry;
import egoist.protocol.PartialViewNeeds;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies a deployment to a node's configuration. A deployment is a signed instruction from the overlay's certificate
 * authority that tells all members which neighbour selection policy to run, and with how many links ({@code k}). If the
 * node's operator has set either value explicitly, that value stays. Only the configuration in memory changes, so the
 * configuration file may be read-only.
 */
public final class DeployedConfig {
    private DeployedConfig() {}

    /**
     * Returns the configuration with which the node would start. It applies the latest stored deployment or, if this
     * version cannot run that one, the last deployment that the node has followed.
     */
    public static NodeConfig stored(NodeConfig config) {
        DeploymentStore store = store(config);
        for (Deployment deployment : Arrays.asList(store.latest(), store.followed())) {
            try {
                return of(config, deployment);
            } catch (IllegalArgumentException e) {
                // The running node reports that it cannot run this deployment.
            }
        }
        return config;
    }

    /**
     * Returns the latest deployment in the node's data directory, or in the authority's folder beside its trust store.
     */
    static @Nullable Deployment latest(NodeConfig config) {
        return store(config).latest();
    }

    private static DeploymentStore store(NodeConfig config) {
        Path trustStore = config.security().authority();
        try {
            if (trustStore != null) {
                return DeploymentStore.read(
                        List.of(config.dataDirectory(), trustStore.resolveSibling("ca")),
                        config.overlay(),
                        CertificateAuthority.readCertificates(trustStore),
                        new ArrayList<>());
            }
        } catch (IOException e) {
            // The checks of the secret files report an unreadable trust store.
        }
        return new DeploymentStore(null, config.overlay(), List::of);
    }

    /**
     * Returns a configuration with the settings of a deployment. Of one from before a switch to partial views, only k
     * applies if its policy needs a full view.
     *
     * @throws IllegalArgumentException if this version cannot run them
     */
    public static NodeConfig of(NodeConfig config, @Nullable Deployment deployment) {
        if (deployment == null) {
            return config;
        }
        boolean policy = follows(config, "policy")
                && (config.recipe().view().floodsLinks() || !needsFullView(deployment.links()));
        boolean degree = follows(config, "k");
        NodeConfig deployed = read(deployment, policy, config.recipe());
        NodeConfig result = config.withLinks(policy ? deployed : config, degree ? deployed : config);
        result.recipe().config();
        return result;
    }

    /** Returns whether a deployment has a built-in policy that cannot run with a partial view. */
    static boolean needsFullView(LinkSettings links) {
        try {
            PeerRecipe recipe = DeploymentPlan.read(DeploymentPlan.flagsOf(links));
            return PartialViewNeeds.refusal(recipe.config().policy()).isPresent();
        } catch (UserError e) {
            return false; // no view can run it, which the caller reports
        }
    }

    /**
     * Returns whether a configuration has both the policy and the k of a deployment, even if its operator has chosen
     * them.
     */
    public static boolean isWhole(NodeConfig config, Deployment deployment) {
        return config.recipe().degree() == deployment.links().degree()
                && (config.settingsOf("policy").get(0).origin().text().equals(deployment.name())
                        || PolicyEntry.of(config.recipe())
                                .equals(deployment.links().policy()));
    }

    /**
     * Parses a deployment's settings as if they were command-line flags, with a reader that cannot start a user's
     * program.
     */
    private static NodeConfig read(Deployment deployment, boolean withPolicy, PeerRecipe own) {
        LinkSettings links = deployment.links();
        if (withPolicy
                && !BuiltInPolicies.registry().names().contains(links.policy().name())) {
            throw new IllegalArgumentException(
                    "this version has no built-in policy " + links.policy().yaml());
        }
        List<GivenSetting> given = new ArrayList<>(List.of(
                GivenSetting.flag(deployment.name(), "metric", own.metric()),
                GivenSetting.flag(deployment.name(), NodeFormat.VIEW, own.view().toString()),
                GivenSetting.flag(deployment.name(), "k", String.valueOf(links.degree()))));
        if (withPolicy) {
            given.add(GivenSetting.flag(
                    deployment.name(), "policy", links.policy().yaml()));
        }
        Checked<NodeConfig> read = NodeConfigReader.withoutPrograms(Map.of()).read(null, given);
        if (read.value() == null) {
            throw new IllegalArgumentException(read.problems().get(0).message());
        }
        return read.value();
    }

    /**
     * Returns whether {@code policy} or {@code k} has only its default, or a value that the file marks as inherited.
     */
    private static boolean follows(NodeConfig config, String key) {
        List<Origin> given = config.settingsOf(key).stream()
                .map(Setting::origin)
                .filter(origin -> !origin.isDefault())
                .toList();
        // An inherited setting is written on one line, so an option on another line was added by the operator.
        return given.isEmpty()
                || (given.stream()
                                .allMatch(origin -> origin.source().kind() == Source.Kind.FILE
                                        && origin.line() == given.get(0).line())
                        && LinkSetup.inheritedIn(new ConfigFile(given.get(0).source()))
                                .containsKey(key));
    }
}
