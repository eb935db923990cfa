/** Turns the commands that were typed into a program, and shows it below the text. */
import { appendCommands, joinCommandSegments } from '../../../runtime/replay/typed-program.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';
import { openCard, ranFromOutside } from '../cell/custom-card.tsx';

const IN_A_COMMAND =
  "You went back to a moment while a command was running, and a program can't do that. Go back to a moment between two commands.";
const NO_VARIABLE =
  "The program doesn't have a variable for its cluster. Write const cluster = new Cluster() there, outside any block.";

export function openAsProgram({ store, message }: Terminal): void {
  const run = store.run.value;
  if (!run) return;
  const typed = joinCommandSegments(run.stretches, run.typed);
  const program = typed && appendCommands(run.program, typed);
  const isFromOutside = run.cell !== undefined && ranFromOutside(run.cell);
  if (program) openCard({ program, isFromOutside, note: 'Your commands, as a program.' });
  else message.value = typed ? NO_VARIABLE : IN_A_COMMAND;
}
