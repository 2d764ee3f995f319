package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.topic.Topics;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Referral;
import egoist.node.wire.ParcelFrame;
import org.jspecify.annotations.Nullable;

/**
 * Controls the requests with which this node fetches missed messages from the publisher that has stored them. Each
 * reply is called a <em>page</em>. This class chooses the size of the next page, chooses between a direct connection
 * and forwarding through the overlay, and decides when a request has failed. Callers must hold the lock of
 * {@link Deliveries}.
 *
 * <p>If more than 2 KiB of messages are missing, the publisher replies with a <em>referral</em>, which tells this node
 * to fetch them over a direct connection. The referral also says where the publisher's message log ends at that moment.
 * This node fetches the log up to that point, and then asks for any newer messages. The pages that follow a referral
 * have a size limit between 16 KiB and 1 MiB. The limit grows as long as each page arrives within a second.
 *
 * <p>The publisher's new messages keep travelling through the overlay, and a page on a direct connection could overtake
 * them. The page therefore says which of those messages were sent before it, and is processed after them. If a message
 * that was sent after the page has already been processed, the page may be out of date, and this node asks again.
 *
 * <p>This node may also send a request directly without having received a referral. It falls back to the overlay if
 * such a request gets no reply for 5 s, if no direct connection can be opened, or if two direct pages have been out of
 * date.
 */
final class PageRequests {
    static final int MAX_PAGE_BYTES = 1 << 20;

    /** Larger sets of retained messages are restated in the stream, at a limited rate. */
    static final int MAX_RETAINED_BYTES = 32 << 10;

    private static final int MIN_DIRECT_BYTES = 16 << 10;

    /** A page in the stream also costs headers and notices on every link. */
    static final int MIN_STREAMED_BYTES = 32 << 10;

    /** A smaller backlog costs the other members less than a referral and another request would. */
    private static final int SMALL_BACKLOG_BYTES = 2 << 10;

    /** Pages grow while they arrive within this time, so that they do not hold up a slow uplink for long. */
    private static final long PAGE_MILLIS = 1000;

    private static final int FIRST_PAUSE_SECONDS = 3;
    private static final int MAX_PAUSE_SECONDS = 48;
    private static final int CONNECT_SECONDS = 5;

    /** A direct request also fails if its connection brings no part of the page for this long. */
    private static final int SILENT_SECONDS = 60;

    /** How long pages take the stream after the direct route has failed. */
    private static final int FALLBACK_SECONDS = 60;

    /**
     * How long requests without a referral take the stream if the source cannot be dialled. Each attempt to dial delays
     * the answer.
     */
    private static final int UNREACHABLE_SECONDS = 600;

    /** Limits the direct requests in a row whose connection ends, or whose answer the stream of a busy source overtakes. */
    private static final int MAX_WASTED = 2;

    private enum Route {
        STREAM,
        /** Over a connection with the source, which answers as it would in its stream. */
        DIRECT,
        /** Over that connection, for the backlog up to a referral's position. */
        REFERRED
    }

    private int pageBytes = MIN_DIRECT_BYTES;
    private int directAboveBytes = SMALL_BACKLOG_BYTES;
    private int losses;
    private long askedMillis;
    private int attempts;
    private int waitSeconds;
    private int pauseSeconds = FIRST_PAUSE_SECONDS;
    private int fallbackSeconds;

    /** How long requests without a referral still take the stream. */
    private int streamSeconds;

    private int wasted;

    /** What the next request follows, if anything. */
    private @Nullable Referral referral;

    /** The route of the request that is under way, or {@code STREAM} if there is none. */
    private Route route = Route.STREAM;

    private long receivedParts;

    private long connection;
    private int silentSeconds;
    private ByteString parts = ByteString.EMPTY;

    /** Completes a request that is about to be sent. */
    Ask sending(Ask.Builder ask, long nowMillis, boolean answersDirectly, long currentConnection) {
        if (referral != null && ask.getAfter() >= referral.getUntil()) {
            referral = null;
            // A busy source builds up a new backlog during each direct fetch, and would refer this node forever.
            // So raise the size up to which it answers with the last page instead.
            directAboveBytes = Math.min(MAX_PAGE_BYTES, 4 * directAboveBytes);
        }
        askedMillis = nowMillis;
        route = referral != null ? Route.REFERRED : answersDirectly && streamSeconds == 0 ? Route.DIRECT : Route.STREAM;
        connection = currentConnection;
        parts = ByteString.EMPTY;
        silentSeconds = 0;
        ask.setLosses(losses);
        if (referral != null) {
            return ask.setReferral(referral).setMaxBytes(pageBytes).build();
        }
        if (route == Route.STREAM) {
            attempts++;
            waitSeconds = pauseSeconds;
            pauseSeconds = Math.min(MAX_PAUSE_SECONDS, 2 * pauseSeconds);
        }
        return ask.setDirect(route == Route.DIRECT)
                .setRetainedBytes(route == Route.DIRECT ? MAX_RETAINED_BYTES : SMALL_BACKLOG_BYTES)
                .setMaxBytes(Math.max(MIN_STREAMED_BYTES, pageBytes))
                .setDirectAboveBytes(fallbackSeconds > 0 ? 0 : directAboveBytes)
                .build();
    }

    /** Takes a referral, and returns false if it only answers a repetition of an earlier request. */
    boolean follow(Referral next) {
        if (route == Route.REFERRED || fallbackSeconds > 0) {
            return false;
        }
        referral = next;
        attempts = 0;
        return true;
    }

    /** Takes a part of a direct page, and returns the whole parcel if this completes it. */
    @Nullable
    ByteString assemble(ParcelFrame part) {
        if (route == Route.STREAM
                || part.getOffset() != parts.size()
                || part.getSize() > Topics.MAX_MESSAGE_BYTES + MAX_PAGE_BYTES) {
            return null;
        }
        silentSeconds = 0;
        receivedParts++;
        ByteString received = parts.concat(part.getData());
        parts = received.size() < part.getSize() ? received : ByteString.EMPTY;
        return parts.isEmpty() ? received : null;
    }

    long receivedParts() {
        return receivedParts;
    }

    /** Notes that a direct page has come too late to be the last one. */
    void overtaken() {
        if (++wasted >= MAX_WASTED) {
            streamSeconds = FALLBACK_SECONDS;
        }
    }

    /** Adapts to the time that a page has taken. */
    void answered(boolean last, long nowMillis) {
        long millis = nowMillis - askedMillis;
        // As in Karn's algorithm, the time since a repetition says nothing, so the longer pause stays.
        boolean measured = attempts <= 1;
        if (measured) {
            pauseSeconds = (int) Math.min(MAX_PAUSE_SECONDS, FIRST_PAUSE_SECONDS * (1 + millis / 1000));
        }
        pageBytes = measured && millis < PAGE_MILLIS
                ? Math.min(MAX_PAGE_BYTES, 4 * pageBytes)
                : Math.max(MIN_DIRECT_BYTES, pageBytes / 2);
        attempts = 0;
        route = Route.STREAM;
        if (last) {
            wasted = 0;
            referral = null;
            directAboveBytes = SMALL_BACKLOG_BYTES;
            pauseSeconds = FIRST_PAUSE_SECONDS;
        }
    }

    /** Notes that the stream may have lost something. The next request takes the stream, whose answer shows what it was. */
    void missed() {
        losses++;
        referral = null;
    }

    /** Stops waiting for an answer in the stream, and tries the direct route again, because the source has failed or restarted. */
    void reset() {
        streamSeconds = 0;
        resetPause();
    }

    private void resetPause() {
        waitSeconds = 0;
        pauseSeconds = FIRST_PAUSE_SECONDS;
    }

    /**
     * Lets a second pass, and returns whether the last request has failed and must be repeated.
     *
     * <p>A request that follows a referral fails only if the connection breaks or falls silent, so a slow link causes
     * no repetitions. A request through the overlay is repeated with growing pauses, and the publisher ignores
     * repetitions that it has already answered.
     */
    boolean poll(long currentConnection) {
        fallbackSeconds = Math.max(0, fallbackSeconds - 1);
        streamSeconds = Math.max(0, streamSeconds - 1);
        if (route == Route.STREAM) {
            return --waitSeconds <= 0;
        }
        connection = connection == 0 ? currentConnection : connection;
        boolean silent =
                ++silentSeconds > (connection == 0 || route == Route.DIRECT ? CONNECT_SECONDS : SILENT_SECONDS);
        if (!silent && connection == currentConnection) {
            return false;
        }
        fallbackSeconds = silent && route == Route.REFERRED ? FALLBACK_SECONDS : 0;
        if (silent || (route == Route.DIRECT && ++wasted >= MAX_WASTED)) {
            streamSeconds = connection == 0 ? UNREACHABLE_SECONDS : FALLBACK_SECONDS;
        }
        route = Route.STREAM;
        missed();
        resetPause();
        return true;
    }
}
