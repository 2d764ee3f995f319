package egoist.sim.report.plot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.csv.SampleRun;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.figure.PeerPositions;
import egoist.sim.report.figure.Period;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PlotFilesTest {
    @TempDir
    static Path folder;

    private static ResultFolder run;

    @BeforeAll
    static void write() throws IOException {
        run = ResultFolder.open(new SampleRun().sizes(8, 10).epochs(4).write(folder.resolve("run")));
    }

    @Test
    void everyFigureBecomesAPicture() throws IOException {
        List<Path> files = PlotFiles.write(
                run,
                folder.resolve("png"),
                PlotFiles.Format.PNG,
                PlotFiles.Choice.ALL,
                FolderComparisons.stored(run, note -> {}),
                note -> {});
        Set<String> names =
                files.stream().map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        for (Figure figure : Figures.of(run, RankedSeries.NONE, point -> true)) {
            String name = PlotSettings.fileName(figure.id(), PlotSettings.of(figure.setting(), "")) + ".png";
            assertTrue(names.contains(name), name + " in " + names);
        }
        for (String name : List.of(
                "cost-k.delay.n10",
                "paths.delay.n8.k3",
                "sweep-ratio.n-k.delay.best-response",
                "topology.delay.n10.k2.k-closest")) {
            assertTrue(names.contains(name + ".png"), name + " in " + names);
        }
        assertEquals(files.size(), names.size(), "no picture overwrites another");
        BufferedImage cost =
                ImageIO.read(folder.resolve("png/cost-k.delay.n10.png").toFile());
        List<String> policies = Figures.policies(run.summary());
        for (String policy : policies) {
            int color = Color.decode(PolicyStyle.all(run).get(policy).color()).getRGB();
            assertTrue(pixels(cost, color) > 100, "the curve of " + policy + " has its colour");
        }
    }

    private static int pixels(BufferedImage picture, int color) {
        int[] all = picture.getRGB(0, 0, picture.getWidth(), picture.getHeight(), null, 0, picture.getWidth());
        return (int) Arrays.stream(all).filter(pixel -> pixel == color).count();
    }

    @Test
    void faultsAreMarkedInMinutesAndChangesNameTheirReference() throws IOException {
        Path scenario = Files.writeString(folder.resolve("split.yaml"), """
                {mode: protocol, peers: 6, k: 2, seeds: 2, policies: [k-random, k-closest], duration: 6m, warmup: 1m, sample: 30s,
                 faults: {fault: partition, peers: 50%, from: 2m, until: 3m}, compare: {by: efficiency, against: k-random}}
                """);
        Path results = folder.resolve("split");
        assertEquals(0, egoist("run", scenario.toString(), "--out", results.toString()));
        ResultFolder split = ResultFolder.open(results);
        Figure cost = Figures.of(split, RankedSeries.NONE, point -> true).stream()
                .filter(figure -> figure.id().equals("cost-time"))
                .findFirst()
                .orElseThrow();
        assertEquals(List.of(new Period("partition", 2, 3)), Period.ofFaults(cost, split.manifest()));
        assertEquals(0.5, cost.series().get(0).x()[0]);
        assertEquals(0, egoist("plot", results.toString(), "--format=svg"));
        String change = Files.readString(results.resolve("plots/change.delay.n6.k2.svg"));
        assertTrue(change.contains("% more than with k-random"), change);
        assertTrue(change.matches("(?s).*>(better|worse|unclear)<.*"), "a bar has a verdict that the legend explains");
    }

    @Test
    void vectorFilesAreDeterministic() throws IOException {
        ResultFolder small =
                ResultFolder.open(new SampleRun().sizes(8).degrees(2).epochs(3).write(folder.resolve("small")));
        List<Path> first = PlotFiles.write(
                small,
                folder.resolve("first"),
                PlotFiles.Format.SVG,
                PlotFiles.Choice.ALL,
                FolderComparisons.stored(small, note -> {}),
                note -> {});
        List<Path> second = PlotFiles.write(
                small,
                folder.resolve("second"),
                PlotFiles.Format.SVG,
                PlotFiles.Choice.ALL,
                FolderComparisons.stored(small, note -> {}),
                note -> {});
        for (int i = 0; i < first.size(); i++) {
            assertArrayEquals(
                    Files.readAllBytes(first.get(i)),
                    Files.readAllBytes(second.get(i)),
                    first.get(i).toString());
        }
        assertTrue(Files.readString(first.get(0)).contains("<svg"));
    }

    @Test
    void withoutBestResponseTheLinksOfTheBestPolicyAreDrawn() throws IOException {
        Path scenario = Files.writeString(folder.resolve("rest.yaml"), """
                peers: 12
                k: 2
                seeds: 1
                policies: [k-random, full-mesh, {policy: sampled-best-response, sample: 10}]
                """);
        Path rest = folder.resolve("rest");
        assertEquals(0, egoist("run", scenario.toString(), "--out", rest.toString(), "--quiet"));
        assertEquals(0, egoist("plot", rest.toString()));
        assertTrue(Files.exists(rest.resolve("plots/topology.delay.n12.k2.sampled-best-response.png")));
    }

    @Test
    void aSweepGetsChartsOfEveryPointAndHeatMaps() throws IOException {
        Path scenario = Files.writeString(folder.resolve("sweep.yaml"), """
                peers: 8
                k: [2, 3]
                seeds: 2
                policies: [best-response, k-random]
                game: {start: joins}
                sweep:
                  game.epochs: [6, 7, 8]
                """);
        Path swept = folder.resolve("sweep");
        assertEquals(0, egoist("run", scenario.toString(), "--out", swept.toString(), "--quiet"));
        assertEquals(0, egoist("plot", swept.toString(), "--all"));
        for (int epochs = 6; epochs <= 8; epochs++) {
            assertTrue(
                    Files.exists(swept.resolve("plots/cost-k.delay.n8.game.epochs-" + epochs + ".png")),
                    epochs + " epochs");
        }
        BufferedImage map = ImageIO.read(swept.resolve("plots/sweep-cost.game.epochs-k.delay.k-random.png")
                .toFile());
        assertTrue(pixels(map, Legend.INK.getRGB()) > 20, "axes are named");
        Set<Integer> colours = new HashSet<>();
        for (int x = 100; x < 700; x += 10) {
            colours.add(map.getRGB(x, 150));
        }
        assertTrue(!colours.equals(Set.of(Color.WHITE.getRGB())), "fields are coloured");

        Path some = folder.resolve("some");
        assertEquals(
                0,
                egoist(
                        "plot",
                        swept.toString(),
                        "--at",
                        "game.epochs > 6",
                        "--map",
                        "k,game.epochs",
                        "--out",
                        some.toString()));
        try (Stream<Path> files = Files.list(some)) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).toList();
            assertTrue(names.contains("sweep-ratio.k-game.epochs.delay.k-random.png"), names.toString());
            assertTrue(names.stream().noneMatch(name -> name.contains("epochs-6")), names.toString());
        }
        assertEquals(2, egoist("plot", swept.toString(), "--map", "k,n"));
        assertEquals(2, egoist("plot", swept.toString(), "--at", "epochs = 3"));
        assertEquals(2, egoist("plot", swept.toString(), "--at", "game.epochs = 9"));
    }

    @Test
    void panelsOfAPictureShareTheirScale() throws IOException {
        Path panels = folder.resolve("panels");
        assertEquals(0, egoist("plot", run.directory().toString(), "--panels", "policy", "--out", panels.toString()));
        BufferedImage costs =
                ImageIO.read(panels.resolve("cost-k.delay.n10.by-policy.png").toFile());
        List<String> policies = Figures.policies(run.summary());
        for (String policy : policies) {
            int color = Color.decode(PolicyStyle.all(run).get(policy).color()).getRGB();
            assertTrue(pixels(costs, color) > 40, "a panel has the curve of " + policy);
        }
        Figure cost = Figures.of(run, RankedSeries.NONE, point -> true).get(0);
        Set<Scale> scales = policies.stream()
                .map(policy -> new CurveDrawing(cost, Map.of(), policy, List.of()).scale())
                .collect(Collectors.toSet());
        assertEquals(1, scales.size(), "every panel makes room for the curves of all policies");
        assertTrue(Files.exists(panels.resolve("topology.delay.n8.k2.by-policy.png")));
        assertEquals(0, egoist("plot", run.directory().toString(), "--panels", "n", "--out", panels.toString()));
        assertTrue(Files.exists(panels.resolve("cost-k.delay.by-n.png")));
        assertEquals(2, egoist("plot", run.directory().toString(), "--panels", "loss"));
    }

    @Test
    void linksAreDrawnAfterAnyEpoch() throws IOException {
        String one = new SampleRun()
                .sizes(10)
                .degrees(2)
                .epochs(4)
                .write(folder.resolve("one-setting"))
                .toString();
        Path first = folder.resolve("first-links");
        Path last = folder.resolve("last-links");
        assertEquals(0, egoist("plot", one, "--epoch", "0", "--out", first.toString()));
        assertEquals(0, egoist("plot", one, "--epoch", "4", "--out", last.toString()));
        String name = "topology.delay.n10.k2.best-response.png";
        BufferedImage start = ImageIO.read(first.resolve(name).toFile());
        BufferedImage end = ImageIO.read(last.resolve(name).toFile());
        int differing = 0;
        for (int x = 0; x < start.getWidth(); x++) {
            for (int y = 60; y < 500; y++) {
                differing += start.getRGB(x, y) == end.getRGB(x, y) ? 0 : 1;
            }
        }
        assertTrue(differing > 500, "best responses have moved links: " + differing + " pixels differ");
        assertTrue(pixels(start, new Color(0xeceff2).getRGB()) > 5000, "land is drawn under peers on the earth");
        assertEquals(2, egoist("plot", run.directory().toString(), "--epoch", "-1"));
    }

    @Test
    void peersWithoutALocationAreDrawnInAPlaneOrInOlderResultsOnACircle() throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("plane.yaml"),
                "peers: 9\nk: 2\nseeds: 1\npolicies: [k-regular]\nnetwork: {latency: transit-stub}\n");
        Path out = folder.resolve("plane");
        assertEquals(0, egoist("run", scenario.toString(), "--out", out.toString(), "--quiet"));
        List<OverlayLinks> topologies = OverlayLinks.of(ResultFolder.open(out), point -> true);
        assertEquals(PeerPositions.Kind.PLANE, topologies.get(0).placement().kind());
        assertEquals(
                18,
                topologies.get(0).linksAfter(topologies.get(0).lastEpoch()).values().stream()
                        .mapToInt(List::size)
                        .sum());
        assertEquals(0, egoist("plot", out.toString()));
        BufferedImage picture = ImageIO.read(
                out.resolve("plots/topology.delay.n9.k2.k-regular.png").toFile());
        assertTrue(pixels(picture, Legend.INK.getRGB()) > 9 * 15, "nine peers are drawn");
        Path peers = out.resolve("peers.csv");
        Files.writeString(peers, Files.readString(peers).replaceAll("(,[^,\n]*){2}\n", "\n"));
        assertEquals(
                PeerPositions.Kind.CIRCLE,
                OverlayLinks.of(ResultFolder.open(out), point -> true)
                        .get(0)
                        .placement()
                        .kind());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "euclidean",
                "transit-stub\ngroups: {few: {count: 5}}",
                "barabasi-albert\nsweep: {game.epochs: [2, 3]}"
            })
    void theClosestPeersAreDrawnNearEachOther(String network, @TempDir Path home) throws IOException {
        Path scenario = Files.writeString(
                home.resolve("near.yaml"),
                "peers: 60\nk: 3\nseeds: 1\npolicies: [{policy: k-closest, ring: false}]\nnetwork.latency: " + network);
        Path out = home.resolve("near");
        assertEquals(0, egoist("run", scenario.toString(), "--out", out.toString(), "--quiet"));
        OverlayLinks topology =
                OverlayLinks.of(ResultFolder.open(out), point -> true).get(0);
        PeerPositions placement = topology.placement();
        double links = topology.finals().stream()
                .mapToDouble(row -> distance(placement, row.peer(), row.link().neighbour()))
                .average()
                .orElseThrow();
        double pairs = IntStream.range(0, 60 * 60)
                .mapToDouble(pair -> distance(placement, pair / 60, pair % 60))
                .average()
                .orElseThrow();
        double delay = topology.finals().stream()
                .mapToDouble(row -> row.link().cost())
                .average()
                .orElseThrow();
        assertTrue(
                links < 1.2 * delay && 1.4 * delay < pairs,
                links + " for " + delay + " ms, and " + pairs + " for any pair");
    }

    private static double distance(PeerPositions placement, int a, int b) {
        return Math.hypot(
                placement.xs().get(a) - placement.xs().get(b),
                placement.ys().get(a) - placement.ys().get(b));
    }

    private static int egoist(String... arguments) {
        return Run.parserFor(arguments)
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(new StringWriter()))
                .execute(arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-7,start,,1:", "0,start,,9:", "0,start,,0:"})
    void anImpossibleLinkInTheResultsIsNoBug(String damage, @TempDir Path home) throws IOException {
        Path scenario = Files.writeString(
                home.resolve("s.yaml"), "{peers: 6, k: 2, seeds: 1, game: {newcomers: 2}, policies: [k-closest]}");
        String out = home.resolve("out").toString();
        assertEquals(0, egoist("run", scenario.toString(), "--out", out, "--quiet"));
        assertEquals(0, egoist("plot", out, "--format", "graphml", "--epoch", "0"));
        Path file = Path.of(out, "rewirings.csv");
        Files.writeString(file, Files.readString(file).replaceFirst("0,start,,\\d\\*?:", damage));
        assertEquals(2, egoist("plot", out, "--format", "graphml", "--epoch", "0"));
        assertEquals(2, egoist("trace", out, "--peer", "1"));
    }
}
