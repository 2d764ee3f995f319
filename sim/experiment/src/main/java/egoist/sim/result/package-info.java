/**
 * Declares the results that the simulator reports, for both the code that writes result folders and the code that reads
 * them. Start reading at {@link ResultColumn}, which lists the standard results, such as the mean path cost, and
 * computes each from a simulation's time series ({@link RunSamples}).
 *
 * <ul>
 *   <li>Files: {@link ResultFile} and {@link GroupColumns} declare the columns of the CSV files, and
 *       {@link StoredHeader} finds them in a stored file.
 *   <li>Quantities: an {@link Outcome} is any quantity by which simulations can be compared. It is named
 *       {@code [label/]name[:at]}, where {@code label} identifies an application or a class of messages, and {@code at}
 *       is a qualifier such as a percentile. {@link Outcomes} describes the built-in quantities, and {@link OwnOutcome}
 *       those of users. {@link ComparisonSettings} says which quantity decides a ranking.
 *   <li>Caveats: a {@link Note} has a {@link NoteKind} and a {@link Remedy}. {@link StoredNotes} stores it.
 * </ul>
 *
 * <p>In identifiers and stored fields, {@code figure} means a standard result, and {@code measure} an additional result
 * in {@code measures.csv}. Add a new standard result at the end of the list, so that the existing columns keep their
 * positions.
 *
 * <h2>Adding a note</h2>
 *
 * <ol>
 *   <li>Choose or add a {@code NoteKind}, and call its {@code note} with what the run has established. Give no cause
 *       that it has not shown.
 *   <li>Name the results, policies and values of k that the note concerns, and add a {@code Remedy}.
 *   <li>Return it from the class that has the facts: {@code ComparisonLimits} or {@code PolicyNotes} for a scenario,
 *       {@code LinkNotes} for a simulation, {@code MeasureNotes} for a run, or {@code ValueNotes} for compared values.
 *       A simulation's note writes {@code Note.POLICY} for the policy's label, because the simulation may be reused
 *       under another label.
 *   <li>Unless it always matters, give its kind a rule in {@code RankingNotes}.
 *   <li>If the remedy has settings, list the kind in {@code NoteKind.WITH_SETTINGS}. {@code AdviceTest} then fails
 *       until it has a study in which those settings make the note disappear.
 * </ol>
 *
 * <p>Never decide by a note's text. Only {@code StoredNotes} does, for results of 0.10 and earlier.
 */
@NullMarked
package egoist.sim.result;

import org.jspecify.annotations.NullMarked;
