package egoist.sim.cli;

import egoist.sim.program.OwnPrograms;
import picocli.CommandLine.Option;

/** Whether the programs of a scenario may be started. */
final class ProgramArguments {
    @Option(
            names = "--allow-programs",
            description = "start the policies and models that the scenario names even if their folder is not allowed;"
                    + " see 'egoist sim allow'")
    private boolean all;

    /** Opens the programs of one command. */
    OwnPrograms programs() {
        return all ? OwnPrograms.all() : OwnPrograms.allowed();
    }
}
