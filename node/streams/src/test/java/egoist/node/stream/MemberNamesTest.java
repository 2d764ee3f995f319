package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.address.NameAdvice;
import egoist.node.identity.GlobalId;
import egoist.node.monitor.Namesakes;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A name must refer to one member, whatever names other members claim. */
class MemberNamesTest {
    private static final GlobalId FIRST = new GlobalId(0x1111_0000_0000_0000L, 1);
    private static final GlobalId SECOND = new GlobalId(0x2222_0000_0000_0000L, 2);

    @TempDir
    private Path directory;

    private final List<Member> members = new ArrayList<>();

    private void member(GlobalId id, String name, Member.State state) {
        members.removeIf(member -> member.id().equals(id.toString()));
        members.add(new Member(id.toString(), name, "127.0.0.1:1", state, false, 1, 1, "udp"));
    }

    private MemberNames names() {
        return new MemberNames(() -> members, id -> null, new NameMemory(directory.resolve("names")), List::of);
    }

    private static StreamFailure failure(MemberNames names, String name) {
        return assertThrows(StreamFailure.class, () -> names.find(name));
    }

    @Test
    void aPinnedNameCannotBeTakenOverUntilItIsUnpinned() throws IOException {
        member(FIRST, "db1", Member.State.ALIVE);
        assertEquals(FIRST, names().find("db1"));
        member(FIRST, "db1", Member.State.LEFT);
        member(SECOND, "db1", Member.State.ALIVE);
        StreamFailure taken = failure(names(), "db1");
        assertEquals(StreamFailure.Reason.ANOTHER_MEMBER, taken.reason());
        assertTrue(String.valueOf(taken.getMessage()).contains("members --forget db1"), taken.getMessage());
        assertFalse(names().isCalled(SECOND, "db1"), "nor may it do what db1 may");
        assertEquals(SECOND, names().find("2222"), "digits of the id always work");
        assertTrue(names().forget("db1"));
        assertFalse(names().forget("db1"));
        assertEquals(SECOND, names().find("db1"));
        assertTrue(names().isCalled(SECOND, "db1"));
    }

    @Test
    void aSourceKeepsItsNameBeforeItIsListedAndAfterItHasLeft() {
        Audience rule = Audience.parse("db1");
        MemberNames first = names();
        assertTrue(first.admitsSource(rule, FIRST, "db1"));
        first.save();
        member(FIRST, "db1", Member.State.LEFT);
        assertTrue(names().admitsSource(rule, FIRST, "db1"));
        assertEquals("db1", names().sourceName(FIRST, "db1"));
        assertFalse(names().admits(rule, FIRST), "a member that has left opens no streams");
        assertFalse(names().admitsSource(rule, SECOND, "db1"), "the name is pinned");
        assertEquals(SECOND.toString(), names().sourceName(SECOND, "db1"));

        member(SECOND, "db2", Member.State.ALIVE);
        assertFalse(names().admitsSource(Audience.parse("db2"), FIRST, "db2"), "a live member has precedence");
    }

    @Test
    void aSharedNameRefersToThePinnedMember() throws IOException {
        member(FIRST, "db1", Member.State.ALIVE);
        member(SECOND, "db1", Member.State.ALIVE);
        assertEquals(
                StreamFailure.Reason.AMBIGUOUS_NAME, failure(names(), "db1").reason());
        assertFalse(names().isCalled(FIRST, "db1"));
        member(SECOND, "db2", Member.State.ALIVE);
        assertTrue(names().isCalled(FIRST, "db1"));
        member(SECOND, "db1", Member.State.ALIVE);
        assertEquals(FIRST, names().find("db1"));
        assertTrue(Namesakes.among(members).get(0).startsWith("2 members are called db1: "));
    }

    @ParameterizedTest
    @CsvSource({"22 to laptop,,nobody", "53/udp to LAPTOP,,nobody", ",2222 -> other:22 or laptop:22,nobody", ",,laptop"
    })
    void aRuleBindsANameBeforeItIsUsed(@Nullable String expose, @Nullable String forward, String relay) {
        StreamRules rules = StreamRules.of(
                Objects.toString(expose, ""), Objects.toString(forward, ""), "", relay, StreamRules.Limits.USUAL);
        MemberNames names = names();
        names.bind(rules);
        member(FIRST, "Laptop", Member.State.ALIVE);
        names.bind(rules);
        member(SECOND, "laptop", Member.State.ALIVE);
        for (Member.State state : List.of(Member.State.ALIVE, Member.State.FAILED, Member.State.LEFT)) {
            member(FIRST, "Laptop", state);
            names().bind(rules);
            assertFalse(names().isCalled(SECOND, "laptop"), state.label());
            assertEquals(state != Member.State.LEFT, names().isCalled(FIRST, "laptop"));
            assertEquals(state != Member.State.ALIVE, names().problem("laptop").isPresent());
            assertEquals(NameAdvice.TAKEN, names().refusalText(SECOND));
            assertEquals("", names().refusalText(FIRST));
        }
    }

    @Test
    void aForgottenNameDoesNotReturnToItsFailedOwner() throws IOException {
        MemberNames names = names();
        member(FIRST, "db1", Member.State.ALIVE);
        names.find("db1");
        member(FIRST, "db1", Member.State.FAILED);
        assertEquals(Optional.empty(), names.replacement("db1"));
        assertTrue(names.forget("db1"));
        assertEquals(FIRST, names.find("db1"));
        member(SECOND, "db1", Member.State.ALIVE);
        assertEquals(SECOND, names.find("db1"));
    }

    @Test
    void theAdviceQuotesANameForTheShell() {
        assertEquals("'egoist node members --forget zürich-1'", NameAdvice.forget("zürich-1"));
        assertEquals("'egoist node members --forget=\"-a (b)\"'", NameAdvice.forget("-a (b)"));
        assertEquals("egoist node members --forget 'a $(b)'", NameAdvice.forget("a $(b)"));
    }

    @Test
    void certifiedNamesOverrideClaimedNames() throws IOException {
        member(FIRST, "db1", Member.State.ALIVE);
        member(SECOND, "db1", Member.State.ALIVE);
        Map<GlobalId, String> certified = Map.of(FIRST, "web1", SECOND, "db1");
        MemberNames names =
                new MemberNames(() -> members, certified::get, new NameMemory(directory.resolve("unused")), List::of);
        assertEquals(SECOND, names.find("db1"));
        assertEquals(FIRST, names.find("web1"));
        assertFalse(names.isCalled(FIRST, "db1"));
        assertTrue(names.isCalled(SECOND, "db1"));
        assertFalse(directory.resolve("unused").toFile().exists());
    }

    @Test
    void aNameOfHexDigitsAdmitsThatMemberAlone() {
        member(FIRST, "guest", Member.State.ALIVE);
        member(SECOND, "1111", Member.State.ALIVE);
        assertFalse(names().isCalled(FIRST, "1111"));
        member(SECOND, "1111", Member.State.LEFT);
        assertFalse(names().isCalled(FIRST, "1111"), "also when the member is away, and after a restart");
        member(SECOND, "1111", Member.State.ALIVE);
        assertTrue(names().isCalled(SECOND, "1111"));
    }

    @Test
    void aCertifiedNameOfHexDigitsDoesNotBecomeAPrefix() {
        member(FIRST, "", Member.State.ALIVE);
        member(SECOND, "", Member.State.ALIVE);
        Map<GlobalId, String> certified = Map.of(FIRST, "guest", SECOND, "1111");
        MemberNames names =
                new MemberNames(() -> members, certified::get, new NameMemory(directory.resolve("names")), List::of);
        assertTrue(names.isCalled(SECOND, "1111"));
        member(SECOND, "", Member.State.LEFT);
        assertFalse(names.isCalled(FIRST, "1111"));
    }

    @Test
    void anIdPrefixIsPinnedToItsFirstMember() throws IOException {
        GlobalId similar = new GlobalId(0x1111_ffff_0000_0000L, 3);
        member(FIRST, "a", Member.State.ALIVE);
        assertTrue(names().isCalled(FIRST, "1111"));
        member(similar, "b", Member.State.ALIVE);
        assertFalse(names().isCalled(similar, "1111"));
        assertEquals(FIRST, names().find("1111"));
        member(FIRST, "a", Member.State.LEFT);
        assertEquals(
                StreamFailure.Reason.ANOTHER_MEMBER, failure(names(), "1111").reason());
        assertTrue(names().forget("1111"));
        assertEquals(similar, names().find("1111FF"));
    }

    @Test
    void aMemberCannotTakeAnotherOnesIdAsItsName() {
        member(FIRST, "admin", Member.State.ALIVE);
        member(SECOND, FIRST.toString(), Member.State.ALIVE);
        assertFalse(names().isCalled(SECOND, FIRST.toString()));
        assertTrue(names().isCalled(FIRST, FIRST.toString()));
        member(SECOND, "11110000", Member.State.ALIVE);
        assertFalse(names().isCalled(SECOND, "11110000"));
        assertEquals(SECOND.toString(), names().verifiedName(SECOND));
        member(SECOND, "guest", Member.State.ALIVE);
        assertTrue(names().isCalled(FIRST, "11110000"));
        member(SECOND, "11110000", Member.State.ALIVE);
        assertTrue(names().isCalled(FIRST, "11110000"), "once it is pinned");
    }

    @Test
    void aShortPinnedPrefixIsAmbiguousOnceAMemberHasThatName() {
        member(FIRST, "guest", Member.State.ALIVE);
        assertTrue(names().isCalled(FIRST, "1111"));
        member(SECOND, "1111", Member.State.ALIVE);
        assertFalse(names().isCalled(FIRST, "1111"));
        assertFalse(names().isCalled(SECOND, "1111"));
        assertTrue(names().problem("1111").orElseThrow().contains("write the whole id"));
    }

    @ParameterizedTest
    @CsvSource({
        "Annas-Laptop,annas-laptop",
        "DB1,db1",
        "zürich,ZÜRICH",
        "zürich,zu\u0308rich",
        "Zürich,xn--zrich-kva",
        "Москва,москва",
        "ΟΔΟΣ,οδοσ",
        "東京,xn--1lqs71d"
    })
    void namesMatchInAnyCaseAndScript(String name, String asked) throws IOException {
        member(FIRST, name, Member.State.ALIVE);
        assertEquals(FIRST, names().find(asked));
        member(SECOND, asked, Member.State.ALIVE);
        assertFalse(names().isCalled(SECOND, asked), "another spelling does not evade the pin");
        assertTrue(names().forget(asked));
    }

    @Test
    void membersWhoseNamesDifferInCaseKeepThem() throws IOException {
        member(FIRST, "db1", Member.State.ALIVE);
        member(SECOND, "DB1", Member.State.ALIVE);
        assertEquals(FIRST, names().find("db1"));
        assertFalse(names().isCalled(FIRST, "DB1"));
        assertEquals(SECOND, names().find("DB1"));
    }

    @Test
    void aMistypedNameSuggestsTheNearest() {
        member(FIRST, "db1", Member.State.ALIVE);
        assertEquals(
                "no member is called db7; did you mean 'db1'?",
                failure(names(), "db7").getMessage());
    }

    @Test
    void aMemberThatIsOnlyStoredIsNotTakenForAMisspelling() {
        members.add(new Member("0".repeat(32), "nas2", "", Member.State.ALIVE, false, -1, -1, "none"));
        MemberNames names = new MemberNames(
                () -> members,
                id -> null,
                new NameMemory(directory.resolve("names")),
                () -> List.of("nas1", "printer"));
        assertEquals(
                "no member is called NAS1 now: it has left, or is out of reach",
                names.problem("NAS1").orElseThrow());
        assertEquals(
                "no member is called printr; did you mean 'printer'?",
                names.problem("printr").orElseThrow());
    }
}
