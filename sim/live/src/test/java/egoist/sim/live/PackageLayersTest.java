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
 * Each package uses only packages of lower layers, so no packages form a cycle. The layers form groups, and a group uses
 * only the groups that it names. Thus the core depends on nothing that was built on it: the two simulators reach no
 * reader of data files, and the node's overlay reaches neither streams, messages nor MQTT. The test is in this module
 * because only this one has both the simulator and the node on its class path.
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
     * The groups, separated by empty lines. A group's first line has its name, and after the colon the other groups that
     * it may use. Its layers follow from the bottom, one on each line. Packages of one layer do not use each other.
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

        common: protocol
        io
        config
        cli program
        journal

        overlay: protocol common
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

        streams: protocol common overlay
        node.stream.route
        node.stream.tcp
        node.stream.udp
        node.stream

        messages: protocol common overlay
        node.pubsub.message
        node.pubsub.forwarding node.pubsub.store
        node.pubsub
        node.mqtt

        node: protocol common overlay streams messages
        node node.http
        node.config
        node.client node.log
        node.doctor node.service
        node.fleet
        node.daemon
        node.demo
        node.cli
        node.NodeCli

        simulators: protocol common
        sim.random sim.sweep sim.checkpoint sim.input
        sim.data.FileSummary
        sim.network
        sim.network.synthetic sim.network.transfer sim.churn sim.fault sim.measure
        sim.group sim.harness sim.history sim.policy
        sim.messages
        sim.engine
        sim.game

        readers: protocol common simulators
        sim.data
        sim.data.format sim.dataset
        sim.network.model sim.churn.model sim.policy.file

        experiments: protocol common simulators readers
        sim.changes sim.program
        sim.application
        sim.application.graph sim.application.propagation sim.result
        sim.assertion
        sim.application.registry sim.scenario.file
        sim.scenario
        sim.deploy sim.realtime
        sim.experiment
        sim.experiment.estimate sim.report
        sim.report.results
        sim.report.figure
        sim.report.compare
        sim.report.csv sim.report.plot sim.report.whatif
        sim.report.text sim.store
        sim.report.html sim.run.live
        sim.run.verify
        sim.run
        sim.run.check sim.run.hosts sim.recording
        sim.cli

        live: protocol common overlay streams messages node simulators readers experiments
        sim.live.timing sim.live.wire
        sim.live.socket
        sim.live.hosts
        sim.live
        """;

    private record Place(String group, Set<String> usableGroups, int layer, String entry) {
        boolean mayUse(Place other) {
            return other.group.equals(group)
                    ? other.equals(this) || other.layer < layer
                    : usableGroups.contains(other.group);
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
        Set<String> earlier = new TreeSet<>();
        for (String text : LAYERS.split("\n\n")) {
            List<String> lines = text.lines().toList();
            List<String> heading = List.of(lines.get(0).split(":? |:"));
            Set<String> usable = Set.copyOf(heading.subList(1, heading.size()));
            assertTrue(earlier.containsAll(usable), lines.get(0) + " names a group that is not listed before it");
            earlier.add(heading.get(0));
            for (int layer = 1; layer < lines.size(); layer++) {
                for (String entry : lines.get(layer).split(" ")) {
                    for (String name : entry.split("\\+")) {
                        places.put("egoist." + name, new Place(heading.get(0), usable, layer, entry));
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
