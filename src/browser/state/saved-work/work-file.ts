/** Reads and writes the work file: a versioned JSON export of all of a reader's work. */

import { fileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import type { WorkInFile } from './all-work.ts';
import { isSavedImage } from './image-data.ts';
import type { OldRevision } from './revision.ts';
import type { ReadStep, SolvedExercise } from './schema.ts';

const FORMAT = 'one-pod work';
/** The version of the format. Version 1 has no `read` list. The list `images` is optional. */
const VERSION = 2;

export function writeWorkFile({ revisions: all, solved, read, images = [] }: WorkInFile): string {
  // Omit the fields about trust, because all imported code is untrusted anyway. An import works out
  // `edits` by itself.
  const revisions = all.map(({ isFromOutside, waitsForRun, edits, editedAt, ...revision }) => revision);
  return `${JSON.stringify({ format: FORMAT, version: VERSION, revisions, solved, read, ...(images.length > 0 && { images }) }, null, 1)}\n`;
}

export const openWorkFile = async (file: Blob): Promise<WorkInFile> =>
  readWorkFile(fileText(new Uint8Array(await file.arrayBuffer())));

/** Parses and validates a work file. If it's invalid, throws an error with a message for the reader. */
export function readWorkFile(text: string): WorkInFile {
  const file = parse(text);
  if (!isJsonObject(file) || file['format'] !== FORMAT)
    throw new Error('This book didn’t save this file. Choose one that you made with “Save as a file”.');
  if (file['version'] !== 1 && file['version'] !== VERSION)
    throw new Error(
      `A newer version of the book saved this file (format ${String(file['version'])}, and this page can read ${VERSION}). Open it there.`,
    );
  const { revisions, solved, images = [] } = file;
  const read = file['version'] === 1 ? [] : file['read'];
  if (!Array.isArray(revisions) || !Array.isArray(solved) || !Array.isArray(read))
    throw new Error(damaged('its lists are missing'));
  const wrong = revisions.findIndex((one) => !isRevision(one));
  if (wrong >= 0) throw new Error(damaged(`program ${wrong + 1} of ${revisions.length} is incomplete`));
  if (!solved.every(isSolved)) throw new Error(damaged('the list of solved exercises is incomplete'));
  if (!read.every(isRead)) throw new Error(damaged('the list of steps you’ve read is incomplete'));
  if (!Array.isArray(images) || !images.every(isSavedImage)) throw new Error(damaged('an image is invalid'));
  return {
    revisions: revisions.map(({ cell, began, at, tab, reason, replacement, text }: OldRevision) => ({
      cell,
      began,
      at,
      tab,
      reason,
      ...(typeof replacement === 'string' && { replacement }),
      text,
    })),
    solved: solved.map(({ cell, at, step }: SolvedExercise) => ({ cell, at, step })),
    read: read.map(({ step, at }: ReadStep) => ({ step, at })),
    ...(images.length > 0 && {
      images: images.map(({ name, url, width, height }) => ({ name, url, width, height })),
    }),
  };
}

const damaged = (what: string): string => `This file is damaged: ${what}. Nothing was added.`;

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error('This book didn’t save this file, or part of it is missing. Nothing was added.');
  }
}

const reasons: readonly string[] = ['typed', 'reset', 'solution', 'undone', 'restored', 'link'];

function isRevision(value: unknown): value is OldRevision {
  if (!isJsonObject(value)) return false;
  const { cell, began, at, tab, reason, text } = value;
  return (
    typeof cell === 'string' &&
    isTime(began) &&
    isTime(at) &&
    typeof tab === 'string' &&
    reasons.includes(reason as string) &&
    typeof text === 'string'
  );
}

const isSolved = (value: unknown): value is SolvedExercise =>
  isJsonObject(value) && typeof value['cell'] === 'string' && isTime(value['at']) && isTime(value['step']);

const isRead = (value: unknown): value is ReadStep =>
  isJsonObject(value) && isTime(value['at']) && isTime(value['step']);

/**
 * Whether a value is a valid timestamp. One beyond the range of `Date` would stay the newest revision
 * forever.
 */
const isTime = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 8.64e15;
