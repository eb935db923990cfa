/** Parsers for command-line values. Each throws a UsageError if the value is invalid. */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import { UsageError } from './user-error.ts';

export function requireOneFile([file, ...others]: readonly string[]): string {
  if (file === undefined) throw new UsageError('Specify the file that contains your program.');
  if (others.length > 0) throw new UsageError(`Name only one file. You also named ${others.join(', ')}.`);
  return file;
}

export function parseWholeNumber(flag: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new UsageError(`${flag} must be a whole number from ${min} to ${max}, not "${text}".`);
}

export function parseChoice<const Choice extends string>(
  flag: string,
  text: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((each) => each === text);
  if (choice) return choice;
  throw new UsageError(`${flag} must be ${formatList(choices, 'or', Infinity)}, not "${text}".`);
}

export const parsePort = (text: string): number => parseWholeNumber('--port', text, 0, 65_535);
