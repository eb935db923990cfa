/** All of a reader's work as one file, so that it can be taken elsewhere: JSON with a version. */

import { fileText } from '../../../engine/api/encoding/file-text.ts';
import { isJsonObject } from '../../../engine/api/object.ts';
import type { Revision } from './revision.ts';
import type { Read, Solved } from './schema.ts';
import type { Contents } from './work.ts';

const FORMAT = 'one-pod work';
/** 2: the steps that were read. */
const VERSION = 2;

export function writeWorkFile({ revisions: all, solved, read }: Contents): string {
  // Opening the file marks every text in it.
  const revisions = all.map(({ isFromOutside, waitsForRun, ...revision }) => revision);
  return `${JSON.stringify({ format: FORMAT, version: VERSION, revisions, solved, read }, null, 1)}\n`;
}

export const openWorkFile = async (file: Blob): Promise<Contents> =>
  readWorkFile(fileText(new Uint8Array(await file.arrayBuffer())));

/** What the file holds. Throws an Error in words for the reader when it is no such file, or a damaged one. */
export function readWorkFile(text: string): Contents {
  const file = parse(text);
  if (!isJsonObject(file) || file['format'] !== FORMAT)
    throw new Error('This book didn’t save this file. Choose one that you made with “Save as a file”.');
  if (file['version'] !== 1 && file['version'] !== VERSION)
    throw new Error(
      `A newer version of the book saved this file (format ${String(file['version'])}, and this page can read ${VERSION}). Open it there.`,
    );
  const { revisions, solved } = file;
  const read = file['version'] === 1 ? [] : file['read'];
  if (!Array.isArray(revisions) || !Array.isArray(solved) || !Array.isArray(read))
    throw new Error(damaged('its lists are missing'));
  const wrong = revisions.findIndex((one) => !isRevision(one));
  if (wrong >= 0) throw new Error(damaged(`program ${wrong + 1} of ${revisions.length} is incomplete`));
  if (!solved.every(isSolved)) throw new Error(damaged('the list of solved exercises is incomplete'));
  if (!read.every(isRead)) throw new Error(damaged('the list of steps you’ve read is incomplete'));
  return {
    revisions: revisions.map(({ cell, began, at, tab, reason, text }: Revision) => ({
      cell,
      began,
      at,
      tab,
      reason,
      text,
    })),
    solved: solved.map(({ cell, at, step }: Solved) => ({ cell, at, step })),
    read: read.map(({ step, at }: Read) => ({ step, at })),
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

function isRevision(value: unknown): value is Revision {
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

const isSolved = (value: unknown): value is Solved =>
  isJsonObject(value) && typeof value['cell'] === 'string' && isTime(value['at']) && isTime(value['step']);

const isRead = (value: unknown): value is Read =>
  isJsonObject(value) && isTime(value['at']) && isTime(value['step']);

/** A time after the latest that a Date can say would stay the newest for ever. */
const isTime = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 8.64e15;
