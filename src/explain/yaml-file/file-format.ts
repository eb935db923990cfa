/** A kind of YAML file that people write for the book, such as a mystery or an agenda. */
import type * as z from 'zod';

export interface FileFormat<Value = unknown> {
  /** The noun for such a file in error messages. */
  readonly name: 'mystery' | 'agenda';
  /** The newest value of the field `format` that this book reads. */
  readonly version: number;
  readonly bytesMax: number;
  /** `bytesMax` in words, such as `64 kB`. */
  readonly sizeMax: string;
  readonly schema: z.ZodType<Value>;
  /** Returns the JSON Schema, which is used to suggest field names if one is misspelled. */
  jsonSchema(): object;
  /** The advice to show if the file has more than one YAML document. */
  readonly secondDocumentAdvice: string;
  /** Patterns in the text that explain why a file is refused, besides those that any YAML can have. */
  readonly likelyCauses?: readonly LikelyCause[];
  /** Returns a custom message for a field of the wrong type, where naming the expected type wouldn't help. */
  typeAdvice?(path: Path): string | undefined;
}

export type LikelyCause = readonly [pattern: RegExp, message: string];

export type Path = readonly PropertyKey[];

/** A problem at a field. */
export interface FieldMistake {
  readonly path: Path;
  readonly message: string;
}

/** A problem at an offset in the text. */
export type OffsetProblem = readonly [offset: number, message: string];

/** A problem with its position, as shown to the file's author. */
export interface YamlProblem {
  /** The line number. Lines and columns count from 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** Returns "A mystery" or "An agenda", to start a sentence. */
export const nameWithArticle = ({ name }: FileFormat): string => `${name === 'agenda' ? 'An' : 'A'} ${name}`;
