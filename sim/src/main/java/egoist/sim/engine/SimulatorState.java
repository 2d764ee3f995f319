package egoist.sim.engine;

/** All mutable state of a simulation. Everything else can be rebuilt from its {@link Setting}. */
record SimulatorState(
        EventQueue queue,
        TraceHash trace,
        Population population,
        Post post,
        Tickets tickets,
        Rewirings rewirings,
        long events) {

    /** Returns the initial state. */
    static SimulatorState fresh(Simulator simulator, Setting setting, Network network) {
        EventQueue queue = new EventQueue();
        TraceHash trace = new TraceHash();
        Withheld withheld = setting.options().quick() ? new Withheld(setting.peers()) : null;
        Population nobody = new Population(simulator, setting, network, withheld);
        Post post = new Post(simulator, setting, queue, trace, nobody, network, withheld);
        return new SimulatorState(queue, trace, nobody, post, new Tickets(), new Rewirings(setting.peers()), 0);
    }
}
