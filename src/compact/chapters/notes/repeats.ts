import { splitSentences } from '../../driver/notes.ts';
import type { ChapterLog } from '../chapter-log.ts';

/** Matches a command that sets fields by itself, unlike a plain `kubectl run`, which leaves that to the files. */
const SETS_FIELDS =
  / (annotate|label|patch|taint|set|edit|apply|create|replace) | --(annotations|overrides)\b/;

/** Drops each sentence that an earlier command's note has, unless `clear` has folded that command away. */
export function withoutRepeatedNotes(log: ChapterLog): ChapterLog {
  const seen = new Set<string>();
  const commands = log.commands.map((command) => {
    if (command.line === 'clear') seen.clear();
    if (!command.note) return command;
    // Repeat the refusal of a typed change, because a second try without one would look like the repair.
    if (SETS_FIELDS.test(command.line) && command.note.words.includes('would refuse this: ')) return command;
    const sentences = splitSentences(command.note).filter((sentence) => !seen.has(sentence));
    for (const sentence of sentences) seen.add(sentence);
    return {
      ...command,
      note: sentences.length > 0 ? { ...command.note, words: sentences.join(' ') } : undefined,
    };
  });
  return { ...log, commands };
}
