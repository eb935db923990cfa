/** The reader's files: their computer's for the command, and the dropped ones for the page. */
import { BadInput } from '../../../../explain/manifest/bad-input.ts';
import { partsOf } from '../../../../explain/manifest/read.ts';

/** Paths are absolute and have forward slashes, such as `/shop/prod/patch.yaml`. */
export interface Disk {
  /** Undefined if there's no such file. */
  read(path: string): Promise<string | undefined>;
  /** The path as the reader knows it, such as `prod/patch.yaml`. */
  nameOf(path: string): string;
}

export interface FileLine {
  readonly file: string;
  /** Counted from 1. */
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

/** Rejects with BadFile. */
export async function parsedFile(disk: Disk, path: string): Promise<ReturnType<typeof partsOf>> {
  try {
    return partsOf((await disk.read(path)) ?? '');
  } catch (error) {
    throw error instanceof BadInput ? new BadFile(disk.nameOf(path), error) : error;
  }
}
