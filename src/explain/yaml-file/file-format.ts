/** A kind of YAML file that people write for the book, such as a mystery or an agenda. */
import type * as z from 'zod';

export interface FileFormat<Value = unknown> {
  /** What a message calls such a file. */
  readonly name: 'mystery' | 'agenda';
  /** The newest value of the field `format` that this book reads. */
  readonly version: number;
  readonly bytesMax: number;
  /** `bytesMax` in words, such as `64 kB`. */
  readonly sizeMax: string;
  readonly schema: z.ZodType<Value>;
  /** Tells which fields there are, if one is misspelled. */
  jsonSchema(): object;
  /** What to do about a second YAML document. */
  readonly secondDocumentAdvice: string;
  /** Patterns in the text that explain why a file is refused, besides those that any YAML can have. */
  readonly likelyCauses?: readonly LikelyCause[];
  /** What to say about a field of the wrong type, where the type's name wouldn't help. */
  typeAdvice?(path: Path): string | undefined;
}

export type LikelyCause = readonly [pattern: RegExp, message: string];

export type Path = readonly PropertyKey[];

/** A problem at a field. */
export interface Mistake {
  readonly path: Path;
  readonly message: string;
}

/** A problem at an offset in the text. */
export type Found = readonly [offset: number, message: string];

/** A problem as its author gets it. */
export interface Problem {
  /** Both count from 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** Starts a sentence about any file of this format. */
export const anyFileOf = ({ name }: FileFormat): string => `${name === 'agenda' ? 'An' : 'A'} ${name}`;
