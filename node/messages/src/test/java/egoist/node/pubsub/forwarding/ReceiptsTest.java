package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.dissemination.Notice;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReceiptsTest {
    private final Receipts receipts = new Receipts();

    @Test
    void aNeighbourThatStartedLaterConfirmsOnlyWhatItHas() throws InterruptedException {
        CompletableFuture<Boolean> skipped = receipts.confirmation(1, 2);
        receipts.noticed(new Notice(0, 1, 2, 2, new long[0], 0), 2);
        assertFalse(skipped.getNow(true));

        CompletableFuture<Boolean> held = receipts.confirmation(2, 3);
        receipts.noticed(new Notice(0, 1, 2, 3, new long[] {2, 3}, 0), 3);
        assertTrue(held.getNow(false));
        assertFalse(receipts.flush(receipts.confirmation(2, 3), 3, 0), "the loss is reported once");
        assertTrue(receipts.flush(receipts.confirmation(2, 3), 3, 0));
    }

    @Test
    void aLostMessageFailsOnlyTheConfirmationsThatCoverIt() {
        CompletableFuture<Boolean> both = receipts.confirmation(0, 2);
        CompletableFuture<Boolean> second = receipts.confirmation(1, 2);
        receipts.noticed(new Notice(0, 1, 1, 2, new long[] {1, 2}, 0), 2);
        assertFalse(both.getNow(true));
        assertTrue(second.getNow(false));
        assertFalse(receipts.confirmation(0, 2).getNow(true));
        assertTrue(receipts.confirmation(1, 2).getNow(false));
    }

    @Test
    void aNeighbourThatGaveUpConfirmsNothing() {
        CompletableFuture<Boolean> lost = receipts.confirmation(0, 1);
        receipts.noticed(new Notice(0, 1, 0, 1, new long[0], 0), 1);
        assertFalse(lost.isDone());
        receipts.abandon(1);
        assertFalse(lost.getNow(true));
    }

    @Test
    void oneReceiptIsRequestedAtATimeAndOnlyForAWaitingPublisher() {
        assertFalse(receipts.claimRequest(1));
        CompletableFuture<Boolean> first = receipts.confirmation(0, 1);
        CompletableFuture<Boolean> second = receipts.confirmation(1, 2);
        assertTrue(receipts.claimRequest(1));
        assertFalse(receipts.claimRequest(2));
        receipts.confirm(1);
        assertTrue(first.getNow(false));
        assertFalse(second.isDone());
        assertTrue(receipts.claimRequest(2));
    }
}
