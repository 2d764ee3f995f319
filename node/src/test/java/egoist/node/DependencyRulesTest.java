package egoist.node;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.domain.properties.HasOwner;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The rules that keep the node responsive and testable, and each library in its package. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // a static field would burden all later garbage collections
@Tag("slow")
class DependencyRulesTest {
    private final JavaClasses imported = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("egoist.node");

    /** The commands and the packages that do their work. */
    private static final String COMMANDS = "egoist.node.[cli|client|daemon|demo|doctor|fleet|service]..";

    private void check(ArchRule rule) {
        rule.check(imported);
    }

    /**
     * A DNS lookup on any other thread would block it while the name server is down. Exempt are binding at startup,
     * and streams, which block only themselves.
     */
    @Test
    void dnsLookupsRunOnDedicatedThreads() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages("egoist.node.address..", "egoist.node.stream..", COMMANDS)
                .and()
                .doNotBelongToAnyOf(Endpoint.class, Underlay.class)
                .should()
                .callMethod(InetAddress.class, "getByName", String.class)
                .orShould()
                .callMethod(InetAddress.class, "getAllByName", String.class)
                .orShould()
                .callMethod(InetAddress.class, "getLocalHost")
                .orShould()
                .callMethod(InetAddress.class, "getHostName")
                .orShould()
                .callMethod(InetAddress.class, "getCanonicalHostName")
                .orShould()
                .callMethod(InetSocketAddress.class, "getHostName")
                .orShould()
                .callConstructor(InetSocketAddress.class, String.class, int.class));
        check(noClasses()
                .that()
                .resideOutsideOfPackage(COMMANDS)
                .and()
                .doNotHaveSimpleName("LinkTransport")
                .and()
                .doNotHaveSimpleName("StatusServer")
                .should()
                .callMethod(Endpoint.class, "resolve"));
    }

    @Test
    void randomNumbersAreSecureOrFromTheProjectsGenerator() {
        check(noClasses()
                .should()
                .callConstructorWhere(JavaCall.Predicates.target(HasOwner.Predicates.With.owner(
                        HasName.Predicates.nameMatching("java\\.util\\.(Splittable)?Random")))));
    }

    @Test
    void theTransportReadsTimeFromItsInjectedClock() {
        check(noClasses()
                .that()
                .resideInAPackage("egoist.node.transport..")
                .and()
                .doNotHaveSimpleName("WallClock")
                .should()
                .accessTargetWhere(
                        JavaAccess.Predicates.target(HasName.Predicates.nameMatching("nanoTime|currentTimeMillis"))));
    }

    @Test
    void noJavaSerialization() {
        check(noClasses()
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.io.ObjectInputStream")
                .because("bytes from the network must never choose a class"));
    }

    @Test
    void noStaticMutableState() {
        check(fields().that()
                .areStatic()
                .and()
                .areDeclaredInClassesThat()
                .resideOutsideOfPackage("egoist.node.wire..")
                .should()
                .beFinal());
    }

    @Test
    void onlyTheCommandLineKnowsPicocli() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("egoist.node.cli..")
                .and()
                .doNotHaveFullyQualifiedName("egoist.node.NodeCli")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli.."));
    }

    @Test
    void onlyTheMqttListenerKnowsNetty() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("egoist.node.mqtt..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty.."));
    }

    @Test
    void onlyTheStoreKnowsSql() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("egoist.node.pubsub.store")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org\\.sqlite\\..*|java\\.sql\\.(?!SQLException).*"));
    }
}
