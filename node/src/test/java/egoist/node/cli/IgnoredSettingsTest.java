package egoist.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoredSettingsTest {
    @ParameterizedTest
    @CsvSource({"delay, true", "load, false", "bandwidth, false"})
    void settingsForDelaysApplyOnlyToDelaysAndOtherwiseCauseAWarning(String metric, boolean apply) {
        List<String> settings = List.of(
                "security.insecure=true",
                "metric=" + metric,
                "protocol.audit=coordinates",
                "protocol.path-probe=5s",
                "policy={policy: best-response, validation: 50ms}");
        NodeConfig config = ConfigSource.valid(new NodeConfigReader(Map.of()).read(null, GivenSetting.sets(settings)));
        assertEquals(apply, config.recipe().protocol().containsKey("audit"));
        assertEquals(apply, config.recipe().policyParameters().containsKey("validation"));
        assertEquals(apply, config.recipe().config().triesPaths());
        List<String> warnings = IgnoredSettings.underMetric(config);
        assertEquals(apply ? 0 : 3, warnings.size(), warnings.toString());
    }

    @ParameterizedTest
    @CsvSource({"partial, patience: 4, full", "partial, indirect-probes: 1, full", "full, view-size: 20, partial"})
    void aSettingOfTheOtherViewIsNamed(String view, String setting, String other) {
        for (String chosen : List.of(view, other)) {
            List<String> settings = List.of(
                    "security.insecure=true", "protocol.view=" + chosen, "protocol." + setting.replace(": ", "="));
            NodeConfig config =
                    ConfigSource.valid(new NodeConfigReader(Map.of()).read(null, GivenSetting.sets(settings)));
            String warning = "'protocol." + setting + "' is ignored: it applies only to " + other + " views";
            assertEquals(chosen.equals(view) ? List.of(warning) : List.of(), IgnoredSettings.of(config));
        }
    }

    @ParameterizedTest
    @CsvSource({"5, true", "1, true", "5%, false", "500%, false", "0.05, false"})
    void aBareShareOfOneOrMoreCausesAWarning(String value, boolean warns) {
        List<String> settings = List.of("security.insecure=true", "protocol.announce-change=" + value);
        NodeConfig config = ConfigSource.valid(new NodeConfigReader(Map.of()).read(null, GivenSetting.sets(settings)));
        String warning = "'protocol.announce-change: N' means N00%; write N% or N00%".replace("N", value);
        assertEquals(warns ? List.of(warning) : List.of(), IgnoredSettings.underMetric(config));
    }

    @ParameterizedTest
    @CsvSource({"protocol.filter, 4", "protocol.source, coordinates"})
    void aSettingThatIsRefusedUnderAnotherMetricIsTheOneThatIsMarked(String key, String value) {
        List<String> settings =
                List.of("security.insecure=true", "metric=load", "protocol.refresh=100s", key + "=" + value);
        List<Problem> problems = new NodeConfigReader(Map.of())
                .read(null, GivenSetting.sets(settings))
                .problems();
        assertEquals(List.of(key), problems.stream().map(Problem::path).toList());
    }
}
