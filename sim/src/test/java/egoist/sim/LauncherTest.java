package egoist.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when {@code ./egoist} builds and what it prints on failure, in a project of three files with fake Maven and
 * Java commands.
 */
@Tag("slow")
class LauncherTest {
    private static final Path ROOT = Path.of("..");

    @TempDir
    private Path folder;

    private Path project;

    private record Outcome(int code, String output) {}

    @BeforeEach
    void makeProject() throws IOException {
        project = folder.resolve("project");
        for (String file : List.of(
                "pom.xml",
                "protocol/pom.xml",
                "protocol/src/main/java/A.java",
                "sim/pom.xml",
                "sim/src/main/java/B.java")) {
            Path path = project.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, file);
        }
        Files.copy(ROOT.resolve("egoist"), project.resolve("egoist"), StandardCopyOption.COPY_ATTRIBUTES);
        script(project.resolve("mvnw"), """
            if [ -f log ]; then cat log; exit 1; fi
            mkdir -p sim/target && echo jar >sim/target/egoist-sim.jar
            """);
        script(folder.resolve("java/bin/java"), """
            case $1 in -version) echo 'openjdk version "17"' >&2 ;; *) echo program ;; esac
            """);
    }

    /**
     * Creates or replaces a script. The launcher starts Java in the background to make its class archive, and Linux
     * refuses to write a file while it is being started, so the new script is moved into place.
     */
    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Path fresh = Files.writeString(file.resolveSibling("fresh"), "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Outcome run(Path home, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", home.toString());
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(30, TimeUnit.SECONDS), output);
        return new Outcome(process.exitValue(), output);
    }

    private Outcome egoist(Path where) throws IOException, InterruptedException {
        return run(folder.resolve("java"), List.of(where.resolve("egoist").toString(), "sim", "list"));
    }

    @Test
    void buildsWhenSourcesHaveOtherContentNotWhenTheyHaveOtherTimes() throws Exception {
        assertTrue(egoist(project).output.contains("building sim (it has not been built yet"));
        assertEquals("program\n", egoist(project).output);
        awaitArchives();
        Path copy = folder.resolve("copy of it");
        assertEquals(0, run(folder, List.of("cp", "-r", project.toString(), copy.toString())).code);
        FileTime later = FileTime.fromMillis(System.currentTimeMillis() + 10_000);
        Path source = copy.resolve("protocol/src/main/java/A.java");
        Files.setLastModifiedTime(source, later);
        assertEquals("program\n", egoist(copy).output);
        Files.writeString(source, "changed");
        Files.setLastModifiedTime(source, later);
        assertTrue(egoist(copy).output.contains("building sim (the sources have changed"));
    }

    /** Like Maven, the mock compiles only a source that is newer than its class. The program prints its jar. */
    private void compileByTimes() throws IOException {
        script(project.resolve("mvnw"), """
            source=protocol/src/main/java/A.java class=protocol/target/quick/A.class
            mkdir -p protocol/target/quick sim/target
            if [ ! -f $class ] || [ $source -nt $class ]; then cp $source $class; echo A >>compiled; fi
            cp $class sim/target/egoist-sim.jar
            """);
        script(folder.resolve("java/bin/java"), """
            case $1 in -version) echo 'openjdk version "17"' >&2 ;; *) cat project/sim/target/egoist-sim.jar ;; esac
            """);
    }

    @ParameterizedTest
    @CsvSource({"./egoist sim, mv", "./egoist sim, cp -p", "./mvnw, mv", "./mvnw, cp -p"})
    void aRestoredSourceIsCompiledAgain(String build, String restore) throws Exception {
        compileByTimes();
        // Some file systems count whole seconds.
        shell("cd project; echo restored >backup; touch -t 202001010000 backup; " + build + "; sleep 1");
        shell("cd project; " + restore + " backup protocol/src/main/java/A.java");
        assertEquals("restored\n", shell("project/egoist sim 2>/dev/null").output);
    }

    @Test
    void addedAndDeletedSourcesRebuildOnlyTheirModuleAndHiddenFilesNothing() throws Exception {
        compileByTimes();
        egoist(project);
        for (String change : List.of("touch 'a b'", "echo more >'a b'", "mv 'a b' c", "rm c")) {
            shell("cd project/sim/src/main; " + change);
            assertTrue(egoist(project).output.contains("the sources have changed"), change);
        }
        assertEquals(List.of("A"), Files.readAllLines(project.resolve("compiled")));
        Files.createFile(project.resolve("sim/src/main/.DS_Store"));
        assertFalse(egoist(project).output.contains("building"));
    }

    @Test
    void aJarThatMavenHasBuiltSinceTheLastChangeIsUsed() throws Exception {
        egoist(project);
        shell("cd project/sim; echo changed >src/main/java/B.java; echo other >target/egoist-sim.jar");
        assertEquals("program\n", egoist(project).output);
    }

    @Test
    void theJarOfAKilledBuildIsNotUsed() throws Exception {
        script(project.resolve("mvnw"), """
            echo half >sim/target/egoist-sim.jar
            if mkdir killed; then kill -9 "$(cat ../launcher)" "$(cut -d ' ' -f 1 target/egoist-build.lock)"; fi
            """);
        shell("echo $$ >launcher; exec project/egoist sim");
        assertTrue(egoist(project).output.contains("building sim"));
    }

    @Test
    @Timeout(300)
    void aBuildThatOutlivesItsCommandKeepsTheLock() throws Exception {
        // The build ends when the next command waits for it, or builds too.
        script(project.resolve("mvnw"), """
            echo one >>builds
            if mkdir killed; then kill "$(cat ../launcher)"; fi
            until grep -q waiting ../errors || [ "$(wc -l <builds)" -gt 1 ]; do sleep 0.05; done
            echo jar >sim/target/egoist-sim.jar
            """);
        shell("echo $$ >launcher; exec project/egoist sim >errors 2>&1");
        assertEquals("program\n", shell("project/egoist sim 2>>errors").output);
        assertEquals(List.of("one"), Files.readAllLines(project.resolve("builds")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aZombieHoldsNoLock() throws Exception {
        // Like the first process of many containers, sleep does not collect its children.
        script(folder.resolve("holder"), """
            until grep -q sleep /proc/$PPID/comm; do sleep 0.05; done
            cut -d ' ' -f 1,22 /proc/$$/stat >project/target/egoist-build.lock
            """);
        Outcome outcome = shell("""
            mkdir project/target
            sh -c './holder & exec sleep 400' &
            until [ -s project/target/egoist-build.lock ]; do sleep 0.05; done
            project/egoist sim 2>/dev/null
            kill $!
            """);
        assertEquals("program\n", outcome.output);
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void aChangeDuringABuildIsNotKeptAfterItIsUndone(int exitCode) throws Exception {
        compileByTimes();
        String source = "protocol/src/main/java/A.java";
        shell("cd project; mv mvnw compile; echo restored >backup; cp backup " + source);
        script(project.resolve("mvnw"), "echo changed >" + source + "; ./compile; exit " + exitCode);
        egoist(project);
        shell("cd project; mv compile mvnw; mv backup " + source);
        assertEquals("restored\n", shell("project/egoist sim 2>/dev/null").output);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void noticesAChangeWithoutCksum() throws Exception {
        compileByTimes();
        shell("mkdir bin; for tool in cat basename cp cut dirname env find grep md5sum mkdir mv nice rm sed sh sort wc;"
                + " do ln -s \"$(command -v $tool)\" bin; done");
        for (String text : List.of("first", "second")) {
            Files.writeString(project.resolve("protocol/src/main/java/A.java"), text);
            assertEquals(text, shell("PATH=$PWD/bin project/egoist sim 2>/dev/null").output);
        }
        awaitArchives();
        shell("rm -r bin"); // JUnit warns of each link that it deletes
    }

    @Test
    void aCloneThatCannotBeWrittenIsRefusedWithTheCause() throws Exception {
        // Unlike a missing permission, a file in a folder's place also stops root.
        shell("touch project/target project/sim/target");
        Outcome outcome = egoist(project);
        assertEquals(1, outcome.code);
        assertTrue(outcome.output.matches("egoist: cannot build sim .*\n.*mkdir.*\n.*a copy.*\n"), outcome.output);
    }

    @Test
    void anInstalledMavenBuildsOnlyIfTheWrapperCannotStartItsOwn() throws Exception {
        script(folder.resolve("bin/mvn"), "echo jar >sim/target/egoist-sim.jar");
        String command = "PATH=\"$PWD/bin:$PATH\" project/egoist sim 2>/dev/null";
        Files.writeString(project.resolve("log"), "[ERROR] COMPILATION ERROR");
        assertEquals(new Outcome(1, ""), shell(command));
        Files.writeString(project.resolve("log"), "wget: Failed to fetch");
        assertEquals(new Outcome(0, "program\n"), shell(command));
    }

    @Test
    void buildsWithoutFileModes() throws Exception {
        assertEquals(new Outcome(0, "program\n"), shell("cd project; chmod -x egoist mvnw; sh egoist sim 2>/dev/null"));
    }

    @Test
    void recordsOnlyItsOwnCommitAndWhetherTheSourcesDifferFromIt() throws Exception {
        assumeTrue(shell("git --version").code == 0, "needs git");
        String commit =
                "unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE; git init -q . && git add . && git -c user.name=test"
                        + " -c user.email=test@example.org -c commit.gpgsign=false commit -qm test && git rev-parse --short=12 HEAD";
        assertEquals(0, shell(commit).code);
        assertEquals("unknown\n", shell("project/egoist --commit").output);
        String own = shell("cd project; " + commit).output.strip();
        assertEquals(own + "\n", shell("touch project/study.yaml; GIT_DIR=$PWD/.git project/egoist --commit").output);
        for (String change : List.of("touch C.java", "mv C.java B.java")) {
            shell("cd project/sim/src/main/java; " + change);
            assertEquals(own + "-dirty\n", shell("project/egoist --commit").output, change);
        }
    }

    @Test
    void javaWarnsOnStandardErrorAndKeepsTheUsersLog() throws Exception {
        egoist(project);
        script(folder.resolve("java/bin/java"), """
            for option; do shift; case $option in -Xlog*) set -- "$@" "$option" ;; esac; done
            exec '%s/bin/java' "$@" -XX:+UseSerialGC -Xmx16m -Xmn32m -version
            """.formatted(System.getProperty("java.home")));
        assertEquals("", shell("project/egoist sim 2>errors").output);
        assertTrue(Files.readString(folder.resolve("errors")).contains("[warning]"));
        assertTrue(shell("JDK_JAVA_OPTIONS=-Xlog:gc project/egoist sim 2>errors")
                .output
                .contains("Using Serial"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLockIsStaleIfItsProcessIdWasReused() throws Exception {
        Files.createDirectory(project.resolve("target"));
        for (String id : List.of("$$", "$PPID")) {
            Outcome outcome = shell("cd project; echo changed >>pom.xml; echo " + id
                    + " 1 >target/egoist-build.lock; exec ./egoist sim");
            assertTrue(outcome.output.matches("egoist: building .*\nprogram\n"), outcome.output);
        }
    }

    @Test
    void theJarsOfModeLiveAreBuiltOnRequestAndLeaveTheRunningJarAlone() throws Exception {
        for (String module : List.of("node", "sim/live")) {
            Files.createDirectories(project.resolve(module + "/src/main"));
            Files.writeString(project.resolve(module + "/pom.xml"), module);
        }
        script(project.resolve("mvnw"), """
            echo "$*" >>builds
            while [ "$1" != -pl ]; do shift; done
            echo jar >"$2/target/egoist-$(basename "$2").jar"
            """);
        egoist(project);
        List<String> command = List.of(project.resolve("egoist").toString(), "--live-jars");
        run(folder, command);
        assertEquals("node/target/egoist-node.jar\nsim/live/target/egoist-live.jar\n", run(folder, command).output);
        assertEquals(
                List.of("-pl sim", "-pl node", "-Dshade.skip -pl sim/live"),
                Files.readAllLines(project.resolve("builds")).stream()
                        .map(line -> line.replaceAll(".*-Dquick | -am.*", ""))
                        .toList());
    }

    @Test
    @Timeout(300)
    void simultaneousCommandsBuildOnce() throws Exception {
        // The build ends when the other command waits for it, or builds too.
        script(project.resolve("mvnw"), """
            echo one >>builds
            until grep -q waiting ../errors || [ "$(wc -l <builds)" -gt 1 ]; do sleep 0.05; done
            echo jar >sim/target/egoist-sim.jar
            """);
        Outcome both = shell("for i in 1 2; do project/egoist sim list 2>>errors & done; wait");
        assertEquals("program\n".repeat(2), both.output);
        assertEquals(List.of("one"), Files.readAllLines(project.resolve("builds")));
    }

    @Test
    @Timeout(300)
    void anInterruptedBuildDoesNotBlockTheNext() throws Exception {
        Path lock = Files.createDirectory(project.resolve("target")).resolve("egoist-build.lock");
        Files.writeString(lock, shell("echo $$").output);
        assertTrue(egoist(project).output.endsWith("about a minute) ...\nprogram\n"));
        assertFalse(Files.exists(lock));
    }

    @Test
    void aFailedBuildShowsTheCompilerOutput() throws Exception {
        Files.writeString(project.resolve("log"), """
            [INFO] Compiling 2 source files
            [WARNING] COMPILATION WARNING :
            [INFO] -------------------------------------------------------------
            [WARNING] /p/sim/src/main/java/B.java:[3,9] [ReferenceEquality] Comparison using reference equality
              Did you mean 'a.equals(b)'?
            [INFO] 1 warning
            [ERROR] COMPILATION ERROR :
            [ERROR] warnings found and -Werror specified
            [ERROR] Failed to execute goal org.apache.maven.plugins:maven-compiler-plugin: Compilation failure
            [ERROR] -> [Help 1]
            """);
        Outcome outcome = egoist(project);
        assertEquals(1, outcome.code);
        List<String> lines = outcome.output.lines().toList();
        assertEquals(
                "/p/sim/src/main/java/B.java:[3,9] [ReferenceEquality] Comparison using reference equality",
                lines.get(1));
        assertEquals("  Did you mean 'a.equals(b)'?", lines.get(2));
        assertTrue(lines.get(3).startsWith("egoist: the build failed"), outcome.output);
        Files.writeString(
                project.resolve("log"),
                "[ERROR] no such artifact -> [Help 1]\n[ERROR]\n[ERROR] To see the full stack trace\n");
        assertFalse(egoist(project).output.contains("stack trace"));
    }

    @Test
    @Timeout(300)
    void oneCommandBuildsTheClassArchiveAndAnotherRetries() throws Exception {
        Path jar = Files.createDirectories(project.resolve("sim/target")).resolve("egoist-sim.jar");
        Files.writeString(jar, "jar");
        Path archive = jar.resolveSibling("egoist-sim-17.jsa");
        Path lock = jar.resolveSibling("egoist-sim-17.jsa.lock");
        Path tries = folder.resolve("tries");
        Path busy = Files.createDirectory(folder.resolve("busy"));
        script(folder.resolve("java/bin/java"), """
            case "$*" in
              -version) echo 'openjdk version "17"' >&2 ;;
              *ArchiveClassesAtExit*)
                echo one >>../tries
                while [ -d ../busy ]; do sleep 0.05; done
                [ "$(wc -l <../tries)" -gt 1 ] && echo classes >"${2#*=}" ;;
              *SharedArchiveFile*) echo fast ;;
              *) echo program ;;
            esac
            """);
        assertEquals("program\n".repeat(4), shell("for i in 1 2 3 4; do project/egoist sim list & done; wait").output);
        Files.delete(busy);
        awaitRemoval(lock);
        assertEquals("program\n", egoist(project).output);
        awaitRemoval(lock);
        assertEquals(1, Files.readAllLines(tries).size(), "a failure is not repeated at once");

        Files.delete(archive);
        Files.writeString(lock, shell("echo $$").output);
        egoist(project);
        awaitRemoval(lock);
        assertEquals("fast\n", egoist(project).output, "after an interruption");

        Files.writeString(archive, "");
        assertEquals(0, shell("find project -type f -exec touch -t 202001010000 {} +").code);
        egoist(project);
        awaitRemoval(lock);
        assertEquals("fast\n", egoist(project).output, "an hour after a failure");
        assertEquals(3, Files.readAllLines(tries).size());

        Files.writeString(archive, "cla");
        assertEquals("program\n", egoist(project).output, "an archive that was cut short is not used");
        awaitRemoval(lock);
        assertEquals("fast\n", egoist(project).output, "and is made again");
    }

    private static void awaitRemoval(Path file) throws InterruptedException {
        while (Files.exists(file)) {
            Thread.sleep(20);
        }
    }

    /** The archive is written in the background, which must end before the folder is deleted. */
    @AfterEach
    @Timeout(300)
    void awaitArchives() throws Exception {
        while (!shell("find . -name '*.jsa.lock'").output.isEmpty()) {
            Thread.sleep(20);
        }
    }

    /** Runs a shell command in the temporary folder. */
    private Outcome shell(String command) throws IOException, InterruptedException {
        return run(folder.resolve("java"), List.of("sh", "-c", "cd \"$0\" && " + command, folder.toString()));
    }

    @Test
    void startsThroughALinkInALinkedFolder() throws Exception {
        egoist(project);
        Files.createDirectories(folder.resolve("usr/bin"));
        Files.createSymbolicLink(folder.resolve("usr/bin/egoist"), Path.of("../../project/egoist"));
        Files.createSymbolicLink(folder.resolve("bin"), Path.of("usr/bin"));
        assertEquals(new Outcome(0, "program\n"), shell("bin/egoist sim list"));
    }

    @Test
    void startsWithCdpath() throws Exception {
        egoist(project);
        assertEquals(new Outcome(0, "program\n"), shell("CDPATH=. project/egoist sim list"));
    }

    @Test
    void keepsTheGarbageCollectorThatTheUserChose() throws Exception {
        script(folder.resolve("java/bin/java"), """
            case $1 in -version) echo 'openjdk version "17"' >&2 ;; *) echo "$@" ;; esac
            """);
        assertTrue(egoist(project).output.contains("-XX:+UseParallelGC"));
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            String arguments = shell(variable + "='-Xmx1g -XX:+UseG1GC' project/egoist sim list").output;
            assertTrue(arguments.contains("-jar") && !arguments.contains("UseParallelGC"), arguments);
        }
    }

    @Test
    void givesTheSimulatorMostOfTheMemoryUnlessTheUserChoseAHeap() throws Exception {
        script(folder.resolve("java/bin/java"), """
            case $1 in -version) echo 'openjdk version "17"' >&2 ;; *) echo "$@" ;; esac
            """);
        assertTrue(egoist(project).output.contains("-XX:MaxRAMPercentage=60"));
        for (String option : List.of("-Xmx1g", "-XX:MaxRAMPercentage=20")) {
            String arguments = shell("JDK_JAVA_OPTIONS=" + option + " project/egoist sim list").output;
            assertTrue(arguments.contains("-jar") && !arguments.contains("MaxRAMPercentage"), arguments);
        }
    }

    @Test
    void givesANodeItsOptionsUnlessTheUserChoseOthers() throws Exception {
        script(folder.resolve("java/bin/java"), """
            case $1 in -version) echo 'openjdk version "17"' >&2 ;; *) echo "$@" ;; esac
            """);
        Files.createFile(Files.createDirectory(project.resolve("lib")).resolve("egoist-node.jar"));
        Path options = Path.of("node/packaging/egoist-node.options");
        Files.createDirectories(project.resolve(options).getParent());
        Files.copy(ROOT.resolve(options), project.resolve(options));

        String plain = shell("project/egoist node status").output;
        List<String> listed = Files.readAllLines(ROOT.resolve(options)).stream()
                .filter(line -> line.startsWith("-"))
                .toList();
        assertTrue(plain.startsWith(String.join(" ", listed)) && !plain.contains("-Xmx"), plain);
        String sized = shell("JDK_JAVA_OPTIONS=-Xms1g project/egoist node status").output;
        assertTrue(sized.contains("SerialGC") && !sized.contains("-Xms"), sized);
        String tight = shell("JDK_JAVA_OPTIONS=-XX:MaxHeapFreeRatio=50 project/egoist node status").output;
        assertTrue(tight.contains("-Xms") && !tight.contains("MinHeapFreeRatio"), tight);
        String other = shell("JDK_JAVA_OPTIONS=-XX:+UseG1GC project/egoist node status").output;
        assertTrue(other.contains("Tier4") && !other.contains("SerialGC") && !other.contains("-Xms"), other);
    }

    @Test
    void showsWhyJavaDoesNotStart() throws Exception {
        script(folder.resolve("java/bin/java"), "echo 'Could not reserve enough space' >&2; exit 1");
        Outcome outcome = egoist(project);
        assertEquals(2, outcome.code);
        assertTrue(outcome.output.endsWith("printed:\nCould not reserve enough space\n"), outcome.output);
    }

    @Test
    void replacesALocaleThatCannotNameFiles() throws Exception {
        assumeTrue(shell("locale -a").code == 0, "needs the program locale");
        egoist(project);
        script(folder.resolve("java/bin/java"), """
            case $1 in -version) echo 'openjdk version "17"' >&2 ;; *) locale charmap ;; esac
            """);
        assertEquals("UTF-8\n", shell("LC_ALL=C project/egoist sim list").output);
        assertTrue(shell("LC_ALL= LC_TIME=xx_XX.UTF-8 project/egoist sim list")
                .output
                .matches("(.*warning.*\n)*UTF-8\n"));
    }
}
