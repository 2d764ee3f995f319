package egoist.protocol.policy.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A built-in policy's declaration is enforced, unless it was released without that. */
class EntryLimitsTest {
    /** The policies whose results would change if their declarations were enforced. This list never grows. */
    private static final Set<String> UNENFORCED = Set.of("""
            best-response best-response-both-ways best-response-one-swap bitcoin bounded-best-response
            capped-best-response cardano close-random direct epsilon-best-response full-mesh gossipsub gossipsub-unscored
            hybrid-best-response k-closest k-random k-regular max-min-broadcast max-sum-broadcast min-max-best-response
            one-relay optimal perigee-subset perigee-ucb perigee-vanilla quorum-mesh sampled-best-response scramble
            short-random-rings social-best-response t-man topology-biased-best-response variable-degree widest-of-random
            x-bot
            """.split("\\s"));

    /** Takes the nearest of the candidates, which are to be a sample. */
    private record NearestOfTwo() implements WiringPolicy {
        @Override
        public Reads reads(int degree) {
            return Reads.of().with(Reads.Input.SAMPLE, 2);
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            assertEquals(2, problem.linkable().length);
            assertThrows(IllegalStateException.class, problem::overlay);
            return Wiring.of(KClosest.best(problem, problem.linkable(), 1));
        }
    }

    @Test
    void aNewEntrySeesOnlyWhatItDeclaresEvenIfARegistryIsExtendedAgain() {
        Registry<WiringPolicy> registry = new Registry<WiringPolicy>("policy")
                .add("new", "", List.of(), given -> DeclaredPolicy.of(new NearestOfTwo()));
        WiringPolicy policy =
                EntryLimits.addTo(EntryLimits.addTo(registry)).get("new").create(Map.of());
        int[] members = IntStream.range(0, 20).toArray();

        assertEquals(
                1,
                policy.choose(new WiringProblem(
                                new Chooser(0, 1, PathAlgebra.ADDITIVE),
                                Surroundings.of(new Overlay(20, 1), members, members),
                                Wiring.EMPTY,
                                7,
                                Memory.NONE))
                        .size());
        assertEquals(new NearestOfTwo(), ((DeclaredPolicy) policy).policy());
    }

    @Test
    void exactlyTheNewEntriesAreHeldToTheirDeclarations() {
        for (Registry.Entry<WiringPolicy> entry : WiringPolicies.registry().entries()) {
            WiringPolicy policy = entry.create(Map.of());
            boolean enforced = !UNENFORCED.contains(entry.name())
                    && policy.reads(DeclaredPolicy.ANY_DEGREE).isDeclared();
            assertEquals(enforced, DeclaredPolicy.wraps(policy), entry.name());
        }
    }
}
