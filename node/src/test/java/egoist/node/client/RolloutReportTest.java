package egoist.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.identity.Deployment;
import egoist.node.wire.DeployedLinks;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class RolloutReportTest {
    private static final Deployment SECOND = Deployment.of(
            DeployedLinks.newBuilder().setNumber(2).setCostBefore(1000).build(), ByteString.EMPTY);

    private static ObjectNode overlay(String state, int number, String stage) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("metric", "delay");
        document.putArray("members")
                .addObject()
                .put("id", "1")
                .put("name", "far")
                .put("supported", true)
                .put("alive", state.equals("alive"))
                .put("left", state.equals("left"))
                .put("number", number)
                .put("stage", stage);
        return document;
    }

    /** An empty state before stands for {@code --check}. */
    @ParameterizedTest
    @CsvSource({
        "alive, silent, 1, switched, true, out of reach since it was signed: far",
        "alive, silent, 2, switched, true, out of reach since it was signed: far",
        "alive, left, 2, waiting, false, absent: far",
        "silent, silent, 1, switched, false, absent: far",
        "silent, silent, 2, switched, true, out of reach since it was signed: far",
        ", silent, 1, switched, false, absent: far",
        ", silent, 2, waiting, true, out of reach since it was signed: far",
        ", silent, 2, switched, false, switched: far (now out of reach)"
    })
    void aMemberThatVanishesAfterADeploymentIsNotAbsent(
            String before, String now, int number, String stage, boolean damage, String line) {
        RolloutReport report = new RolloutReport(
                SECOND, overlay(now, number, stage), before == null ? null : overlay(before, 1, "switched"));
        StringWriter text = new StringWriter();
        report.print(new PrintWriter(text, true), Duration.ZERO);
        assertTrue(text.toString().startsWith(line), text::toString);
        assertEquals(line.contains("out of reach"), text.toString().contains("without the members"), text::toString);
        assertEquals(damage, report.damage().isPresent());
    }

    @ParameterizedTest
    @CsvSource({
        "150, 0, '0.8 ms now, one way (-20.0 % so far) The links are still settling. Run ''egoist node deploy --check'' in 3 minutes.'",
        "0, 0, '0.8 ms now, one way (-20.0 %)'",
        "0, 700, '0.8 ms now, one way; 0.7 ms when it had settled (-30.0 %)'"
    })
    void theGainIsFinalOnlyWhenThePolicyHasHadItsEpochs(int secondsLeft, int settledCost, String end) {
        ObjectNode now = overlay("alive", 2, "switched").put("meanCost", 800);
        if (settledCost > 0) {
            now.put("settledCost", settledCost);
        }
        StringWriter text = new StringWriter();
        new RolloutReport(SECOND, now, null).print(new PrintWriter(text, true), Duration.ofSeconds(secondsLeft));
        assertTrue(text.toString().replaceAll("\\s+", " ").strip().endsWith(end), text::toString);
    }

    @Test
    void onlyPathsThatWereThereBeforeGoMissing() {
        ObjectNode now = overlay("alive", 2, "switched").put("missingPaths", 5);
        assertEquals(Optional.empty(), new RolloutReport(SECOND, now, now).damage());
        assertEquals(
                Optional.of("2 paths went missing after this deployment"),
                new RolloutReport(SECOND, now, now.deepCopy().put("missingPaths", 3)).damage());
        assertTrue(new RolloutReport(SECOND, now, null).damage().isPresent());
    }
}
