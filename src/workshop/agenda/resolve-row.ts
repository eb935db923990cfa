/** Works out what one row of an agenda's file covers, and checks that the row's fields belong together. */

import { nearest } from '@one-pod/simulator/api/validation/spelling.ts';
import { shortHash } from '../../browser/base/dom/short-hash.ts';
import type { FieldMistake } from '../../explain/yaml-file/file-format.ts';
import { mistakeAt } from '../../explain/yaml-file/schema-mistakes.ts';
import { KIND_FIELDS, type RawAgendaRow } from './format.ts';
import { findTitle, splitOffCode } from './markdown.ts';
import { CHOICES_MAX, CHOICES_MIN, CUSTOM_ID_PREFIX, letterOf, toCatalogQuestion } from './questions.ts';
import { RELEASED_QUESTION_HASHES } from './released-keys.ts';
import {
  lastSentenceOf,
  listPartIds,
  PART_FIELDS,
  type PartField,
  type SubjectEntry,
  type Verb,
} from './subjects.ts';

export type ResolvedRow = Pick<SubjectEntry, 'subject' | 'title' | 'notes'>;

/** Resolves a row, or returns its first mistake, with a path that starts at the row. */
export function resolveRow(row: RawAgendaRow, entries: readonly SubjectEntry[]): ResolvedRow | FieldMistake {
  const resolved = findMisplacedField(row) ?? resolveSubject(row, entries);
  if ('message' in resolved) return resolved;
  return checkPartIds(row, resolved) ?? selectParts(row, resolved);
}

function findMisplacedField({
  ask,
  choices,
  answer,
  explanation,
  handout,
  slide,
  say,
  break: isBreak,
}: RawAgendaRow): FieldMistake | undefined {
  if (choices && !ask) return mistakeAt(['choices'], 'needs a question in “ask”.');
  if (answer && !choices) return mistakeAt(['answer'], 'needs a list of “choices”.');
  if (explanation && !answer)
    return mistakeAt(['explanation'], 'needs an “answer”. For a poll, leave out both.');
  if (isBreak && !say) return mistakeAt(['break'], 'needs a sentence in “say”.');
  if (handout === true && !slide)
    return mistakeAt(['handout'], 'should be the text to print, unless the row has a “slide”.');
  return undefined;
}

function resolveSubject(row: RawAgendaRow, entries: readonly SubjectEntry[]): ResolvedRow | FieldMistake {
  const [field, second] = KIND_FIELDS.filter((each) => row[each] !== undefined);
  if (!field)
    return {
      path: [],
      message: 'This row needs one of the fields “show”, “ask”, “task”, “say” and “slide”.',
    };
  if (second)
    return {
      path: [field],
      message: `This row has both “${field}” and “${second}”. Start a new row with a dash.`,
    };
  const value = String(row[field]);
  if (field === 'say')
    return { subject: { kind: 'say', sentence: value, ...(row.break && { isBreak: true }) }, title: value };
  if (field === 'slide')
    return { subject: { kind: 'markdown', markdown: value }, title: findTitle(value) || 'A slide' };
  if (row.choices) return resolveCustomQuestion(row);
  const stepNumber = Number(/^(?:step[ -]*)?(\d+)$/i.exec(value)?.[1]);
  const entry = entries.find(
    ({ verb, id, subject }) =>
      verb === field && (id === value || (subject.kind === 'step' && subject.step.number === stepNumber)),
  );
  return entry ?? { path: [field], message: describeUnknownId(field, value, entries) };
}

function describeUnknownId(verb: Verb, id: string, entries: readonly SubjectEntry[]): string {
  const start = /^(?:\w+:\S|\/)/.test(id)
    ? 'A row takes one of the book’s IDs, and never an address.'
    : `“${verb}” doesn’t know “${id}”.`;
  const ids = entries.filter((each) => each.verb === verb).map((each) => each.id);
  const suggestion =
    nearest(id, ids) ?? ids.find((each) => each.endsWith(`/${id}`) || `/${id}/`.includes(`/${each}/`));
  if (suggestion) return `${start} Did you mean “${suggestion}”?`;
  const elsewhere = entries.find((each) => each.id === id);
  if (elsewhere) return `${start} Did you mean “${elsewhere.verb}: ${id}”?`;
  return `${start} ${verb === 'ask' ? 'To ask your own question, add its “choices”.' : 'The IDs are listed below the editor.'}`;
}

function resolveCustomQuestion(row: RawAgendaRow): ResolvedRow | FieldMistake {
  const { ask = '', choices = [], answer, explanation = '' } = row;
  if (choices.length < CHOICES_MIN || choices.length > CHOICES_MAX)
    return mistakeAt(['choices'], `should have ${CHOICES_MIN} to ${CHOICES_MAX} items.`);
  const repeated = choices.findIndex((choice, index) => choices.indexOf(choice) < index);
  if (repeated >= 0) return mistakeAt(['choices', repeated], 'repeats an earlier choice.');
  const right = answer === undefined ? undefined : findChoice(choices, answer);
  if (right === -1)
    return mistakeAt(
      ['answer'],
      `should be a letter from A to ${letterOf(choices.length - 1)}, or the text of a choice.`,
    );
  // The ID is public, so it mustn't depend on the answer.
  const hash = shortHash(JSON.stringify([ask, choices]));
  const id = CUSTOM_ID_PREFIX + (RELEASED_QUESTION_HASHES[hash] ?? hash);
  const question = toCatalogQuestion(id, {
    ...splitOffCode(ask),
    choices,
    answer: right === undefined ? undefined : { right, explanation },
  });
  return { subject: { kind: 'question', question }, title: lastSentenceOf(question.title) };
}

/** Returns the index of the choice with this text, or else with this letter, or -1. */
const findChoice = (choices: readonly string[], answer: string): number =>
  choices.includes(answer)
    ? choices.indexOf(answer)
    : choices.findIndex((_, index) => letterOf(index) === answer.toUpperCase());

function checkPartIds(row: RawAgendaRow, { subject }: ResolvedRow): FieldMistake | undefined {
  for (const field of PART_FIELDS) {
    const [chosen, known] = [row[field], listPartIds(subject)[field]];
    if (!chosen) continue;
    if (!known)
      return mistakeAt(
        [field],
        `only works in a row that shows ${field === 'scenes' ? 'the story' : 'a chapter or a step'}.`,
      );
    const unknown = chosen.find((id) => !known.includes(id.toLowerCase()));
    if (unknown !== undefined)
      return mistakeAt([field], `doesn’t know “${unknown}”. The IDs here are ${known.join(', ')}.`);
  }
  return undefined;
}

const NO_PARTS = mistakeAt(['stops'], 'and “whatIfs” can’t both be empty.');

/** Narrows a row to the parts that it lists in `scenes`, `stops` and `whatIfs`, in the book's order. */
function selectParts(row: RawAgendaRow, resolved: ResolvedRow): ResolvedRow | FieldMistake {
  const { subject } = resolved;
  const isChosen = (field: PartField, part: { readonly id: string } | undefined): boolean =>
    row[field]?.some((id) => id.toLowerCase() === part?.id) ?? true;
  if (subject.kind === 'story') {
    const scenes = subject.scenes.filter((scene) => isChosen('scenes', scene));
    return scenes.length > 0
      ? { ...resolved, subject: { ...subject, scenes } }
      : mistakeAt(['scenes'], 'is empty.');
  }
  if (row.stops?.length === 0 && row.whatIfs?.length === 0) return NO_PARTS;
  if (subject.kind === 'chapter') {
    const stops = subject.stops.filter((id) => isChosen('stops', { id }));
    const whatIfs = subject.whatIfs.filter((id) => isChosen('whatIfs', { id }));
    return { ...resolved, subject: { ...subject, stops, whatIfs } };
  }
  if (subject.kind !== 'step') return resolved;
  const stops = subject.stops.filter((index) => isChosen('stops', subject.step.stops[index]));
  const whatIfs = subject.whatIfs.filter((index) => isChosen('whatIfs', subject.step.whatIfs[index]));
  if (stops.length + whatIfs.length === 0) return NO_PARTS;
  return { ...resolved, subject: { ...subject, stops, whatIfs } };
}
