package egoist.sim.run;

import egoist.sim.program.KeptProgram;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.report.results.InvalidResultsException;
import egoist.sim.run.internal.HostFiles;
import egoist.sim.store.Hash;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Clears a folder of the files that describe its earlier results, and that the next run might not overwrite. Finished cells stay, and so do the
 * copies of their programs.
 *
 * @param plotted the digest of the earlier results; empty if they have no plots
 */
record EarlierFiles(Path directory, String plotted) {

    private static final String PLOTS = "plots";

    /** Removes the report, the scripts' logs and the files of hosts. The earlier manifest must still be there. */
    static EarlierFiles remove(Path directory, RunSpec next) throws IOException {
        new HostFiles(directory).retire(next);
        Files.deleteIfExists(directory.resolve(HtmlReport.FILE));
        for (KeptProgram program : programs(directory)) {
            Files.deleteIfExists(directory.resolve(program.files().get(0).getFileName() + ".log"));
        }
        return new EarlierFiles(directory, Files.isDirectory(directory.resolve(PLOTS)) ? digest(directory) : "");
    }

    private static List<KeptProgram> programs(Path directory) {
        try {
            return ProgramCopies.of(directory);
        } catch (InvalidResultsException e) {
            return List.of(); // A damaged manifest will be overwritten.
        }
    }

    private static String digest(Path directory) throws IOException {
        StringBuilder digests = new StringBuilder();
        for (String name : List.of("runs.csv", "measures.csv")) {
            digests.append(Files.exists(directory.resolve(name)) ? Hash.of(directory.resolve(name)) : "");
        }
        return digests.toString();
    }

    /** Moves the plots into a subfolder if the results have changed. They are not deleted, because the user may have edited them. */
    void moveStalePlots() throws IOException {
        Path plots = directory.resolve(PLOTS);
        if (plotted.isEmpty() || !Files.isDirectory(plots) || plotted.equals(digest(directory))) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(plots, "*.{png,svg,pdf,graphml,tex,html}")) {
            for (Path file : files) {
                Path target = Files.createDirectories(plots.resolve("earlier")).resolve(file.getFileName());
                Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
