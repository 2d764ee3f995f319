package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.PublicData;
import egoist.sim.network.model.NamedModels;
import egoist.sim.network.synthetic.SampleNetworks;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario can use a file of any format as its network; peers are placed on the nodes with complete delays. */
@Tag("public-data")
class SampleNetworksTest {
    @ParameterizedTest
    @CsvSource({
        "azure-region-tables-asia-cut.md, 12",
        "brite-aswaxman-50.brite, 50",
        "cloud-throughput-runs-cut-24.csv, 15",
        "cloudping-aws-matrix-18.csv, 18",
        "cloudping-aws-p50.json, 33",
        "cloudping-aws-pairs-mean-std.csv, 18",
        "gcp-region-pairs.csv, 39",
        "ibm-cloud-region-tables.md, 13",
        "king-p2psim-bamboo-128.top, 128",
        "kollaps-memcached-regions.xml, 20",
        "planetlab-tabs-ms-cut-60.txt, 60",
        "rocketfuel-1755-latencies.intra, 87",
        "shadow-atlas-20.gml, 20",
        "shadow-plab-cut-24.graphml.xml, 24",
        "simblock-regions-2019.txt, 6",
        "topology-zoo-Abilene.gml, 11",
        "topology-zoo-Abilene.graphml, 11",
        "topology-zoo-Geant2012.graphml, 37",
        "wittgenstein-city-files-cut-16, 16",
        "wondernetwork-pings-grouped-cut-40.csv, 40",
        "wonderproxy-names-matrix-cut-50.csv, 50"
    })
    void everyFormatCanBeTheNetwork(String file, int peers) {
        Path path = PublicData.path("data-forms/" + file);
        NetworkModels network = NamedModels.network("matrix", Map.of("file", path.toString()));
        assertEquals(peers, network.latency().maxPeers());
        for (int[] row : SampleNetworks.delays(network.network(peers, new SeedStreams(1)))) {
            assertTrue(Arrays.stream(row).filter(delay -> delay > 0).count() >= peers / 2, Arrays.toString(row));
        }
    }
}
