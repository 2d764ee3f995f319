package egoist.sim.live.hosts;

import egoist.protocol.message.WireReader;

/**
 * A control message in an experiment that runs real peers on several machines. One machine coordinates the experiment,
 * and exchanges these messages with each other machine over a TCP connection.
 */
record Frame(Kind kind, WireReader fields) {
    /** The kinds, in the order of their use. The first three keep their ordinals, so that different builds can name their difference. */
    enum Kind {
        /** Sent every second in both directions. */
        ALIVE,
        /** The sender's position in the list of hosts, and the digests of its inputs. */
        HELLO,
        /** Ends the run, with the reason if it is not complete. */
        END,
        /** Asks to open the sockets for the probe, with a nonce. */
        PROBE,
        /** The sockets are open. */
        READY,
        /** Starts the probe, or a simulation at a time of the receiver's clock. */
        START,
        /** A host's measured round trips, and in return the delays of all hosts. */
        DELAYS,
        /** Asks to open the sockets for a simulation, with its name and a nonce. The reply repeats the nonce. */
        SIMULATION,
        /** Asks for the receiver's clock, or gives it. */
        TIME,
        REPORT,
        /** The sender refuses the simulation, with the reason. */
        FAILED,
        /** The simulation has met a bug on the sender, with the stack trace. */
        BUG,
        /** Ends a simulation. */
        STOP
    }
}
