/** Finds the event with which an edit has sent a Pod another way. */
import { readCause } from '../cause.ts';
import { momentAfter } from '../cluster-at.ts';
import { editedFiles } from '../files.ts';
import {
  countRepeats,
  findCounterpart,
  fingerprintOf,
  type Histories,
  type History,
  isRefusal,
  type Step,
} from './history.ts';

/** `moment` is the place in the edited run. */
export type EditCause = { readonly moment: number } & (
  | { readonly type: 'extra'; readonly step: Step; readonly repeats: number }
  /** `step` is from the book's run. */
  | { readonly type: 'missing'; readonly step: Step }
  | { readonly type: 'changed'; readonly step: Step; readonly was: Step }
  /** `step` has overtaken `late`. */
  | { readonly type: 'early'; readonly step: Step; readonly late: Step }
);

/** Returns the Pod's earliest event that differs, or undefined if there's none. */
export function findFirstCause(pod: Histories): EditCause | undefined {
  const { now, book } = pod;
  for (let at = 0; at < Math.max(now.steps.length, book.steps.length); at++) {
    const [step, was] = [now.steps[at], book.steps[at]];
    if (step && was && isSameStep(step, was)) continue;
    const [added, dropped] = [step && compareStep(step, pod), was && findMissing(was, pod)];
    if (added && (!dropped || comesFirst(added.step, dropped.step))) return added;
    const late = was && findCounterpart(was, book, now);
    return dropped ?? (step && late && { type: 'early', step, late, moment: step.moment });
  }
  return undefined;
}

/**
 * Looks for a cause that's closer to an outcome than the first difference, which may come from another edit in
 * the same file, such as a new label before a new rejection. That's the latest differing step of the outcome's
 * type whose code the reader has changed.
 * @param step settles the outcome in the edited run
 * @param was settles it in the book's run
 */
export function findCloserCause(
  pod: Histories,
  first: EditCause,
  step: Step | undefined,
  was: Step | undefined,
): EditCause | undefined {
  const { now, book } = pod;
  const candidates = now.steps
    .filter(({ event, moment }) => event.type === step?.event.type && moment <= step.moment)
    .flatMap((each) => (hasEditedCode(each, now, book) && compareStep(each, pod)) || []);
  const closer =
    candidates.at(-1) ?? (was && hasEditedCode(was, book, now) ? findMissing(was, pod) : undefined);
  const [place, firstPlace] = [closer?.step.row, first.step.row];
  return place?.file === firstPlace.file && place?.line === firstPlace.line && place?.line
    ? undefined
    : closer;
}

/** Returns the repeated request that has led to a refusal, or else the refusal, if its message says more than `first`. */
export function findRefusalCause(pod: Histories, first: EditCause, refusal: Step): EditCause | undefined {
  let repeat: EditCause | undefined;
  for (const step of pod.now.steps.slice(0, pod.now.steps.indexOf(refusal)).reverse()) {
    const cause = compareStep(step, pod);
    if (cause?.type !== 'extra' || cause.repeats === 0) break;
    repeat = cause;
  }
  // That two steps have swapped places explains little.
  return repeat ?? (first.type === 'early' ? compareStep(refusal, pod) : undefined);
}

const STAGES = ['sent', 'mutated', 'watched', 'scored', 'runtime', 'refusal', 'stored'];

/** If one step takes the place of another, the one from the earlier command or stage has led to the other. */
const comesFirst = (a: Step, b: Step): boolean => (a.command - b.command || stageOf(a) - stageOf(b)) <= 0;

function stageOf(step: Step): number {
  const stage = STAGES.indexOf(isRefusal(step) ? 'refusal' : step.event.type);
  return stage < 0 ? STAGES.length : stage;
}

const isSameStep = (a: Step, b: Step): boolean =>
  a.command === b.command && fingerprintOf(a.event) === fingerprintOf(b.event);

function compareStep(step: Step, { now, book }: Histories): EditCause | undefined {
  const { moment } = step;
  const was = findCounterpart(step, now, book);
  if (was?.command !== step.command)
    return { type: 'extra', step, moment, repeats: was ? 0 : countEarlier(step, now) };
  return isSameStep(step, was) ? undefined : { type: 'changed', step, was, moment };
}

/** Counts how often the same thing has happened before. Two writes by one part may do different things. */
function countEarlier(step: Step, history: History): number {
  if (step.event.type !== 'stored') return countRepeats(step, history);
  return history.steps.filter(({ row, moment }) => moment < step.moment && row.words === step.row.words)
    .length;
}

function findMissing(step: Step, { now, book }: Histories): EditCause | undefined {
  if (findCounterpart(step, book, now)?.command === step.command) return undefined;
  const previous = now.steps[book.steps.indexOf(step) - 1];
  const moment =
    previous?.command === step.command ? previous.moment : momentAfter(now.log, step.command + 1);
  return { type: 'missing', step, moment };
}

/** Whether one of the lines that caused a step is missing from the other run's version of that file. */
function hasEditedCode({ row }: Step, own: History, other: History): boolean {
  // Finding a row's lines is slow, and most rows come from a file that's the same in both runs.
  if (!editedFiles(own.files, other.files).some((file) => file === row.file)) return false;
  const { file, lines } = readCause(row, own.files) ?? {};
  if (!file || !lines) return false;
  const [ownLines = [], otherLines = []] = [own, other].map(({ files }) =>
    (files[file] ?? '').split('\n').map((line) => line.trim()),
  );
  return ownLines.slice(lines.from - 1, lines.to).some((line) => !otherLines.includes(line));
}
