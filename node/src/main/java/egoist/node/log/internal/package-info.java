/**
 * The log of a node's process: its format ({@code LogSetup}), its queue ({@code QueuedLog}), its file ({@code NodeLog}),
 * and the lines for state changes ({@code EventLog}) and streams ({@code AccessLog}). Any thread may log.
 */
@NullMarked
package egoist.node.log.internal;

import org.jspecify.annotations.NullMarked;
