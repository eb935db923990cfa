/** The maximum size of a manifest, in characters. It's enough for a rendered Helm chart with all its CRDs. */
export const MANIFEST_CHARS_MAX = 10_000_000;
const DOCUMENTS_MAX = 1_000;
export const REPLICAS_MAX = 200;

/** Why input can't be used. */
export interface InputProblem {
  /** The explanation for the reader, with `code` in backticks. */
  readonly message: string;
  /** The original error message from kubectl or the parser. */
  readonly quote?: string | undefined;
}

export class BadInput extends Error implements InputProblem {
  readonly quote: string | undefined;
  /** The manifest's line with the mistake, counted from 1. */
  readonly line: number | undefined;

  constructor(message: string, quote?: string, line?: number) {
    super(message);
    this.quote = quote;
    this.line = line;
  }
}

export function checkCount(objects: number): void {
  if (objects > DOCUMENTS_MAX)
    throw new BadInput(
      `That's more than ${DOCUMENTS_MAX.toLocaleString('en-US')} objects, which is the limit.`,
    );
}

export function checkSize(characters: number): void {
  if (characters > MANIFEST_CHARS_MAX)
    throw new BadInput(
      `That's more than ${MANIFEST_CHARS_MAX / 1e6} MB, which is the limit. Leave out the documents that don't belong to your workload.`,
    );
}
