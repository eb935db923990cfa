/** Access to the user's files: the real file system in the CLI, or the dropped files in the browser. */
import { BadInput } from '../../../../explain/manifest/bad-input.ts';
import { parseParts } from '../../../../explain/manifest/read.ts';

/** A read-only file system. Paths are absolute and have forward slashes, such as `/shop/prod/patch.yaml`. */
export interface Disk {
  /** Returns a file's text, or undefined if there's no such file. */
  read(path: string): Promise<string | undefined>;
  /** The path as the reader knows it, such as `prod/patch.yaml`. */
  nameOf(path: string): string;
}

export interface FileLine {
  readonly file: string;
  /** The line number, counted from 1. */
  readonly line: number;
}

/** Input that can't be used because of one file, such as invalid YAML. */
export class BadFile extends BadInput {
  readonly at: FileLine;

  constructor(file: string, { message, quote, line = 1 }: BadInput) {
    super(`${file}: ${message}`, quote);
    this.at = { file, line };
  }
}

/** Reads a file and parses its YAML documents. Rejects with BadFile if it's invalid. */
export async function readAndParseFile(disk: Disk, path: string): Promise<ReturnType<typeof parseParts>> {
  try {
    return parseParts((await disk.read(path)) ?? '');
  } catch (error) {
    throw error instanceof BadInput ? new BadFile(disk.nameOf(path), error) : error;
  }
}
