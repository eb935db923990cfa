/** Finds the note for a command whose answer differs from Kubernetes'. The caller passes the rules. */

import type { Typed } from './entries.ts';
import type { Note } from './store-log.ts';

/** Returns a note or its text, if the rule applies to a finished command. */
export type NoteRule<Cluster = unknown> = (
  typed: Typed,
  cluster: Cluster,
) => Note | string | false | undefined;

/** Returns the note that the command already has, followed by that of the first rule that applies. */
export function noteOn<Cluster>(
  typed: Typed,
  cluster: Cluster,
  rules: NoteRule<Cluster>[],
): Note | undefined {
  for (const rule of rules) {
    const note = rule(typed, cluster);
    if (note) return joinNotes(typed.note, typeof note === 'string' ? { words: note } : note);
  }
  return typed.note;
}

/** Joins two notes, without repeating a sentence. */
export function joinNotes(first: Note | undefined, second: Note | undefined): Note | undefined {
  if (!first || !second) return first ?? second;
  const added = splitSentences(second).filter((sentence) => !first.words.includes(sentence));
  return { ...first, ...second, words: [first.words, ...added].join(' ') };
}

export const splitSentences = ({ words }: Note): string[] => words.replaceAll('. ', '.\n').split('\n');

/** A rule for a pattern in the command's line or its output. */
export const ifMatches =
  (pattern: RegExp, words: string): NoteRule =>
  (typed) =>
    pattern.test(transcriptOf(typed)) && words;

export const ifSucceeds =
  (pattern: RegExp, words: string): NoteRule =>
  (typed) =>
    !typed.failed && pattern.test(transcriptOf(typed)) && words;

/** A rule for a command that fails here, and works in the Playground. */
export const ifFails =
  (pattern: RegExp, words: string): NoteRule =>
  (typed) =>
    typed.failed && pattern.test(transcriptOf(typed)) && { words, needsPlayground: true };

const transcriptOf = ({ line, printed }: Typed): string => [line, ...printed].join('\n');
