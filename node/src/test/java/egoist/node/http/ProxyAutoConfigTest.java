package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.Endpoint;
import egoist.node.view.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which names the proxy auto-configuration file sends through the proxy. */
class ProxyAutoConfigTest {
    private static final String ID = "2778a83c1d830151a505bde27f64485d";

    private static String script(String... names) {
        List<Member> members = Stream.of(names)
                .map(name -> new Member(
                        ID,
                        name,
                        "",
                        name.equals("denied") ? Member.State.DENIED : Member.State.ALIVE,
                        false,
                        -1,
                        -1,
                        ""))
                .toList();
        return new String(
                ProxyAutoConfig.reply(new Endpoint("::1", 1080), members).body(), StandardCharsets.UTF_8);
    }

    @Test
    void namesAreListedAsBrowsersSendThem() {
        String script = script("NAS", "Zürich", "denied");
        List<String> listed = Pattern.compile("(?m)^    \"(.*)\"")
                .matcher(script)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertEquals(List.of(ID, "nas", "xn--zrich-kva"), listed);
        assertTrue(script.contains("return \"SOCKS5 [::1]:1080; SOCKS [::1]:1080\";"), script);
    }

    @Test
    void aNameIsNeverCodeOrAnotherSite() {
        String plain = script("");
        for (String name : List.of(
                "bank.example", "bank。example", "LocalHost", "123", "0x7f", "a\"];alert(1)//", "*", "%s", "a b")) {
            assertEquals(plain, script(name), name);
        }
        assertFalse(plain.contains("\"\""), plain);
    }

    @Test
    void thereIsNoFileWithoutAProxy() {
        assertEquals(404, ProxyAutoConfig.reply(null, List.of()).status());
    }
}
