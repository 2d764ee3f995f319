package egoist.sim.realtime;

import egoist.io.Folders;
import egoist.journal.Replay;
import egoist.protocol.parameter.RefusalException;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The folder of replay logs (journals) from one experiment on real nodes. A journal holds all inputs that a peer
 * received, so replaying it can verify that the simulator's code makes the same decisions as the node did. Each start
 * of a peer has its own compressed file. The files do not store the peers' configurations and random seeds, because the
 * scenario determines them.
 */
public record Journals(Path folder) {
    private static final Pattern NAME = Pattern.compile("peer-([0-9]{1,6})-([0-9]{1,9})\\.gz");
    private static final int BUFFER_BYTES = 16 * 1024;

    /**
     * The result of replaying the journals.
     *
     * @param differences a sentence for each journal that the peer does not reproduce
     */
    public record Replayed(int journals, long inputs, long decisions, List<String> differences) {}

    /** Compresses with little CPU time, because it runs on the peer's thread. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    /** Creates the journal of a peer. {@code incarnation} counts the peer's restarts, from 0. */
    public Writer create(int peer, int incarnation) throws IOException {
        OutputStream file = Files.newOutputStream(folder.resolve("peer-" + peer + "-" + incarnation + ".gz"));
        return new BufferedWriter(new OutputStreamWriter(new FastGzip(file), StandardCharsets.US_ASCII));
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> name(file).matches()).sorted().toList();
        }
    }

    private static Matcher name(Path file) {
        return NAME.matcher(String.valueOf(file.getFileName()));
    }

    /**
     * Returns a checksum of the names and contents of all journals, which serves as the fingerprint of the simulation.
     */
    public long fingerprint() throws IOException {
        long hash = 0;
        for (Path file : files()) {
            CRC32 checksum = new CRC32();
            checksum.update(String.valueOf(file.getFileName()).getBytes(StandardCharsets.US_ASCII));
            try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
            hash = (hash ^ checksum.getValue()) * 0x9E3779B97F4A7C15L;
        }
        return hash;
    }

    /**
     * Feeds each journal to a new peer of the simulation, and compares that peer's outputs and decisions with the
     * node's.
     */
    public Replayed replay(LiveSimulation simulation, BooleanSupplier stopped) throws IOException {
        List<Path> files = files();
        List<String> differences = new ArrayList<>();
        long inputs = 0;
        long decisions = 0;
        for (int i = 0; i < files.size() && !stopped.getAsBoolean(); i++) {
            Path file = files.get(i);
            try {
                Replay.Outcome outcome = replay(simulation, file);
                inputs += outcome.inputs();
                decisions += outcome.decisions();
                if (!outcome.identical()) {
                    differences.add(file + ", " + outcome.difference());
                }
            } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
                differences.add(file + " cannot be replayed: " + e.getMessage());
            }
        }
        return new Replayed(files.size(), inputs, decisions, differences);
    }

    private static Replay.Outcome replay(LiveSimulation simulation, Path file) throws IOException {
        Matcher name = name(file);
        int peer = name.matches() ? Integer.parseInt(name.group(1)) : simulation.peers();
        if (peer >= simulation.peers()) {
            throw new RefusalException("the simulation has no such peer");
        }
        long seed = simulation.conditions().seed(peer, Integer.parseInt(name.group(2)));
        try (InputStream bytes = Files.newInputStream(file);
                BufferedReader lines = new BufferedReader(
                        new InputStreamReader(new GZIPInputStream(bytes, BUFFER_BYTES), StandardCharsets.US_ASCII))) {
            return Replay.of(lines.lines().iterator(), 0, seed, simulation.config(peer), simulation.carriesBack(peer));
        }
    }

    /** Replaces the journals in another folder with copies of these. Does nothing if there are none. */
    public void copyTo(Journals other) throws IOException {
        List<Path> files = files();
        if (!files.isEmpty() && !(Files.exists(other.folder) && Files.isSameFile(folder, other.folder))) {
            other.delete();
            Files.createDirectories(other.folder);
            for (Path file : files) {
                Files.copy(file, other.folder.resolve(String.valueOf(file.getFileName())));
            }
        }
    }

    /** Deletes the folder with all its contents. */
    public void delete() throws IOException {
        Folders.delete(folder);
    }
}
