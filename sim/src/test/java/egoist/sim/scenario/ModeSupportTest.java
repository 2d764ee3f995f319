package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the table of supported settings with the manual and with what the reader does. */
@Tag("slow")
class ModeSupportTest {
    private static final ScenarioReader READER = new ScenarioReader();

    /** The benchmark is left out of the manual's table, where it would appear in nearly every row. */
    private static final Set<RunKind> SHOWN = EnumSet.complementOf(EnumSet.of(RunKind.FLOOD));

    @Test
    void theManualHasTheTable() throws IOException {
        Path page = Path.of("docs/reference/mode-support.md");
        String text = Files.readString(page);
        StringBuilder expected = new StringBuilder(text.substring(0, text.indexOf("-->")))
                .append("-->\n\n| setting | refused in | ignored in | why it is refused |\n|---|---|---|---|\n");
        for (ModeRow row : ModeSupport.rows()) {
            String refused = kinds(row, "refused");
            String ignored = kinds(row, "ignored");
            String reasons = SHOWN.stream()
                    .filter(row.refusals::containsKey)
                    .map(row.refusals::get)
                    .distinct()
                    .collect(Collectors.joining("; "));
            if (!refused.isEmpty() || SHOWN.stream().anyMatch(row.notes::containsKey)) {
                expected.append("| " + String.join(" | ", row.title, refused, ignored, reasons) + " |\n");
            }
        }
        if ("write".equals(System.getProperty("egoist.golden"))) {
            Files.writeString(page, expected);
        }
        assertEquals(expected.toString(), Files.readString(page), "run this test with -Degoist.golden=write");
    }

    private static String support(ModeRow row, RunKind kind) {
        if (row.refusals.containsKey(kind)) {
            return "refused";
        }
        return row.notes.containsKey(kind) ? "ignored" : row.general == null ? "yes" : support(row.general, kind);
    }

    private static String kinds(ModeRow row, String support) {
        return SHOWN.stream()
                .filter(kind -> support(row, kind).equals(support))
                .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        65535 peers        | peers=65536
        64 links           | k=65
        `groups`           | groups.g.count=1
        `churn`            | churn=exponential
        `churn`            | groups.g={count: 1, churn: exponential}
        `misbehaviour`     | misbehaviour={share: 0.1, cost-factor: 2}
        misbehaviour.hide  | misbehaviour={share: 0.1, hide: 1}
        `misbehaviour`     | misbehaviour={share: 0.1, relay: false}
        `displace`         | misbehaviour={share: 0.1, deny: 1}
        misbehaviour.audit | misbehaviour={share: 0.1, hide: 1, audit: far-end}
        policies other     | policies=close-random
        all links          | policies=best-response
        all links          | groups.g={count: 1, policy: eclipse-attacker}
        all pairs          | policies=mercury
        scores deliveries  | policies=perigee-subset
        with `budget-kbps` | policies={policy: close-random, budget-kbps: 1}
        with `budget-kbps` | groups.g={count: 1, policy: {policy: bounded-best-response, budget-kbps: 1}}
        below the traffic  | policies={policy: bounded-best-response, budget-kbps: 0.5}
        metrics other      | metric=load
        bandwidth          | metric=bandwidth
        `loss`             | network.loss=0.1
        `faults`           | faults=loss
        `drift`            | faults=drift
        `hidden`           | faults=hidden
        `reorder`          | faults=reorder
        with uplinks       | messages={rate: 1, forwarding: flood, uplink-mbps: 5}
        above 16           | messages={rate: 1, forwarding: flood, kbytes: 17}
        `applications`     | applications=graph
        the default        | messages={rate: 1, forwarding: flood}
        `messages.repair: false` | messages={rate: 1, forwarding: turbine, repair: false}
        tree               | messages={rate: 1, forwarding: tree}
        pieces             | messages={rate: 1, forwarding: gossipsub, repair: true}
        pieces             | messages={rate: 1, forwarding: turbine, repair: true}
        downlinks          | messages={rate: 1, forwarding: flood, downlink-mbps: 0.5}
        shared             | messages={rate: 1, forwarding: flood, sending: shared}
        slow-start         | messages={rate: 1, forwarding: flood, slow-start: true}
        view: partial      | protocol.view=partial
        `filter`           | protocol.filter=10
        `filter`           | protocol.audit=far-end
        keep-alive         | protocol.keep-alive=0s
        and repair         | protocol.refresh=10s
        keys of `game`     | game.epochs=3
        workload           | workload=flood
        """)
    void theReaderDoesWhatTheTableSays(String title, String setting) {
        ModeRow row = ModeSupport.rows().stream()
                .filter(each -> each.title.contains(title))
                .findFirst()
                .orElseThrow();
        for (RunKind kind : RunKind.values()) {
            String text = "peers: 70\nk: 2\nseeds: 1\npolicies: k-random\n"
                    + switch (kind) {
                        case GAME -> "mode: game";
                        case PROTOCOL -> "mode: protocol";
                        case PARTIAL -> "mode: protocol\nprotocol: {view: partial}";
                        case LIVE -> "mode: live";
                        case SOCKETS -> "mode: live\nprotocol: {view: partial}";
                        case FLOOD -> "mode: protocol\nworkload: flood";
                    };
            // A game spreads messages only without repair.
            boolean alone =
                    kind == RunKind.GAME && setting.startsWith("messages") && !title.matches("pieces|the default");
            List<String> settings = alone ? List.of(setting, "messages.repair=false") : List.of(setting);
            Checked<Sweep> read = READER.readSweep(Path.of("s.yaml"), text, settings, Path.of(""));
            String said = read.ok()
                    ? Unused.notes(read.orThrow()).toString()
                    : read.problems().stream().map(Problem::text).toList().toString();
            String outcome = said.contains(" cannot run in ")
                    ? "refused"
                    : said.contains(kind.text + " does not use") ? "ignored" : read.ok() ? "yes" : "invalid";
            assertEquals(support(row, kind), outcome, kind + ": " + said);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        E128 | mode != live or metric = delay  | mode=game,live; metric=delay,bandwidth
        E128 | mode != live or k = 2           | mode=live,game; peers=70; k=2,65
        E128 | mode != live or n = 6           | mode=live,game; peers=6,70; policies=full-mesh
        E106 | mode != game                    | mode=game,protocol; churn=pareto
        E160 | policy = k-random               | mode=protocol; protocol.view=partial; policies=k-random,chord
        E160 | mode = game                     | mode=game,protocol; protocol.view=partial; policies=k-random; groups.g={count: 1, misbehaviour: {hide: 1}}
        E105 | n = 12                          | peers=12,2000; applications={application: propagation, message-kbytes: 1000, forwarding: raptorcast}
        E101 | k < n                           | peers=6,12; k=2,8
        E101 | n = 12                          | peers=6,12; groups.g={count: 1, k: 8}
        only | metric = delay or game.filter=0 | metric=delay,load; sweep.game.filter=0,4
        """)
    void onlySelectedSimulationsAreRefused(String error, String where, String settings) {
        assertEquals("", ModesTest.errors((settings + "; where=" + where).split("; ", -1)));
        for (String all : List.of("", "; where=k > 0")) {
            String errors = ModesTest.errors((settings + all).split("; ", -1));
            assertTrue(errors.contains(error), errors);
        }
    }
}
