/** Reads a mystery's file, and says what's wrong with it, line by line. Nothing in the file is run. */
import type { FileFormat, YamlProblem } from '../../../explain/yaml-file/file-format.ts';
import { maxInputBytes } from '../../../explain/yaml-file/file-text.ts';
import { type RejectedFile, readYamlFile } from '../../../explain/yaml-file/read-file.ts';
import { DURATION_ERROR, FORMAT_VERSION, type Mystery, mysteryJsonSchema, mysterySchema } from './format.ts';
import { MYSTERY_BYTES_MAX } from './limits.ts';
import { findCrossFieldMistakes } from './mistakes.ts';
import { findAccidentalComments, findManifestErrors, keepSpellingOfNames } from './yaml-mistakes.ts';

export interface ValidMystery {
  readonly mystery: Mystery;
  /** The file without a byte order mark, and with \n between its lines. */
  readonly text: string;
  /** What's probably a mistake, although the mystery can be played. */
  readonly warnings: readonly YamlProblem[];
}

export type MysteryParseResult = ValidMystery | RejectedFile;

const MANIFESTS_TYPE_ADVICE = 'should be text. Write “manifests: |”, and indent them below it.';

export const mysteryFormat: FileFormat<Mystery> = {
  name: 'mystery',
  version: FORMAT_VERSION,
  bytesMax: MYSTERY_BYTES_MAX,
  sizeMax: `${MYSTERY_BYTES_MAX / 1024} kB`,
  schema: mysterySchema,
  jsonSchema: mysteryJsonSchema,
  secondDocumentAdvice: 'Indent your manifests below “manifests: |”.',
  likelyCauses: [[/^[ -]*manifests: *\n/m, `“manifests” ${MANIFESTS_TYPE_ADVICE}`]],
  typeAdvice(path) {
    if (path.at(-1) === 'manifests') return MANIFESTS_TYPE_ADVICE;
    return path.length === 1 && (path[0] === 'wait' || path[0] === 'patience')
      ? `${DURATION_ERROR}.`
      : undefined;
  },
};

export const READ_BYTES_MAX = maxInputBytes(mysteryFormat);

export function parseMystery(input: Uint8Array | string): MysteryParseResult {
  const file = readYamlFile(input, mysteryFormat, keepSpellingOfNames);
  if ('problems' in file) return file;
  const { value: mystery, text, document, problemsOf } = file;
  const mistakes = findCrossFieldMistakes(mystery);
  if (mistakes.length > 0) return { problems: problemsOf(mistakes) };
  const bySeed = findManifestErrors(mystery, document, text);
  const errors = bySeed.filter((each) => each !== undefined);
  if (errors.length === bySeed.length) return { problems: problemsOf(errors) };
  return { mystery, text, warnings: problemsOf([...errors, ...findAccidentalComments(document, text)]) };
}
