package egoist.protocol.policy.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A built-in policy's declaration is enforced, unless it was released without that. */
class EntryLimitsTest {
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
        Registry<WiringPolicy> registry =
                new Registry<WiringPolicy>("policy").add("new", "", List.of(), given -> new NearestOfTwo());
        WiringPolicy policy =
                EntryLimits.addTo(EntryLimits.addTo(registry)).get("new").create(Map.of());
        int[] members = IntStream.range(0, 20).toArray();

        assertEquals(
                1,
                policy.choose(new WiringProblem(
                                0,
                                1,
                                PathAlgebra.ADDITIVE,
                                new Overlay(20, 1),
                                members,
                                members,
                                null,
                                null,
                                Wiring.EMPTY,
                                7))
                        .size());
        assertEquals(new NearestOfTwo(), ((DeclaredPolicy) policy).policy());
    }

    @Test
    void theReleasedEntriesAreNotWrapped() {
        List<String> wrapped = WiringPolicies.registry().entries().stream()
                .filter(entry -> ForwardingPolicy.find(entry.create(Map.of()), DeclaredPolicy.class) != null)
                .map(Registry.Entry::name)
                .toList();
        assertEquals(List.of(), wrapped, "list a new policy here, but no released one");
    }
}
