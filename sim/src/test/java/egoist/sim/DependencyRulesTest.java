package egoist.sim;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The rules that keep the simulator deterministic and each library in its package. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // a static field would burden all later garbage collections
@Tag("slow")
class DependencyRulesTest {
    private final JavaClasses allModules = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("egoist");
    private final JavaClasses imported = allModules.that(JavaClass.Predicates.resideInAPackage("egoist.sim.."));

    private void check(ArchRule rule) {
        rule.check(imported);
    }

    @Test
    void noHiddenClockOrRandomness() {
        String why =
                "results follow from the scenario and its seed alone; the Stopwatch only times progress for people";
        check(noClasses()
                .that()
                .doNotHaveSimpleName("Stopwatch")
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "identityHashCode", Object.class)
                .orShould()
                .callMethod(Math.class, "random")
                .because(why));
    }

    /**
     * The simulator must use its own random generator, because a new Java version may change the output of the JDK's
     * generators and of the default methods that our generator inherits from the JDK.
     */
    @Test
    void seedsFeedOurOwnGenerator() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .areAssignableTo(SplittableRandom.class)
                .check(allModules);
        noClasses()
                .should()
                .dependOnClassesThat()
                .areAssignableTo(Random.class)
                .orShould()
                .callMethodWhere(JavaCall.Predicates.target(
                        HasName.Predicates.nameMatching("next(Gaussian|Exponential|Float|Bytes)")))
                .check(allModules);
    }

    /** Code may ask for an ability, which is an interface, and may recognize the classes that contain other policies. */
    @Test
    void noCodeTestsAPolicysClass() {
        Set<String> containers = Set.of("MixedPolicy", "CheckedPolicy");
        List<String> found = new ArrayList<>();
        for (JavaClass type : allModules) {
            Stream.concat(
                            type.getInstanceofChecks().stream().map(InstanceofCheck::getRawType),
                            type.getReferencedClassObjects().stream().map(ReferencedClassObject::getRawType))
                    .filter(tested -> tested.isAssignableTo(WiringPolicy.class) && !tested.isInterface())
                    .filter(tested -> !tested.equals(type) && !containers.contains(tested.getSimpleName()))
                    .forEach(tested -> found.add(type.getSimpleName() + " tests for " + tested.getSimpleName()));
        }
        assertEquals(List.of(), found);
    }

    /** Drivers call only {@code decide}, so they would bypass such a wrapper. */
    @Test
    void aWrapperThatOverridesChooseOverridesDecide() {
        List<String> found = allModules.stream()
                .filter(type -> type.isAssignableTo(PolicyDecorator.class))
                .filter(type -> type.tryGetMethod("choose", WiringProblem.class).isPresent()
                        && type.tryGetMethod("decide", WiringProblem.class).isEmpty())
                .map(JavaClass::getName)
                .toList();
        assertEquals(List.of(), found);
    }

    @Test
    void noStaticMutableState() {
        check(fields().that().areStatic().should().beFinal());
    }

    @Test
    void onlyTheCommandLineKnowsPicocli() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("egoist.sim.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli.."));
    }

    @Test
    void theCommandLineHoldsCommandsOnly() {
        check(
                classes()
                        .that()
                        .resideInAPackage("egoist.sim.cli..")
                        .and()
                        .areTopLevelClasses()
                        .and()
                        .haveNameNotMatching(".*\\.(Listing|RunMessages|SimExitCodes|SparkLaunch|package-info)")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("picocli..")
                        .because(
                                "only commands, their options and their output belong here; what they run is in egoist.sim.run"));
    }

    @Test
    void onlyTheReaderSeesYaml() {
        check(noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.snakeyaml..")
                .because("scenarios are read by egoist.config"));
    }

    @Test
    void aRankingIsComputedFirstAndThenRendered() {
        Pattern parts = Pattern.compile("egoist\\.sim\\.report\\.((compare|whatif)\\.\\w+|text\\.ResultTable)");
        SliceAssignment byFile = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                Matcher file = parts.matcher(type.getName());
                return file.lookingAt() ? SliceIdentifier.of(file.group()) : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the files of the ranking";
            }
        };
        check(SlicesRuleDefinition.slices().assignedFrom(byFile).should().beFreeOfCycles());
    }
}
