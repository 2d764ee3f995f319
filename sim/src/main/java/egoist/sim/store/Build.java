package egoist.sim.store;

import egoist.io.Sha256;
import egoist.protocol.fullview.Peer;
import egoist.sim.data.DataFile;
import egoist.sim.engine.Simulator;
import egoist.sim.experiment.Experiment;
import egoist.sim.realtime.LiveDriver;
import egoist.sim.report.Summary;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.math3.distribution.TDistribution;
import org.jgrapht.Graph;

/**
 * Computes a hash of the compiled code on which simulation results depend, so that results stored by different code are
 * not reused. The hash is the same whether the classes are in a jar or in a directory.
 */
public final class Build {
    /** The files of all classes that compute a simulation, or that write the rows which are stored for it. */
    static final Pattern RESULT_CLASSES = Pattern.compile(
            "(egoist/(protocol|sim)/(?!cli/|run/|spark/|report/(?!csv/)[a-z]+/)|org/jgrapht/|org/apache/commons/math3/).*\\.class");

    /** One class from each module or library that has such files. Outside the packaged jars, each has its own place. */
    static final List<Class<?>> RESULT_PARTS = List.of(
            Peer.class,
            Simulator.class,
            DataFile.class,
            Experiment.class,
            Summary.class,
            Build.class,
            Graph.class,
            TDistribution.class);

    private static final Pattern NODE_CLASSES = Pattern.compile("egoist/(node/(?!cli/)|sim/live/).*\\.class");

    private static final Pattern REPORT_FILES = Pattern.compile("egoist/sim/(report|result)/.*");

    /** The hash, once it is known; the code of a running process does not change. */
    private static final AtomicReference<String> KNOWN = new AtomicReference<>();

    private Build() {}

    /** Returns the hash in hexadecimal. */
    public static String fingerprint() throws IOException {
        String hash = KNOWN.get();
        if (hash == null) {
            hash = of(RESULT_PARTS, RESULT_CLASSES);
            KNOWN.set(hash);
        }
        return hash;
    }

    /** Returns the hash of the further code that the results of live simulations depend on: the node and its driver. */
    public static String ofNodes(LiveDriver driver) throws IOException {
        return of(driver.parts(), NODE_CLASSES);
    }

    /** Returns the hash of the further code and the resources from which reports are built. */
    public static String ofReports() throws IOException {
        return of(List.of(Experiment.class, Summary.class), REPORT_FILES);
    }

    private static String of(List<Class<?>> parts, Pattern classes) throws IOException {
        return Sha256.of(checksums(parts, classes).toString());
    }

    static Map<String, Long> checksums(List<Class<?>> parts, Pattern classes) throws IOException {
        Map<String, Long> checksums = new TreeMap<>();
        Set<String> searched = new HashSet<>();
        for (Class<?> part : parts) {
            CodeSource source = part.getProtectionDomain().getCodeSource();
            if (source != null && searched.add(source.getLocation().toString())) {
                try {
                    collect(Path.of(source.getLocation().toURI()), classes, checksums);
                } catch (URISyntaxException e) {
                    throw new IOException("cannot read the location of Egoist's classes: " + source.getLocation(), e);
                }
            }
        }
        return checksums;
    }

    private static void collect(Path location, Pattern classes, Map<String, Long> checksums) throws IOException {
        if (Files.isDirectory(location)) {
            try (Stream<Path> files = Files.walk(location)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = location.relativize(file).toString().replace('\\', '/');
                    if (classes.matcher(name).matches()) {
                        CRC32 checksum = new CRC32();
                        checksum.update(Files.readAllBytes(file));
                        checksums.put(name, checksum.getValue());
                    }
                }
            }
            return;
        }
        try (ZipFile jar = new ZipFile(location.toFile())) {
            for (ZipEntry entry : jar.stream().toList()) {
                if (classes.matcher(entry.getName()).matches()) {
                    checksums.put(entry.getName(), entry.getCrc());
                }
            }
        }
    }
}
