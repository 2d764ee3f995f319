package egoist.protocol.partialview;

/**
 * Decides whether a peer donates a link, and for how long. A donated link connects the overlay, for example across a
 * partition, instead of serving the peer's policy.
 */
final class Donations {
    /** A peer with a donated link moves it in one of so many cases, because that link may still be needed. */
    private static final int REDONATION_ODDS = 8;
    /** A policy with vectors sees the value of a donated link after this many epochs, and then takes control of it. */
    private static final int DONATED_EPOCHS = 3;

    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final Linker linker;
    private final Decisions decisions;

    /** The epochs since the latest donation. */
    private int epochs;

    Donations(PartialPeerContext self, NeighbourLinks table, Linker linker, Decisions decisions) {
        this.self = self;
        this.table = table;
        this.linker = linker;
        this.decisions = decisions;
    }

    /** Donates a link to a peer, if one can be spared now. */
    void offer(int peer) {
        if (!mayDonateTo(peer)) {
            return;
        }
        if (!self.talks) { // a round takes the links as they are at its end
            decisions.cancel();
        }
        linker.donate(peer, decisions.height(), decisions.hasUnusedSlot());
        epochs = 0;
    }

    private boolean mayDonateTo(int peer) {
        return !linker.isOpening()
                && !table.has(table.find(peer), NeighbourLinks.CARRYING)
                && (table.count(NeighbourLinks.DONATED) == 0
                        || decisions.hasUnusedSlot()
                        || self.random.nextInt(REDONATION_ODDS) == 0);
    }

    /** Counts an epoch of a policy that searches by vectors. */
    void nextEpoch() {
        if (++epochs == DONATED_EPOCHS) {
            linker.releaseDonated();
        }
    }
}
