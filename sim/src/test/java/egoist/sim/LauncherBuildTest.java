package egoist.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when {@code ./egoist} builds and what it prints on failure. */
@Tag("slow")
class LauncherBuildTest extends LauncherFixture {
    @Test
    void buildsWhenSourcesHaveOtherContentNotWhenTheyHaveOtherTimes() throws Exception {
        assertTrue(egoist(project).output().contains("building sim (it has not been built yet"));
        assertEquals("program\n", egoist(project).output());
        awaitArchives();
        Path copy = folder.resolve("copy of it");
        assertEquals(
                0,
                run(folder, List.of("cp", "-r", project.toString(), copy.toString()))
                        .code());
        FileTime later = FileTime.fromMillis(System.currentTimeMillis() + 10_000);
        Path source = copy.resolve("protocol/src/main/java/A.java");
        Files.setLastModifiedTime(source, later);
        assertEquals("program\n", egoist(copy).output());
        Files.writeString(source, "changed");
        Files.setLastModifiedTime(source, later);
        assertTrue(egoist(copy).output().contains("building sim (the sources have changed"));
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
        assertEquals("restored\n", shell("project/egoist sim 2>/dev/null").output());
    }

    @Test
    void addedAndDeletedSourcesRebuildOnlyTheirModuleAndHiddenFilesNothing() throws Exception {
        compileByTimes();
        egoist(project);
        for (String change : List.of("touch 'a b'", "echo more >'a b'", "mv 'a b' c", "rm c")) {
            shell("cd project/sim/src/main; " + change);
            assertTrue(egoist(project).output().contains("the sources have changed"), change);
        }
        assertEquals(List.of("A"), Files.readAllLines(project.resolve("compiled")));
        Files.createFile(project.resolve("sim/src/main/.DS_Store"));
        assertFalse(egoist(project).output().contains("building"));
    }

    @Test
    void aJarThatMavenHasBuiltSinceTheLastChangeIsUsed() throws Exception {
        egoist(project);
        shell("cd project/sim; echo changed >src/main/java/B.java; echo other >target/egoist-sim.jar");
        assertEquals("program\n", egoist(project).output());
    }

    @Test
    void theJarOfAKilledBuildIsNotUsed() throws Exception {
        script(project.resolve("mvnw"), """
            echo half >sim/target/egoist-sim.jar
            if mkdir killed; then kill -9 "$(cat ../launcher)" "$(cut -d ' ' -f 1 target/egoist-build.lock)"; fi
            """);
        shell("echo $$ >launcher; exec project/egoist sim");
        assertTrue(egoist(project).output().contains("building sim"));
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
        assertEquals("program\n", shell("project/egoist sim 2>>errors").output());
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
        assertEquals("program\n", outcome.output());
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
        assertEquals("restored\n", shell("project/egoist sim 2>/dev/null").output());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void noticesAChangeWithoutCksum() throws Exception {
        compileByTimes();
        shell("mkdir bin; for tool in cat basename cp cut dirname env find grep md5sum mkdir mv nice rm sed sh sort wc;"
                + " do ln -s \"$(command -v $tool)\" bin; done");
        for (String text : List.of("first", "second")) {
            Files.writeString(project.resolve("protocol/src/main/java/A.java"), text);
            assertEquals(
                    text, shell("PATH=$PWD/bin project/egoist sim 2>/dev/null").output());
        }
        // The jar's time must not decide where another program has computed the checksum.
        shell("cd project; printf third >protocol/src/main/java/A.java; touch sim/target/egoist-sim.jar");
        assertEquals("third", shell("project/egoist sim 2>/dev/null").output());
        awaitArchives();
        shell("rm -r bin"); // JUnit warns of each link that it deletes
    }

    @Test
    void aCloneThatCannotBeWrittenIsRefusedWithTheCause() throws Exception {
        // Unlike a missing permission, a file in a folder's place also stops root.
        shell("touch project/target project/sim/target");
        Outcome outcome = egoist(project);
        assertEquals(1, outcome.code());
        assertTrue(outcome.output().matches("egoist: cannot build sim .*\n.*mkdir.*\n.*a copy.*\n"), outcome.output());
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
    @EnabledOnOs(OS.LINUX)
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLockIsStaleIfItsProcessIdWasReused() throws Exception {
        Files.createDirectory(project.resolve("target"));
        for (String id : List.of("$$", "$PPID")) {
            Outcome outcome = shell("cd project; echo changed >>pom.xml; echo " + id
                    + " 1 >target/egoist-build.lock; exec ./egoist sim");
            assertTrue(outcome.output().matches("egoist: building .*\nprogram\n"), outcome.output());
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
        assertEquals(
                "node/target/egoist-node.jar\nsim/live/target/egoist-live.jar\n",
                run(folder, command).output());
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
        assertEquals("program\n".repeat(2), both.output());
        assertEquals(List.of("one"), Files.readAllLines(project.resolve("builds")));
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aBuildOnAnotherMachineIsAwaited() throws Exception {
        assumeTrue(shell("command -v flock").code() == 0);
        // To another machine, the lock names a process that does not exist.
        script(project.resolve("mvnw"), """
            echo '999999999 1' >target/egoist-build.lock
            echo one >>builds
            until grep -q waiting ../errors || [ "$(wc -l <builds)" -gt 1 ]; do sleep 0.05; done
            echo jar >sim/target/egoist-sim.jar
            """);
        Outcome both = shell("""
            touch errors
            project/egoist sim list 2>/dev/null &
            until [ -s project/builds ]; do sleep 0.05; done
            project/egoist sim list 2>errors
            wait
            """);
        assertEquals("program\n".repeat(2), both.output());
        assertEquals(List.of("one"), Files.readAllLines(project.resolve("builds")));
    }

    @Test
    @Timeout(300)
    void aFileSystemWithoutLocksIsNotMistakenForAnotherBuild() throws Exception {
        script(Files.createDirectory(project.resolve("mocks")).resolve("flock"), "exit 71\n");
        String output = shell("PATH=\"$PWD/project/mocks:$PATH\" project/egoist sim list")
                .output();
        assertTrue(output.endsWith("about a minute) ...\nprogram\n"), output);
        assertFalse(output.contains("waiting"), output);
    }

    @Test
    @Timeout(300)
    void anInterruptedBuildDoesNotBlockTheNext() throws Exception {
        Path lock = Files.createDirectory(project.resolve("target")).resolve("egoist-build.lock");
        Files.writeString(lock, shell("echo $$").output());
        assertTrue(egoist(project).output().endsWith("about a minute) ...\nprogram\n"));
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
        assertEquals(1, outcome.code());
        List<String> lines = outcome.output().lines().toList();
        assertEquals(
                "/p/sim/src/main/java/B.java:[3,9] [ReferenceEquality] Comparison using reference equality",
                lines.get(1));
        assertEquals("  Did you mean 'a.equals(b)'?", lines.get(2));
        assertTrue(lines.get(3).startsWith("egoist: the build failed"), outcome.output());
        Files.writeString(
                project.resolve("log"),
                "[ERROR] no such artifact -> [Help 1]\n[ERROR]\n[ERROR] To see the full stack trace\n");
        assertFalse(egoist(project).output().contains("stack trace"));
    }
}
