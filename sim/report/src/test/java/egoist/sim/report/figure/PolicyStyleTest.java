package egoist.sim.report.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.scenario.ScenarioRegistries;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PolicyStyleTest {
    @Test
    void aPolicyLooksTheSameWhateverElseWasRun() {
        for (String policy : List.of("k-closest", "hybrid-best-response", "x-bot", "BR(0.1)")) {
            assertEquals(
                    PolicyStyle.of(policy, List.of(policy)),
                    PolicyStyle.of(policy, List.of("k-random", "full-mesh", "best-response", policy)));
        }
    }

    /** A thin marker vanishes in an error bar, and the report stretches every marker to a square. */
    @Test
    void markersAreAboutAsWideAsHigh() {
        for (Marker marker : Marker.values()) {
            Rectangle2D bounds = marker.at(0, 0, 1).getBounds2D();
            assertEquals(1, bounds.getWidth() / bounds.getHeight(), 0.2, marker.name());
        }
    }

    @Test
    void policiesAreDistinctInGreyscale() {
        List<String> policies =
                new ArrayList<>(ScenarioRegistries.standard().policies().names());
        assertTrue(policies.size() > 20, policies.toString());
        for (int own = 0; own < 30; own++) {
            policies.add("BR(0." + own + ")");
        }
        Set<String> looks = new HashSet<>();
        for (String policy : policies) {
            PolicyStyle style = PolicyStyle.of(policy, policies);
            assertTrue(looks.add(style.dash() + " " + style.marker()), policy + " looks like another in grey");
        }
    }

    @Test
    void thePoliciesOfARunHaveDistinctColours() {
        List<String> policies =
                new ArrayList<>(ScenarioRegistries.standard().policies().names());
        policies.addAll(List.of("a.py", "b.py", "label"));
        List<String> own = List.of("a.py", "b.py");
        assertEquals(
                policies.size(),
                PolicyStyle.all(policies, own).values().stream()
                        .map(PolicyStyle::color)
                        .distinct()
                        .count());
        assertEquals(
                PolicyStyle.of("full-mesh", policies),
                PolicyStyle.all(policies, own).get("full-mesh"));
        policies.remove("full-mesh");
        for (int seed = 0; seed < 200; seed++) {
            Collections.shuffle(policies, new Random(seed));
            Palette earlier = new Palette(List.of());
            for (PolicyStyle style :
                    PolicyStyle.all(policies.subList(0, 2 + seed % 8), own).values()) {
                assertTrue(earlier.distance(style.color()) >= Palette.DISTINCT, "seed " + seed);
                assertEquals(style.color(), earlier.take(style.color()));
            }
        }
    }

    @Test
    void redAndGreenCountAsAlike() {
        Palette palette = new Palette(List.of("#1f77b4"));
        assertEquals("#d62728", palette.take("#d62728"));
        assertEquals("#1f77b4", palette.take("#2ca02c"));
    }

    @Test
    void theQuickstartHasFiveClearlyDifferentColoursOnBothPages() {
        List<String> policies = List.of("k-random", "k-closest", "k-regular", "best-response", "full-mesh");
        Palette earlier = new Palette(List.of());
        PolicyStyle.all(policies, List.of()).forEach((policy, style) -> {
            assertEquals(PolicyStyle.of(policy, policies), style, "keeps its usual colour");
            assertTrue(earlier.distance(style.color()) >= 0.09, policy);
            earlier.take(style.color());
            // WCAG asks graphics for a contrast of 3 to 1.
            double luminance = Palette.luminance(style.color()) + 0.05;
            assertTrue(1.05 / luminance >= 3 && luminance / (Palette.luminance("#14181d") + 0.05) >= 3, policy);
        });
    }

    @Test
    void theCommonPoliciesKeepTheirColoursInAnyStudy() {
        List<String> common = List.of(
                "best-response",
                "k-random",
                "k-closest",
                "k-regular",
                "bounded-best-response",
                "close-random",
                "bitcoin",
                "scramble",
                "gossipsub",
                "perigee-subset",
                "full-mesh");
        List<String> policies =
                new ArrayList<>(ScenarioRegistries.standard().policies().names());
        for (int seed = 0; seed < 20; seed++) {
            Collections.shuffle(policies, new Random(seed));
            PolicyStyle.all(policies.subList(0, policies.size() - 2 * seed), List.of())
                    .forEach((policy, style) -> {
                        if (common.contains(policy)) {
                            assertEquals(PolicyStyle.of(policy, List.of(policy)), style, policy);
                        }
                    });
        }
    }

    @Test
    void furtherCurvesDifferFromEachOtherBesideManyPolicies() {
        Map<String, PolicyStyle> given = PolicyStyle.all(
                List.copyOf(ScenarioRegistries.standard().policies().names()), List.of());
        List<String> names = List.of("flood", "gossip", "tree", "push", "pull");
        Map<String, PolicyStyle> styles = PolicyStyle.extended(given, names);
        Palette earlier = new Palette(List.of());
        names.forEach(name -> assertEquals(
                styles.get(name).color(), earlier.take(styles.get(name).color()), name));
    }
}
