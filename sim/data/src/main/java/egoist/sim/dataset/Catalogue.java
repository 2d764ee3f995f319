package egoist.sim.dataset;

import egoist.sim.data.Quantity;
import egoist.sim.dataset.DataSet.RemoteFile;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Lists the public data sets of measured delays and bandwidths that the simulator can download by name. Each download
 * URL contains a Git commit id, so the content never changes. Stored results refer to a data set by its name, so newer
 * measurements must get a new name.
 *
 * <p>The list is Java code rather than a resource file, because the simulator uses a hash of its code to decide whether
 * a stored result can be reused. That hash thus also covers the files' checksums and the settings for reading them.
 */
final class Catalogue {
    private static final String NET_LATENCY = "uofa-rzhu3/NetLatency-Data/a5845579654bf3b7f191d2697c0de24ec485b8e9/";
    private static final String HOTSTUFF =
            "relab/hotstuff/3179c6e62929294961acbfd9bf8445769716a121/cmd/latencygen/latencies/";
    private static final String SKYPLANE_LATENCY =
            "skyplane-project/skyplane/945dca27681f406e16d88623d1a31995f02546fd/";
    private static final String SKYPLANE_THROUGHPUT =
            "skyplane-project/skyplane/87e32de89ffcb48826d5269f4a4fbd1e3fb2b9a0/";

    private static final String ZHU =
            "R. Zhu, B. Liu, D. Niu, Z. Li, H. V. Zhao, Network Latency Estimation for Personal"
                    + " Devices: A Matrix Completion Approach, IEEE/ACM Transactions on Networking 25, 2017";
    private static final String SKYPLANE = "the Skyplane project, github.com/skyplane-project/skyplane";

    static final List<DataSet> ALL = List.of(
            new DataSet(
                    "planetlab",
                    Quantity.LATENCY,
                    "round trips between 490 PlanetLab hosts, 18 snapshots",
                    "MIT",
                    ZHU,
                    Map.of("unit", "ms", "kind", "rtt", "missing", "none"),
                    List.of(),
                    List.of(
                            planetLab(1, 1_645_854, "dd7fd6bb6917c55590e547d7c00a41f93175d4bda68ef0c81c8f372086165afc"),
                            planetLab(2, 1_645_442, "1bf8fef55a0920cc48bdde073ff6520132ac874cfccd6bdad7decb80e84935a2"),
                            planetLab(3, 1_645_318, "6ead703d05d58a0a3913c8468c5c9ec6d07c550ee460a733a248ce6bd710fd92"),
                            planetLab(4, 1_645_784, "c3eef5505ce68a1ec0f59d012c0a7b150a5603ef533560991a95cab33132a220"),
                            planetLab(5, 1_645_790, "ac1de5e5db1264f5bf54b279e346bbc9198dca9d0ce648e9a0b7dff5d4f5a1fd"),
                            planetLab(6, 1_645_728, "a80ef6ccf326765c426ac0583db3e8856ce1b8ede7c604d3c3d5f9f8734e9335"),
                            planetLab(7, 1_646_152, "b39feb90b7d13c614e17e54d9ae2b160337abb293ff0c45882fbe4308b41f074"),
                            planetLab(8, 1_645_674, "e4b6537f0936b999e0ca240e7155163a3b1510cde58e84b6734c4daded4de8c5"),
                            planetLab(9, 1_645_886, "a247630c81159ba8c98a396b616b6831439ae081f622a87245c371577129835a"),
                            planetLab(
                                    10, 1_645_694, "c97b2f2dafbf8c204b66a507070c65fef8ff694258a359fa3437c6e7ae75abf7"),
                            planetLab(
                                    11, 1_645_596, "259da4b22a9f4b574a486554c3ac97848e391153ff2e0155dbb433a718b4b471"),
                            planetLab(
                                    12, 1_645_756, "92ee70bf430b856eb1b4554ebc8f761f314073a2c252bf6008a02cfd5418ab76"),
                            planetLab(
                                    13, 1_645_968, "9accfec605676ddba887b700416438846b947e59c643a55edbe46aeec5f8ec37"),
                            planetLab(
                                    14, 1_645_290, "11b67c63def83398b1cd6e1f7412c9c541e423014f5b3df64ae840d331a2d85e"),
                            planetLab(
                                    15, 1_645_522, "822d16ccdac775f9ce046eb3986c3f711fdd3fdcc98a3748b5a3befb12edae89"),
                            planetLab(
                                    16, 1_645_556, "59923d15c731c98aa77967626807ca5b1761cbbef22c903fa3c8722b6a57874b"),
                            planetLab(
                                    17, 1_646_058, "a5d7a5a53c84a8c6ca687d0e531bc3d53621bf157258f2b0da4700a4164f6d8b"),
                            planetLab(
                                    18,
                                    1_646_194,
                                    "790ad951075d662ffc32dc7348f65bf7a68ecb236035ff8ac92225dfdec36ffc"))),
            new DataSet(
                    "seattle",
                    Quantity.LATENCY,
                    "round trips between 99 personal devices, in steps of 10 ms",
                    "MIT",
                    ZHU,
                    Map.of("unit", "s", "kind", "rtt", "missing", "none"),
                    List.of(),
                    List.of(file(
                            NET_LATENCY + "Seattle/SeattleData_1",
                            47_716,
                            "9c28f7b3f701b11c052dd5c0c6623ba9b8df578c22f16c8e12e7adc88570659e"))),
            new DataSet(
                    "wonderproxy",
                    Quantity.LATENCY,
                    "round trips between servers in 216 cities",
                    "MIT (repository)",
                    "WonderNetwork, as kept in github.com/relab/hotstuff",
                    Map.of("unit", "ms", "kind", "rtt", "missing", "0"),
                    List.of(List.of("Dagupan"), List.of("Kiev", "Caracas")),
                    List.of(file(
                            HOTSTUFF + "wonderproxy.csv",
                            357_701,
                            "c33a0cf6a9c9e62503ec72f49bbf7a50b34feed56a85e75d5cab07a277ccb820"))),
            new DataSet(
                    "aws",
                    Quantity.LATENCY,
                    "round trips between 21 AWS regions",
                    "MIT (repository)",
                    "as kept in github.com/relab/hotstuff",
                    Map.of("unit", "ms", "kind", "rtt", "missing", "none"),
                    List.of(),
                    List.of(file(
                            HOTSTUFF + "aws.csv",
                            4_164,
                            "29f4d7acae8799f2d3035aff5180d5f35e34e568b13fb8f509244e8bf1d59bfe"))),
            new DataSet(
                    "clouds",
                    Quantity.LATENCY,
                    "round trips between 69 regions of AWS, Azure and GCP, premium tier",
                    "Apache-2.0",
                    SKYPLANE,
                    Map.of("unit", "ms", "kind", "rtt", "missing", "none", "mirror", "false"),
                    List.of(),
                    List.of(file(
                            SKYPLANE_LATENCY + "profiles/latency.csv",
                            850_404,
                            "46bd64b3823eeb9026fcf2e5e760015639fb654c57a0b95b25b7ca8ee731b06e"))),
            new DataSet(
                    "clouds-bandwidth",
                    Quantity.BANDWIDTH,
                    "TCP throughput between 63 cloud regions, 60 of which are in 'clouds'",
                    "Apache-2.0",
                    SKYPLANE,
                    Map.of("unit", "bps"),
                    List.of(),
                    List.of(file(
                            SKYPLANE_THROUGHPUT + "profiles/throughput.csv",
                            3_684_176,
                            "910ada7c7e27f4e79dc14951a77ee6679a0be7a71bdd4c50a1a77a7ca6693c7e"))));

    private Catalogue() {}

    private static RemoteFile planetLab(int snapshot, int bytes, String sha256) {
        return file(NET_LATENCY + "PlanetLab/PlanetLabData_" + snapshot, bytes, sha256);
    }

    private static RemoteFile file(String path, int bytes, String sha256) {
        return new RemoteFile(URI.create("https://raw.githubusercontent.com/" + path), bytes, sha256);
    }
}
