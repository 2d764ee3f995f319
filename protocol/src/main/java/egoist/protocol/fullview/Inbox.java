package egoist.protocol.fullview;

import egoist.protocol.Environment;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Chirp;
import egoist.protocol.message.ChirpReport;
import egoist.protocol.message.DatabaseSummary;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.Leave;
import egoist.protocol.message.Letter;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.MessageHandler;
import egoist.protocol.message.Nack;
import egoist.protocol.message.PathEcho;
import egoist.protocol.message.PathProbe;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.message.ProbeReply;
import egoist.protocol.message.ProbeRequest;
import egoist.protocol.message.RttVector;
import egoist.protocol.message.RttVectorRequest;
import egoist.protocol.message.SyncRequest;
import egoist.protocol.policy.Envelope;
import java.util.Arrays;

/**
 * Dispatches each message that a {@link Peer} receives to the component that handles that type of message. For example,
 * a join request goes to {@link Joining}, and a reply to a ping goes to {@link LinkProber}. This class answers simple
 * requests, such as pings, itself. Despite its name, it queues nothing.
 */
final class Inbox implements MessageHandler {
    private final Environment environment;
    private final Membership membership;
    private final LinkProber prober;
    private final LinkState linkState;
    private final LinkHandshakes handshakes;
    private final LinkRequests requests;
    private final PathProber pathProber;
    private final Joining joining;
    private final SplitWatch splitWatch;
    private final Rewirer rewirer;

    Inbox(
            Environment environment,
            Membership membership,
            LinkProber prober,
            LinkState linkState,
            LinkHandshakes handshakes,
            LinkRequests requests,
            PathProber pathProber,
            Joining joining,
            SplitWatch splitWatch,
            Rewirer rewirer) {
        this.environment = environment;
        this.membership = membership;
        this.prober = prober;
        this.linkState = linkState;
        this.handshakes = handshakes;
        this.requests = requests;
        this.pathProber = pathProber;
        this.joining = joining;
        this.splitWatch = splitWatch;
        this.rewirer = rewirer;
    }

    @Override
    public void onJoinRequest(int from, JoinRequest message) {
        joining.onJoinRequest(from, message);
    }

    @Override
    public void onJoinReply(int from, JoinReply message) {
        joining.onJoinReply(message);
    }

    @Override
    public void onPing(int from, Ping message) {
        environment.send(from, new Pong(message.sentMicros(), prober.loadThousandths()));
        membership.heardUnasked(from);
    }

    @Override
    public void onPong(int from, Pong message) {
        prober.onAnswer(from, message.sentMicros(), message.loadThousandths(), 0, message.anew());
    }

    @Override
    public void onChirp(int from, Chirp message) {
        int load = prober.loadThousandths();
        environment.send(from, new ChirpReport(message.sentMicros(), message.estimateKbps(), load));
        membership.heardUnasked(from);
    }

    @Override
    public void onChirpReport(int from, ChirpReport message) {
        if (message.sentMicros() == ChirpReport.FROM_DRIVER) {
            prober.onEstimate(from, message.estimateKbps());
        } else {
            prober.onAnswer(from, message.sentMicros(), message.loadThousandths(), message.estimateKbps(), false);
        }
    }

    @Override
    public void onLinkOpen(int from, LinkOpen message) {
        requests.onLinkOpen(from, message);
    }

    @Override
    public void onLinkAccept(int from, LinkAccept message) {
        handshakes.onLinkAccept(from, message);
    }

    @Override
    public void onLinkClose(int from, LinkClose message) {
        handshakes.onLinkClose(from, message);
    }

    @Override
    public void onKeepAlive(int from, KeepAlive message) {
        handshakes.onKeepAlive(from, message);
    }

    @Override
    public void onAnnouncement(int from, Announcement message) {
        linkState.receive(from, message);
    }

    @Override
    public void onDatabaseSummary(int from, DatabaseSummary message) {
        linkState.onSummary(from, message);
    }

    @Override
    public void onSyncRequest(int from, SyncRequest message) {
        linkState.onSyncRequest(from, message);
    }

    @Override
    public void onDatabaseSync(int from, DatabaseSync message) {
        linkState.onSync(from, message);
        splitWatch.onAnswer(from);
    }

    /**
     * Ignores the message, which is meant only for the bootstrap server. Members learn of a departure from an
     * announcement.
     */
    @Override
    public void onLeave(int from, Leave message) {}

    @Override
    public void onProbeRequest(int from, ProbeRequest message) {
        membership.onProbeRequest(from, message.target());
    }

    @Override
    public void onProbeReply(int from, ProbeReply message) {
        membership.onProbeReply(message.target());
    }

    @Override
    public void onRttVectorRequest(int from, RttVectorRequest message) {
        int[] targets = new int[message.targets().length];
        int[] costs = new int[targets.length];
        int count = 0;
        for (int target : message.targets()) {
            int cost = prober.cost(target);
            if (cost >= 0) {
                targets[count] = target;
                costs[count++] = cost;
            }
        }
        environment.send(from, new RttVector(Arrays.copyOf(targets, count), Arrays.copyOf(costs, count)));
    }

    /**
     * Ignores the message. Only the node or simulator that runs this peer requests other peers' link costs, on behalf
     * of applications, and it intercepts the replies.
     */
    @Override
    public void onRttVector(int from, RttVector message) {}

    @Override
    public void onNack(int from, Nack message) {
        if (message.reason() == Nack.Reason.RETRY_AFTER) {
            joining.onNack(message);
            linkState.refused(from);
        } else {
            handshakes.onNack(from, message);
        }
    }

    @Override
    public void onPathProbe(int from, PathProbe message) {
        pathProber.onProbe(from, message);
    }

    @Override
    public void onPathEcho(int from, PathEcho message) {
        pathProber.onEcho(from, message);
    }

    @Override
    public void onLetter(int from, Letter message) {
        rewirer.onLetter(new Envelope(from, message));
    }
}
