package egoist.node.stream;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.stream.rule.Exposure;
import egoist.node.view.StreamAccess;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/**
 * Reports which member is behind each TCP connection that this node forwards to a local service. The operator learns
 * this from the access log. The service learns it from a PROXY protocol header, if the {@code expose} setting asks for
 * one.
 */
final class ExitRecords {
    private final StreamContext context;
    private final MemberNames names;

    ExitRecords(StreamContext context, MemberNames names) {
        this.context = context;
        this.names = names;
    }

    /**
     * Writes the PROXY protocol header to a new connection to a service, if the service's rule asks for one.
     *
     * @param number the stream's number at this node
     */
    void writeHeader(Exposure exposure, GlobalId entry, long number, Socket service) throws IOException {
        if (exposure.proxyProtocol()) {
            String name = names.verifiedName(entry);
            service.getOutputStream().write(ProxyHeader.of(entry, name, number, context.self(), exposure.service()));
        }
    }

    /** Logs a stream that ended or was refused. The parameters are those of {@link StreamAccess}. */
    void ended(
            GlobalId entry,
            int service,
            Route route,
            long bytesToService,
            long bytesFromService,
            long nanos,
            String outcome) {

        context.reporter()
                .accessed(new StreamAccess(
                        entry.toString(),
                        names.name(entry),
                        service,
                        context.labels(route.relays()),
                        bytesToService,
                        bytesFromService,
                        Duration.ofNanos(nanos),
                        outcome));
    }
}
