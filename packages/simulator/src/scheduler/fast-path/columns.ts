/** Caches Filter and Score results. A "column" is an array of one plugin's results, one number per node. */

import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { Status } from '../../plugin-api/scheduling/status.ts';
import { PerNodeCache } from './kept-by-node.ts';

/** The codes for "not cached yet" and "the node passes". Higher codes stand for entries in `Refusals`. */
export const UNKNOWN = 0;
export const PASSES = 1;

/** Gives each distinct rejection Status a number, so that results fit in a typed array. */
export class Refusals {
  readonly #statuses: Status[] = [];
  readonly #codes = new Map<string, number>();

  codeOf(status: Status): number {
    const text = `${status.code}\u0000${status.reasons.join('\u0000')}`;
    let code = this.#codes.get(text);
    if (code === undefined) {
      code = PASSES + this.#statuses.push(status);
      this.#codes.set(text, code);
    }
    return code;
  }

  status(code: number): Status | undefined {
    return this.#statuses[code - PASSES - 1];
  }
}

/** A plugin's cached Filter results. */
export class VerdictColumn extends PerNodeCache {
  readonly refusals: Refusals;
  codes = new Int32Array(0);

  constructor(refusals: Refusals) {
    super();
    this.refusals = refusals;
  }

  store(position: number, refusal: Status | undefined): void {
    if (!refusal) this.codes[position] = PASSES;
    else if (refusal.rejected) this.codes[position] = this.refusals.codeOf(refusal);
  }

  protected nodesReplaced({ length }: readonly NodeInfo[]): void {
    if (this.codes.length === length) this.codes.fill(UNKNOWN);
    else this.codes = new Int32Array(length);
  }

  protected nodeChanged(position: number): void {
    this.codes[position] = UNKNOWN;
  }
}

/** A plugin's cached scores. NaN means that the score isn't known. */
export class RawScoreColumn extends PerNodeCache {
  scores = new Float64Array(0);

  protected nodesReplaced({ length }: readonly NodeInfo[]): void {
    if (this.scores.length !== length) this.scores = new Float64Array(length);
    this.scores.fill(Number.NaN);
  }

  protected nodeChanged(position: number): void {
    this.scores[position] = Number.NaN;
  }
}
