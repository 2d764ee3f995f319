package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.UserProgram;
import egoist.program.CheckedPolicy;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that whatever a user's policy declares about itself has an effect or gets a note, in every kind of run. */
class PolicyTraitsTest {
    /**
     * This method takes part in decisions, and declares no behaviour.
     */
    private static final String NO_TRAITS = "remember";

    record Case(SmallRun.Kind kind, String trait, String use) {}

    static List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        Stream.of(WiringPolicy.class.getMethods())
                .filter(Method::isDefault)
                .map(Method::getName)
                .filter(name -> !name.matches(NO_TRAITS))
                .distinct()
                .sorted()
                .forEach(trait -> {
                    for (SmallRun.Kind kind : SmallRun.Kind.values()) {
                        cases.add(new Case(kind, trait, "policies=own"));
                        cases.add(new Case(kind, trait, "groups.g={count: 23, policy: own}"));
                    }
                });
        return SmallRun.sample(cases, 5);
    }

    /** Returns the answer of a policy that links to the nearest peers, and overrides the method {@code trait}. */
    private static Object answer(String trait, Object policy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("choose")) {
            return new KClosest().choose((WiringProblem) arguments[0]);
        }
        if (method.getName().equals("linkUse")) {
            return trait.equals("linkUse") ? WiringPolicy.LinkUse.ONE_WAY : WiringPolicy.LinkUse.BOTH_WAYS;
        }
        Object usual = InvocationHandler.invokeDefault(policy, method, arguments);
        if (!method.getName().equals(trait)) {
            return usual;
        }
        if (usual instanceof Enum<?> constant) {
            return constant.getDeclaringClass().getEnumConstants()[constant.ordinal() == 0 ? 1 : 0];
        }
        if (usual instanceof Integer) {
            return trait.equals("mostLinks") ? 5 : 1;
        }
        if (usual instanceof Boolean flag) {
            return !flag;
        }
        if (usual instanceof Optional) {
            return Optional.of(trait);
        }
        throw new IllegalArgumentException(trait);
    }

    private static SmallRun run(Case of, String trait) {
        Object policy = Proxy.newProxyInstance(
                WiringPolicy.class.getClassLoader(),
                new Class<?>[] {WiringPolicy.class},
                (self, method, arguments) -> answer(trait, self, method, arguments));
        UserProgram program = CheckedPolicy.in(new UserProgram(
                new Registry.Entry<>("own", "", List.of(), values -> policy),
                List.of(Path.of("Own.java")),
                Map.of(),
                Map.of()));
        ScenarioRegistries registries = ScenarioRegistries.standard();
        registries.policies().add("own", "a user's policy", List.of(), values ->
                (WiringPolicy) program.entry().create(Map.of()));
        return SmallRun.of(
                new ScenarioReader(registries),
                of.kind,
                List.of("peers=24", "network.latency=geographic", "policies=k-closest", of.use));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aTraitHasAnEffectOrIsReported(Case each) {
        SmallRun usual = run(each, "");
        SmallRun changed = run(each, each.trait);
        assertFalse(
                usual.changedIn(changed, "").isEmpty() && usual.said().containsAll(changed.said()), each.toString());
    }

    @Test
    void aGameEnforcesALimitThatThePolicyOnlyDeclares() {
        Case game = new Case(SmallRun.Kind.GAME, "mostLinks", "policies=own");
        assertTrue(run(game, "").numbers().get("in-degree:max") > 5);
        assertEquals(5, run(game, game.trait).numbers().get("in-degree:max"));
    }
}
