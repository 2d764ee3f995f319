package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Within a module, each package uses only packages of lower layers, so no packages form a cycle. Maven enforces the
 * order of the modules. The test is in this module because only this one has all others on its class path.
 *
 * <p>Two packages are exceptions, because they hold classes of several layers whose names must not change:
 *
 * <ul>
 *   <li>{@code egoist.protocol.policy} holds the interface of policies, which its subpackages use. It also holds two
 *       supported types that use one subpackage each. {@code BestResponse} uses {@code search}. {@code WiringPolicies}
 *       passes the registry of {@code builtin} on to users, and no class of the core uses it.
 *   <li>{@code egoist.node} holds settings such as {@code Endpoint} and {@code NodeSettings}, which its subpackages
 *       use. It also holds {@code Node} and {@code NodeCli}, which use those subpackages. {@code LinkRules} and the
 *       package {@code view} refer to each other.
 * </ul>
 */
@Tag("slow")
class PackageLayersTest {
    /**
     * The modules, separated by empty lines. A module's first line has its name. Its layers follow from the bottom, one
     * on each line. Packages of one layer do not use each other.
     *
     * <p>A type is listed apart from its package if its name must stay although it belongs to another layer: the
     * supported types, {@code FileSummary} in their signatures, and {@code NodeCli}, which installed services name.
     * {@code LinkRules} and {@code view} are joined by a plus sign because their supported signatures refer to each other.
     */
    private static final String LAYERS = """
        protocol:
        protocol.annotation protocol.random protocol.wire
        protocol.parameter
        protocol.metric protocol.policy.preference
        protocol.message
        protocol.overlay protocol.landmark
        protocol.policy protocol.forwarding
        protocol.policy.search protocol.forwarding.dissemination
        protocol.policy.BestResponse protocol.policy.runtime
        protocol.policy.bestresponse protocol.policy.bounded protocol.policy.published
        protocol.policy.builtin
        protocol
        protocol.fullview protocol.partialview
        protocol.members protocol.policy.WiringPolicies

        protocol/common:
        io
        config
        cli program
        journal

        node/overlay:
        node.wire node.files node.topic node.Endpoint node.NodeLimits
        node.address node.HttpProxy node.Underlay
        node.identity
        node.stream.rule
        node.view+node.LinkRules node.NodeSettings
        node.runtime
        node.monitor
        node.driver node.state node.transport.socket
        node.transport.member
        node.transport.frame
        node.transport.admission
        node.transport.link
        node.transport.peer node.transport.probe
        node.transport.partial
        node.transport

        node/streams:
        node.stream.route
        node.stream.tcp
        node.stream.udp
        node.stream

        node/messages:
        node.pubsub.message
        node.pubsub.forwarding node.pubsub.store
        node.pubsub
        node.mqtt

        node:
        node node.http
        node.config
        node.client node.log
        node.doctor node.service
        node.fleet
        node.daemon
        node.demo
        node.cli
        node.NodeCli

        sim/engine:
        sim.random sim.sweep sim.checkpoint sim.input
        sim.data.FileSummary
        sim.network
        sim.network.synthetic sim.network.transfer sim.churn sim.fault sim.measure
        sim.group sim.harness sim.history sim.policy
        sim.messages
        sim.engine
        sim.game

        sim/data:
        sim.data
        sim.data.format sim.dataset
        sim.network.model sim.churn.model sim.policy.file

        sim/experiment:
        sim.changes sim.program
        sim.application
        sim.application.graph sim.application.propagation sim.result
        sim.assertion
        sim.application.registry sim.scenario.file sim.scenario.network
        sim.scenario
        sim.deploy sim.realtime
        sim.experiment
        sim.experiment.estimate

        sim/report:
        sim.report
        sim.report.results
        sim.report.figure
        sim.report.compare
        sim.report.csv sim.report.plot sim.report.whatif
        sim.report.text
        sim.report.html

        sim:
        sim.store
        sim.run.live
        sim.run.verify
        sim.run
        sim.run.check sim.run.hosts sim.recording
        sim.cli

        sim/live:
        sim.live.timing sim.live.wire
        sim.live.socket
        sim.live.hosts
        sim.live
        """;

    private record Place(String module, int layer, String entry) {
        boolean mayUse(Place other) {
            return !other.module.equals(module) || other.equals(this) || other.layer < layer;
        }
    }

    private final Map<String, Place> places = readLayers();

    @Test
    void dependenciesPointDownwards() {
        Set<String> upwards = new TreeSet<>();
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_PACKAGE_INFOS)
                .importPackages("egoist")) {
            Place from = placeOf(type);
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                Place to = target.getName().startsWith("egoist.") ? placeOf(target) : from;
                if (!from.mayUse(to)) {
                    upwards.add(type.getName() + " -> " + target.getName());
                }
            }
        }
        assertEquals(Set.of(), upwards);
    }

    private static Map<String, Place> readLayers() {
        Map<String, Place> places = new HashMap<>();
        for (String text : LAYERS.split("\n\n")) {
            List<String> lines = text.lines().toList();
            for (int layer = 1; layer < lines.size(); layer++) {
                for (String entry : lines.get(layer).split(" ")) {
                    for (String name : entry.split("\\+")) {
                        places.put("egoist." + name, new Place(lines.get(0), layer, entry));
                    }
                }
            }
        }
        return places;
    }

    /** A nested type belongs to its top-level type, and a generated builder to its record. */
    private Place placeOf(JavaClass type) {
        String topLevel = type.getName().replaceFirst("(Builder)?(\\$.*)?$", "");
        String name = places.containsKey(topLevel) ? topLevel : type.getPackageName();
        assertTrue(places.containsKey(name), "add " + name + " to LAYERS");
        return places.get(name);
    }
}
