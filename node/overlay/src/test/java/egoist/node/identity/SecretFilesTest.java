package egoist.node.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A secret file that cannot be used is named, and hides no change in another. */
class SecretFilesTest {
    private static final GlobalId ONE = new GlobalId(1, 1);
    private static final GlobalId TWO = new GlobalId(2, 2);

    @TempDir
    private Path directory;

    private static void assertNames(Credentials.Reloaded reloaded, Path... files) {
        assertEquals(files.length, reloaded.problems().size(), reloaded::toString);
        for (int i = 0; i < files.length; i++) {
            String message = String.valueOf(reloaded.problems().get(i).getMessage());
            assertTrue(message.contains(files[i].toString()), message);
        }
    }

    @Test
    void keysAndTheDenyListAreReadOnTheirOwn() throws Exception {
        Path keys = Files.writeString(directory.resolve("overlay.key"), "the first of several keys");
        Path list = Files.writeString(directory.resolve("deny-list"), "");
        Credentials node =
                Credentials.sharedKey(Identity.selfSigned("n", "o"), OverlayKeys.from(keys), DenyList.from(list));

        Files.writeString(keys, "the second of several keys", StandardCharsets.UTF_16);
        Files.writeString(list, ONE + "\n");
        assertNames(node.reloadEach(true), keys);
        assertTrue(node.denyList().denies(ONE));

        Files.writeString(keys, "the second of several keys");
        Files.writeString(list, "laptop\n" + TWO + "\n");
        Credentials.Reloaded reloaded = node.reloadEach(true);
        assertNames(reloaded, list);
        assertEquals(new Credentials.Changes(1, 2), reloaded.changes(), "a typo neither readmits nor hides an id");

        Files.delete(keys);
        Files.delete(list);
        assertNames(node.reloadEach(true), keys, list);
        assertTrue(node.denyList().denies(ONE));
    }

    @Test
    void aBrokenKeyStoreDoesNotKeepAnAuthorityTrusted() throws Exception {
        CertificateAuthority own = CertificateAuthority.create("o", Duration.ofDays(9));
        Path trusted = directory.resolve("ca.crt");
        CertificateAuthority.create("o", Duration.ofDays(9)).writeCertificate(trusted);
        own.addCertificate(trusted);
        Path store = directory.resolve("n.p12");
        own.issue("n", Duration.ofDays(1)).store(store, new char[0]);
        Credentials node = Credentials.certified(new CertificateFiles("o", store, null, trusted), DenyList.empty());

        Files.writeString(store, "half a file");
        own.writeCertificate(trusted);
        assertNames(node.reloadEach(true), store);
        assertEquals(List.of(own.certificate()), node.authorities());
        Files.writeString(trusted, "half a file");
        assertNames(node.reloadEach(true), trusted, store);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aDenyListMayComeFromAnyEditor(String encoding) throws IOException {
        String text = "\uFEFF" + ONE + "\u00A0 # Zoë's laptop\r\n\r\n# " + TWO + "\r\n";
        DenyList list = DenyList.from(Files.writeString(directory.resolve("list"), text, Charset.forName(encoding)));
        assertTrue(list.denies(ONE));
        assertFalse(list.denies(TWO));
    }
}
