import { host } from '#engine';
import type { Typed } from '../../driver/entries.ts';
import { joinNotes } from '../../driver/notes.ts';
import type { ChapterLog } from '../chapter-log.ts';
import { withoutRepeatedNotes } from './repeats.ts';
import { findUnusualWrites } from './used-fields.ts';

/**
 * If a command stored an unusual Pod or Node, asks the referee (the detailed engine) what Kubernetes would do
 * with it, and outputs the log again with those notes.
 */
export async function askReferee(log: ChapterLog, typed: Typed[]): Promise<void> {
  const unusual = typed.map(({ entries }) => findUnusualWrites(entries));
  if (unusual.flat().length === 0) return;
  // At a checkpoint, the page draws the log that it already has.
  await host.checkpoint?.();
  const { judgeWrites } = await import('./referee.ts');
  let text = '';
  for (const [at, command] of log.commands.entries()) {
    const { words, isRefused } = await judgeWrites(unusual[at] ?? []);
    if (!words) continue;
    // A refusal replaces the rules' note, which assumes that Kubernetes would store the Pod.
    command.note = joinNotes({ words }, isRefused ? typed[at]?.note : command.note);
    text += `\nAbout ${command.line}:\n${words}`;
  }
  host.output(withoutRepeatedNotes(log) as never, text);
}
