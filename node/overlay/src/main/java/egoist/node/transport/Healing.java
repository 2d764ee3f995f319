package egoist.node.transport;

import egoist.node.NodeSettings;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.transport.member.LostMembers;
import egoist.protocol.PeerConfig;
import java.security.SecureRandom;
import java.util.function.Consumer;

/**
 * Lets a node reconnect to the overlay's members that it has lost, for example in a network outage. A member is
 * <em>lost</em> if it has become unreachable without announcing its departure. This class creates the schedule for
 * dialling those members ({@link DialSchedule}), and says for each of them what fails. Thread-safe.
 */
final class Healing {
    private final TransportBase base;
    private final Directory directory;
    private final DialSchedule schedule;

    Healing(TransportBase base, Consumer<FrameLink> askForMembers) {
        LinkContext context = base.context;
        this.base = base;
        this.directory = context.directory();
        NodeSettings settings = context.settings();
        PeerConfig config = settings.peer().config();
        this.schedule = new DialSchedule(
                directory,
                base.links,
                base.lost,
                new DialTargets(
                        directory, base.links, base.lost, settings.bootstraps(), context.addresses()::expand, config),
                context.clock()::nanos,
                new SecureRandom(),
                new DialSchedule.Actions(base.delivery::reached, askForMembers, this::introduceTo));
    }

    DialSchedule schedule() {
        return schedule;
    }

    /** Returns whether a ping to a member would reach another node, which would report it as forged. */
    boolean isDisplaced(int local) {
        return base.lost.isDisplaced(directory.global(local)) && base.isAbsent(local);
    }

    private void introduceTo(KnownNode node) {
        if (!base.reach.isUnproven(node)) {
            base.pinger.introduce(directory.local(node.id()), node);
        }
    }

    LostMembers.Listing listing() {
        return base.lost.list(base.links.refusals(), this::answersOnlyDatagrams);
    }

    /**
     * Returns whether a member answers over UDP although TCP should work too. A closed port is no fault of a member
     * behind a NAT or firewall, but that member must be able to call a reachable node back.
     */
    private boolean answersOnlyDatagrams(KnownNode node, long sinceNanos) {
        return base.pinger.answersDatagramsSince(directory.local(node.id()), sinceNanos)
                && (!node.isHidden() || (!directory.self().isHidden() && base.reach.isApart(node.id())));
    }
}
