package egoist.node.pubsub.store;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.io.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.sqlite.SQLiteErrorCode;

/**
 * Thrown when an operation on a node's message database fails. Its text explains the cause to the operator, for example
 * that the disk is full. It also records whether a later attempt may succeed.
 */
final class StoreFailure extends IOException {
    /**
     * Whether the failure affects all work and may end by itself, as a full disk does. Otherwise trying again would not
     * help.
     */
    final boolean passing;

    StoreFailure(Path file, Throwable cause) {
        super("the node cannot store messages in " + file + ": " + reason(cause), cause);
        this.passing = cause instanceof SQLException sql
                ? !passingReason(sql).isEmpty()
                : cause instanceof IOException
                        && !(cause instanceof Database.LaterFormat || cause instanceof InvalidProtocolBufferException);
    }

    boolean isDiskFull() {
        return getCause() instanceof SQLException sql
                && SQLiteErrorCode.getErrorCode(sql.getErrorCode()) == SQLiteErrorCode.SQLITE_FULL;
    }

    private static String passingReason(SQLException cause) {
        return switch (SQLiteErrorCode.getErrorCode(cause.getErrorCode())) {
            case SQLITE_FULL -> "the disk is full";
            case SQLITE_READONLY, SQLITE_CANTOPEN, SQLITE_PERM -> "it cannot be opened for writing";
            case SQLITE_BUSY, SQLITE_LOCKED -> "another program has locked it";
            case SQLITE_IOERR -> "the disk fails, or is full or read-only";
            case SQLITE_NOMEM -> "the machine has no memory left";
            default -> "";
        };
    }

    private static String reason(Throwable cause) {
        SQLiteErrorCode code = SQLiteErrorCode.getErrorCode(cause instanceof SQLException sql ? sql.getErrorCode() : 0);
        if (code == SQLiteErrorCode.SQLITE_CORRUPT
                || code == SQLiteErrorCode.SQLITE_NOTADB
                || cause instanceof InvalidProtocolBufferException) {
            return "the file is damaged; stop the node and move " + Database.NAME + "* away";
        } else if (cause instanceof SQLException sql && !passingReason(sql).isEmpty()) {
            return passingReason(sql);
        }
        return cause instanceof IOException io
                ? FileTrouble.reason(io)
                : "one operation has failed with " + cause + "; restart the node";
    }
}
