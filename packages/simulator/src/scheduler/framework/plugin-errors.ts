/**
 * Turns a plugin's exception or invalid answer into an Error status. Also reports the error to the textbook's
 * code editor, which points to the line that caused it.
 */

import { Status } from '../../plugin-api/scheduling/status.ts';
import { host } from '../../sim/host.ts';
import { isLanguageError } from '../../sim/language-errors.ts';
import { NeverSettledError } from '../../sim/simulation.ts';
import type { PluginError } from '../trace-events.ts';

/** An Error status that keeps the plugin's own error, for the trace. */
export class PluginFailure extends Status {
  readonly error: PluginError;

  /** @param status The scheduler's Status, whose message wraps the plugin's message. */
  constructor(status: Status, point: PluginError['point'], plugin: string, { message }: Status) {
    super(status.code, status.reasons, status.plugin);
    this.error = { plugin, point, message };
  }
}

export function reportThrownError(plugin: string, error: unknown): Status {
  host.readerError(plugin, error);
  return Status.error(normalizedText(error));
}

function normalizedText(error: unknown): string {
  if (error instanceof NeverSettledError) return 'the plugin waits for a promise that never settles';
  if (!(error instanceof Error)) return `the plugin threw ${describe(error)}`;
  return isLanguageError(error) ? `the plugin threw a ${error.name}` : error.message;
}

/** Reports an answer of the wrong type, and says what was expected. */
export function wrongAnswer(
  plugin: string,
  point: string,
  answer: unknown,
  expected: string,
  hint?: string,
): Status {
  const message = `${point} returned ${describe(answer)}, but ${expected}`;
  // Omit `expected` for `normalizeScore`, where the bad value may be a list entry and not the return value.
  const fields = { hint, expected: point === 'normalizeScore' ? undefined : expected };
  host.readerError(plugin, Object.assign(new TypeError(message), fields));
  return Status.error(message);
}

/** The expected return values at the extension points where a plugin can't reject a Pod. */
const expectations: Readonly<Record<string, string>> = {
  normalizeScore: 'it has to return nothing. Change each entry of the list: entry.score = …',
  preScore: 'it has to return undefined for Success, or Status.skip()',
};

/** Reports an answer that should have been a Status, or nothing. */
export function wrongStatus(plugin: string, point: string, answer: unknown): Status {
  const usual = "it has to return undefined for Success, or a Status such as Status.unschedulable('why')";
  return wrongAnswer(plugin, point, answer, expectations[point] ?? usual);
}

/** Returns an Error status if the score isn't a whole number. */
export function wrongScore(
  plugin: string,
  score: unknown,
  node: string,
  point = 'score',
  cause = '',
): Status | undefined {
  if (Number.isSafeInteger(score)) return undefined;
  const advice =
    Number.isFinite(score) && !Number.isInteger(score)
      ? 'a score has to be a whole number. Use Math.round(…) or Math.floor(…)'
      : 'a score has to be a whole number from 0 to 100';
  return wrongAnswer(plugin, point, score, advice, `The node was ${node}. ${cause}`.trim());
}

/** Reports a score that is too small or too large once it is normalized. */
export function scoreOutOfRange(plugin: string, score: number, max: number, isNormalized: boolean): Status {
  const clamp = `Math.min(${max}, Math.max(0, …))`;
  const advice = isNormalized
    ? `normalizeScore has to make it from 0 to ${max}. There, set each entry.score to ${clamp}`
    : `it has to be from 0 to ${max}. Use ${clamp}, or add normalizeScore to your plugin, next to score`;
  const error = new RangeError(`The score is ${score}, but ${advice}`);
  host.readerError(plugin, Object.assign(error, { expected: isNormalized ? undefined : advice }));
  return Status.error(
    `plugin ${JSON.stringify(plugin)} returns an invalid score ${score}, it should in the range of [0, ${max}] after normalizing`,
  );
}

function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (Array.isArray(value)) return 'an array';
  if (typeof value === 'object' && value !== null) return 'an object';
  return typeof value === 'function' ? 'a function' : String(value);
}
