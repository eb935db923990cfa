import { splitSentences } from '../../driver/notes.ts';
import type { ChapterLog } from '../chapter-log.ts';

/** Drops each sentence that an earlier command's note has, unless `clear` has folded that command away. */
export function withoutRepeatedNotes(log: ChapterLog): ChapterLog {
  const seen = new Set<string>();
  const commands = log.commands.map((command) => {
    if (command.line === 'clear') seen.clear();
    // A note that offers the full cluster does so for its own command.
    if (!command.note || command.note.needsPlayground) return command;
    const sentences = splitSentences(command.note).filter((sentence) => !seen.has(sentence));
    for (const sentence of sentences) seen.add(sentence);
    return {
      ...command,
      note: sentences.length > 0 ? { ...command.note, words: sentences.join(' ') } : undefined,
    };
  });
  return { ...log, commands };
}
