package egoist.sim.scenario;

import egoist.config.Code;

/**
 * The kinds of simulation, which differ in the scenario settings that they support. {@link ModeSupport} lists the
 * unsupported settings of each kind.
 *
 * <ul>
 *   <li>{@link #GAME}: peers choose their links in turn, without running the overlay protocol.
 *   <li>{@link #PROTOCOL}: peers exchange simulated messages, and each peer knows all others.
 *   <li>{@link #PARTIAL}: peers exchange simulated messages, and each peer knows only a sample of the others.
 *   <li>{@link #LIVE}: peers use real sockets, and each peer knows all others.
 *   <li>{@link #SOCKETS}: peers use real sockets, and each peer knows only a sample of the others.
 *   <li>{@link #FLOOD}: a benchmark of the simulator, in which peers flood link-state announcements.
 * </ul>
 */
enum RunKind {
    GAME("mode game", ScenarioCodes.NEEDS_PROTOCOL_MODE),
    PROTOCOL("mode protocol", ScenarioCodes.TOO_MANY_PEERS),
    PARTIAL("mode protocol with partial views", ScenarioCodes.NEEDS_FULL_VIEW),
    LIVE("mode live", ScenarioCodes.NOT_LIVE),
    SOCKETS("mode live with partial views", ScenarioCodes.NOT_LIVE),
    FLOOD("the flood workload", ScenarioCodes.FIXED_WORKLOAD);

    /** The name in errors and notes. */
    final String text;

    /** The usual code of its refusals. */
    @SuppressWarnings("ImmutableEnumChecker") // A code is a record of strings.
    final Code code;

    RunKind(String text, Code code) {
        this.text = text;
        this.code = code;
    }

    static RunKind of(Scenario scenario) {
        return switch (scenario.mode()) {
            case GAME -> GAME;
            case LIVE -> scenario.partialViews() ? SOCKETS : LIVE;
            case PROTOCOL -> scenario.floods() ? FLOOD : scenario.partialViews() ? PARTIAL : PROTOCOL;
        };
    }

    /** Returns how to change a scenario so that it no longer has runs of this kind. */
    String alternative(Scenario scenario) {
        boolean several = scenario.axes().stream()
                .anyMatch(axis -> axis.key().equals(Mode.KEY) && axis.values().size() > 1);
        return switch (this) {
            case GAME, LIVE, SOCKETS -> several ? "remove " + scenario.mode() + " from 'mode'" : "set 'mode: protocol'";
            case PROTOCOL -> "set 'protocol.view: partial'";
            case PARTIAL -> "set 'protocol.view: full'";
            case FLOOD -> "remove 'workload'";
        };
    }
}
