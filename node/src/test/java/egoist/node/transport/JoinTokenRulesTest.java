package egoist.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.cli.UserError;
import egoist.node.fleet.Invitation;
import egoist.node.fleet.JoinKey;
import egoist.node.identity.AuthorityFolder;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.CertificateFiles;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.JoinRequest;
import egoist.node.identity.RenewalIssuer;
import egoist.node.identity.RevocationStore;
import egoist.node.wire.Redemption;
import egoist.node.wire.Redemption.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a one-off token admits, for how long, and what withdraws it. */
@Tag("slow")
class JoinTokenRulesTest extends JoinTokenFixture {
    @Test
    void aTokenLastsForAWeekButItsKeyCanStillFetchTheCertificate() throws Exception {
        Invitation.OneOff used = invite("laptop", null);
        Invitation.OneOff late = invite("desktop", null);
        now = now.plus(Duration.ofDays(7)).minusSeconds(2);
        Identity member = join(used, "a");
        assertTrue(CertificateAuthority.isRenewable(member.certificate()));
        assertEquals(
                365,
                Duration.between(
                                now.minusSeconds(1),
                                member.certificate().getNotAfter().toInstant())
                        .toDays());
        now = now.plusSeconds(4);
        restart();
        assertRefused(late, "b", "the token expired at");
        assertRefused(used, "b", "used already");
        assertEquals(member.certificate(), join(used, "a").certificate());
        assertEquals(
                List.of(), RevocationStore.read(data(), List.of(authority.certificate())), "a new name needs no list");
    }

    @Test
    void aGuestsTermCountsFromTheInvitation() throws Exception {
        Invitation.OneOff token = invite("guest", Duration.ofDays(2));
        assertEquals(
                now.plus(Duration.ofDays(2)).getEpochSecond(),
                token.ticket().expiry().getEpochSecond());
        now = now.plus(Duration.ofDays(1));
        X509Certificate guest = join(token, "a").certificate();
        assertEquals(token.ticket().expiry(), guest.getNotAfter().toInstant());
        assertFalse(CertificateAuthority.isRenewable(guest));
    }

    @Test
    void aRemovalWithdrawsATokenEvenIfTheClockWasSetBack() throws Exception {
        Invitation.OneOff token = invite("laptop", null);
        now = now.minus(Duration.ofMinutes(10));
        try (AuthorityFolder records = records()) {
            records.remove("Laptop");
        }
        assertRefused(token, "a", "withdrawn");
        assertFalse(isRevoked(join(invite("laptop", null), "a")));
    }

    private Redemption keep(Invitation.OneOff token, Identity member) throws GeneralSecurityException {
        return ask(keepRequest(token, member));
    }

    private static Redemption keepRequest(Invitation.OneOff token, Identity member) throws GeneralSecurityException {
        return JoinRequest.signToKeep(token.issued().identity(), member, member.certificate(), OVERLAY)
                .message();
    }

    @Test
    void aMemberSpendsTokensWithoutGrowingTheRecords() throws Exception {
        Identity member = join(invite("laptop", null), "a");
        List<Invitation.OneOff> spent = new ArrayList<>();
        for (int pass = 0; pass < 5; pass++) {
            spent.add(invite("laptop", null));
            assertEquals(Outcome.KEPT, keep(spent.get(pass), member).getOutcome());
            restart();
        }
        assertRefused(spent.get(4), "b", "used already");
        assertRefused(spent.get(0), "b", "withdrawn");
        assertEquals(1, RenewalIssuer.recorded(data()).size());
        assertEquals(List.of(), RevocationStore.read(data(), List.of(authority.certificate())));
        try (AuthorityFolder records = records()) {
            assertEquals(1, records.tickets().size());
        }
        Files.delete(data().resolve("spent.crt"));
        assertRefused(spent.get(3), "b", "used already");
    }

    @Test
    void onlyTheNamesMemberKeepsItsKeyAndAForwarderCannotMakeItReplaceItself() throws Exception {
        Identity earlier = join(invite("laptop", null), "a");
        Identity member = join(invite("laptop", null), "b");
        Invitation.OneOff token = invite("laptop", null);
        Identity stranger =
                CertificateAuthority.create(OVERLAY, Duration.ofDays(1)).issue("laptop", Duration.ofDays(1));
        for (Identity other : List.of(earlier, gatewayKey, stranger)) {
            assertEquals(Outcome.NOT_A_MEMBER, keep(token, other).getOutcome());
        }
        Redemption stripped =
                keepRequest(token, member).toBuilder().clearCertificate().build();
        assertThrows(GeneralSecurityException.class, () -> founder.renewals.redeem(stripped));
        assertFalse(isRevoked(member));
        join(token, "c");
    }

    @Test
    void anExpiredMemberGetsANewCertificateForItsKey() throws Exception {
        Identity member = join(invite("laptop", null), "a");
        now = now.plus(Duration.ofDays(366));
        Redemption request = keepRequest(invite("laptop", null), member);
        X509Certificate renewed =
                JoinRequest.certificate(await(founder.renewals.redeem(request)).getCertificate());
        renewed.checkValidity(Date.from(now));
        assertEquals(member.id(), Identity.idIn(renewed));
        assertFalse(isRevoked(member));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTokenFromAFastClockHarmsNobodyAndCanBeWithdrawn(boolean byRemoval) throws Exception {
        Identity member = join(invite("camera", null), "a");
        now = now.plus(Duration.ofDays(30));
        Invitation.OneOff early = invite("camera", null);
        now = now.minus(Duration.ofDays(30));
        assertEquals(Outcome.FAILED, ask(request(early)).getOutcome());
        assertThrows(IOException.class, () -> invite("camera", null));
        try (AuthorityFolder records = records()) {
            if (byRemoval) {
                RevocationStore.write(data(), records.remove("camera"));
            } else {
                assertEquals(1, records.withdraw("camera"));
            }
        }
        assertEquals(byRemoval, isRevoked(member));
        assertFalse(isRevoked(join(invite("camera", null), "b")));
        now = now.plus(Duration.ofDays(31));
        assertRefused(early, "c", "withdrawn");
    }

    /** The member may start from any backup, so it presents any of its certificates. */
    @Test
    void noCertificateOutlastsTheLatestTerm() throws Exception {
        Random random = new Random(1);
        List<Identity> all = new ArrayList<>(List.of(join(invite("laptop", null), "first")));
        Set<Outcome> outcomes = new HashSet<>();
        for (int round = 0; round < 30; round++) {
            now = now.plus(Duration.ofHours(2 + random.nextInt(200)));
            Invitation.OneOff token = invite("laptop", Duration.ofDays(1 + random.nextInt(60)));
            Identity presented = all.get(Math.max(0, all.size() - 1 - random.nextInt(2)));
            Redemption answer = await(founder.renewals.redeem(keepRequest(token, presented)));
            outcomes.add(answer.getOutcome());
            all.add(
                    answer.getOutcome() == Outcome.KEPT
                            ? token.ticket()
                                    .member(
                                            presented,
                                            JoinRequest.certificate(answer.getCertificate()),
                                            List.of(authority.certificate()))
                            : join(token, "machine" + round));
            Instant end = token.ticket().memberEnd(now);
            for (Identity one : all) {
                assertTrue(
                        !one.certificate().getNotAfter().toInstant().isAfter(end) || isRevoked(one), "round " + round);
            }
            assertFalse(isRevoked(all.get(all.size() - 1)));
        }
        assertEquals(Set.of(Outcome.KEPT, Outcome.NOT_A_MEMBER), outcomes);
    }

    @Test
    void thePermanentCertificateOfAMemberThatHasBecomeAGuestIsNotRenewed() throws Exception {
        Identity member = join(invite("laptop", null), "a");
        now = now.plus(Duration.ofDays(360));
        Identity founderKey = CertificateFiles.identity(directory.resolve("founder.p12"), null);
        assertNotNull(founder.verifier.renewal().issue(founderKey.certificate()));
        Redemption request = keepRequest(invite("laptop", Duration.ofDays(10)), member);
        assertEquals(Outcome.KEPT, await(founder.renewals.redeem(request)).getOutcome());
        assertNull(founder.verifier.renewal().issue(member.certificate()));
    }

    @ParameterizedTest
    @ValueSource(ints = {-20_000 * 24, -48, -2, 0, 2, 48, 30 * 24, 20_000 * 24})
    void aWithdrawalUnderAWrongClockEndsTheTokenAndBlocksNothing(int hoursAhead) throws Exception {
        join(invite("camera", null), "a");
        Identity member = join(invite("camera", null), "b");
        Invitation.OneOff spare = invite("camera", null);
        now = now.plus(Duration.ofHours(hoursAhead));
        try (AuthorityFolder records = records()) {
            records.withdraw("Camera");
        }
        now = now.minus(Duration.ofHours(hoursAhead));
        try (AuthorityFolder records = records()) {
            assertEquals(List.of(), records.unusedTickets());
        }
        assertRefused(spare, "c", "withdrawn");
        Invitation.OneOff next = invite("camera", null);
        assertRefused(spare, "c", "withdrawn");
        assertFalse(isRevoked(member));
        now = now.plus(Duration.ofDays(3));
        assertFalse(isRevoked(join(next, "d")));
    }

    @Test
    void aRemovalThatHasMissedTheRedemptionStillRevokesTheMember() throws Exception {
        Invitation.OneOff token = invite("laptop", null);
        try (AuthorityFolder records = records()) {
            now = now.plus(Duration.ofMinutes(5));
            Identity member = join(token, "a");
            now = now.minus(Duration.ofMinutes(5));
            RevocationStore.write(data(), records.remove("laptop"));
            assertTrue(isRevoked(member));
        }
    }

    @Test
    void aUsedTokenWithdrawsEarlierOnesButNotLaterOnes() throws Exception {
        List<Invitation.OneOff> tokens =
                List.of(invite("laptop", null), invite("laptop", null), invite("laptop", null));
        Identity second = join(tokens.get(1), "b");
        assertRefused(tokens.get(0), "a", "withdrawn");
        now = now.plusSeconds(60);
        Identity renewed;
        try (AuthorityFolder records = records()) {
            renewed = records.renew(second, null);
        }
        Identity third = join(tokens.get(2), "c");
        assertTrue(isRevoked(second) && isRevoked(renewed));
        assertRefused(tokens.get(1), "b", "withdrawn");
        assertFalse(isRevoked(third));
    }

    @Test
    void aRefusalDoesNotAdviseToRepeatAndKeepsAGuestAGuest() throws Exception {
        Invitation.OneOff token = invite("guest", Duration.ofDays(2));
        assertThrows(Crash.class, () -> join(token, "a", gateway, 1));
        join(token, "b");
        JoinKey key = new JoinKey(token, OVERLAY, directory.resolve("a/node.yaml"));
        StringWriter notes = new StringWriter();
        PrintWriter err = new PrintWriter(notes, true);
        UserError refusal =
                assertThrows(UserError.class, () -> key.redeem((request, sending) -> ask(request.message()), err));
        assertTrue(refusal.getMessage().endsWith("--for guest --days DAYS'"), refusal::getMessage);
        key.noteIfKept(err);
        assertEquals("", notes.toString());
        assertTrue(key.exists(), "a forwarding member may have made up the refusal");
    }

    @Test
    void aTicketIsNoMembershipAndAForwarderCannotChangeTheKey() throws Exception {
        Invitation.OneOff token = invite("laptop", null);
        Credentials member = Credentials.certified(gatewayKey, authority.certificate(), DenyList.empty());
        assertThrows(
                CertificateException.class,
                () -> member.trust(OVERLAY).check(token.ticket().certificate()));
        Redemption honest = request(token);
        Redemption own = request(token);
        for (Redemption changed : List.of(
                own.toBuilder().setTicketSignature(honest.getTicketSignature()).build(),
                own.toBuilder().setKeySignature(honest.getKeySignature()).build(),
                own.toBuilder().setPublicKey(ByteString.EMPTY).build(),
                own.toBuilder()
                        .setTicket(ByteString.copyFrom(gatewayKey.certificate().getEncoded()))
                        .build())) {
            assertThrows(GeneralSecurityException.class, () -> founder.renewals.redeem(changed));
        }
        CertificateAuthority other = CertificateAuthority.create(OVERLAY, Duration.ofDays(1));
        Identity foreign =
                other.invite("laptop", now, now.plusSeconds(60), token.ticket().terms());
        assertEquals(
                Outcome.WITHDRAWN,
                ask(JoinRequest.sign(foreign, gatewayKey, OVERLAY).message()).getOutcome());
        assertEquals(Outcome.ADMITTED, ask(honest).getOutcome());
    }
}
